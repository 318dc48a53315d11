package org.logdiff.cli.output.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import org.logdiff.analysis.advice.plan.words.Remedies;
import org.logdiff.analysis.diagnosis.assess.FindingCertainty;
import org.logdiff.analysis.diagnosis.assess.ListedFindings;
import org.logdiff.analysis.diagnosis.assess.LossDetail;
import org.logdiff.analysis.report.Effect;
import org.logdiff.analysis.report.Fault;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.Picture;
import org.logdiff.analysis.report.Reading;
import org.logdiff.analysis.report.Step;
import org.logdiff.analysis.report.TimelineEntry;
import org.logdiff.cli.output.key.KeyDisclosure;
import tools.jackson.databind.annotation.JsonSerialize;

/** One finding. */
public record FindingJson(
    String id,
    String fingerprint,
    String severity,
    String confidence,
    String certainty,
    @BrokerName String replica,
    Long offset,
    List<List<Long>> candidateOffsets,
    KeyJson key,
    Long producerId,
    String summary,
    List<StepJson> reasoning,
    List<TimelineJson> timeline,
    List<String> assumptions,
    @JsonSerialize(using = RepeatedValue.class) List<ReadingJson> readings,
    List<EffectJson> effects,
    @JsonSerialize(using = RepeatedValue.class) List<String> remedy,
    List<ExhibitJson> exhibits,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<LogLineJson> logLines,
    PictureJson picture,
    FaultJson fault) {
  /** Of some findings, and of the stored ones that they stand for. */
  public static List<FindingJson> ofAll(
      List<Finding> findings, Remedies remedies, KeyDisclosure keys) {
    return ListedFindings.allOf(findings, (each, example) -> of(each, remedies.of(example), keys));
  }

  public static FindingJson of(Finding finding, List<String> remedy, KeyDisclosure keys) {
    return new FindingJson(
        finding.kind().id(),
        finding.fingerprint(),
        /* severity= */ Names.of(finding.severity()),
        /* confidence= */ Names.of(finding.confidence()),
        /* certainty= */ Names.of(finding.certainty()),
        finding.replica(),
        finding.offset(),
        /* candidateOffsets= */ finding.candidateOffsets().stream().map(Names::of).toList(),
        /* key= */ KeyJson.of(finding.key(), keys, "", finding.exhibits()),
        finding.producerId(),
        /* summary= */ FindingCertainty.summaryOf(finding),
        /* reasoning= */ finding.reasoning().stream().map(StepJson::of).toList(),
        /* timeline= */ finding.timeline().stream()
            .map(entry -> TimelineJson.of(entry, finding))
            .toList(),
        finding.assumptions(),
        /* readings= */ finding.readings().stream().map(ReadingJson::of).toList(),
        /* effects= */ finding.effects().stream().map(EffectJson::of).toList(),
        remedy,
        /* exhibits= */ finding.exhibits().stream()
            .map(each -> ExhibitJson.of(each, keys))
            .toList(),
        /* logLines= */ finding.detail().citations().stream()
            .map(each -> new LogLineJson(each.file(), each.line(), each.shows()))
            .toList(),
        /* picture= */ PictureJson.of(finding.picture()),
        /* fault= */ finding.fault() == null ? null : FaultJson.of(finding.fault()));
  }

  /** A step of the reasoning. */
  record LogLineJson(String file, long line, String shows) {}

  record StepJson(String confidence, String statement, String rule) {
    static StepJson of(Step step) {
      return new StepJson(
          /* confidence= */ Names.of(step.confidence()), step.statement(), step.rule());
    }
  }

  /** Something that happened. */
  record TimelineJson(
      String confidence,
      String statement,
      String rule,
      long fromMs,
      Long untilMs,
      boolean outOfIsr,
      @JsonInclude(JsonInclude.Include.NON_NULL) Boolean onlyPossibleOutage) {
    static TimelineJson of(TimelineEntry entry, Finding finding) {
      return new TimelineJson(
          /* confidence= */ Names.of(entry.confidence()),
          entry.statement(),
          entry.rule(),
          entry.fromMs(),
          entry.untilMs(),
          /* outOfIsr= */ entry.isAbsence(),
          /* onlyPossibleOutage= */ entry.isAbsence()
              ? LossDetail.hasOnlyOneOutage(finding)
              : null);
    }
  }

  /** One of several ways to read the evidence. */
  record ReadingJson(
      String id, @BrokerName String replica, List<String> assumptions, List<FaultJson> faults) {
    static ReadingJson of(Reading reading) {
      return new ReadingJson(
          reading.kind().id(),
          reading.replica(),
          reading.assumptions(),
          /* faults= */ reading.faults().stream().map(FaultJson::of).toList());
    }
  }

  /** What consumers see. */
  record EffectJson(
      @BrokerName String replica,
      String isolationLevel,
      String statement,
      @BrokerName List<String> replicas,
      SeenJson seen) {
    static EffectJson of(Effect effect) {
      return new EffectJson(
          effect.replica(),
          effect.isolationLevel(),
          effect.statement(),
          effect.replicas(),
          /* seen= */ SeenJson.of(effect.seen()));
    }
  }

  /** The statement of an effect as data. */
  record SeenJson(String kind, Long offset, Boolean committed) {
    static SeenJson of(Effect.Seen seen) {
      return seen == null
          ? null
          : new SeenJson(
              /* kind= */ Names.hyphenated(seen.kind()),
              /* offset= */ seen.offset() < 0 ? null : seen.offset(),
              seen.isCommitted());
    }
  }

  /** Who has what around the finding. */
  record PictureJson(@BrokerName List<String> replicas, List<RowJson> rows) {
    static PictureJson of(Picture picture) {
      return picture == null
          ? null
          : new PictureJson(
              picture.replicas(), /* rows= */ picture.rows().stream().map(RowJson::of).toList());
    }
  }

  /** One row of the picture, its cells in the order of the replicas. */
  record RowJson(
      List<Long> offsets,
      List<String> cells,
      String what,
      @JsonProperty("isSubject") boolean isSubject) {
    static RowJson of(Picture.Row row) {
      return new RowJson(
          /* offsets= */ Names.of(row.offsets()),
          /* cells= */ row.cells().stream().map(Names::of).toList(),
          row.what(),
          row.isSubject());
    }
  }

  /** What has happened to the replica. */
  record FaultJson(
      String event,
      Long producerId,
      List<List<Long>> place,
      boolean placeAssumed,
      List<List<Long>> records) {
    static FaultJson of(Fault fault) {
      return new FaultJson(
          /* event= */ Names.of(fault.event()).replace('_', '-'),
          fault.producerId(),
          /* place= */ fault.place().stream().map(Names::of).toList(),
          fault.isPlaceAssumed(),
          /* records= */ fault.records().stream().map(Names::of).toList());
    }
  }
}
