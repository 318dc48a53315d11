package org.logdiff.analysis.diagnosis.compare.impact;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.compare.impact.GroupRecordType.GroupType;
import org.logdiff.analysis.diagnosis.compare.impact.LoadedCoordinator.Owner;
import org.logdiff.analysis.diagnosis.compare.impact.LoadedCoordinator.Position;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.report.Impact;
import org.logdiff.analysis.report.NamedText;
import org.logdiff.analysis.report.NamedText.Name;
import org.logdiff.format.message.InternalTopic;

/** Tells how a group differs between two replicas of the group or the share coordinator's log. */
final class GroupImpacts {
  private final OwnerDifference difference;
  private final Name name;
  private final Owner wrong;
  private final Owner sound;
  private final boolean isShareState;
  private final List<Impact> impacts = new ArrayList<>();

  private GroupImpacts(OwnerDifference difference, boolean isShareState) {
    this.difference = difference;
    this.isShareState = isShareState;
    name = difference.name();
    wrong = difference.wrong();
    sound = difference.sound();
  }

  static List<Impact> of(OwnerDifference difference, KeyDecoder keys) {
    GroupImpacts group =
        new GroupImpacts(difference, keys.topic() == InternalTopic.SHARE_GROUP_STATE);
    // A redacted copy hides the records by which the group would exist on the other replica.
    if (keys.isRedacted() || !group.tellIfDeleted()) {
      group.tellOffsets(keys);
      group.tellMembers();
    }
    if (group.impacts.isEmpty()) {
      group.tellOtherRecords(keys);
    }
    return group.impacts;
  }

  /**
   * In state FAILED a coordinator answers NOT_COORDINATOR, and is left out when groups are listed.
   * Source: {@code CoordinatorRuntime}, Kafka 4.2.1.
   */
  static Impact ofFailure(OwnerDifference difference) {
    LoadedCoordinator.Failure failure = difference.wrong().failure;
    Name name = difference.name();
    GroupType type = failure.key().groupRecord().group();
    String at = " at offset " + failure.recordOffset();
    NamedText why =
        switch (failure.why()) {
          case OTHER_TYPE ->
              NamedText.of(
                  "Group ",
                  name,
                  " is still a " + failure.was().inWords() + " here, so loading fails at its ",
                  type.inWords() + " record" + at);
          case STILL_IN_USE, NO_MEMBER_EPOCH ->
              NamedText.of(
                  "The tombstone" + at + " deletes a part of " + type.inWords() + " ",
                  name,
                  ", which is still referred to by records that should be gone");
          case PARTITION_OWNED ->
              NamedText.of(
                  "The record" + at + " assigns a partition that a former member of group ",
                  name,
                  " still owns on this replica");
        };
    String logged =
        failure.why().logged
            + (failure.why() == LoadedGroup.Refusal.OTHER_TYPE ? " " + type.inWords() : "");
    return difference
        .loss()
        .impact(
            Impact.Kind.COORDINATOR_CANNOT_LOAD,
            NamedText.of(
                "The group coordinator cannot load this partition: all its groups vanish from the"
                    + " list of groups, and their clients can neither join nor commit. ",
                why,
                "; the broker logs \"" + logged + "\". ",
                difference.loss().isLeader()
                    ? "Move the leadership to another replica at once."
                    : "Keep the leadership on another replica."));
  }

  private boolean tellIfDeleted() {
    GroupType type = wrong.group.type();
    if (type == null || sound.group.type() != null || !sound.positions.isEmpty()) {
      return false;
    }
    // A group that exists by an aborted offset commit alone was never deleted.
    if (difference.loss().findings().stream().allMatch(finding -> finding.key() == null)) {
      return false;
    }
    int members = wrong.group.members().size();
    List<Name> partitions = sorted(wrong.positions.keySet().stream());
    NamedText offsets =
        partitions.isEmpty()
            ? NamedText.of()
            : NamedText.of(
                " A consumer that uses this group id again starts at offset ",
                wrong.positions.get(partitions.get(0)).offset() + " of ",
                partitions.get(0),
                partitions.size() == 1
                    ? ""
                    : " and at old offsets of "
                        + Figures.count(partitions.size() - 1, "more partition"),
                ", not where auto.offset.reset says.");
    add(
        Impact.Kind.GROUP_RETURNS,
        NamedText.of(
            "The deleted " + (type == GroupType.SIMPLE ? "group" : type.inWords()) + " ",
            name,
            " is listed again"
                + (members == 0 ? "." : ", with " + Figures.count(members, "member") + "."),
            offsets));
    return true;
  }

