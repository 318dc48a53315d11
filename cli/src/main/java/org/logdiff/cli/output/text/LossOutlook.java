package org.logdiff.cli.output.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.evidence.words.Figures;

/**
 * What one broker's losses mean for consumers, for the first line of an answer. Two brokers with
 * equal outlooks share a sentence.
 */
public sealed interface LossOutlook {
  record MayDiverge() implements LossOutlook {}

  record WillDiverge(boolean isProbable) implements LossOutlook {}

  /** Consumers notice nothing. */
  record LacksMarker(boolean isProbable) implements LossOutlook {}

  /**
   * @param partitions in how many; 0 if in all that have a loss
   */
  record OnLeader(Symptom symptom, Present present, int partitions) implements LossOutlook {}

  record OnFollower(Symptom symptom, Present present, Optional<String> rack)
      implements LossOutlook {}

  record PerhapsOnFollower(Symptom symptom) implements LossOutlook {}

  record IfElected(Symptom symptom, boolean isLeaderCleared) implements LossOutlook {}

  record IfLeader(Symptom symptom, boolean isCompared) implements LossOutlook {}

  /** The effect holds only under the most likely cause. */
  record IfWrong(Symptom symptom, Exposure exposure) implements LossOutlook {}

  /**
   * @param findings of one broker, the gravest first
   * @param mayLeaderLackRecords whether another finding may be served now
   */
  static LossOutlook of(
      List<PlacedFinding> findings, boolean isProbable, boolean mayLeaderLackRecords) {
    PlacedFinding gravest = findings.getFirst();
    KindMeaning meaning = KindMeaning.of(gravest.finding());
    if (meaning != KindMeaning.MISSED) {
      return meaning == KindMeaning.AT_RISK ? new MayDiverge() : new WillDiverge(isProbable);
    }
    Symptom symptom = Symptom.of(gravest);
    Exposure exposure = Exposure.of(gravest);
    if (symptom == Symptom.NONE_SEEN) {
      return new LacksMarker(isProbable);
    } else if (isProbable && gravest.isEffectOnlyProbable() && exposure != Exposure.FOLLOWER) {
      return new IfWrong(symptom, exposure);
    }
    return switch (exposure) {
      case LEADER -> new OnLeader(symptom, Present.of(gravest), ledWith(symptom, findings));
      case FOLLOWER -> new OnFollower(symptom, Present.of(gravest), FollowerLines.rack(gravest));
      case PERHAPS_FOLLOWER -> new PerhapsOnFollower(symptom);
      case IF_ELECTED ->
          new IfElected(symptom, !PlacedFinding.hasUnseenLeader(findings) && !mayLeaderLackRecords);
      case LEADER_UNKNOWN -> new IfLeader(symptom, gravest.assessment() != null);
    };
  }

  private static int ledWith(Symptom symptom, List<PlacedFinding> findings) {
    int led =
        PlacedFinding.partitions(
                findings.stream()
                    .filter(each -> each.isOnLeader() && Symptom.of(each) == symptom)
                    .toList())
            .size();
    return led < PlacedFinding.partitions(findings).size() ? led : 0;
  }

  default boolean namesBroker() {
    return !(this instanceof OnLeader);
  }

  default String sentence(String broker) {
    return switch (this) {
      case MayDiverge() -> "%s may diverge if it rejoins as it is.".formatted(broker);
      case WillDiverge(boolean isProbable) ->
          "%s will %sdiverge if it rejoins as it is.".formatted(broker, probably(isProbable));
      case LacksMarker(boolean isProbable) ->
          "%s %slacks a transaction marker.".formatted(broker, probably(isProbable));
      case OnLeader(Symptom symptom, Present present, int partitions) ->
          "%s%s: %s."
              .formatted(
                  present.words(),
                  partitions == 0 ? "" : " in " + Figures.count(partitions, "partition"),
                  symptom.words());
      case OnFollower(Symptom symptom, Present present, Optional<String> rack) ->
          "%s%s, where %s is read as a follower: %s."
              .formatted(
                  present.words(),
                  rack.map(" in rack "::concat).orElse(""),
                  broker,
                  symptom.words());
      case PerhapsOnFollower(Symptom symptom) ->
          "Possibly happening now: if %s is read as a follower (client.rack) or becomes the leader, %s."
              .formatted(broker, symptom.words());
      case IfElected(Symptom symptom, boolean isLeaderCleared) ->
          "%s, but %s if %s becomes the leader."
              .formatted(
                  isLeaderCleared ? "Not happening now" : "The present effect is unknown",
                  symptom.future(),
                  broker);
      case IfLeader(Symptom symptom, boolean isCompared) when isCompared ->
          "Possibly happening now: if %s is the leader, %s.".formatted(broker, symptom.words());
      case IfLeader(Symptom symptom, _) ->
          "If %s is or becomes the leader, %s.".formatted(broker, symptom.words());
      case IfWrong(Symptom symptom, Exposure exposure) -> ifWrong(broker, symptom, exposure);
    };
  }

  private static String ifWrong(String broker, Symptom symptom, Exposure exposure) {
    return switch (exposure) {
      case LEADER ->
          "%s is probably wrong, and is the leader. If it is wrong, %s."
              .formatted(broker, symptom.words());
      case FOLLOWER, PERHAPS_FOLLOWER ->
          "%s is probably wrong. If it is wrong, and is read as a follower (client.rack) or becomes the leader, %s."
              .formatted(broker, symptom.words());
      case IF_ELECTED ->
          "%s is probably wrong. If it is wrong and becomes the leader, %s."
              .formatted(broker, symptom.future());
      case LEADER_UNKNOWN ->
          "%s is probably wrong. If so, %s while it is the leader."
              .formatted(broker, symptom.words());
    };
  }

  /** What a replica does that can no longer fetch the records that it needs; a predicate. */
  static String withoutCatchingUp(boolean needsTombstones, boolean needsMarkers) {
    List<String> effects = new ArrayList<>();
    if (needsTombstones) {
      effects.add("keeps deleted keys for good");
    }
    if (needsMarkers) {
      effects.add("never learns how a transaction ended");
    }
    return String.join(", and ", effects);
  }

  private static String probably(boolean isProbable) {
    return isProbable ? "probably " : "";
  }
}
