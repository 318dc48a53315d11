package org.logdiff.analysis.advice.repair;

import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.logdiff.analysis.inspect.Detail;
import org.logdiff.analysis.inspect.Inspection;
import org.logdiff.analysis.inspect.InspectionListener;
import org.logdiff.analysis.inspect.InspectionRequest;
import org.logdiff.analysis.inspect.Item;
import org.logdiff.analysis.inspect.KeyFilter;
import org.logdiff.analysis.inspect.Selection;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.privacy.Shown;

/** Hands on the records of one replica that a selection asks for, and notes what may hide some. */
public final class ReplicaRecords implements InspectionListener {
  private static final Predicate<Item.LogRecord> DATA = found -> found.control().isEmpty();
  private static final Predicate<Item.LogRecord> WITH_KEY =
      DATA.and(found -> found.record().key().isPresent());
  private static final Predicate<Item.LogRecord> MARKER =
      found -> found.control().filter(control -> control.type().isEndTransaction()).isPresent();

  private final Consumer<Item.LogRecord> records;
  private final Collection<String> gaps;
  private final Predicate<Item.LogRecord> isWanted;
  private final LongConsumer onRead;

  private ReplicaRecords(
      Consumer<Item.LogRecord> records,
      Collection<String> gaps,
      Predicate<Item.LogRecord> isWanted,
      LongConsumer onRead) {
    this.onRead = onRead;
    this.isWanted = isWanted;
    this.records = records;
    this.gaps = gaps;
  }

  /**
   * @param explains whether the outcomes of transactions are wanted, for two more passes
   * @param gaps is told of what could not be read
   */
  public static void read(
      EvidenceView view,
      Path directory,
      Selection selection,
      boolean explains,
      Consumer<Item.LogRecord> records,
      Collection<String> gaps) {
    new ReplicaRecords(records, gaps, WITH_KEY, bytes -> {})
        .run(view, directory, selection, explains);
  }

  /**
   * The same without the outcomes, for a search that shows its progress.
   *
   * @param onRead is told the size of each batch that is passed
   */
  public static void search(
      EvidenceView view,
      Path directory,
      Selection selection,
      Consumer<Item.LogRecord> records,
      Collection<String> gaps,
      LongConsumer onRead) {
    new ReplicaRecords(records, gaps, WITH_KEY, onRead).run(view, directory, selection, false);
  }

  /** Hands on the records without a key too. */
  static void readData(
      EvidenceView view,
      Path directory,
      Selection selection,
      Consumer<Item.LogRecord> records,
      Collection<String> gaps) {
    new ReplicaRecords(records, gaps, DATA, _ -> {}).run(view, directory, selection, false);
  }

  /** Hands on the COMMIT and ABORT markers instead. */
  public static void readMarkers(
      EvidenceView view,
      Path directory,
      Selection selection,
      Consumer<Item.LogRecord> markers,
      Collection<String> gaps) {
    new ReplicaRecords(markers, gaps, MARKER, _ -> {}).run(view, directory, selection, false);
  }

  private void run(EvidenceView view, Path directory, Selection selection, boolean explains) {
    Inspection.run(
        view,
        new InspectionRequest(
            List.of(directory.toString()),
            selection,
            Detail.RECORDS,
            Optional.empty(),
            selection.key().isPresent(),
            false,
            false,
            explains,
            Optional.empty(),
            false),
        this);
  }

  public static Selection of(
      long firstOffset, long lastOffset, Optional<KeyFilter> key, OptionalLong producerId) {
    return Selection.ALL.between(firstOffset, lastOffset).ofKey(key).ofProducer(producerId);
  }

  @Override
  public void found(Item item) {
    if (item instanceof Item.LogRecord record) {
      if (isWanted.test(record)) {
        records.accept(record);
      }
    } else if (item instanceof Item.Damaged
        || item instanceof Item.BatchTrouble
        || item instanceof Item.UnrecognisedBatch) {
      gaps.add(
          Shown.path(item.file()) + ": has batches that cannot be read; logdiff check tells where");
    }
  }

  @Override
  public void passed(long offset, long bytes) {
    onRead.accept(bytes);
  }

  @Override
  public boolean wantsMore() {
    return true;
  }

  @Override
  public void failed(String complaint) {
    gaps.add(complaint);
  }
}
