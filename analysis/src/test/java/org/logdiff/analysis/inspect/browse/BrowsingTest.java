package org.logdiff.analysis.inspect.browse;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.analysis.inspect.Detail;
import org.logdiff.analysis.inspect.Inspection;
import org.logdiff.analysis.inspect.InspectionListener;
import org.logdiff.analysis.inspect.InspectionRequest;
import org.logdiff.analysis.inspect.Item;
import org.logdiff.analysis.inspect.Selection;
import org.logdiff.analysis.inspect.WholeBatch;
import org.logdiff.analysis.inspect.browse.LogTotals.Count;
import org.logdiff.analysis.inspect.browse.TransactionOutcomes.Outcome;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.SegmentFiles;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;

/** Outcomes and summaries against Kafka's own reader, over the captured partitions. */
class BrowsingTest {
  @TempDir Path scratch;

  @Test
  void eachBatchHasTheOutcomeOfItsProducersNextMarkerInAnyOrder() throws IOException {
    Set<Outcome> met = EnumSet.noneOf(Outcome.class);
    for (Path partition : partitions()) {
      Map<Long, Outcome> truth = outcomes(batches(partition));
      met.addAll(truth.values());
      List<Item.Batch> shown = shown(partition);
      for (int order = 0; order < 3 && !truth.isEmpty(); order++) {
        assertEquals(
            truth,
            ours(shown, new TransactionOutcomes(EvidenceView.shared(), () -> true)),
            partition.toString());
        assertEquals(
            truth,
            ours(shown, new TransactionOutcomes(EvidenceView.shared(), () -> true, 2)),
            partition.toString());
        if (order == 0) {
          Collections.reverse(shown);
        } else {
          Collections.shuffle(shown, new Random(order));
        }
      }
    }
    assertEquals(EnumSet.of(Outcome.COMMITTED, Outcome.ABORTED, Outcome.OPEN), met);
  }

  @Test
  void aMarkerThatDamageOrAMissingSegmentMayHideLeavesTheOutcomeUnknown() throws IOException {
    Path partition =
        Samples.named("hanging-on-all")
            .copyTo(scratch.resolve("copy"))
            .broker("kafka1")
            .resolve("foo-0");
    Path segment = partition.resolve("00000000000000000005.log");
    Path lone = Files.copy(segment, scratch.resolve("lone.log"));
    assertEquals(
        Map.of(6L, Outcome.UNKNOWN, 7L, Outcome.UNKNOWN, 9L, Outcome.COMMITTED),
        ours(shown(lone), new TransactionOutcomes(EvidenceView.shared(), () -> true)));
    assertEquals(
        Outcome.OPEN,
        ours(shown(segment), new TransactionOutcomes(EvidenceView.shared(), () -> true)).get(6L));

    byte[] bytes = Files.readAllBytes(segment);
    Files.write(segment, Arrays.copyOf(bytes, bytes.length - 5));
    assertEquals(
        Map.of(6L, Outcome.UNKNOWN, 7L, Outcome.UNKNOWN, 9L, Outcome.UNKNOWN),
        ours(shown(segment), new TransactionOutcomes(EvidenceView.shared(), () -> true)));
  }

  @Test
  void theSummaryCountsWhatKafkaReads() throws IOException {
    for (Path partition : partitions()) {
      List<RecordBatch> batches = batches(partition);
      LogSummaries summaries =
          new LogSummaries(new TransactionOutcomes(EvidenceView.shared(), () -> true));
      inspect(partition, summaries::take, summaries::take);
      LogTotals totals = summaries.all().get(0).totals();
      List<Record> records = new ArrayList<>();
      batches.stream()
          .filter(batch -> !batch.isControlBatch())
          .forEach(batch -> batch.forEach(records::add));
      Map<Long, Outcome> outcomes = outcomes(batches);
      assertEquals(
          List.of(
              (long) batches.size(),
              batches.stream().mapToLong(RecordBatch::sizeInBytes).sum(),
              (long) records.size(),
              records.stream().filter(record -> record.hasKey() && !record.hasValue()).count(),
              records.stream().mapToLong(record -> Math.max(0, record.valueSize())).sum(),
              batches.stream().filter(batch -> marker(batch) == ControlRecordType.COMMIT).count(),
              batches.stream().filter(batch -> marker(batch) == ControlRecordType.ABORT).count(),
              batches.stream()
                  .filter(batch -> outcomes.get(batch.baseOffset()) == Outcome.OPEN)
                  .map(RecordBatch::producerId)
                  .distinct()
                  .count(),
              batches.stream()
                  .filter(RecordBatch::hasProducerId)
                  .map(RecordBatch::producerId)
                  .distinct()
                  .count(),
              batches.stream()
                  .collect(
                      Collectors.groupingBy(
                          batch -> batch.compressionType().name, Collectors.counting()))),
          List.of(
              totals.batchBytes().getCount(),
              totals.batchBytes().getSum(),
              totals.records(),
              totals.tombstones(),
              totals.valueBytes().getSum(),
              totals.of(Count.COMMITS),
              totals.of(Count.ABORTS),
              totals.of(Count.OPEN_TRANSACTIONS),
              (long) totals.producers(),
              totals.batchesByCodec()),
          partition.toString());
    }
  }

