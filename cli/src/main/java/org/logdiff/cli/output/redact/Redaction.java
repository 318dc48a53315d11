package org.logdiff.cli.output.redact;

import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.logdiff.analysis.assess.CitedFindings;
import org.logdiff.analysis.assess.Detail;
import org.logdiff.analysis.assess.Hazard;
import org.logdiff.analysis.assess.PartitionFacts;
import org.logdiff.analysis.deletion.KeyDiagnosis;
import org.logdiff.analysis.invariant.MisplacedGroups;
import org.logdiff.analysis.plan.Result;
import org.logdiff.analysis.replica.ReplicaSummaries;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Effect;
import org.logdiff.analysis.report.ExaminedFile;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.ExhibitContent;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.GroupStanding;
import org.logdiff.analysis.report.Impact;
import org.logdiff.analysis.report.KeyEvidence;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.PartitionBackground;
import org.logdiff.analysis.report.PartitionOutline;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Picture;
import org.logdiff.analysis.report.Premises;
import org.logdiff.analysis.report.Reading;
import org.logdiff.analysis.report.ReplicaEvidence;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.analysis.report.Step;
import org.logdiff.analysis.report.TimelineEntry;
import org.logdiff.analysis.report.TouchedTransaction;
import org.logdiff.analysis.report.TouchedTransactions;
import org.logdiff.cli.output.json.RunJson;
import org.logdiff.cli.output.key.Salt;
import org.logdiff.format.TopicPartition;

/**
 * Takes out of a report what would tell a stranger keys, values, places, people and, if wanted,
 * topics: every hash by which a guess could be checked is replaced by one that needs the salt.
 * Sizes, offsets and times stay.
 */
public final class Redaction {
  /** Takes out nothing. */
  public static final Redaction NONE = new Redaction();

  private static final int FINGERPRINT_DIGITS = 24;

  /** Node ids and times are in the report anyway, and verify-evidence needs them. */
  private static final Pattern OUTAGES = Pattern.compile("--away=(none|[0-9][0-9TZ:.,=+-]*)");

  /** Stands for the value of an option. */
  public static final String HIDDEN = "*";

  private final Salt salt;
  private final HiddenNames names;

  private Redaction() {
    this(null, null);
  }

  /** Of a report of the request that the names are from. */
  public Redaction(Salt salt, HiddenNames names) {
    this.salt = salt;
    this.names = names;
  }

  public ComparisonReport of(ComparisonReport report) {
    if (salt == null) {
      return report;
    }
    return new ComparisonReport(
        report.verdict(),
        report.partitions().stream().map(this::of).toList(),
        texts(report.failures()),
        report.notExamined().stream().map(this::of).toList(),
        report.otherReplicasNotCompared());
  }

  /** The findings of the starts that a plan has. */
  public List<PartitionFacts> ofStarts(Result<?> result) {
    return salt == null ? result.ofStarts() : result.ofStarts().stream().map(this::of).toList();
  }

  /** A report of {@code risk}, {@code check}, {@code start} or {@code txns}. */
  public <R extends Record> R of(R report, Class<R> type) {
    return salt == null ? report : type.cast(part(report));
  }

  /** Goes through all components, so that one that is added to a report cannot be forgotten. */
  private Object part(Object value) {
    if (value instanceof String text) {
      return of(text);
    } else if (value instanceof Path path) {
      return names.in(path);
    } else if (value instanceof Finding finding) {
      return of(finding);
    } else if (value instanceof PartitionReport partition) {
      return of(partition);
    } else if (value instanceof PartitionFacts facts) {
      return of(facts);
    } else if (value instanceof ReplicaSummary replica) {
      return of(replica);
    } else if (value instanceof TopicPartition partition) {
      return names.of(partition);
    } else if (value instanceof KeyEvidence) {
      return value; // renderers hash it, with the salt
    } else if (value instanceof Optional<?> optional) {
      return optional.map(this::part);
    } else if (value instanceof List<?> list) {
      return list.stream().map(this::part).toList();
    } else if (value instanceof Set<?> set) {
      return set.stream().map(this::part).collect(Collectors.toCollection(LinkedHashSet::new));
    } else if (value instanceof Map<?, ?> map) {
      Map<Object, Object> copy = new LinkedHashMap<>();
      map.forEach((key, each) -> copy.put(part(key), part(each)));
      return copy;
    } else if (value instanceof Record record) {
      return copy(record);
    } else if (value == null
        || value instanceof Number
        || value instanceof Boolean
        || value instanceof Enum<?>
        || value instanceof OptionalInt
        || value instanceof OptionalLong) {
      return value;
    }
    throw new IllegalStateException("cannot redact " + value.getClass());
  }

