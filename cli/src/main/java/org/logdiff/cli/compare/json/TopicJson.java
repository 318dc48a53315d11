package org.logdiff.cli.compare.json;

import java.util.List;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Severity;
import org.logdiff.analysis.report.TopicSummary;

/** A topic in numbers. */
record TopicJson(
    String topic,
    int partitions,
    int consistent,
    int inconsistent,
    int undetermined,
    int errors,
    int warnings,
    int infos,
    int findingsKnown) {
  static List<TopicJson> of(List<PartitionReport> partitions) {
    return TopicSummary.of(partitions).stream().map(TopicJson::of).toList();
  }

  private static TopicJson of(TopicSummary topic) {
    return new TopicJson(
        topic.topic(),
        topic.partitions(),
        topic.consistent(),
        topic.inconsistent(),
        topic.undetermined(),
        /* errors= */ count(topic, Severity.ERROR),
        /* warnings= */ count(topic, Severity.WARNING),
        /* infos= */ count(topic, Severity.INFO),
        topic.findingsKnown());
  }

  private static int count(TopicSummary topic, Severity severity) {
    return (int) FurtherKeys.count(topic.findings(), severity);
  }
}
