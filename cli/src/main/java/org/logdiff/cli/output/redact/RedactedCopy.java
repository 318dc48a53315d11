package org.logdiff.cli.output.redact;

import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.CitedFindings;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.diagnosis.assess.SharedKeys;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.analysis.evidence.replica.LeaderEpochs;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.replica.slim.SlimCopies;
import org.logdiff.analysis.report.ExaminedFile;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.ExhibitContent;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.GroupStanding;
import org.logdiff.analysis.report.Impact;
import org.logdiff.analysis.report.KeyEvidence;
import org.logdiff.analysis.report.NamedText;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.cli.output.key.Salt;
import org.logdiff.format.privacy.Shown;

/**
 * Copies a report, and replaces the components that are names, paths or hashes. Every other string
 * is a sentence whose names are hidden already, which {@code NamesInSentencesTest} proves. A
 * component of an unknown type ends the command, so that it cannot reveal anything.
 */
final class RedactedCopy {

  /** Reflection copies the components on each call, and a loss can have a million findings. */
  private record Shape(List<RecordComponent> components, Constructor<?> constructor) {}

  private final Map<Class<?>, Shape> shapes = new ConcurrentHashMap<>();
  private final Salt salt;
  private final Pseudonyms names;
  private final BrokerNames brokers;

  RedactedCopy(Salt salt, Pseudonyms names, BrokerNames brokers) {
    this.salt = salt;
    this.names = names;
    this.brokers = brokers;
  }

  Object of(Object value) {
    return of(value, UnaryOperator.identity());
  }

  private Object of(Object value, UnaryOperator<String> strings) {
    if (!(value instanceof String) && isKept(value)) {
      return value;
    }
    return switch (value) {
      case String text -> strings.apply(text);
      case Path path -> Path.of(Shown.path(path));
      case FurtherKeys further -> further.map(this::fingerprint, finding -> (Finding) of(finding));
      case ExhibitContent content -> {
        // The header has a checksum, by which a guess could be checked.
        yield new ExhibitContent(salt.digest(content.sha256()), Optional.empty(), Optional.empty());
      }
      case Optional<?> optional -> optional.map(each -> of(each, strings));
      case List<?> list -> list.stream().map(each -> of(each, strings)).toList();
      case Set<?> set ->
          set.stream()
              .map(each -> of(each, strings))
              .collect(Collectors.toCollection(LinkedHashSet::new));
      case Map<?, ?> map -> {
        Map<Object, Object> copy = new LinkedHashMap<>();
        map.forEach((key, each) -> copy.put(of(key, strings), of(each, strings)));
        yield copy;
      }
      case Record record -> copy(record);
      default -> throw new IllegalStateException("cannot redact " + value.getClass());
    };
  }

  /** The renderers hash keys, and the names that were read from keys, with the salt. */
  private static boolean isKept(Object value) {
    return value == null
        || value instanceof Number
        || value instanceof Boolean
        || value instanceof Enum<?>
        || value instanceof OptionalInt
        || value instanceof OptionalLong
        || value instanceof KeyEvidence
        || value instanceof NamedText
        || value instanceof SharedKeys
        || value instanceof LeaderEpochs
        || value instanceof SlimCopies;
  }

  private Object copy(Record record) {
    try {
      Shape shape = shapeOf(record.getClass());
      Object[] values = new Object[shape.components.size()];
      for (int i = 0; i < values.length; i++) {
        RecordComponent component = shape.components.get(i);
        Object value = component.getAccessor().invoke(record);
        values[i] = value == null ? null : component(record, component.getName(), value);
      }
      return shape.constructor.newInstance(values);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot redact " + record.getClass(), e);
    }
  }

  private Shape shapeOf(Class<?> type) throws NoSuchMethodException {
    if (!shapes.containsKey(type)) {
      List<RecordComponent> components = List.of(type.getRecordComponents());
      shapes.put(
          type,
          new Shape(
              components,
              type.getConstructor(
                  components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new))));
    }
    return shapes.get(type);
  }

  private Object component(Record owner, String name, Object value) {
    if (value instanceof Path path) {
      return path(owner, path);
    }
    return switch (name) {
      case "topic" -> of(value, Shown::topic);
      case "partition", "partitions" ->
          of(value, each -> each.equals(Assessment.LOG_DIR) ? each : Shown.partition(each));
      case "racks" ->
          of(value, rack -> rack.isEmpty() ? rack : "rack-" + salt.digest(rack).substring(0, 8));
      case "group" -> of(value, Shown::group);
      case "clientId" -> of(value, id -> "client-" + salt.digest(id).substring(0, 8));
      case "clientHost" -> of(value, host -> "host-" + salt.digest(host).substring(0, 8));
      case "transactionalId" -> of(value, Shown::transactionalId);
      case "directories" -> of(value, Shown::fileName);
      case "fingerprint", "earlierFingerprint", "aliases" -> of(value, this::fingerprint);
      case "fingerprints" ->
          CitedFindings.map(
              owner instanceof Impact impact
                  ? impact.fingerprints()
                  : ((GroupStanding) owner).fingerprints(),
              this::fingerprint);
      case "sha256" -> of(value, salt::digest);
      // A step of the plan writes the id of a hazard into partition.metadata.
      case "topicId" -> names.hidesTopics() && !(owner instanceof Hazard) ? null : of(value);
      case "exhibits" ->
          owner instanceof Finding finding
                  && finding.kind() == FindingKind.DUPLICATE_PARTITION_DIRECTORY
              ? finding.exhibits().stream().map(RedactedCopy::withLogDir).toList()
              : of(value);
      case "impacts" ->
          value instanceof LazyList<?> many ? LazyList.map(many, this::of) : of(value);
      case "clusterId" -> null;
      case "logFolders", "unknownTaggedFields" -> List.of();
      // These may be in scratch space, and the renderers hash keys.
      case "differingKeys", "writtenKeys" -> value;
      default -> of(value);
    };
  }

  /** Only their log dirs tell two directories of one partition apart. */
  private static Exhibit withLogDir(Exhibit plain) {
    return new Exhibit(
        plain.replica(),
        Path.of(Shown.path(plain.file())),
        plain.position(),
        plain.length(),
        plain.offset(),
        plain.shows(),
        null);
  }

  private Object path(Record owner, Path path) {
    return switch (owner) {
      case Exhibit exhibit -> names.ofReplica(brokers.stored(exhibit.replica()), path);
      case ExaminedFile file -> names.ofReplica(brokers.stored(file.replica()), path);
      case ReplicaSummary replica -> names.ofReplica(brokers.stored(replica.name()), path);
      default -> of(path);
    };
  }

  private String fingerprint(String plain) {
    return Redaction.fingerprint(salt, plain);
  }
}
