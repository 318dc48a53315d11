package org.logdiff.analysis.diagnosis.compare.reader;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.analysis.evidence.replica.key.LongTable;
import org.logdiff.analysis.evidence.replica.key.PagePool;
import org.logdiff.analysis.evidence.witness.GroupPosition;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.GroupStanding.Standing;

/**
 * The wrong values or transactions that one finding is the example of, and how each consumer group
 * has passed them.
 */
final class FurtherValues {
  private final WrongRecords example;
  private final Function<Finding, WrongRecords> ofMarker;
  private final List<FurtherKeys.Member> members;
  private final long firstOffset;
  private final long lastOffset;
  private final Map<String, Passed> byGroup = new HashMap<>();

  /** Read only if a group has committed an offset between the first and the last. */
  private LongTable offsets;

  /**
   * Values that a group stands to in one way: the first of them, how it was passed, and all of
   * them.
   */
  record Part(
      Finding example, WrongRecords first, Passage passage, List<FurtherKeys.Member> members) {
    Part with(Passage other) {
      return new Part(example, first, other, members);
    }
  }

  /** The sets have indexes of values. A value can have been passed several times. */
  private static final class Passed {
    final Map<Standing, BitSet> values = new EnumMap<>(Standing.class);
    final Map<Standing, Map.Entry<Integer, Passage>> lowest = new EnumMap<>(Standing.class);
    final BitSet acknowledged = new BitSet();

    void note(int from, int until, Passage passage) {
      // An acknowledgement tells the time; a share group's start offset only follows it later.
      BitSet ignored = passage.isAcknowledgement() ? new BitSet() : acknowledged;
      for (int at = ignored.nextClearBit(from); at < until; ) {
        int next = ignored.nextSetBit(at);
        int end = next < 0 ? until : Math.min(until, next);
        values.computeIfAbsent(passage.standing(), any -> new BitSet()).set(at, end);
        lowest.merge(
            passage.standing(),
            Map.entry(at, passage),
            (known, other) -> known.getKey() <= other.getKey() ? known : other);
        at = ignored.nextClearBit(end);
      }
      if (passage.isAcknowledgement()) {
        acknowledged.set(from, until);
      }
    }
  }

  FurtherValues(WrongRecords example, Function<Finding, WrongRecords> ofMarker) {
    this.ofMarker = ofMarker;
    this.example = example;
    members = FurtherKeys.of(example.finding());
    firstOffset = members.get(0).valueOffset();
    lastOffset = members.get(members.size() - 1).valueOffset();
  }

  String replica() {
    return example.finding().replica();
  }

  /** Notes that a group has passed the offsets from one until another, which is exclusive. */
  void note(
      String group, long fromOffset, long untilOffset, Function<WrongRecords, Passage> passage) {
    int from = indexOf(fromOffset);
    int until = indexOf(untilOffset);
    if (from < until) {
      Passed passed = byGroup.computeIfAbsent(group, any -> new Passed());
      // The committed offset can prove more about the last value than about those before it, and
      // each marker has a time of its own.
      int alikeUntil = isOfMarkers() ? from : until - 1;
      passed.note(from, alikeUntil, passage.apply(at(from)));
      for (int index = alikeUntil; index < until; index++) {
        passed.note(index, index + 1, passage.apply(at(index)));
      }
    }
  }

  /**
   * Each value is in the part of its gravest passage.
   *
   * @param notYet for the values that the group has not reached, or will reach again
   * @param unreadTombstone asked about the example, whose tombstone stands for those of the others
   */
  List<Part> partsOf(
      GroupPosition last,
      Passage notYet,
      Function<WrongRecords, Optional<UnreadTombstone>> unreadTombstone) {
    Passed passed = byGroup.getOrDefault(last.group(), new Passed());
    BitSet left = new BitSet();
    left.set(0, members.size());
    BitSet behind = (BitSet) passed.acknowledged.clone();
    behind.set(0, indexOf(last.offset()));
    List<Part> parts = new ArrayList<>();
    passed.values.forEach((standing, values) -> {
      BitSet own = (BitSet) values.clone();
      own.and(left);
      if (standing == Standing.SPARED) {
        own.and(behind);
      }
      left.andNot(own);
      if (standing == Standing.SPARED) {
        unreadTombstone.apply(example).ifPresent(unread -> takeKept(own, unread, parts));
      }
      add(own, passed.lowest.get(standing).getValue(), parts);
    });
    add(left, notYet, parts);
    return parts;
  }

  /** Moves the values that the group had passed before it missed the tombstones to a new part. */
  private void takeKept(BitSet spared, UnreadTombstone unread, List<Part> parts) {
    BitSet kept = spared.get(0, indexOf(unread.position().offset()));
    spared.andNot(kept);
    add(kept, unread.passage(), parts);
  }

  private void add(BitSet values, Passage passage, List<Part> parts) {
    if (!values.isEmpty()) {
      parts.add(
          new Part(
              example.finding(),
              at(values.nextSetBit(0)),
              passage,
              LazyList.select(members, values)));
    }
  }

  private boolean isOfMarkers() {
    return example.finding().key() == null;
  }

  private WrongRecords at(int index) {
    if (isOfMarkers()) {
      return ofMarker.apply(members.get(index).stored().finding().get());
    }
    return example.at(offsets == null ? members.get(index).valueOffset() : offsets.get(index, 0));
  }

  /** Of the first value at or above an offset. */
  private int indexOf(long offset) {
    if (offset <= firstOffset || offset > lastOffset) {
      return offset <= firstOffset ? 0 : members.size();
    }
    if (offsets == null) {
      offsets = new LongTable(new PagePool((long) Long.BYTES * members.size()), 1);
      members.forEach(member -> offsets.addRow(member.valueOffset()));
    }
    return offsets.firstAtOrAbove(offset);
  }
}
