package org.logdiff.cli.json;

import java.util.List;
import org.logdiff.analysis.start.LoadedLog;
import org.logdiff.analysis.start.StartReport;
import org.logdiff.cli.key.KeyDisclosure;

/** A replayed start as data for programs. */
public record StartJson(
    String schema,
    ToolJson tool,
    long atMs,
    String answer,
    List<BrokerJson> brokers,
    List<String> failures,
    List<NotExaminedJson> notExamined) {
  /** Changes when a reader of the old shape would misunderstand the new one. */
  private static final String SCHEMA = "logdiff-start/1";

  public static StartJson of(StartReport report, ToolJson tool) {
    return new StartJson(
        SCHEMA,
        tool,
        report.atMs(),
        word(report.answer()),
        report.brokers().stream().map(BrokerJson::of).toList(),
        report.failures(),
        report.notExamined().stream().map(NotExaminedJson::of).toList());
  }

  private static String word(Enum<?> constant) {
    return Names.of(constant).replace('_', '-');
  }

  record BrokerJson(
      String name,
      boolean processStarts,
      List<LogDirJson> logDirs,
      List<LogJson> partitions,
      List<FindingJson> findings) {
    static BrokerJson of(StartReport.StartedBroker broker) {
      return new BrokerJson(
          broker.name(),
          broker.processStarts(),
          broker.logDirs().stream()
              .map(
                  logDir ->
                      new LogDirJson(
                          logDir.path().toString(),
                          logDir.wasCleanShutdown(),
                          logDir.goesOffline()))
              .toList(),
          broker.logs().stream().map(LogJson::of).toList(),
          broker.findings().stream()
              .map(finding -> FindingJson.of(finding, KeyDisclosure.of(false)))
              .toList());
    }
  }

  record LogDirJson(String path, boolean cleanShutdown, boolean offline) {}

  record LogJson(
      String partition,
      String directory,
      String use,
      Long logStartOffset,
      Long logEndOffset,
      List<SegmentJson> segments) {
    static LogJson of(LoadedLog log) {
      boolean isLoaded = log.logEndOffset() >= 0;
      return new LogJson(
          log.partition().toString(),
          log.directory().toString(),
          word(log.use()),
          isLoaded ? log.logStartOffset() : null,
          isLoaded ? log.logEndOffset() : null,
          log.segments().stream()
              .map(
                  segment ->
                      new SegmentJson(
                          segment.baseOffset(),
                          word(segment.fate()),
                          segment.keptBytes(),
                          segment.isRecovered(),
                          segment.isExpired()))
              .toList());
    }
  }

  record SegmentJson(
      long baseOffset, String fate, long keptBytes, boolean recovered, boolean expired) {}
}
