package org.logdiff.cli.output.text;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.Severity;
import org.logdiff.cli.console.Paint.Style;
import org.logdiff.cli.console.TextLength;
import org.logdiff.format.TopicPartition;
import org.logdiff.live.state.Gap;
import org.logdiff.live.state.Recheck;
import org.logdiff.live.state.StateSummary.Remembered;
import org.logdiff.live.state.StoredVerdict.Doubt;
import org.logdiff.live.state.StoredVerdict.StoredFindings;
import org.logdiff.live.state.Symptoms;

/**
 * The findings and gaps of a state file, as both scheduled runs print them.
 *
 * @param showsNames false for a redacted report, which gets only the numbers
 */
public record RememberedText(Page page, TextLength detail, boolean showsNames) {
  /** How a finding ends whose broker is no longer assigned. */
  public static final String IF_LEFT_ON_BROKER =
      "A broker that was down during a reassignment keeps its old log, and uses that log if it is assigned again. On KRaft, start the broker before you assign the partition to it: the broker then gives up the log. On ZooKeeper, start the broker, assign the partition to it as the last replica, and repair the replica as the comparison says. If the broker's disks are gone for good, put the fingerprint into the file of --known.";

  /** How a finding ends that no replica is known to be free of. */
  public static final String IF_ON_ALL_REPLICAS =
      "Where no correct replica is left, a rebuild repairs nothing. For a stuck transaction, follow the plan. Have the application write or delete the affected keys again; logdiff inspect T-P --bootstrap-server HOST:PORT --offsets OFFSET --show-keys shows the key at an offset. Or accept the finding: put its fingerprint into the file of --known.";

  private static final int MOST_FINDINGS = 3;
  private static final int MOST_OFFSETS = 5;

  /** The longest of some gaps, as a clause that follows the names of their partitions. */
  public static String unobserved(Map<TopicPartition, Gap> gaps) {
    Gap gap = gaps.values().stream().max(Comparator.comparingLong(Gap::lengthMs)).orElseThrow();
    return "for %s between %s and %s, and the cleaners can remove a tombstone after %s"
        .formatted(
            Figures.duration(gap.lengthMs()),
            Times.readable(gap.fromMs()),
            Times.readable(gap.untilMs()),
            Figures.duration(gap.horizonMs()));
  }

  /** One group of findings in a line. */
  public static String line(Remembered findings, boolean showsNames) {
    StoredFindings stored = findings.stored();
    String severity = Phrases.name(stored.severity());
    return (showsNames ? findings.partition() + ": " : "")
        + (stored.isProbable() ? "probably " : "")
        + stored.id()
        + (showsNames && stored.replica() != null ? " on " + stored.replica() : "")
        + " ("
        + Figures.count(findings.count(), severity)
        + ", found "
        + Times.readable(stored.firstFoundAtMs())
        + (showsNames ? ", fingerprint " + stored.fingerprint() : "")
        + ")"
        + (remark(findings).isEmpty() ? "" : ". " + remark(findings));
  }

  /** Why no comparison can show a group of findings; empty if one can. */
  public static String remark(Remembered findings) {
    if (findings.isHidden()) {
      return "The partition is hidden from this client; the ACL is: --operation Read --topic NAME";
    }
    return findings.isLeftOnBroker() && findings.stored().doubt() == Doubt.NONE
        ? "That broker is no longer assigned to the partition, but is not known to have deleted its log."
        : doubt(findings.stored());
  }

  /** What has happened to a partition since its last comparison, as a noun with its article. */
  public static String event(Recheck reason) {
    return switch (reason) {
      case LONG_OUTAGE -> "a long outage";
      case STUCK_TRANSACTION -> "a stuck transaction";
      case UNOBSERVED -> "a gap in the observations";
      case NEW_REPLICA -> "a reassignment that added a replica";
      case UNEXPLAINED_ELECTION -> "leader elections that are not known to have been clean";
      case LONG_OUTAGE_WHILE_IDLE -> "a long outage in which nothing was written";
      case STILL_OUT_OF_ISR -> "a long outage that has not ended";
    };
  }

  private static String doubt(StoredFindings stored) {
    List<String> offsets = stored.symptoms().wrongOffsets().stream().map(Object::toString).toList();
    return switch (stored.doubt()) {
      case NONE -> "";
      case ON_ALL_REPLICAS ->
          "Every replica now has this fault, so consumers read it whichever broker is the leader."
              + (offsets.isEmpty()
                  ? ""
                  : (offsets.size() == 1
                          ? " The wrong value is at offset "
                          : " The wrong values are at offsets ")
                      + Words.some(offsets, MOST_OFFSETS)
                      + ".")
              + costOfAbort(stored);
      case UNPROVEN ->
          "No replica differs now, but each of them may be the wrong one or a copy of it.";
    };
  }

  /** A transaction that is open on all replicas looks like a hanging one, which is aborted. */
  private static String costOfAbort(StoredFindings stored) {
    List<String> offsets =
        stored.stuckAndPerhapsCommitted().stream()
            .map(Symptoms.Transaction::firstOffset)
            .sorted()
            .map(Object::toString)
            .toList();
    return offsets.isEmpty()
        ? ""
        : " The producer may have committed the %s %s, and an abort discards those records: copy them first."
            .formatted(
                offsets.size() == 1 ? "transaction at offset" : "transactions at offsets",
                Words.some(offsets, MOST_OFFSETS));
  }

  /** Lists the findings, and says how those end that no comparison can show any more. */
  public void findings(List<Remembered> all) throws IOException {
    if (all.isEmpty()) {
      return;
    }
    page.blank();
    page.heading(
        2,
        all.get(0).stored().severity() == Severity.ERROR ? Style.BAD : Style.WARNING,
        "Found by earlier runs, and not proven to be repaired:");
    int most = detail == TextLength.VERBOSE ? all.size() : Math.min(MOST_FINDINGS, all.size());
    for (Remembered each : all.subList(0, most)) {
      page.item(2, "- ", line(each, showsNames));
    }
    if (all.size() > most) {
      page.item(2, "- ", (all.size() - most) + " more: see --verbose.");
    }
    if (all.stream().anyMatch(each -> each.stored().doubt() != Doubt.NONE)) {
      page.paragraph(2, IF_ON_ALL_REPLICAS);
    }
    if (all.stream().anyMatch(Remembered::isLeftOnBroker)) {
      page.paragraph(2, IF_LEFT_ON_BROKER);
    }
  }
}
