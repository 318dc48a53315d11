package org.logdiff.analysis.evidence.witness;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.internal.MetadataBody;
import org.logdiff.format.internal.MetadataRecord;
import org.logdiff.format.internal.MetadataRecordType;
import org.logdiff.format.layout.LogFile;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.SegmentFiles;
import org.logdiff.format.message.InternalTopic;
import org.logdiff.format.privacy.Shown;

/**
 * Replays one copy of {@code __cluster_metadata-0}: from its beginning, or from the oldest snapshot
 * if the beginning has been deleted. Every record counts, so it falls silent at the first one that
 * is missing, damaged, or of a version that is not known.
 *
 * <p>Source: {@code org.apache.kafka.raft.KafkaRaftLog}, {@code
 * org.apache.kafka.image.loader.MetadataBatchLoader}, Kafka 4.4.0.
 */
final class MetadataReplay implements RecordVisitor {
  private static final Set<MetadataRecordType> NEEDED =
      Set.of(
          MetadataRecordType.TOPIC_RECORD,
          MetadataRecordType.REMOVE_TOPIC_RECORD,
          MetadataRecordType.PARTITION_RECORD,
          MetadataRecordType.PARTITION_CHANGE_RECORD,
          MetadataRecordType.CONFIG_RECORD,
          MetadataRecordType.CLEAR_ELR_RECORD,
          MetadataRecordType.REGISTER_BROKER_RECORD,
          MetadataRecordType.UNREGISTER_BROKER_RECORD,
          MetadataRecordType.BROKER_REGISTRATION_CHANGE_RECORD,
          MetadataRecordType.FENCE_BROKER_RECORD,
          MetadataRecordType.UNFENCE_BROKER_RECORD,
          MetadataRecordType.BEGIN_TRANSACTION_RECORD,
          MetadataRecordType.END_TRANSACTION_RECORD,
          MetadataRecordType.ABORT_TRANSACTION_RECORD);

  private static final Set<MetadataRecordType> OF_CONTROLLERS =
      EnumSet.of(
          MetadataRecordType.REGISTER_CONTROLLER_RECORD,
          MetadataRecordType.UNREGISTER_CONTROLLER_RECORD);

  private final Path logDir;
  private final Set<Integer> controllers = new HashSet<>();
  private final MetadataState state;
  private final long changeLimit;
  private final List<Held> held = new ArrayList<>();
  private boolean isInTransaction;
  private boolean isSnapshot;
  private boolean isCutOff;
  private boolean endsAtNewerRecord;
  private final Map<Integer, Long> controllerEpochs = new HashMap<>();
  private long lastRecordMs = -1;
  private boolean isFromTheBeginning;
  private long nextOffset;
  private Optional<String> silence = Optional.empty();
  private Optional<EarlierChanges> earlier = Optional.empty();
  private long nextEarlierOffset;
  private long snapshotOffset;

  /** A record of a metadata transaction that has not ended yet. */
  private record Held(MetadataBody body, RecordPoint at) {}

  private MetadataReplay(Path logDir, Predicate<String> isAskedFor, long changeLimit) {
    this.changeLimit = changeLimit;
    this.logDir = logDir;
    this.state = new MetadataState(isAskedFor);
  }

  Path logDir() {
    return logDir;
  }

  static MetadataReplay of(
      Path logDir, PartitionDirectory directory, Predicate<String> isAskedFor, long changeLimit) {
    return new MetadataReplay(logDir, isAskedFor, changeLimit).replay(directory, 0);
  }

  static MetadataReplay fromNewestSnapshot(Path logDir, PartitionDirectory directory) {
    return new MetadataReplay(logDir, any -> true, MetadataState.CHANGE_LIMIT)
        .replay(
            directory,
            directory.kraftSnapshots().stream()
                .mapToLong(file -> file.name().offset().orElse(0))
                .max()
                .orElse(0));
  }

