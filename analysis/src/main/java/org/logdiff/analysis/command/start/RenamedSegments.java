package org.logdiff.analysis.command.start;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.check.start.LoadedLog;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogFileName;
import org.logdiff.format.privacy.Shown;

/**
 * Segments that logdiff has read although they are compressed or have another ending. That can have
 * happened to a copy, or on the broker when somebody freed disk space. A broker loads only files
 * that end in {@code .log} ({@code LogLoader.loadSegmentFiles}, Kafka 4.4.0).
 */
final class RenamedSegments {
  private static final int FILES_NAMED = 2;

  private RenamedSegments() {}

  static Optional<NotExamined> note(EvidenceView view, String broker, List<LoadedLog> logs) {
    List<String> files = logs.stream().flatMap(log -> filesOf(view, log)).toList();
    return files.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new NotExamined(
                broker,
                "whether the broker can load " + Words.some(files, FILES_NAMED),
                "a broker loads only files that end in .log, and starts without the records of other files. If the files have these names on the broker, decompress or rename them before the start. If only this copy has these names, run logdiff start on the broker",
                true));
  }

  private static Stream<String> filesOf(EvidenceView view, LoadedLog log) {
    Path directory = log.directory();
    return log.segments().stream()
        .map(segment -> LogFileName.of(LogFileName.Kind.LOG, segment.baseOffset()).name())
        .flatMap(name -> view.standInAt(directory.resolve(name)).stream())
        .map(found -> Shown.fileName(directory) + "/" + Shown.fileName(found.source()));
  }
}
