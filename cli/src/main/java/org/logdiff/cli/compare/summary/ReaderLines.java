package org.logdiff.cli.compare.summary;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.FindingCertainty;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.GroupStanding;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.cli.output.text.Room;

/** Which groups have read what is wrong in a partition. */
public final class ReaderLines {
  public static final String TITLE = "Who has read it";
  public static final String NOBODY =
      "In these log dirs, no consumer group has committed an offset for this partition.";

  private static final int GROUPS_IN_SHORT = 4;

  private ReaderLines() {}

  /** As in {@code Has read: group billing}. */
  public static String lead(GroupStanding reader) {
    return switch (reader.standing()) {
          case AHEAD_OF_LOG -> "Has read records that are now lost";
          case HAS_READ -> "Has read from " + reader.replica();
          case MAY_HAVE_READ ->
              "May have read from " + Objects.requireNonNullElse(reader.replica(), "any replica");
          case HELD_UP -> "Stuck, if read_committed";
          case MAY_MISS_TOMBSTONE -> "May keep the deleted key";
          case NOT_YET -> "Has not reached these offsets";
          case SPARED -> "Not affected by " + reader.replica();
        }
        + (reader.isShareGroup() ? ": share group " : ": group ")
        + reader.group();
  }

  /**
   * Of a whole run, in a sentence or two; empty if no group is known to have committed an offset.
   *
   * @param told the standings that other sentences have
   */
  static Optional<String> inShort(
      List<PartitionReport> partitions, Room room, Set<GroupStanding> told) {
    Map<String, GroupStanding.Standing> gravest = new TreeMap<>();
    boolean isKnown = false;
    for (PartitionReport partition : partitions) {
      List<GroupStanding> readers = partition.background().readers();
      if (readers != null && !partition.findings().isEmpty()) {
        isKnown |= !readers.isEmpty();
        readers.stream()
            .filter(reader -> !told.contains(reader))
            .forEach(reader ->
                gravest.merge(
                    reader.group(),
                    reader.standing(),
                    (one, other) -> one.compareTo(other) <= 0 ? one : other));
      }
    }
    Map<GroupStanding.Standing, List<String>> groups = new EnumMap<>(GroupStanding.Standing.class);
    gravest.forEach(
        (group, standing) -> groups.computeIfAbsent(standing, any -> new ArrayList<>()).add(group));
    groups.remove(GroupStanding.Standing.SPARED);
    groups.remove(GroupStanding.Standing.NOT_YET);
    Optional<String> unread = unreadBeginnings(partitions);
    if (groups.isEmpty() && unread.isEmpty()) {
      return isKnown && told.isEmpty() && room == Room.AMPLE
          ? Optional.of("No group's commits or joins show that it read wrong data.")
          : Optional.empty();
    }
    return Stream.concat(
            groups.entrySet().stream()
                .limit(room.isTight() ? 1 : groups.size())
                .map(each -> sentence(each.getKey(), each.getValue(), partitions, told)),
            unread.stream())
        .reduce((one, other) -> one + " " + other);
  }

  private static Optional<String> unreadBeginnings(List<PartitionReport> partitions) {
    List<String> groups =
        partitions.stream()
            .filter(each -> each.background().readers() != null)
            .flatMap(each ->
                each.findings().stream()
                    .filter(KindTable::lacksBeginning)
                    .flatMap(finding ->
                        each.background().readers().stream()
                            .filter(
                                reader -> reader.fingerprints().contains(finding.fingerprint()))))
            .map(GroupStanding::group)
            .distinct()
            .sorted()
            .toList();
    return groups.isEmpty()
        ? Optional.empty()
        : Optional.of(
            (groups.size() == 1 ? "Group %s has" : "Groups %s have")
                    .formatted(Words.some(groups, GROUPS_IN_SHORT))
                + " yet to read records that a short replica lacks.");
  }

  private static String sentence(
      GroupStanding.Standing standing,
      List<String> groups,
      List<PartitionReport> partitions,
      Set<GroupStanding> told) {
    return sentence(
        standing,
        groups,
        partitions.size() == 1 ? "" : " in " + where(partitions, standing, told),
        isProvenRead(partitions),
        partitions.stream().mapToLong(each -> FurtherKeys.count(each.findings())).sum() == 1);
  }

  /**
   * Sentences about the readers of one effect, each after a space.
   *
   * @param isStuck whether the leader's last stable offset is stuck now
   */
  static String about(List<GroupStanding> readers, boolean isProven, boolean isStuck) {
    List<String> stuck =
        readers.stream()
            .filter(each -> isStuck && each.lag() != null && each.lag().toLastStableOffset() == 0)
            .map(GroupStanding::group)
            .distinct()
            .sorted()
            .toList();
    Map<GroupStanding.Standing, List<String>> groups = new EnumMap<>(GroupStanding.Standing.class);
    Set<String> named = new HashSet<>(stuck);
    readers.stream()
        .sorted(Comparator.comparing(GroupStanding::standing).thenComparing(GroupStanding::group))
        .filter(each -> named.add(each.group()))
        .forEach(each ->
            groups.computeIfAbsent(each.standing(), _ -> new ArrayList<>()).add(each.group()));
    StringBuilder words = new StringBuilder();
    if (!stuck.isEmpty()) {
      words.append(
          (stuck.size() == 1 ? " Group %s is" : " Groups %s are")
                  .formatted(Words.some(stuck, GROUPS_IN_SHORT))
              + " stuck there.");
    }
    groups.forEach(
        (standing, own) -> words.append(" ").append(sentence(standing, own, "", isProven, false)));
    return words.toString();
  }

  private static String sentence(
      GroupStanding.Standing standing,
      List<String> groups,
      String where,
      boolean isProven,
      boolean isOneKey) {
    String has = groups.size() == 1 ? " has" : " have";
    return (groups.size() == 1 ? "Group " : "Groups ")
        + Words.some(groups, GROUPS_IN_SHORT)
        + switch (standing) {
          case AHEAD_OF_LOG -> has + " read records" + where + " that are now lost.";
          case HAS_READ ->
              has + (isProven ? " already" : " probably") + " read wrong data" + where + ".";
          case MAY_HAVE_READ -> " may have read wrong data" + where + ".";
          case MAY_MISS_TOMBSTONE ->
              isOneKey
                  ? " may have stored the deleted key. A rebuild does not remove it there."
                  : " may have stored keys that were deleted"
                      + where
                      + ". A rebuild does not remove them there.";
          default -> " may get stuck" + where + " with read_committed.";
        };
  }

  private static String where(
      List<PartitionReport> partitions, GroupStanding.Standing standing, Set<GroupStanding> told) {
    List<String> names =
        partitions.stream()
            .filter(each ->
                each.background().readers() != null
                    && each.background().readers().stream()
                        .anyMatch(
                            reader -> reader.standing() == standing && !told.contains(reader)))
            .map(PartitionReport::partition)
            .toList();
    return names.size() <= 2 ? Words.and(names) : names.size() + " partitions";
  }

  /** Whether the records that groups have read are proven to be wrong. */
  static boolean isProvenRead(List<PartitionReport> partitions) {
    return partitions.stream()
        .filter(each -> each.background().readers() != null)
        .filter(each ->
            each.background().readers().stream()
                .anyMatch(reader -> reader.standing() == GroupStanding.Standing.HAS_READ))
        .allMatch(each -> FindingCertainty.of(each.findings()) == FindingCertainty.PROVEN);
  }
}
