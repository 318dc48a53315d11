package org.logdiff.cli.output.text;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.NotExamined;

/**
 * What was not examined, in few lines: items with one reason are one line. Those that leave the
 * verdict open are apart, since no form of a report may hide them.
 */
public final class NotExaminedLines {
  private static final int NAMES_SHOWN = 2;
  private static final int REASONS_SHOWN = 3;

  /** Items with one reason. */
  private static final class Alike {
    final Set<String> partitions = new LinkedHashSet<>();
    final Set<String> replicas = new TreeSet<>();
    final Set<String> items = new LinkedHashSet<>();
    boolean isDoubtAboutKey;
    boolean fitsFault;

    /** As {@code PartitionLister} notes it, also in the manifests of stored copies. */
    boolean isOfUnfetchedTopics() {
      return items.contains("the topics that are not compacted");
    }

    /** With its colon; empty if the reason says everything. */
    String subject() {
      String where =
          Phrases.partitions(partitions)
              + (partitions.isEmpty() || replicas.isEmpty() ? "" : " on ")
              + Words.some(List.copyOf(replicas), NAMES_SHOWN);
      String what = Words.some(List.copyOf(items), NAMES_SHOWN);
      String subject = what.isEmpty() || where.isEmpty() ? what + where : what + " (" + where + ")";
      return subject.isEmpty() ? "" : subject + ": ";
    }
  }

  private final Map<String, Alike> open = new LinkedHashMap<>();
  private final Map<String, Alike> leftOut = new LinkedHashMap<>();
  private final Map<String, Alike> skipped = new LinkedHashMap<>();
  private final Map<String, Alike> remarks = new LinkedHashMap<>();

  /** That command has no --topic, and reads all of its own broker's logs. */
  private boolean isOfStart;

  public NotExaminedLines() {}

  /** Of a run that has no partitions to tell apart. */
  public NotExaminedLines(List<NotExamined> gaps) {
    add(gaps);
  }

  public static NotExaminedLines ofStart(List<NotExamined> gaps) {
    NotExaminedLines lines = new NotExaminedLines(gaps);
    lines.isOfStart = true;
    return lines;
  }

  /** Whether a report with these notes lacks findings, so that its verdict must not say "safe". */
  public static boolean countKnown(List<NotExamined> notes) {
    return notes.stream().anyMatch(note -> note.has(NotExamined.Cause.KNOWN_FINDINGS));
  }

  /** Adds what concerns a whole run. */
  public NotExaminedLines add(List<NotExamined> gaps) {
    return add(null, gaps);
  }

  /**
   * Adds what concerns one partition.
   *
   * @param partition null if it need not be named
   */
  public NotExaminedLines add(String partition, List<NotExamined> gaps) {
    for (NotExamined gap : gaps) {
      Alike alike = kindOf(gap).computeIfAbsent(gap.why(), why -> new Alike());
      alike.items.add(gap.what());
      alike.isDoubtAboutKey =
          gap.has(NotExamined.Cause.TRUNCATED_RECORD)
              || gap.has(NotExamined.Cause.KEY_MAY_BE_DELETED);
      alike.fitsFault = gap.has(NotExamined.Cause.FAULT_FITS_TOO);
      if (partition != null && !partition.equals(gap.what())) {
        alike.partitions.add(partition);
      }
      if (gap.replica() != null) {
        alike.replicas.add(gap.replica());
      }
    }
    return this;
  }

  private Map<String, Alike> kindOf(NotExamined gap) {
    // An undetermined comparison decides the exit status of txns, so the screen must name it.
    if (gap.leavesVerdictOpen() || gap.has(NotExamined.Cause.COMPARISON_UNDETERMINED)) {
      return open;
    }
    return gap.has(NotExamined.Cause.LEFT_OUT_INPUT) ? leftOut : gap.isRemark() ? remarks : skipped;
  }