  private static List<Path> partitions() throws IOException {
    List<Path> all = new ArrayList<>();
    for (Sample sample : Samples.all()) {
      LogDirectory logDir =
          LogDirectory.list(sample.brokers().get(sample.brokers().size() / 2)).orElseThrow();
      logDir.partitions().stream()
          .filter(name -> !name.name().startsWith("__cluster"))
          .forEach(name -> all.add(logDir.path().resolve(name.name())));
    }
    return all;
  }

  private static List<RecordBatch> batches(Path partition) throws IOException {
    List<RecordBatch> batches = new ArrayList<>();
    for (SegmentFiles segment : PartitionDirectory.list(partition).orElseThrow().segments()) {
      MemoryRecords.readableRecords(ByteBuffer.wrap(Files.readAllBytes(segment.log().path())))
          .batches()
          .forEach(batches::add);
    }
    return batches;
  }

  private static ControlRecordType marker(RecordBatch batch) {
    return batch.isControlBatch() && batch.iterator().hasNext()
        ? ControlRecordType.parse(batch.iterator().next().key())
        : null;
  }

  private static Map<Long, Outcome> outcomes(List<RecordBatch> batches) {
    Map<Long, Outcome> next = new HashMap<>();
    Map<Long, Outcome> outcomes = new TreeMap<>();
    for (int i = batches.size() - 1; i >= 0; i--) {
      RecordBatch batch = batches.get(i);
      if (marker(batch) != null) {
        next.put(
            batch.producerId(),
            marker(batch) == ControlRecordType.COMMIT ? Outcome.COMMITTED : Outcome.ABORTED);
      } else if (batch.isTransactional() && !batch.isControlBatch()) {
        outcomes.put(batch.baseOffset(), next.getOrDefault(batch.producerId(), Outcome.OPEN));
      }
    }
    return outcomes;
  }

  private static Map<Long, Outcome> ours(List<Item.Batch> shown, TransactionOutcomes outcomes) {
    Map<Long, Outcome> found = new TreeMap<>();
    for (Item.Batch batch : shown) {
      outcomes
          .of(batch.file(), batch.position(), batch.header())
          .ifPresent(outcome -> found.put(batch.header().baseOffset(), outcome));
    }
    return found;
  }

  private static List<Item.Batch> shown(Path path) {
    List<Item.Batch> shown = new ArrayList<>();
    inspect(
        path,
        item -> {
          if (item instanceof Item.Batch batch) {
            shown.add(batch);
          }
        },
        whole -> shown.add(whole.item()));
    return shown;
  }

  private static void inspect(Path path, Consumer<Item> items, Consumer<WholeBatch> wholeBatches) {
    Inspection.run(
        new InspectionRequest(
            List.of(path.toString()),
            Selection.ALL,
            Detail.BATCHES_AND_RECORDS,
            Optional.empty(),
            true,
            false,
            false,
            false,
            Optional.empty(),
            false),
        new InspectionListener() {
          @Override
          public void found(Item item) {
            items.accept(item);
          }

          @Override
          public boolean takes(WholeBatch batch) {
            wholeBatches.accept(batch);
            return true;
          }

          @Override
          public boolean wantsMore() {
            return true;
          }

          @Override
          public void failed(String complaint) {
            throw new AssertionError(complaint);
          }
        });
  }
}