  private Object copy(Record record) {
    RecordComponent[] components = record.getClass().getRecordComponents();
    Class<?>[] types = new Class<?>[components.length];
    Object[] values = new Object[components.length];
    try {
      for (int i = 0; i < components.length; i++) {
        types[i] = components[i].getType();
        Object value = components[i].getAccessor().invoke(record);
        values[i] =
            switch (components[i].getName()) {
              case "topicId" -> names.hidesTopics() ? null : part(value);
              case "transactionalId" ->
                  value == null ? null : names.transactionalId((String) value);
              case "group" -> names.group((String) value);
              case "unknownTaggedFields" -> List.of();
              default -> part(value);
            };
      }
      return record.getClass().getConstructor(types).newInstance(values);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot redact " + record.getClass(), e);
    }
  }

  /** The options alone, without what they were given. */
  public List<String> ofArguments(List<String> arguments) {
    if (salt == null) {
      return arguments;
    }
    List<String> shown = new ArrayList<>();
    String before = "";
    for (String argument : arguments) {
      boolean isOutage =
          OUTAGES.matcher(argument).matches() || OUTAGES.matcher(before + "=" + argument).matches();
      shown.add(isOutage ? argument : ofArgument(argument));
      before = argument;
    }
    return shown;
  }

  /**
   * An option with its value, as in {@code --away=2}; the value is hidden unless it is harmless.
   */
  public String ofOption(String option) {
    return salt == null
            || OUTAGES.matcher(option).matches()
            || option.matches(
                "--max-keys=\\d+|--finding=[a-z0-9,-]+|--reveal=hmac-sha256:[0-9a-f.]+")
        ? option
        : option.matches("--(partition|topic)=.*") && !names.hidesTopics()
            ? option
            : ofArgument(option);
  }

  private static String ofArgument(String argument) {
    if (argument.matches("--[a-z-]+(=.*)?")) {
      return argument.replaceFirst("=.*", "=" + HIDDEN);
    }
    return argument.matches("-[a-zA-Z]") ? argument : HIDDEN;
  }

  /** When it was made, not by whom. */
  public RunJson of(RunJson run) {
    return salt == null
        ? run
        : new RunJson(run.startedAt(), run.finishedAt(), null, null, run.java(), run.system());
  }

  /** Hides the groups and the transactional ids, before they become parts of sentences. */
  public KeyDiagnosis of(KeyDiagnosis diagnosis) {
    if (salt == null) {
      return diagnosis;
    }
    Map<Long, String> ids = new HashMap<>(diagnosis.transactionalIds());
    ids.replaceAll((producerId, id) -> names.transactionalId(id));
    return new KeyDiagnosis(
        diagnosis.answers(),
        diagnosis.topics(),
        diagnosis.mayHaveLostTombstones(),
        diagnosis.groups().map(groups -> groups.renamed(names::group)),
        ids,
        diagnosis.movedKeys());
  }

  /** Hides the paths and the hosts in a sentence. */
  public String ofSentence(String sentence) {
    return salt == null ? sentence : of(sentence);
  }

  private String of(String text) {
    return text == null ? null : names.in(text);
  }

  private List<String> texts(List<String> texts) {
    return texts.stream().map((UnaryOperator<String>) this::of).toList();
  }

  private PartitionReport of(PartitionReport partition) {
    return new PartitionReport(
        of(partition.partition()),
        names.hidesTopics() ? null : partition.topicId(),
        partition.verdict(),
        partition.replicas().stream().map(this::of).toList(),
        partition.findings().stream().map(this::of).toList(),
        partition.findingsNotListed(),
        partition.findingsKnown(),
        partition.compared(),
        partition.notExamined().stream().map(this::of).toList(),
        partition.evidence().stream().map(this::of).toList(),
        of(partition.transactions()),
        partition.outline() == null ? null : of(partition.outline()),
        of(partition.background()));
  }

