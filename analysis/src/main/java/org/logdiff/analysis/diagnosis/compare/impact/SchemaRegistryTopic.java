package org.logdiff.analysis.diagnosis.compare.impact;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;
import org.logdiff.analysis.diagnosis.topic.LogRecords;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.Impact;
import org.logdiff.analysis.report.NamedText;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;

/**
 * What a Schema Registry gets when it reads its topic from a replica. It reads the whole topic when
 * it starts, with read_uncommitted and without using transactions, so markers do not matter. It
 * counts schema ids on from the highest that it has read. Source: {@code KafkaStoreReaderThread}
 * and {@code KafkaStoreMessageHandler} of Confluent Schema Registry.
 */
final class SchemaRegistryTopic {
  /** The default of kafkastore.topic. */
  private static final String USUAL_NAME = "_schemas";

  private static final Pattern KEY_TYPE = Pattern.compile("\"keytype\"\\s*:\\s*\"[A-Z_]+\"");
  private static final Pattern SUBJECT = Pattern.compile("\"subject\"\\s*:\\s*\"([^\"]+)\"");
  private static final int RECORDS_TRIED = 1000;

  private SchemaRegistryTopic() {}

  /** Empty if it is another topic, or if the replica has lost nothing but markers. */
  static Optional<Impact> impactOf(ReplicaLoss loss, String topic, Replica replica)
      throws IOException {
    boolean lacksTombstones =
        has(loss, FindingKind.LOST_TOMBSTONE)
            || has(loss, FindingKind.TOMBSTONE_GONE_BEFORE_CATCH_UP);
    boolean lacksRecords = has(loss, FindingKind.UNEXPLAINED_LOSS);
    boolean isByName = topic.equals(USUAL_NAME);
    if (!(lacksTombstones || lacksRecords) || !is(topic, replica)) {
      return Optional.empty();
    }
    return Optional.of(
        loss.impact(
            Impact.Kind.SCHEMA_REGISTRY_RESTORE,
            NamedText.of(
                "By its ",
                isByName ? "name" : "records",
                ", this looks like the topic of a Schema Registry.",
                lacksRecords
                    ? " An instance that starts and reads this replica lacks schemas or settings."
                        + " Consumers then cannot deserialize records with those schema ids, and a"
                        + " lost id can be given to another schema."
                    : "",
                lacksTombstones
                    ? " An instance that starts and reads this replica gets permanently deleted"
                        + " schema versions or removed settings back."
                    : "",
                " Instances that keep running are not affected, so the instances can disagree.")));
  }

  static boolean is(String topic, Replica replica) throws IOException {
    return topic.equals(USUAL_NAME) || hasItsKeys(replica);
  }

  static Optional<NamedText> subjectOf(String key) {
    return SUBJECT
        .matcher(key)
        .results()
        .findFirst()
        .map(found ->
            NamedText.of("subject ", new NamedText.Name(NamedText.Role.SUBJECT, found.group(1))));
  }

  private static boolean has(ReplicaLoss loss, FindingKind kind) {
    return loss.findings().stream().anyMatch(finding -> finding.kind() == kind);
  }

  /** Each key is a JSON object with the fields keytype and magic. */
  private static boolean hasItsKeys(Replica replica) throws IOException {
    Trial trial = new Trial();
    LogRecords.read(replica, replica.logStartOffset(), replica.logEndOffset(), trial);
    return trial.fits && trial.tried > 0;
  }

  private static final class Trial implements LogRecords.Visitor {
    boolean fits = true;
    int tried;

    @Override
    public void record(SegmentCursor batch, RecordCursor record) {
      tried++;
      String key =
          new String(record.array(), record.keyAt(), record.keyLength(), StandardCharsets.UTF_8);
      fits &= key.startsWith("{") && key.contains("\"magic\"") && KEY_TYPE.matcher(key).find();
    }

    @Override
    public boolean isDone() {
      return !fits || tried >= RECORDS_TRIED;
    }
  }
}
