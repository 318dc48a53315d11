package org.logdiff.cli.output.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.FindingGroup;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.MetadataCopy;
import org.logdiff.analysis.report.MetadataCopy.Joining;

/** Whose metadata log is the latest, and who can be elected. */
public final class QuorumLines {
  private static final Set<Joining> EVENTFUL =
      Set.of(Joining.FAILS, Joining.HANGS, Joining.TRUNCATES, Joining.MIXES_HISTORIES);

  private QuorumLines() {}

  public static String line(MetadataCopy copy) {
    boolean isVoter = Boolean.TRUE.equals(copy.isVoter());
    String fate =
        copy.joining() == MetadataCopy.Joining.UNKNOWN ? "" : "; " + copy.joining().words();
    if (isVoter && copy.joining() != MetadataCopy.Joining.LEADS) {
      fate =
          (copy.canBeElected() == null
                  ? "; whether it can be elected depends on voters that were not given"
                  : copy.canBeElected() ? "; can be elected too" : "; cannot be elected")
              + fate;
    }
    return "%s (node.id %d%s): leader epoch %d, log end offset %d%s%s"
        .formatted(
            copy.name(),
            copy.nodeId(),
            isVoter ? ", a voter" : "",
            copy.lastEpoch(),
            copy.logEndOffset(),
            copy.isLatest() ? ", the latest" : "",
            fate);
  }

  /** To go behind the partition's own line; empty for every other partition. */
  public static String inShort(List<MetadataCopy> copies) {
    return named("; latest on ", copies, MetadataCopy::isLatest)
        + named("; can be elected: ", copies, copy -> Boolean.TRUE.equals(copy.canBeElected()));
  }

  /** Whether the voters among them can elect a leader, and all can follow it as they are. */
  public static boolean isUneventful(List<MetadataCopy> copies) {
    return !hasVoter(copies)
        || copies.size() < 2
        || (copies.stream().anyMatch(copy -> Boolean.TRUE.equals(copy.canBeElected()))
            && copies.stream().map(MetadataCopy::joining).noneMatch(EVENTFUL::contains));
  }

  public static Optional<String> latestAmongVoters(List<MetadataCopy> copies) {
    return Optional.of(named("The latest metadata log is on ", copies, MetadataCopy::isLatest))
        .filter(names -> hasVoter(copies) && copies.size() > 1 && !names.isEmpty())
        .map(names -> names + ".");
  }

  public static boolean hasVoter(List<MetadataCopy> copies) {
    return copies.stream().anyMatch(copy -> Boolean.TRUE.equals(copy.isVoter()));
  }

  /** For one screen; empty unless there are logs to compare. */
  public static Optional<String> inSentences(List<MetadataCopy> copies) {
    if (copies.size() < 2) {
      return Optional.empty();
    }
    List<String> sentences = new ArrayList<>();
    copies.stream()
        .filter(MetadataCopy::isLatest)
        .findFirst()
        .map(latest ->
            "The latest metadata log is on %s (epoch %d, log end offset %d)."
                .formatted(
                    named("", copies, MetadataCopy::isLatest),
                    latest.lastEpoch(),
                    latest.logEndOffset()))
        .ifPresent(sentences::add);
    String electable = named("", copies, copy -> Boolean.TRUE.equals(copy.canBeElected()));
    if (!electable.isEmpty()) {
      sentences.add("Can be elected: " + electable + ".");
    } else if (hasVoter(copies)) {
      sentences.add("These voters alone cannot elect a leader.");
    } else {
      sentences.add("None of these nodes is a voter.");
    }
    Stream.of(
            named("Would exit on joining: ", copies, copy -> copy.joining() == Joining.FAILS),
            named("Would hang on joining: ", copies, copy -> copy.joining() == Joining.HANGS),
            named(
                "Would truncate on joining: ",
                copies,
                copy ->
                    copy.joining() == Joining.TRUNCATES
                        || copy.joining() == Joining.MIXES_HISTORIES))
        .filter(fate -> !fate.isEmpty())
        .forEach(fate -> sentences.add(fate + "."));
    return Optional.of(String.join(" ", sentences));
  }

  private static String named(String title, List<MetadataCopy> copies, Predicate<MetadataCopy> is) {
    List<String> names = copies.stream().filter(is).map(MetadataCopy::name).toList();
    return names.isEmpty() ? "" : title + Words.some(names, FindingGroup.FEW);
  }
}
