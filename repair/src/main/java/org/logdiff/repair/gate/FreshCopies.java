package org.logdiff.repair.gate;

import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.advice.repair.Copies;
import org.logdiff.analysis.evidence.bulk.LossOptions;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.cli.file.ScratchFile;
import org.logdiff.format.disk.EvidenceView;

/** The replicas that {@code logdiff collect --whole} has fetched into a directory. */
public final class FreshCopies {
  private static final String PREFIX = "broker-";

  /** A fetch is costly, so the gate asks for one only when it needs one. */
  public static final class Needed extends IOException {
    private static final long serialVersionUID = 1L;
  }

  private FreshCopies() {}

  /** It has no copy if the fetch has left no directory, or the directory is gone. */
  public static Copies in(EvidenceView view, Path directory) throws IOException {
    Map<String, Map<Integer, Path>> replicas = new HashMap<>();
    if (Files.notExists(directory)) {
      return new Copies(view, replicas);
    }
    try (Stream<Path> entries = Files.walk(directory, 2, FileVisitOption.FOLLOW_LINKS)) {
      for (Path entry : entries.skip(1).filter(Files::isDirectory).toList()) {
        String broker = entry.getParent().getFileName().toString();
        if (broker.matches(PREFIX + "\\d+")) {
          replicas
              .computeIfAbsent(entry.getFileName().toString(), any -> new HashMap<>())
              .put(Integer.valueOf(broker.substring(PREFIX.length())), entry);
        }
      }
    }
    return new Copies(view, replicas);
  }

  /** Compares some partitions as logdiff would, without the work that only a report needs. */
  public static Result<ComparisonReport> compare(
      EvidenceView view, Collection<String> partitions, Collection<Path> copies, long memoryBytes) {
    ComparisonRequest.Builder request = ComparisonRequest.builder().memoryBytes(memoryBytes);
    partitions.forEach(request::partition);
    copies.forEach(request::broker);
    LossOptions losses = ScratchFile.forLosses(false).postponing(LossOptions.Work.ANSWERS);
    return Comparison.result(
        view, request.build().withItemized(false).withLosses(losses), Progress.NONE);
  }

  /** The folder of each broker. */
  public static List<Path> logDirs(Path directory) throws IOException {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries
          .filter(each -> each.getFileName().toString().startsWith(PREFIX))
          .sorted()
          .toList();
    }
  }
}
