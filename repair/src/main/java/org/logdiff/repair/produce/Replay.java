package org.logdiff.repair.produce;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.cli.row.Message;
import org.logdiff.repair.produce.PartitionSurvey.Key;
import org.logdiff.repair.run.Stop;
import org.logdiff.repair.writer.Leaders;
import org.logdiff.repair.writer.SequenceWriter;
import org.logdiff.repair.writer.TopicRules;

/** Gives the writer the records of an export that the logs lack, and names the skipped keys. */
public final class Replay {
  static final String ONE_AT_A_TIME = "To produce several exports, run this once for each.";

  static final String UNDOING = "This overrides the records of";

  private static final int KEYS_NAMED = 10;

  /** Asks whether records are to be produced that may override a deletion or a newer value. */
  public interface Approval {
    boolean isGiven(String question) throws IOException;
  }

  private final ExportFile file;
  private final Optional<ExportFile> undoneFile;
  private final boolean deletesNewKeys;
  private final Consumer<String> out;
  private final Map<TopicPartition, PartitionSurvey> surveys = new LinkedHashMap<>();
  private long produced;
  private long deleted;
  private long present;
  private long outdated;
  private long declined;
  private long doubtfulKeys;
  private boolean producesDoubtfulKeys;

  /** Reads both files to their ends, so that a bad line is found before anything is written. */
  public Replay(Path records, Optional<Path> undone, boolean deletesNewKeys, Consumer<String> out)
      throws IOException {
    file = new ExportFile(records);
    undoneFile = undone.map(ExportFile::new);
    this.deletesNewKeys = deletesNewKeys;
    this.out = out;
    file.forEach(record -> surveyOf(record).add(record));
    if (undoneFile.isPresent()) {
      boolean hasRecords = !surveys.isEmpty();
      undoneFile.get().forEach(record -> surveyOf(record).addUndone(record));
      if (hasRecords && surveys.values().stream().noneMatch(PartitionSurvey::hasKeyInBothFiles)) {
        throw new Stop(
            "the two files have no key in common, so the second cannot be an UNDONE_FILE. "
                + ONE_AT_A_TIME);
      }
      file.forEach(this::refuseIfUndone);
    }
  }

  /** Two exports of one partition share the records of the keys that have not changed. */
  private void refuseIfUndone(Exported record) {
    if (surveyOf(record).restoresWhatIsUndone(record)) {
      throw new Stop(
          file.place(record.line())
              + " is in both files, so the second cannot be an UNDONE_FILE. "
              + ONE_AT_A_TIME);
    }
  }

  private PartitionSurvey surveyOf(Exported record) {
    return surveys.computeIfAbsent(record.partition(), PartitionSurvey::new);
  }

  Set<TopicPartition> partitions() {
    return surveys.keySet();
  }

  /**
   * @param patience for an open transaction
   * @return what was done, in words
   */
  public String run(Leaders leaders, SequenceWriter writer, Duration patience, Approval approval)
      throws IOException {
    long fileTimeMs = Files.getLastModifiedTime(file.path()).toMillis();
    for (TopicPartition partition : partitions()) {
      TopicRules topic = writer.writable(partition.topic());
      if (!topic.isCompacted() && undoneFile.isPresent()) {
        throw new Stop(partition.topic() + " is not compacted, so no value was replaced.");
      }
      PartitionSurvey survey = surveys.get(partition);
      writer.begin(
          partition, topic, survey.keys(), survey.read(leaders, topic, fileTimeMs, patience));
    }
    if (undoneFile.isPresent()
        && surveys.values().stream().anyMatch(PartitionSurvey::hasKeyInBothFiles)
        && surveys.values().stream().noneMatch(PartitionSurvey::hasTraceOfUndone)) {
      throw new Stop(
          "the log serves no record with a key of the second file, so there is nothing to undo. "
              + ONE_AT_A_TIME);
    }
    askAboutUndoing(approval);
    askAboutAbsentKeys(approval);
    file.forEach(record -> produce(record, writer));
    if (undoneFile.isPresent()) {
      undoneFile.get().forEach(record -> deleteIfNew(record, writer));
    }
    writer.flush();
    return "Records produced: %s. Already in the log: %s. Skipped for a newer record: %s.%s%s"
        .formatted(
            produced,
            present,
            outdated,
            declined > 0 ? " Skipped by your answer: " + declined + "." : "",
            deletesNewKeys ? " Keys deleted: " + deleted + "." : "");
  }

  /**
   * A glob over two exports of one partition gives the same operands as an undo. Only the option
   * that deletes new keys shows that an undo is meant.
   */
  private void askAboutUndoing(Approval approval) throws IOException {
    long keys = surveys.values().stream().mapToLong(PartitionSurvey::keysToRestore).sum();
    if (undoneFile.isPresent()
        && !deletesNewKeys
        && keys > 0
        && !approval.isGiven(
            "%s %s, so that %s the earlier record of %s again. Is that meant?"
                .formatted(
                    UNDOING,
                    undoneFile.get().path(),
                    Figures.count(keys, "key gets", "keys get"),
                    file.path()))) {
      throw new Stop("the second file is not to be undone. " + ONE_AT_A_TIME);
    }
  }

