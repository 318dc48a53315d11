package org.logdiff.analysis.inspect;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.logdiff.format.Bytes;
import org.logdiff.format.Damage;
import org.logdiff.format.Decoded;
import org.logdiff.format.FieldBytes;
import org.logdiff.format.checkpoint.CleanShutdownMarker;
import org.logdiff.format.checkpoint.LeaderEpochCheckpoint;
import org.logdiff.format.checkpoint.MetaProperties;
import org.logdiff.format.checkpoint.OffsetCheckpoint;
import org.logdiff.format.checkpoint.PartitionMetadata;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.index.AbortedTxn;
import org.logdiff.format.index.OffsetIndex;
import org.logdiff.format.index.OffsetIndexEntry;
import org.logdiff.format.index.TimeIndex;
import org.logdiff.format.index.TimeIndexEntry;
import org.logdiff.format.index.TransactionIndex;
import org.logdiff.format.index.UnrecognisedTxnIndexEntry;
import org.logdiff.format.snapshot.ProducerEntry;
import org.logdiff.format.snapshot.ProducerSnapshot;

/** Shows a file that is no log: entry by entry, then what is damaged in it. */
final class SmallFileInspection {
  private final EvidenceView view;
  private final Path file;
  private final Selection selection;
  private final InspectionListener listener;
  private final List<Item> entries = new ArrayList<>();
  private final List<Damage> damages = new ArrayList<>();

  private final boolean showsBytes;

  /** Of a transaction index or a snapshot, if they are asked for. */
  private byte[] bytes = {};

  private SmallFileInspection(
      EvidenceView view, Path file, InspectionRequest request, InspectionListener listener) {
    this.view = view;
    this.file = file;
    this.selection = request.selection();
    this.showsBytes = request.showsBytes();
    this.listener = listener;
  }

  /**
   * Shows a file.
   *
   * @throws IOException if it cannot be read
   */
  static void show(
      EvidenceView view,
      Path file,
      Recognition what,
      InspectionRequest request,
      InspectionListener listener)
      throws IOException {
    SmallFileInspection inspection = new SmallFileInspection(view, file, request, listener);
    inspection.read(what);
    inspection.tell();
  }

  private void read(Recognition what) throws IOException {
    switch (what.kind()) {
      case OFFSET_INDEX ->
          take(OffsetIndex.read(view, file), index -> offsets(index, what.offset()));
      case TIME_INDEX -> take(TimeIndex.read(view, file), index -> times(index, what.offset()));
      case TRANSACTION_INDEX -> {
        readBytes(TransactionIndex.LIMIT_BYTES);
        take(TransactionIndex.read(view, file), this::transactions);
      }
      case PRODUCER_SNAPSHOT -> {
        readBytes(ProducerSnapshot.LIMIT_BYTES);
        take(ProducerSnapshot.read(view, file), snapshot -> producers(snapshot, what.offset()));
      }
      case LEADER_EPOCH_CHECKPOINT -> take(LeaderEpochCheckpoint.read(view, file), this::epochs);
      case PARTITION_METADATA -> take(PartitionMetadata.read(view, file), this::metadata);
      case META_PROPERTIES -> take(MetaProperties.read(view, file), this::properties);
      case OFFSET_CHECKPOINT -> take(OffsetCheckpoint.read(view, file), this::checkpoints);
      case CLEAN_SHUTDOWN_MARKER -> take(CleanShutdownMarker.read(view, file), this::marker);
      case QUORUM_STATE -> property("content", text());
      case LOG, KRAFT_SNAPSHOT, UNRECOGNISED ->
          throw new IllegalArgumentException("no small file: " + what);
    }
  }

  private void readBytes(int limitBytes) throws IOException {
    try (ReadOnlyFile opened = view.open(file)) {
      if (showsBytes && opened.sizeBytes() <= limitBytes) {
        bytes = new byte[(int) opened.sizeBytes()];
        opened.readFully(bytes, 0, bytes.length, 0);
      }
    }
  }

  /** The fields of what reaches up to a position, if the bytes were asked for and are there. */
  private List<FieldBytes> layout(long end, Supplier<List<FieldBytes>> fields) {
    return end <= bytes.length ? fields.get() : List.of();
  }

  private <T> void take(Decoded<T> decoded, Consumer<T> reader) {
    decoded.value().ifPresent(reader);
    damages.addAll(decoded.damages());
  }

  private void tell() {
    List<Item> shown = new ArrayList<>(entries);
    if (selection.isDescending()) {
      Collections.reverse(shown);
    }
    boolean isFromFront = !selection.fromEnd() || selection.isDescending();
    int most = (int) Math.min(shown.size(), selection.limit());
    shown = isFromFront ? shown.subList(0, most) : shown.subList(shown.size() - most, shown.size());
    for (Item item : shown) {
      if (!listener.wantsMore()) {
        return;
      }
      listener.found(item);
    }
    damages.forEach(damage -> listener.found(new Item.Damaged(file, damage, remains(damage))));
  }

  private List<FieldBytes> remains(Damage damage) {
    long end = damage.position() + damage.length();
    return layout(
        end,
        () ->
            damage.length() == 0
                ? List.of()
                : List.of(
                    new FieldBytes(
                        damage.field(),
                        0,
                        Bytes.copyOf(bytes, (int) damage.position(), (int) damage.length()))));
  }