  private PartitionFacts of(PartitionFacts facts) {
    PartitionFacts.OfComparison comparison = facts.comparison();
    return new PartitionFacts(
        of(facts.partition()),
        names.hidesTopics() ? null : facts.topicId(),
        facts.replicas().stream().map(this::of).toList(),
        facts.placement(),
        facts.findings().stream().map(this::of).toList(),
        facts.knownFindings().stream().map(this::of).toList(),
        facts.verdict(),
        new PartitionFacts.OfComparison(
            null,
            comparison.hasUnlistedFindings(),
            comparison.notExamined().stream().map(this::of).toList(),
            comparison.coverage().renamed(this::of),
            comparison.settings(),
            of(comparison.premises()),
            comparison.impacts().stream().map(this::of).toList()),
        facts.command(),
        facts.copies());
  }

  private Premises of(Premises premises) {
    return new Premises(
        texts(premises.stated()),
        texts(premises.contradictions()),
        premises.question() == null ? null : of(premises.question()),
        premises.brokerLogs());
  }

  private Premises.Question of(Premises.Question question) {
    return new Premises.Question(
        question.text(),
        question.howToFindOut(),
        question.options(),
        question.isDeclined(),
        question.likeliest(),
        question.inquiry().with(texts(question.inquiry().outcomes()), List.of()));
  }

  private PartitionBackground of(PartitionBackground background) {
    return new PartitionBackground(
        background.knownFindings().stream().map(this::of).toList(),
        background.readers() == null ? null : background.readers().stream().map(this::of).toList(),
        null,
        background.leaders(),
        background.impacts().stream().map(this::of).toList(),
        background.coverage().renamed(this::of),
        of(background.premises()),
        background.placement(),
        background.quorum().stream().map(copy -> copy.named(of(copy.name()))).toList(),
        background.differingKeys()); // renderers hash keys, with the salt
  }

  /** Its names are hidden as keys are: by the renderers, with the salt. */
  private Impact of(Impact impact) {
    return new Impact(
        impact.kind(),
        of(impact.replica()),
        impact.isLeader(),
        CitedFindings.map(impact.fingerprints(), this::fingerprint),
        impact.statement(),
        impact.offset(),
        impact.expectedOffset(),
        impact.leadership());
  }

  private GroupStanding of(GroupStanding reader) {
    return new GroupStanding(
        names.group(reader.group()),
        reader.isShareGroup(),
        reader.standing(),
        of(reader.replica()),
        CitedFindings.map(reader.fingerprints(), this::fingerprint),
        reader.position(),
        reader.atMs(),
        of(reader.statement()),
        reader.lag(),
        reader.exhibits().stream().map(this::of).toList());
  }

  private ReplicaSummary of(ReplicaSummary replica) {
    return ReplicaSummaries.renamed(
        replica,
        of(replica.name()),
        replica.directory() == null ? null : names.in(replica.name(), replica.directory()));
  }

  private TouchedTransactions of(TouchedTransactions transactions) {
    return new TouchedTransactions(
        transactions.listed().stream().map(this::of).toList(), transactions.notListed());
  }

  private TouchedTransaction of(TouchedTransaction transaction) {
    TouchedTransaction.End end = transaction.end();
    return new TouchedTransaction(
        transaction.producerId(),
        transaction.producerEpoch(),
        transaction.data(),
        texts(transaction.dataOn()),
        transaction.outcome(),
        of(transaction.proof()),
        transaction.isCertainlyOne(),
        end == null
            ? null
            : new TouchedTransaction.End(
                end.offset(),
                end.kind(),
                end.timestampMs(),
                texts(end.fullOn()),
                texts(end.emptiedOn())),
        texts(transaction.endLostOn()));
  }

  private PartitionOutline of(PartitionOutline outline) {
    return new PartitionOutline(
        outline.offsets(),
        outline.offsetsPerCell(),
        outline.tellsTombstones(),
        outline.replicas().stream()
            .map(
                replica ->
                    new PartitionOutline.ReplicaOutline(
                        of(replica.name()),
                        replica.segments(),
                        replica.segmentsNotListed(),
                        replica.cells()))
            .toList());
  }

  private NotExamined of(NotExamined gap) {
    return new NotExamined(
        of(gap.replica()),
        of(gap.what()),
        of(gap.why()),
        gap.leavesVerdictOpen(),
        gap.isRemark(),
        gap.cause());
  }