  private MetadataReplay replay(PartitionDirectory directory, long fromOffset) {
    List<SegmentFiles> segments = directory.segments();
    int skipped =
        (int) segments.stream().skip(1).filter(next -> next.baseOffset() < fromOffset).count();
    try {
      if (start(directory, fromOffset)) {
        if (fromOffset == 0 && !isFromTheBeginning && isFetched(directory)) {
          earlier = Optional.of(new EarlierChanges(state, changeLimit / 2));
        }
        new RecordWalk(directory.view(), this).walk(segments.subList(skipped, segments.size()));
        earlier.filter(_ -> nextEarlierOffset >= snapshotOffset).ifPresent(state::beginWith);
      }
    } catch (IOException e) {
      fallSilent("cannot be read: " + Shown.message(e));
    }
    return this;
  }

  /**
   * A node's own directory has leader epochs, and a snapshot at its log start offset. What its
   * first segment has below that offset is deleted.
   */
  private static boolean isFetched(PartitionDirectory directory) throws IOException {
    return StateLogCopy.epochs(directory).latest().isEmpty();
  }

  /** Applies a snapshot if the log does not begin at the beginning; false if there is none. */
  private boolean start(PartitionDirectory directory, long fromOffset) throws IOException {
    long firstOffset =
        directory.segments().isEmpty()
            ? Long.MAX_VALUE
            : Math.max(fromOffset, directory.segments().get(0).baseOffset());
    // Offset 0 is a LeaderChange record, which a controller with a snapshot does not serve.
    isFromTheBeginning =
        firstOffset == 0
            || (firstOffset == 1
                && directory.kraftSnapshots().stream()
                    .noneMatch(file -> file.name().offset().orElse(0) == 1));
    if (isFromTheBeginning) {
      nextOffset = firstOffset;
      return true;
    }
    Optional<LogFile> snapshot =
        directory.kraftSnapshots().stream()
            .filter(file ->
                firstOffset == Long.MAX_VALUE || file.name().offset().orElse(0) >= firstOffset)
            .findFirst();
    Optional<ReadOnlyFile> opened =
        snapshot.isPresent() ? snapshot.get().open(directory.view()) : Optional.empty();
    if (opened.isEmpty()) {
      fallSilent(
          Shown.path(directory.path())
              + ": the log begins at offset "
              + firstOffset
              + " without a snapshot");
      return false;
    }
    nextOffset = snapshot.get().name().offset().orElse(0);
    snapshotOffset = nextOffset;
    isSnapshot = true;
    try (ReadOnlyFile file = opened.get()) {
      new RecordWalk(directory.view(), this).walk(file);
    }
    isSnapshot = false;
    return silence.isEmpty();
  }

  @Override
  public void batch(SegmentCursor batch) {
    if (isSnapshot || silence.isPresent()) {
      return;
    }
    if (batch.baseOffset() < snapshotOffset) {
      if (batch.baseOffset() != nextEarlierOffset) {
        earlier.ifPresent(EarlierChanges::forget);
      }
      nextEarlierOffset = batch.nextOffset();
    }
    if (batch.baseOffset() > nextOffset) {
      fallSilent("offsets " + nextOffset + " to " + (batch.baseOffset() - 1) + " are missing");
    }
    nextOffset = Math.max(nextOffset, batch.isControl() ? batch.nextOffset() : nextOffset);
  }

