package org.logdiff.benchmark.loops;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.replica.key.KeyHash;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.samples.generate.GenerateReplicas;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/** Spans, checksums and records of a log, in nanoseconds per record. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(1)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
public class RecordLoops {
  private static final int RECORDS = 100_000;

  @Param({"none", "zstd", "lz4", "snappy", "gzip"})
  String codec;

  private Path directory;
  private ReadOnlyFile log;
  private final SegmentCursor spans = new SegmentCursor();
  private final RecordCursor records = new RecordCursor();

  /** Writes a log of 100,000 records with values of 100 bytes. */
  @Setup(Level.Trial)
  public void write() throws IOException {
    directory = Files.createTempDirectory("loops");
    GenerateReplicas.generate(
        GenerateReplicas.options(
            directory.resolve("log").toString(),
            "--shape",
            "equal",
            "--records",
            Integer.toString(RECORDS),
            "--codec",
            codec));
    log = ReadOnlyFile.open(directory.resolve("log/kafka1/foo-0/00000000000000000000.log"));
  }

  /** Deletes it. */
  @TearDown(Level.Trial)
  public void delete() throws IOException {
    log.close();
    List<Path> all;
    try (Stream<Path> files = Files.walk(directory)) {
      all = files.sorted(java.util.Comparator.reverseOrder()).toList();
    }
    for (Path path : all) {
      Files.delete(path);
    }
  }

  /** Reading, checksums and headers. */
  @Benchmark
  @OperationsPerInvocation(RECORDS)
  public long spans() throws IOException {
    long sum = 0;
    spans.open(log, 0);
    for (SpanKind kind = spans.next(); kind != null; kind = spans.next()) {
      sum += spans.lastOffset();
    }
    return sum;
  }

  /** Also each record's fields. */
  @Benchmark
  @OperationsPerInvocation(RECORDS)
  public long records() throws IOException {
    long sum = 0;
    spans.open(log, 0);
    for (SpanKind kind = spans.next(); kind != null; kind = spans.next()) {
      if (kind == SpanKind.BATCH) {
        records.open(spans.array(), spans.at());
        while (records.next()) {
          sum += records.offset();
        }
      }
    }
    return sum;
  }

  /** Also each key's hash. */
  @Benchmark
  @OperationsPerInvocation(RECORDS)
  public long hashes() throws IOException {
    long sum = 0;
    spans.open(log, 0);
    for (SpanKind kind = spans.next(); kind != null; kind = spans.next()) {
      if (kind == SpanKind.BATCH) {
        records.open(spans.array(), spans.at());
        while (records.next()) {
          sum += KeyHash.of(records.array(), records.keyAt(), records.keyLength()).low();
        }
      }
    }
    return sum;
  }
}
