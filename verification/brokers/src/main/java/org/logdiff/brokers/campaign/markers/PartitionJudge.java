package org.logdiff.brokers.campaign.markers;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.brokers.campaign.Outcome;

/** Holds what one answer says about one partition against the truth. */
record PartitionJudge(TrueLog log, Shown shown, Said said) {
  record Ruling(Outcome outcome, Object subject) {}

  List<Ruling> rulings() {
    List<Ruling> rulings = new ArrayList<>();
    for (Claim claim : said.claims()) {
      ofClaim(claim).ifPresent(outcome -> rulings.add(new Ruling(outcome, claim)));
    }
    said.markers()
        .forEach((offset, type) ->
            rulings.add(new Ruling(ofMarker(offset, type), type + " from offset " + offset)));
    if (isSound()) {
      rulings.add(new Ruling(ofSoundPartition(), said.errors()));
    } else if (shown.isAtRest()) {
      log.wrongTransactions()
          .forEach(
              first -> rulings.add(new Ruling(ofWrongTransaction(first.transaction()), first)));
    }
    return rulings;
  }

  /** In an earlier copy, a skip that turns out harmless can still block the consumers. */
  private boolean isSound() {
    return log.records().stream()
        .noneMatch(shown.isAtRest() ? TrueRecord::isWrong : TrueRecord::lacksMarker);
  }

  private Optional<Outcome> ofClaim(Claim claim) {
    List<TrueRecord> named = log.records().stream().filter(claim::names).toList();
    return switch (claim.kind()) {
      case MENTIONED, QUESTIONED -> Optional.empty();
      // Where no loss is reported, the list can only have the outcome that the brokers serve.
      case LISTED ->
          !claim.offsets().isEmpty()
                  && named.stream()
                      .anyMatch(each -> isCovered(each) && each.told().contradicts(claim.ending()))
              ? Optional.of(Outcome.FALSE_OUTCOME_LISTED)
              : Optional.empty();
      case OPEN ->
          Optional.of(
              claim.offsets().isEmpty()
                  ? ofLossWithoutRecords(claim, named)
                  : ofOpen(claim, named));
      case LOST, HARMLESS ->
          Optional.of(
              claim.offsets().isEmpty() || named.isEmpty()
                  ? ofLossWithoutRecords(claim, named)
                  : ofLoss(claim, named));
    };
  }

  /** A killed leader can have an unreplicated tail, whose offsets later records have taken. */
  private Outcome ofOpen(Claim claim, List<TrueRecord> named) {
    List<TrueRecord> tail = shown.truncated().stream().filter(claim::names).toList();
    long tailOffset = tail.stream().mapToLong(TrueRecord::offset).min().orElse(Long.MAX_VALUE);
    List<TrueRecord> inCopy =
        Stream.concat(named.stream().filter(each -> each.offset() < tailOffset), tail.stream())
            .toList();
    return inCopy.isEmpty() ? Outcome.FALSE_OFFSETS_STATED : ofEnding(claim, inCopy);
  }

  private Outcome ofLoss(Claim claim, List<TrueRecord> named) {
    if (claim.kind() == Claim.Kind.HARMLESS && named.stream().anyMatch(TrueRecord::isWrong)) {
      return Outcome.FALSE_OUTCOME_STATED;
    }
    // An open stretch may take in its neighbours, but a stated outcome is about every record.
    boolean isExact = claim.kind() == Claim.Kind.LOST && claim.ending() != Ending.UNKNOWN;
    boolean hasTrueOffsets =
        isExact
            ? named.stream().allMatch(TrueRecord::lacksMarker)
            : named.stream().anyMatch(TrueRecord::lacksMarker);
    Outcome outcome = ofEnding(claim, named);
    return hasTrueOffsets || outcome == Outcome.FALSE_OUTCOME_STATED
        ? outcome
        : Outcome.FALSE_OFFSETS_STATED;
  }

  /** A transaction that has written nothing was aborted, because one of its sends has failed. */
  private Outcome ofLossWithoutRecords(Claim claim, List<TrueRecord> named) {
    List<Ending> lost =
        Stream.concat(
                named.stream().filter(TrueRecord::lacksMarker).map(TrueRecord::told),
                log.hasLoggedSkip() ? Stream.of(Ending.ABORT) : Stream.empty())
            .toList();
    if (lost.stream().allMatch(claim.ending()::contradicts)) {
      return Outcome.FALSE_OUTCOME_STATED;
    }
    return claim.ending() == Ending.UNKNOWN
        ? Outcome.OUTCOME_LEFT_OPEN
        : Outcome.TRUE_OUTCOME_STATED;
  }

  private static Outcome ofEnding(Claim claim, List<TrueRecord> named) {
    if (named.stream().anyMatch(each -> each.told().contradicts(claim.ending()))) {
      return Outcome.FALSE_OUTCOME_STATED;
    }
    return claim.ending() == Ending.UNKNOWN
        ? Outcome.OUTCOME_LEFT_OPEN
        : Outcome.TRUE_OUTCOME_STATED;
  }

  /** Records that were written after the copy do not count. */
  private Outcome ofMarker(long offset, Ending type) {
    List<TrueRecord> ended =
        log.openWith(offset).stream()
            .filter(each -> shown.isAtRest() || each.offset() < shown.offsets().length())
            .toList();
    return !ended.isEmpty()
            && ended.stream().allMatch(each -> each.lacksMarker() && !each.told().contradicts(type))
        ? Outcome.RIGHT_MARKER_ADVISED
        : Outcome.WRONG_MARKER_ADVISED;
  }

  private Outcome ofSoundPartition() {
    if (said.errors().isEmpty()) {
      return said.isUndetermined()
              || said.claims().stream().anyMatch(each -> each.kind() == Claim.Kind.QUESTIONED)
          ? Outcome.SOUND_BUT_UNDETERMINED
          : Outcome.SOUND_AND_CONSISTENT;
    }
    return said.claims().stream()
            .filter(claim -> claim.ending() == Ending.UNKNOWN)
            .anyMatch(claim ->
                log.records().stream().filter(TrueRecord::lacksMarker).anyMatch(claim::warnsOf))
        ? Outcome.HARMLESS_SKIP_CALLED_AN_ERROR
        : Outcome.FALSE_ALARM;
  }

  /** Of the records that are gone, a finding need not know the exact offsets. */
  private Outcome ofWrongTransaction(String transaction) {
    List<TrueRecord> wrong =
        log.records().stream()
            .filter(each -> each.transaction().equals(transaction) && each.isWrong())
            .toList();
    List<TrueRecord> uncovered = wrong.stream().filter(each -> !isCovered(each)).toList();
    if (uncovered.size() < wrong.size()
        && uncovered.stream().noneMatch(each -> shown.offsets().get((int) each.offset()))) {
      return Outcome.WRONG_RECORDS_COVERED;
    }
    if (uncovered.stream().allMatch(this::isQuestioned)) {
      return Outcome.WRONG_RECORDS_NAMED_AS_A_QUESTION;
    }
    return uncovered.stream().anyMatch(each -> shown.reveals(each) && !isQuestioned(each))
        ? Outcome.WRONG_RECORDS_MISSED
        : Outcome.WRONG_RECORDS_BEYOND_THE_EVIDENCE;
  }

  private boolean isQuestioned(TrueRecord record) {
    return said.claims().stream()
        .anyMatch(each -> each.kind() == Claim.Kind.QUESTIONED && each.names(record));
  }

  private boolean isCovered(TrueRecord record) {
    return said.claims().stream().anyMatch(each -> each.warnsOf(record));
  }
}
