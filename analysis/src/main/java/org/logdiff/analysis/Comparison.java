package org.logdiff.analysis;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import org.logdiff.analysis.align.ParallelWalk;
import org.logdiff.analysis.align.WorkThreads;
import org.logdiff.analysis.compare.ExaminedPartition;
import org.logdiff.analysis.evidence.ExhibitReader;
import org.logdiff.analysis.key.PagePool;
import org.logdiff.analysis.reader.Readers;
import org.logdiff.analysis.replica.ReplicaSource;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.request.RequestResolver;
import org.logdiff.analysis.witness.GroupLogs;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.layout.PartitionDirectory;

/** The main job: compares the replicas of partitions. */
public final class Comparison {
  /** A page with more pictures is read by nobody. */
  private static final int MOST_OUTLINES = 100;

  private final ComparisonRequest request;
  private final Progress progress;
  private final long chunkBytes;
  private final Sequel sequel;

  /** What is to be done with each partition while its replicas are still open. */
  interface Sequel {
    Sequel NONE = (report, partition, memory, witnesses) -> {};

    void examined(
        PartitionReport report, ExaminedPartition partition, PagePool memory, Witnesses witnesses)
        throws IOException;
  }

  private Comparison(ComparisonRequest request, Progress progress, long chunkBytes, Sequel sequel) {
    this.sequel = sequel;
    this.request = request;
    this.progress = progress;
    this.chunkBytes = chunkBytes;
  }

  /** Compares what the request names. Bad input is in the report's failures, never an exception. */
  public static ComparisonReport run(ComparisonRequest request, Progress progress) {
    return run(request, progress, ParallelWalk.CHUNK_BYTES);
  }

  /** As {@link #run(ComparisonRequest, Progress)}, cut into chunks of another size. */
  static ComparisonReport run(ComparisonRequest request, Progress progress, long chunkBytes) {
    return new Comparison(request, progress, chunkBytes, Sequel.NONE).run();
  }

  /** As above, with something to follow for each partition. */
  static ComparisonReport run(
      ComparisonRequest request, Progress progress, long chunkBytes, Sequel sequel) {
    return new Comparison(request, progress, chunkBytes, sequel).run();
  }

  private ComparisonReport run() {
    RequestResolver resolver = new RequestResolver(request);
    SortedMap<TopicPartition, List<ReplicaSource>> partitions = resolver.resolve();
    List<String> failures = new ArrayList<>(resolver.failures());
    Witnesses witnesses =
        new Witnesses(
            resolver.logDirs(),
            partitions.keySet().stream().map(TopicPartition::topic).distinct().toList(),
            request.config());
    progress.planned(
        ": comparing",
        () ->
            partitions.values().stream()
                .flatMap(List::stream)
                .mapToLong(Comparison::sizeBytes)
                .sum());
    List<PartitionReport> reports = new ArrayList<>();
    List<NotExamined> notes = new ArrayList<>(resolver.notes());
    for (PartitionJob job : done(partitions, witnesses, resolver)) {
      failures.addAll(job.failures());
      job.report().ifPresentOrElse(reports::add, () -> notes.addAll(job.notes()));
    }
    if (partitions.isEmpty() && failures.isEmpty()) {
      failures.add("the directories share no partition");
    }
    notes.addAll(witnesses.notes());
    List<PartitionReport> withReaders =
        sequel != Sequel.NONE
            ? reports
            : Readers.addedTo(
                reports,
                new GroupLogs(resolver.logDirs(), notes),
                witnesses::eventsOf,
                new ExhibitReader(resolver.logDirs(), request.exhibitBytes(), failures));
    return new ComparisonReport(
        ComparisonReport.verdict(reports, failures, notes), withReaders, failures, notes);
  }

  /** All partitions, in their order; several are compared at once, unless there is a sequel. */
  private List<PartitionJob> done(
      SortedMap<TopicPartition, List<ReplicaSource>> partitions,
      Witnesses witnesses,
      RequestResolver resolver) {
    int atOnce =
        sequel == Sequel.NONE ? Math.max(1, Math.min(request.threads(), partitions.size())) : 1;
    PartitionJob.Work work =
        new PartitionJob.Work(
            request,
            progress,
            chunkBytes,
            new Capacity(request.threads(), new PagePool(request.memoryBytes()), atOnce),
            witnesses,
            resolver.logDirs(),
            resolver.nodeIds(),
            sequel);
    List<PartitionJob> jobs = new ArrayList<>();
    partitions.forEach(
        (partition, sources) -> {
          boolean isOutlined = request.outline() && jobs.size() < MOST_OUTLINES;
          jobs.add(new PartitionJob(work, partition, sources, isOutlined));
        });
    WorkThreads.workOff(jobs, atOnce, PartitionJob::run);
    return jobs;
  }

  private static long sizeBytes(ReplicaSource source) {
    try {
      return PartitionDirectory.list(source.directory()).stream()
          .flatMap(directory -> directory.segments().stream())
          .mapToLong(segment -> segment.log().sizeBytes())
          .sum();
    } catch (IOException e) {
      return 0; // its job tells why
    }
  }
}
