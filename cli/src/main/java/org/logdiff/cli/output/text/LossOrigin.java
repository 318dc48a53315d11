package org.logdiff.cli.output.text;

import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.assess.MissedKinds;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.LifeEvent;

/** How one broker has come to lack its records, as far as all its findings agree on that. */
sealed interface LossOrigin {
  /** Nothing is known, or the sentence of the only finding has the cause. */
  record Untold() implements LossOrigin {}

  record Reopened(boolean mayBeMissed) implements LossOrigin {}

  record NoCauseFits() implements LossOrigin {}

  record MayBeLostOnAll(Missing missing) implements LossOrigin {}

  record Copied(String broker, Missing missing) implements LossOrigin {}

  /** The broker had the records before each of its outages. */
  record LostSegment(String broker, Missing missing, boolean mayBeCopied) implements LossOrigin {}

  record Outage(String broker, OutageTimes times) implements LossOrigin {}

  record NoOutageShown(String broker, long records, Optional<String> written)
      implements LossOrigin {}

  record CompactedAway(
      String broker, Missing missing, Optional<OutageTimes> times, Rival rival, boolean isProbable)
      implements LossOrigin {}

  /** Another cause that leaves the same replica wrong. */
  enum Rival {
    NONE,
    SKIPPED_TOMBSTONE,
    LOST_SEGMENT,
    COPIED
  }

  /** The missing records, as a sentence refers to them. */
  record Missing(String noun, boolean areSeveral) {
    static Missing of(List<PlacedFinding> findings) {
      String noun =
          findings.stream().allMatch(PlacedFinding::isOfTombstone)
              ? "tombstone"
              : findings.stream().noneMatch(PlacedFinding::isOfTombstone)
                  ? "marker"
                  : "missing record";
      return new Missing(noun, PlacedFinding.count(findings) > 1);
    }

    String name() {
      return "the " + noun + (areSeveral ? "s" : "");
    }

    String pronoun() {
      return areSeveral ? "them" : "it";
    }
  }

  /** The whole cause. */
  static LossOrigin of(String broker, List<PlacedFinding> placed, boolean isProbable) {
    List<Finding> findings = placed.stream().map(PlacedFinding::finding).toList();
    Finding first = findings.getFirst();
    if (MissedKinds.isReopened(first) || MissedKinds.isMissedOrReopened(first)) {
      return findings.size() == 1 ? new Untold() : new Reopened(!MissedKinds.isReopened(first));
    } else if (findings.stream()
        .anyMatch(each -> each.detail().blame() == FindingDetail.Blame.NO_CAUSE_FITS)) {
      return new NoCauseFits();
    } else if (findings.stream()
        .allMatch(each -> each.detail().marker().mayBeLostWithoutLeader())) {
      return new MayBeLostOnAll(Missing.of(placed));
    } else if (areAll(findings, LifeEvent.MADE_ANEW)) {
      return new Copied(broker, Missing.of(placed));
    } else if (areCompleteBeforeOutages(findings)) {
      return inShort(broker, placed);
    }
    Optional<OutageTimes> times = OutageTimes.of(findings);
    if (areAll(findings, LifeEvent.AWAY)) {
      return new CompactedAway(broker, Missing.of(placed), times, rival(findings), isProbable);
    }
    return times.isPresent() ? new Outage(broker, times.get()) : new Untold();
  }

  /** When the broker was out of the ISR, or else what the files show of that time. */
  static LossOrigin inShort(String broker, List<PlacedFinding> placed) {
    List<Finding> findings = placed.stream().map(PlacedFinding::finding).toList();
    if (areCompleteBeforeOutages(findings)) {
      return new LostSegment(broker, Missing.of(placed), mayBeCopied(findings));
    } else if (areAll(findings, LifeEvent.MADE_ANEW)) {
      return new Copied(broker, Missing.of(placed));
    }
    return OutageTimes.of(findings)
        .<LossOrigin>map(times -> new Outage(broker, times))
        .orElseGet(() ->
            new NoOutageShown(
                broker, PlacedFinding.count(placed), new WrittenTimes(findings).inWords()));
  }

  private static Rival rival(List<Finding> findings) {
    if (findings.stream().anyMatch(MissedKinds::mayBeSkippedTombstone)) {
      return Rival.SKIPPED_TOMBSTONE;
    } else if (findings.stream().anyMatch(MissedKinds::isMissedOrLostWithSegment)) {
      return Rival.LOST_SEGMENT;
    }
    return mayBeCopied(findings) ? Rival.COPIED : Rival.NONE;
  }

  private static boolean areAll(List<Finding> findings, LifeEvent event) {
    return findings.stream()
        .allMatch(each -> each.fault() != null && each.fault().event() == event);
  }

  private static boolean mayBeCopied(List<Finding> findings) {
    return findings.stream().anyMatch(each -> each.detail().outage().mayBeCopied());
  }

  private static boolean areCompleteBeforeOutages(List<Finding> findings) {
    return findings.stream().allMatch(each -> each.detail().marker().isCompleteBeforeOutages());
  }

  /** Empty if there is nothing to say. */
  default String sentence() {
    return switch (this) {
      case Untold() -> "";
      case Reopened(boolean mayBeMissed) ->
          mayBeMissed
              ? "Either it missed their markers, or it compacted the markers away and replayed those segments after a crash."
              : "It compacted their markers away, and replayed those segments after a crash.";
      case NoCauseFits() ->
          "The state file shows no outage that explains this, so no known cause fits all the evidence.";
      case MayBeLostOnAll(Missing missing) ->
          "Either another replica compacted %s away during an outage, or all replicas lost %s while the partition had no leader (KAFKA-20734, or a power failure)."
              .formatted(missing.name(), missing.pronoun());
      case Copied(String broker, Missing missing) ->
          "%s was reassigned or rebuilt, and fetched from a leader that already lacked %s."
              .formatted(broker, missing.name());
      case LostSegment(String broker, Missing missing, boolean mayBeCopied) when mayBeCopied ->
          "%s left the ISR after %s, so it lost a segment, or was copied from a broker with that loss."
              .formatted(broker, missing.name());
      case LostSegment(String broker, Missing missing, _) ->
          "%s left the ISR after %s, so it probably lost a segment."
              .formatted(broker, missing.name());
      case Outage(String broker, OutageTimes times) ->
          "%s %s out of the ISR %s.".formatted(broker, times.verb(), times.words());
      case NoOutageShown(String broker, long records, Optional<String> written) ->
          "The files do not show when %s was out of the ISR.".formatted(broker)
              + written
                  .map(times ->
                      " The missed %s written %s."
                          .formatted(records == 1 ? "record was" : "records were", times))
                  .orElse("");
      case CompactedAway away -> sentence(away);
    };
  }

  private static String sentence(CompactedAway away) {
    String missed =
        "the leader compacted %s away while %s was out of the ISR%s"
            .formatted(
                away.missing.name(),
                away.broker,
                away.times.map(times -> " " + times.words()).orElse(""));
    String clause =
        switch (away.rival) {
          case NONE -> missed;
          case SKIPPED_TOMBSTONE ->
              "either %s, or a cleaner skipped %s after its offset map was full (KAFKA-21410), which needs no outage"
                  .formatted(missed, away.missing.pronoun());
          case LOST_SEGMENT -> "either %s, or %s has lost a segment".formatted(missed, away.broker);
          case COPIED ->
              "either %s, or %s copied its replica from a broker that had missed %s"
                  .formatted(missed, away.broker, away.missing.pronoun());
        };
    return (away.isProbable ? "If so, " + clause : Words.capital(clause)) + ".";
  }
}