  /** The replicas and other evidence that were given and not used, as sentences. */
  List<String> leftOut() {
    List<String> sentences = new ArrayList<>();
    lines("Left out: ", leftOut).stream()
        .limit(REASONS_SHOWN)
        .forEach(line -> sentences.add(line + "."));
    if (leftOut.size() > REASONS_SHOWN) {
      sentences.add("More was left out: see --verbose.");
    }
    return sentences;
  }

  /** What the user asked for with --bootstrap-controller and did not get, as sentences. */
  List<String> controllerRefusals() {
    return skipped.keySet().stream()
        .filter(this::isControllerRefusal)
        .map(why ->
            "--bootstrap-controller gave no metadata log, so less can be decided: " + why + ".")
        .limit(1)
        .toList();
  }

  /** A sentence for the top of the screen, where no other note can crowd it out. */
  List<String> unfetchedTopics() {
    return skipped.values().stream().anyMatch(Alike::isOfUnfetchedTopics)
        ? List.of(
            "Topics that are not compacted were "
                + (isOfStart
                    ? "not compared with the other replicas; give their log dirs with --beside."
                    : "left out; name them with --topic."))
        : List.of();
  }

  /**
   * The same without the {@link #controllerRefusals}, the {@link #unfetchedTopics} and the {@link
   * #leftOut} ones.
   */
  NotExaminedLines withoutUnusedInput() {
    NotExaminedLines others = new NotExaminedLines();
    others.isOfStart = isOfStart;
    others.open.putAll(open);
    others.skipped.putAll(skipped);
    others.remarks.putAll(remarks);
    others.skipped.keySet().removeIf(this::isControllerRefusal);
    others.skipped.values().removeIf(Alike::isOfUnfetchedTopics);
    return others;
  }

  /** As {@code ClusterFetch} notes it, also in the manifests of stored copies. */
  private boolean isControllerRefusal(String why) {
    return why.startsWith("the controller ")
        && skipped.get(why).items.contains("__cluster_metadata");
  }

  /** What a fault could hide behind. */
  public List<String> open() {
    return lines("", open);
  }

  /** Such a reason is worth its lines on a full screen, because the reader may close that gap. */
  boolean hasOneGapInTheInput() {
    return open.size() == 1 && !open.values().iterator().next().isDoubtAboutKey;
  }

  /** Where a fault could hide, as a sentence without the reasons; empty if nowhere. */
  Optional<String> openInShort() {
    List<String> partitions =
        open.values().stream().flatMap(each -> each.partitions.stream()).distinct().toList();
    String where =
        open.values().stream().anyMatch(each -> each.partitions.isEmpty())
            ? "the input"
            : partitions.size() == 1 ? partitions.get(0) : partitions.size() + " partitions";
    return open.isEmpty()
        ? Optional.empty()
        : Optional.of("Parts of " + where + " were not examined, so a fault may hide there.");
  }

  /** All others, each with its reason. */
  public List<String> others() {
    return Stream.concat(
            lines("Not examined: ", skipped).stream(), lines("Note on ", remarks).stream())
        .toList();
  }

  /** The same in short. Only the first note that a fault fits too keeps its reason. */
  public String othersInShort() {
    for (Map.Entry<String, Alike> each : skipped.entrySet()) {
      if (each.getValue().fitsFault) {
        return "Not examined: "
            + each.getValue().subject()
            + each.getKey()
            + (others().size() > 1 ? ". --verbose lists more." : ".");
      }
    }
    if (skipped.isEmpty()) {
      return "--verbose has "
          + Figures.count(remarks.size(), "note")
          + " on how the input was read.";
    }
    return "--verbose lists the details that were not examined"
        + (remarks.isEmpty() ? "." : ", and notes on the input.");
  }

  private static List<String> lines(String lead, Map<String, Alike> byReason) {
    return byReason.entrySet().stream()
        .map(each -> lead + each.getValue().subject() + each.getKey())
        .toList();
  }
}
