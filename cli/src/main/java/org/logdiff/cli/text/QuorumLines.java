package org.logdiff.cli.text;

import java.util.List;
import java.util.function.Predicate;
import org.logdiff.analysis.report.FindingGroup;
import org.logdiff.analysis.report.MetadataCopy;
import org.logdiff.analysis.report.Words;

/** Whose metadata log is the latest, and who can be elected. */
final class QuorumLines {
  private QuorumLines() {}

  static String line(MetadataCopy copy) {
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
  static String inShort(List<MetadataCopy> copies) {
    return named("; latest on ", copies, MetadataCopy::isLatest)
        + named("; can be elected: ", copies, copy -> Boolean.TRUE.equals(copy.canBeElected()));
  }

  private static String named(String title, List<MetadataCopy> copies, Predicate<MetadataCopy> is) {
    List<String> names = copies.stream().filter(is).map(MetadataCopy::name).toList();
    return names.isEmpty() ? "" : title + Words.some(names, FindingGroup.FEW);
  }
}
