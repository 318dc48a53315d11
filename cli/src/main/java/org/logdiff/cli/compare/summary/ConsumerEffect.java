package org.logdiff.cli.compare.summary;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.logdiff.analysis.diagnosis.assess.FindingCertainty;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.GroupStanding;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.cli.output.text.KeyLine;
import org.logdiff.cli.output.text.Loss;
import org.logdiff.cli.output.text.LossWords;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.cli.output.text.PlacedFinding;
import org.logdiff.cli.output.text.Present;
import org.logdiff.cli.output.text.Symptom;

/**
 * What consumers get in some partitions because of lost tombstones or markers, and which groups
 * that concerns.
 *
 * @param findings the losses with that symptom. Consumers read the replicas of all or of none
 * @param readers the groups that have come near those records, once for each partition
 */
public record ConsumerEffect(
    Symptom symptom, List<PlacedFinding> findings, List<GroupStanding> readers) {
  private static final int MOST_NAMES = 2;

  /**
   * Those that hold now come first, and then the gravest.
   *
   * @param isByTopic whether each topic gets effects of its own
   */
  static List<ConsumerEffect> of(
      List<PlacedFinding> losses, List<PartitionReport> partitions, boolean isByTopic) {
    Map<List<?>, List<PlacedFinding>> alike = new LinkedHashMap<>();
    for (PlacedFinding loss : losses) {
      if (Symptom.of(loss) != Symptom.NONE_SEEN) {
        alike
            .computeIfAbsent(
                List.of(
                    Symptom.of(loss),
                    isNow(Present.of(List.of(loss))),
                    isByTopic ? loss.assessment().topic() : ""),
                _ -> new ArrayList<>())
            .add(loss);
      }
    }
    Map<String, List<GroupStanding>> readers =
        partitions.stream()
            .filter(each -> each.background().readers() != null)
            .collect(
                Collectors.toMap(PartitionReport::partition, each -> each.background().readers()));
    return alike.values().stream()
        .map(own -> new ConsumerEffect(Symptom.of(own.getFirst()), own, readersOf(own, readers)))
        .sorted(
            Comparator.comparing((ConsumerEffect each) -> !each.isNow())
                .thenComparing(ConsumerEffect::symptom))
        .toList();
  }

  private static List<GroupStanding> readersOf(
      List<PlacedFinding> findings, Map<String, List<GroupStanding>> byPartition) {
    Set<String> fingerprints =
        findings.stream().map(each -> each.finding().fingerprint()).collect(Collectors.toSet());
    return PlacedFinding.partitions(findings).stream()
        .flatMap(partition -> byPartition.getOrDefault(partition, List.of()).stream())
        .filter(reader -> reader.standing().compareTo(GroupStanding.Standing.NOT_YET) < 0)
        .filter(reader -> reader.fingerprints().stream().anyMatch(fingerprints::contains))
        .toList();
  }

  private static boolean isNow(Present present) {
    return present.compareTo(Present.PROBABLY_AFFECTED) <= 0;
  }

  /** Whether consumers are known to read the replicas that have these losses. */
  boolean isNow() {
    return isNow(present());
  }

  /** The verdict names the stuck partitions, and an unproven account counts the keys. */
  boolean isToldNowhereElse() {
    return !readers.isEmpty()
        || switch (symptom) {
          case KEYS_BACK -> findings.stream().noneMatch(PlacedFinding::isEffectOnlyProbable);
          case ABORTED_READ, ABORTED_READ_LATER, COMMITTED_HIDDEN, COMMITTED_HIDDEN_LATER -> true;
          default -> false;
        };
  }

  public Present present() {
    return Present.of(findings);
  }

  public List<String> partitions() {
    return PlacedFinding.partitions(findings);
  }

  /** What consumers get and where, and then what that means for the groups. */
  public String inWords() {
    return inWords(null);
  }

  /**
   * The same with the keys of the first aborted records, if those can be shown.
   *
   * @param keys null for words without keys
   */
  public String inWords(KeyLine keys) {
    boolean isProven = findings.stream().noneMatch(PlacedFinding::isEffectOnlyProbable);
    // A stuck last stable offset is in the files, whatever its cause.
    boolean isOnlyMostLikely =
        symptom != Symptom.STUCK
            && findings.stream()
                .map(PlacedFinding::finding)
                .anyMatch(FindingCertainty::isOnlyMostLikely);
    String effect =
        (!isProven ? "probably, " : isOnlyMostLikely ? "most likely, " : "")
            + (isNow() ? symptom.words() : symptom.future())
            + " in "
            + where()
            + (isNow() ? "" : " if " + Words.or(PlacedFinding.replicas(findings)) + " leads")
            + abortedRecords(keys).map(": "::concat).orElse("")
            + ".";
    // An isolation level keeps its case.
    return (isProven && symptom == Symptom.STUCK ? effect : Words.capital(effect))
        + ReaderLines.about(readers, isProven, present() == Present.STUCK);
  }

  private Optional<String> abortedRecords(KeyLine keys) {
    List<PlacedFinding> first =
        findings.stream()
            .filter(each ->
                each.partition().equals(findings.getFirst().partition())
                    && each.finding().replica().equals(findings.getFirst().finding().replica()))
            .toList();
    return keys == null || symptom != Symptom.ABORTED_READ
        ? Optional.empty()
        : new LossWords(new Loss(first), keys)
            .abortedRecords()
            .map(records -> partitions().size() == 1 ? records : "for example, " + records);
  }

  private String where() {
    List<String> partitions = partitions();
    Map<String, Long> lossesByTopic = new TreeMap<>();
    for (PlacedFinding each : findings) {
      lossesByTopic.merge(each.assessment().topic(), PlacedFinding.count(List.of(each)), Long::sum);
    }
    return partitions.size() <= MOST_NAMES
        ? Words.and(partitions)
        : Figures.count(partitions.size(), "partition") + " of " + Phrases.topics(lossesByTopic);
  }
}