  private void offsets(OffsetIndex index, OptionalLong base) {
    for (int i = 0; i < index.entryCount(); i++) {
      OffsetIndexEntry entry = index.entry(i);
      long offset = base.orElse(0) + entry.relativeOffset();
      if (base.isEmpty() || selection.allowsOffset(offset)) {
        entries.add(
            new Item.OffsetEntry(
                file,
                (long) i * OffsetIndex.ENTRY_SIZE_BYTES,
                entry.relativeOffset(),
                base.isEmpty() ? OptionalLong.empty() : OptionalLong.of(offset),
                entry.position(),
                showsBytes ? index.layout(i) : List.of()));
      }
    }
    preallocated(index.entryCount(), index.preallocatedCount(), OffsetIndex.ENTRY_SIZE_BYTES);
  }

  private void times(TimeIndex index, OptionalLong base) {
    for (int i = 0; i < index.entryCount(); i++) {
      TimeIndexEntry entry = index.entry(i);
      long offset = base.orElse(0) + entry.relativeOffset();
      if ((base.isEmpty() || selection.allowsOffset(offset))
          && selection.allowsTime(entry.timestamp())) {
        entries.add(
            new Item.TimeEntry(
                file,
                (long) i * TimeIndex.ENTRY_SIZE_BYTES,
                entry.timestamp(),
                entry.relativeOffset(),
                base.isEmpty() ? OptionalLong.empty() : OptionalLong.of(offset),
                showsBytes ? index.layout(i) : List.of()));
      }
    }
    preallocated(index.entryCount(), index.preallocatedCount(), TimeIndex.ENTRY_SIZE_BYTES);
  }

  private void preallocated(int used, int slots, int entryBytes) {
    if (slots > 0 && !selection.isNarrowed()) {
      entries.add(new Item.Preallocated(file, (long) used * entryBytes, (long) slots * entryBytes));
    }
  }

  private void transactions(TransactionIndex index) {
    Set<Long> others =
        index.unrecognised().stream()
            .map(UnrecognisedTxnIndexEntry::position)
            .map(Number::longValue)
            .collect(Collectors.toSet());
    int at = 0;
    for (AbortedTxn entry : index.entries()) {
      while (others.contains((long) at)) {
        at += TransactionIndex.ENTRY_SIZE_BYTES;
      }
      int start = at;
      at += TransactionIndex.ENTRY_SIZE_BYTES;
      if (entry.lastOffset() >= selection.firstOffset()
          && entry.firstOffset() <= selection.lastOffset()
          && isOfProducer(entry.producerId())) {
        entries.add(
            new Item.AbortedTransaction(
                file, entry, layout(at, () -> TransactionIndex.layout(bytes, start))));
      }
    }
    index
        .unrecognised()
        .forEach(entry ->
            entries.add(
                new Item.UnrecognisedTransaction(
                    file, entry.position(), entry.version(), entry.bytes())));
  }

  private boolean isOfProducer(long producerId) {
    return selection.producerId().isEmpty() || selection.producerId().getAsLong() == producerId;
  }

  private void producers(ProducerSnapshot snapshot, OptionalLong offset) {
    List<ProducerEntry> all = snapshot.producerEntries();
    listener.found(
        new Item.Snapshot(
            file,
            offset,
            snapshot.version(),
            snapshot.crc(),
            all.size(),
            layout(ProducerSnapshot.sizeBytes(0), () -> ProducerSnapshot.headLayout(bytes))));
    for (int i = 0; i < all.size(); i++) {
      if (isOfProducer(all.get(i).producerId())) {
        int number = i;
        entries.add(
            new Item.Producer(
                file,
                all.get(i),
                layout(
                    ProducerSnapshot.sizeBytes(i + 1),
                    () -> ProducerSnapshot.layout(bytes, number))));
      }
    }
  }

  private void epochs(LeaderEpochCheckpoint checkpoint) {
    checkpoint
        .entries()
        .forEach(
            entry -> entries.add(new Item.LeaderEpoch(file, entry.epoch(), entry.startOffset())));
  }

  private void metadata(PartitionMetadata metadata) {
    property("version", Integer.toString(metadata.version()));
    property("topic_id", metadata.topicId().toString());
  }

  private void properties(MetaProperties properties) {
    properties.properties().forEach(this::property);
  }

  private void checkpoints(OffsetCheckpoint checkpoint) {
    checkpoint
        .offsets()
        .forEach((partition, offset) ->
            entries.add(
                new Item.Checkpoint(file, partition.topic(), partition.partition(), offset)));
  }

  private void marker(CleanShutdownMarker marker) {
    marker.version().ifPresent(version -> property("version", Integer.toString(version)));
    marker.brokerEpoch().ifPresent(epoch -> property("brokerEpoch", Long.toString(epoch)));
  }

  private void property(String name, String value) {
    entries.add(new Item.Property(file, name, value));
  }

  private String text() throws IOException {
    byte[] bytes = view.readAll(file, PartitionMetadata.LIMIT_BYTES);
    return new String(bytes, StandardCharsets.UTF_8).strip();
  }
}