  @Override
  public void record(SegmentCursor batch, RecordCursor record) {
    boolean isEarlier = !isSnapshot && record.offset() < nextOffset;
    if (silence.isPresent() || (isEarlier && earlier.isEmpty())) {
      return;
    }
    Optional<MetadataRecord> decoded =
        MetadataRecord.decode(record.array(), record.valueAt(), record.valueLength()).value();
    boolean isUnderstood =
        decoded.isPresent()
            && !(decoded.get().body() instanceof MetadataBody.Undecoded
                && decoded.get().type().map(NEEDED::contains).orElse(false));
    if (isEarlier) {
      if (isUnderstood) {
        earlier.get().add(decoded.get().body(), point(batch, record));
        controllerEpochs.putIfAbsent(batch.partitionLeaderEpoch(), record.offset());
      } else {
        earlier.get().forget();
      }
      return;
    }
    if (!isUnderstood || state.changes() >= changeLimit) {
      isCutOff = isUnderstood;
      endsAtNewerRecord = !isUnderstood && decoded.isPresent();
      fallSilent(
          Shown.path(batch.file().path())
              + " at byte "
              + batch.position()
              + ", offset "
              + record.offset()
              + (isUnderstood
                  ? ": more than "
                      + changeLimit
                      + " changes; select fewer topics, or set a larger -Xmx in LOGDIFF_OPTS"
                  : decoded.map(MetadataReplay::newer).orElse(": damaged")));
      return;
    }
    take(decoded.get().body(), point(batch, record));
    decoded
        .get()
        .type()
        .filter(OF_CONTROLLERS::contains)
        .ifPresent(type -> takeController(type, record));
    if (!isSnapshot) {
      controllerEpochs.putIfAbsent(batch.partitionLeaderEpoch(), record.offset());
    }
    lastRecordMs = Math.max(lastRecordMs, record.timestamp());
    nextOffset = isSnapshot ? nextOffset : record.offset() + 1;
  }

  private static String newer(MetadataRecord record) {
    MetadataRecordType type = record.type().orElseThrow();
    return ": written by a newer Kafka: %s has version %d, and logdiff reads up to version %d"
        .formatted(type, record.version(), type.latestVersion());
  }

  /** By the controller's clock; -1 without any record. */
  long lastRecordMs() {
    return lastRecordMs;
  }

  /** The offset of the first record of each active controller. */
  List<Long> controllerChanges() {
    return List.copyOf(controllerEpochs.values());
  }

  private RecordPoint point(SegmentCursor batch, RecordCursor record) {
    return new RecordPoint(
        isSnapshot ? nextOffset : record.offset(),
        record.timestamp(),
        isSnapshot,
        new Sighting(logDir, batch.file().path(), batch.position(), batch.length()));
  }

  private void take(MetadataBody body, RecordPoint at) {
    switch (body) {
      case MetadataBody.BeginTransaction _ -> isInTransaction = true;
      case MetadataBody.EndTransaction _ -> {
        held.forEach(record -> state.apply(record.body(), record.at()));
        endTransaction();
      }
      case MetadataBody.AbortTransaction _ -> endTransaction();
      case MetadataBody _ when !state.concerns(body) -> {}
      case MetadataBody _ when isInTransaction -> held.add(new Held(body, at));
      default -> state.apply(body, at);
    }
  }

  private void takeController(MetadataRecordType type, RecordCursor record) {
    Bytes value = Bytes.copyOf(record.array(), record.valueAt(), record.valueLength());
    InternalTopic.controllerIdIn(value)
        .ifPresent(
            type == MetadataRecordType.REGISTER_CONTROLLER_RECORD
                ? controllers::add
                : controllers::remove);
  }

  Set<Integer> controllers() {
    return Set.copyOf(controllers);
  }

  private void endTransaction() {
    held.clear();
    isInTransaction = false;
  }

  @Override
  public boolean trouble(Path file, long position, String why) {
    fallSilent(Shown.path(file) + " at byte " + position + ": " + why);
    return false;
  }

  private void fallSilent(String why) {
    if (silence.isEmpty()) {
      silence = Optional.of(why);
    }
  }

  /** Whether every record that was ever written was replayed. */
  boolean isWholeHistory() {
    return isFromTheBeginning && nextOffset > 0 && silence.isEmpty();
  }

  MetadataState state() {
    return state;
  }

  /** The offset up to which it was replayed. */
  long nextOffset() {
    return nextOffset;
  }

  /** Whether the log goes on, but the replay has no room for more changes. */
  boolean isCutOff() {
    return isCutOff;
  }

  boolean endsAtNewerRecord() {
    return endsAtNewerRecord;
  }

  /** Why not to the end; empty if it was. */
  Optional<String> silence() {
    return silence;
  }
}