  private void tellOffsets(KeyDecoder keys) {
    List<Name> pending =
        sorted(
            wrong.pending.values().stream()
                .flatMap(sent -> sent.entrySet().stream())
                .filter(sent -> isStuck(sent.getValue()))
                .map(sent -> sent.getKey()));
    if (!pending.isEmpty()) {
      add(
          Impact.Kind.OFFSET_PENDING,
          NamedText.of(
              "Group ",
              name,
              " gets no committed offset for ",
              pending.get(0),
              pending.size() == 1
                  ? ""
                  : " and " + Figures.count(pending.size() - 1, "more partition"),
              ": an offset commit waits for the lost transaction marker, and consumers retry on"
                  + " UNSTABLE_OFFSET_COMMIT."));
    }
    Set<Name> arePending = Set.copyOf(pending);
    for (Name partition :
        sorted(
            Stream.concat(wrong.positions.keySet().stream(), sound.positions.keySet().stream()))) {
      Long here = offset(wrong, partition);
      Long there = offset(sound, partition);
      if (!arePending.contains(partition) && (here == null || !here.equals(there))) {
        ReplicaLoss loss = difference.lossOfOffset(partition);
        impacts.add(
            loss.impact(Impact.Kind.OFFSET_DIFFERS, moved(partition, here, there), here, there));
      }
    }
  }

  /** Not a transaction that is simply under way. */
  private boolean isStuck(Position sent) {
    return difference.concerns(sent.recordOffset());
  }

  private NamedText moved(Name partition, Long here, Long there) {
    String what = isShareState ? "start offset of share group " : "committed offset of group ";
    NamedText offset = NamedText.of(what, name, " for ", partition);
    String reset = isShareState ? "share.auto.offset.reset" : "auto.offset.reset";
    if (there == null) {
      return NamedText.of(
          "The ",
          offset,
          " is %d, where there should be none: consumers start there, not where %s says."
              .formatted(here, reset));
    }
    if (here == null) {
      return NamedText.of(
          "The ", offset, ", %d, is gone: consumers start where %s says.".formatted(there, reset));
    }
    return NamedText.of(
        "The ",
        offset,
        here > there
            ? " jumps from %d to %d: its consumers skip up to %s."
                .formatted(there, here, Figures.count(here - there, "record"))
            : " falls back from %d to %d: its consumers read up to %s again."
                .formatted(there, here, Figures.count(there - here, "record")));
  }

  private void tellMembers() {
    long returned =
        wrong.group.members().stream().filter(id -> !sound.group.members().contains(id)).count();
    if (returned > 0) {
      add(
          Impact.Kind.MEMBERS_RETURN,
          NamedText.of(
              "The " + wrong.group.type().inWords() + " ",
              name,
              " gets back " + Figures.count(returned, "member") + " that had left. ",
              returned == 1 ? "It keeps its assignment" : "They keep their assignments",
              " until the session timeout."));
    }
  }

  /**
   * Such as the metadata of a classic group that is left with its offsets only. Not records that a
   * later classic group of that id has replaced.
   */
  private void tellOtherRecords(KeyDecoder keys) {
    Optional<CoordinatorKey> key =
        difference.loss().findings().stream()
            .filter(finding -> finding.key() != null)
            .flatMap(finding -> keys.decode(finding.key().bytes()).stream())
            .filter(decoded -> decoded.partition() == null)
            .filter(decoded -> decoded.groupRecord().group() == wrong.group.type())
            .findFirst();
    key.ifPresent(first ->
        add(
            Impact.Kind.GROUP_DIFFERS,
            NamedText.of(
                "The group coordinator loads an outdated record: ", first.inWords(), ".")));
  }

  private void add(Impact.Kind kind, NamedText statement) {
    impacts.add(difference.loss().impact(kind, statement));
  }

  private static Long offset(Owner owner, Name partition) {
    Position position = owner.positions.get(partition);
    return position == null ? null : position.offset();
  }

  private static List<Name> sorted(Stream<Name> names) {
    return names.distinct().sorted(Comparator.comparing(Name::value)).toList();
  }
}