  private ReplicaEvidence of(ReplicaEvidence evidence) {
    return new ReplicaEvidence(
        of(evidence.replica()),
        evidence.lineage(),
        evidence.configuration(),
        evidence.files().stream().map(this::of).toList(),
        evidence.metadataVersion());
  }

  private ExaminedFile of(ExaminedFile file) {
    return new ExaminedFile(
        of(file.replica()),
        names.in(file.replica(), file.path()),
        file.sizeBytes(),
        file.lastModifiedMs(),
        file.firstOffset(),
        file.lastOffset(),
        file.hasChanged(),
        file.sha256() == null ? null : salt.digest(file.sha256()));
  }

  private Finding of(Finding finding) {
    return new Finding(
        finding.kind(),
        fingerprint(finding.fingerprint()),
        finding.confidence(),
        of(finding.replica()),
        finding.offset(),
        finding.candidateOffsets(),
        finding.key(),
        finding.producerId(),
        of(
            finding.kind() == FindingKind.MISPLACED_GROUP_OFFSETS
                ? MisplacedGroups.withGroup(finding.summary(), names::group)
                : finding.summary()),
        steps(finding.reasoning()),
        texts(finding.assumptions()),
        finding.effects().stream()
            .map(
                e ->
                    new Effect(
                        of(e.replica()),
                        e.isolationLevel(),
                        of(e.statement()),
                        texts(e.replicas()),
                        e.seen()))
            .toList(),
        texts(finding.remedy()),
        finding.exhibits().stream().map(this::of).toList(),
        finding.readings().stream()
            .map(
                reading ->
                    new Reading(
                        reading.kind(),
                        of(reading.replica()),
                        texts(reading.assumptions()),
                        reading.faults()))
            .toList(),
        finding.picture() == null ? null : of(finding.picture()),
        finding.timeline().stream()
            .map(
                entry ->
                    new TimelineEntry(
                        entry.confidence(),
                        of(entry.statement()),
                        entry.rule(),
                        entry.fromMs(),
                        entry.untilMs(),
                        entry.isAbsence()))
            .toList(),
        finding.fault(),
        of(finding.detail()).with(finding.detail().further().map(this::fingerprint, this::of)));
  }

  private Detail of(Detail plain) {
    String id = plain.loss().transactionalId();
    Detail detail =
        id == null
            ? plain
            : plain.with(plain.loss().withTransactionalId(names.transactionalId(id)));
    detail = detail.withAliases(plain.aliases().stream().map(this::fingerprint).toList());
    Hazard hazard = detail.hazard();
    if (hazard == null) {
      return detail;
    }
    Hazard.Restore restore = hazard.restore();
    return detail.with(
        new Hazard(
            hazard.cause(),
            of(hazard.path()),
            hazard.offsets(),
            of(hazard.seen()),
            texts(hazard.details()),
            restore == null
                ? null
                : new Hazard.Restore(
                    of(restore.from()),
                    restore.to().stream().map(this::of).toList(),
                    texts(restore.identities())),
            texts(hazard.directories()),
            hazard.topicId(),
            hazard.invariant()));
  }

  private Path of(Path path) {
    return path == null ? null : Path.of(of(path.toString()));
  }

  private List<Step> steps(List<Step> steps) {
    return steps.stream()
        .map(step -> new Step(step.confidence(), of(step.statement()), step.rule()))
        .toList();
  }

  /** The header has a checksum, by which a guess could be checked. */
  private Exhibit of(Exhibit exhibit) {
    ExhibitContent content = exhibit.content();
    return new Exhibit(
        of(exhibit.replica()),
        names.in(exhibit.replica(), exhibit.file()),
        exhibit.position(),
        exhibit.length(),
        exhibit.offset(),
        of(exhibit.shows()),
        content == null
            ? null
            : new ExhibitContent(
                salt.digest(content.sha256()), Optional.empty(), Optional.empty()));
  }

  private Picture of(Picture picture) {
    return new Picture(
        texts(picture.replicas()),
        picture.rows().stream()
            .map(
                row -> new Picture.Row(row.offsets(), row.cells(), of(row.what()), row.isSubject()))
            .toList());
  }

  private String fingerprint(String plain) {
    return fingerprint(salt, plain);
  }

  /** The fingerprint that a redacted report shows. */
  public static String fingerprint(Salt salt, String plain) {
    return salt.digest(plain).substring(0, FINGERPRINT_DIGITS);
  }
}
