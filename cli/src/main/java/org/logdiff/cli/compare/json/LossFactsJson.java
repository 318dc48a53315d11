package org.logdiff.cli.compare.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.FindingGroup;
import org.logdiff.analysis.diagnosis.assess.Lack;
import org.logdiff.analysis.diagnosis.assess.LossDetail;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.cli.output.json.BrokerName;
import org.logdiff.cli.output.json.KeyJson;
import org.logdiff.cli.output.json.Names;
import org.logdiff.cli.output.key.KeyDisclosure;
import org.logdiff.cli.output.text.Loss;
import org.logdiff.cli.output.text.LossWords;
import org.logdiff.cli.output.text.PlacedFinding;
import org.logdiff.cli.output.text.Present;

/** A {@link Loss} as both JSON documents have it, with all that a ticket asks for. */
record LossFactsJson(
    String type,
    boolean typeInDoubt,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean producerInDoubt,
    long count,
    Integer brokerId,
    String certainty,
    List<Long> offsets,
    String transactionalId,
    long keyCount,
    boolean keyCountExact,
    List<KeyJson> exampleKeys,
    PeriodJson written,
    PeriodJson decided,
    ConsumersJson consumers,
    @JsonInclude(JsonInclude.Include.NON_NULL) RemovedJson removedValues,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<IndexEntryJson> txnIndex) {

  record PeriodJson(String from, String until) {
    static PeriodJson of(LossDetail.Period period) {
      return new PeriodJson(
          /* from= */ Times.of(period.fromMs()), /* until= */ Times.of(period.untilMs()));
    }
  }

  static String affectedNow(Present present) {
    return switch (present) {
      case STUCK, AFFECTED -> "yes";
      case PROBABLY_AFFECTED -> "probably";
      case PERHAPS_AFFECTED -> "unknown";
      case NOT_AFFECTED -> "no";
    };
  }

  record ConsumersJson(
      String affectedNow, String effect, String leaderSince, String firstLeaderAt, String asOf) {
    static ConsumersJson of(Loss loss) {
      return new ConsumersJson(
          /* affectedNow= */ LossFactsJson.affectedNow(loss.present()),
          /* effect= */ new LossWords(loss, null).effect(),
          /* leaderSince= */ loss.leaderSinceMs().map(Times::of).orElse(null),
          /* firstLeaderAt= */ loss.firstLedMs().map(Times::of).orElse(null),
          /* asOf= */ Optional.ofNullable(loss.placement().asOfMs()).map(Times::of).orElse(null));
    }
  }

  record RemovedJson(long count, boolean countExact, String certainty) {}

  record IndexEntryJson(@BrokerName String replica, List<Long> offsets) {}

  /** Empty unless the findings are about tombstones or markers that a replica lacks. */
  static Optional<LossFactsJson> of(FindingGroup group, Assessment assessment, KeyDisclosure keys) {
    return Loss.of(PlacedFinding.of(assessment.partition(), group.findings(), assessment))
        .map(loss -> of(loss, keys));
  }

  private static LossFactsJson of(Loss loss, KeyDisclosure keys) {
    LossDetail.Keys lost = loss.keys();
    return new LossFactsJson(
        /* type= */ loss.kind() == Lack.ANY_MARKER ? "marker" : Names.of(loss.kind()),
        /* typeInDoubt= */ loss.isKindInDoubt() || loss.mayBeLostSegment(),
        loss.isProducerInDoubt(),
        loss.count(),
        /* brokerId= */ loss.brokerId().orElse(null),
        /* certainty= */ Names.of(loss.certainty()),
        /* offsets= */ loss.offsets()
            .filter(any -> loss.replica() != null)
            .map(offsets -> Names.of(offsets.span()))
            .orElse(null),
        /* transactionalId= */ loss.transactionalId().orElse(null),
        /* keyCount= */ lost.count(),
        /* keyCountExact= */ lost.isCountExact(),
        /* exampleKeys= */ lost.examples().stream()
            .map(key ->
                KeyJson.of(
                    keys.inPartition(loss.partition(), key),
                    keys,
                    loss.partition(),
                    loss.exampleExhibits()))
            .toList(),
        /* written= */ loss.written().bound().map(PeriodJson::of).orElse(null),
        /* decided= */ loss.decided().map(PeriodJson::of).orElse(null),
        /* consumers= */ ConsumersJson.of(loss),
        /* removedValues= */ loss.removedValues()
            .map(values ->
                new RemovedJson(
                    values.count(),
                    values.isCountExact(),
                    /* certainty= */ values.isProven() ? "proven" : "probable"))
            .orElse(null),
        /* txnIndex= */ loss.indexEntries().stream()
            .map(entry ->
                new IndexEntryJson(entry.replica(), /* offsets= */ Names.of(entry.aborted())))
            .toList());
  }
}