  private void askAboutAbsentKeys(Approval approval) throws IOException {
    file.forEach(record -> {
      PartitionSurvey survey = surveyOf(record);
      Key key = survey.key(record);
      key.mayBeDeleted |=
          record.line() == key.latestLine
              && record.message().key() != null
              && record.message().value() != null
              && (undoneFile.isEmpty() || key.needsUndoing())
              && survey.mayBeDeletedSince(record);
      if (key.mayBeDeleted && record.line() == key.latestLine && doubtfulKeys++ < KEYS_NAMED) {
        out.accept(
            "The key \"%s\" of %s has no record now."
                .formatted(record.message().key(), record.partition()));
      }
    });
    producesDoubtfulKeys =
        doubtfulKeys == 0
            || approval.isGiven(
                "The log cannot show whether a producer has deleted %s since, because compaction may have removed the tombstone. Should %s exist today? If only some should, remove the others' lines from the file first."
                    .formatted(
                        doubtfulKeys == 1
                            ? "this key"
                            : doubtfulKeys <= KEYS_NAMED
                                ? "these keys"
                                : "these and "
                                    + Figures.count(doubtfulKeys - KEYS_NAMED, "more key"),
                        doubtfulKeys == 1 ? "the key" : "they all"));
  }

  private void produce(Exported record, SequenceWriter writer) throws IOException {
    PartitionSurvey survey = surveyOf(record);
    if (survey.key(record).mayBeDeleted && !producesDoubtfulKeys) {
      declined++;
      return;
    }
    if (!(undoneFile.isEmpty()
        ? isMissing(record, survey)
        : isRestored(record, survey.key(record)))) {
      return;
    }
    if (record.message().key() == null && survey.topic().isCompacted()) {
      writer.flush();
      throw new Stop(
          file.place(record.line())
              + " has no key, which a compacted topic requires. Remove that line.");
    }
    Message message = record.stamped(survey.topic(), System.currentTimeMillis());
    writer.add(record.partition(), new Due(file, record, message, () -> produced++));
  }

  private boolean isMissing(Exported record, PartitionSurvey survey) {
    if (survey.takeCopy(record)) {
      present++;
    } else if (survey.topic().isCompacted() && survey.hasNewerRecord(record)) {
      skip(record, survey.key(record));
    } else {
      return true;
    }
    return false;
  }

  private boolean isRestored(Exported record, Key key) {
    if (record.line() == key.latestLine && key.needsUndoing()) {
      return true;
    } else if (record.line() == key.line) {
      present++;
    } else {
      skip(record, key);
    }
    return false;
  }

  private void deleteIfNew(Exported undone, SequenceWriter writer) throws IOException {
    Key key = surveyOf(undone).key(undone);
    if (key.latestLine > 0
        || !key.isUndone
        || key.inLog.offset() != undone.offset()
        || undone.message().key() == null
        || undone.message().value() == null) {
      return;
    }
    if (key.earlierValueOffset >= 0) {
      name(
          undone,
          "stays as it is, because the file lacks its earlier value at offset %s. Export that record, and add it to the file"
              .formatted(key.earlierValueOffset));
    } else if (!deletesNewKeys) {
      name(
          undone,
          "has no earlier value in the file, and stays as it is. --delete-new-keys deletes such keys");
    } else {
      key.isUndone = false;
      Message tombstone = undone.tombstone(System.currentTimeMillis());
      writer.add(
          undone.partition(),
          new Due(undoneFile.orElseThrow(), undone, tombstone, () -> deleted++));
    }
  }

  private void skip(Exported record, Key key) {
    outdated++;
    if (record.line() == key.latestLine && key.line == 0) {
      name(
          record,
          undoneFile.isPresent() && !key.isInUndoneFile
              ? "is skipped, because the second file does not have it"
              : key.inLog == null
                  ? "is skipped, because the log has no record of it to undo"
                  : "is skipped, because it has another record at offset %s, which may be newer"
                      .formatted(key.inLog.offset()));
    }
  }

  private void name(Exported record, String what) {
    Key key = surveyOf(record).key(record);
    if (!key.isNamed) {
      key.isNamed = true;
      out.accept(
          "The key \"%s\" of %s %s.".formatted(record.message().key(), record.partition(), what));
    }
  }

  private final class Due implements SequenceWriter.Entry {
    private final ExportFile source;
    private final Exported record;
    private final Message message;
    private final Runnable count;

    Due(ExportFile source, Exported record, Message message, Runnable count) {
      this.source = source;
      this.record = record;
      this.message = message;
      this.count = count;
    }

    @Override
    public Message message() {
      return message;
    }

    @Override
    public String origin() {
      return source.place(record.line());
    }

    @Override
    public void written() {
      count.run();
    }

    @Override
    public void skipped() {
      outdated++;
      name(record, "is skipped, because a producer has written it during this run");
    }
  }
}
