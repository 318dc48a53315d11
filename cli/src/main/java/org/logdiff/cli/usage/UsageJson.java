package org.logdiff.cli.usage;

import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.logdiff.analysis.command.usage.DirectoryUsage;
import org.logdiff.analysis.command.usage.DirectoryUsage.Compaction;
import org.logdiff.analysis.command.usage.DirectoryUsage.Expiry;
import org.logdiff.analysis.command.usage.DirectoryUsage.Records;
import org.logdiff.analysis.command.usage.DirectoryUsage.Weight;
import org.logdiff.analysis.command.usage.UsageReport;
import org.logdiff.cli.output.json.BrokerName;
import org.logdiff.cli.output.json.Names;
import org.logdiff.cli.output.json.NotExaminedJson;
import org.logdiff.cli.output.json.PlanJson;
import org.logdiff.cli.output.json.ToolJson;
import org.logdiff.cli.output.key.KeyDisclosure;
import org.logdiff.cli.output.key.WellFormedText;

/** What {@code usage} writes. */
public record UsageJson(
    String schema,
    ToolJson tool,
    @BrokerName String broker,
    Integer nodeId,
    List<String> logDirs,
    long atMs,
    String clock,
    long bytes,
    long excessBytes,
    long preallocatedBytes,
    List<LogDirJson> logDirUsage,
    List<TopicUsageJson> topics,
    PlanJson plan,
    List<String> failures,
    List<NotExaminedJson> notExamined,
    boolean deep) {
  private static final String SCHEMA = "logdiff-usage/1";

  public static UsageJson of(UsageReport report, ToolJson tool, KeyDisclosure keys) {
    return new UsageJson(
        SCHEMA,
        tool,
        /* broker= */ report.broker() == null ? null : report.broker().name(),
        /* nodeId= */ report.broker() == null ? null : report.broker().nodeId(),
        /* logDirs= */ report.logDirs().stream().map(Path::toString).toList(),
        report.atMs(),
        /* clock= */ Names.hyphenated(report.clock()),
        report.bytes(),
        /* excessBytes= */ report.sum(DirectoryUsage::excessBytes),
        /* preallocatedBytes= */ report.sum(DirectoryUsage::preallocatedBytes),
        /* logDirUsage= */ report.byLogDir().stream()
            .map(each ->
                new LogDirJson(
                    /* path= */ each.path().toString(), each.bytes(), each.excessBytes()))
            .toList(),
        /* topics= */ report.topics().stream()
            .map(topic ->
                new TopicUsageJson(
                    /* topic= */ topic.name(),
                    topic.bytes(),
                    topic.excessBytes(),
                    /* directories= */ topic.directories().stream()
                        .map(each -> DirectoryJson.of(each, keys))
                        .toList()))
            .toList(),
        /* plan= */ PlanJson.of(report.plan()),
        report.failures(),
        /* notExamined= */ report.notExamined().stream().map(NotExaminedJson::of).toList(),
        report.isDeep());
  }

  record LogDirJson(String path, long bytes, long excessBytes) {}

  record TopicUsageJson(
      String topic, long bytes, long excessBytes, List<DirectoryJson> directories) {}

  record DirectoryJson(
      String name,
      String path,
      String logDir,
      long bytes,
      long excessBytes,
      boolean excessKnown,
      long preallocatedBytes,
      RetentionJson retention,
      CompactionJson compaction,
      List<ReasonJson> obstacles,
      Map<String, String> assumed,
      List<String> unknownFiles,
      String partition) {
    static DirectoryJson of(DirectoryUsage usage, KeyDisclosure keys) {
      Map<String, String> assumed = new TreeMap<>();
      usage.settings().stream()
          .filter(value -> !value.isKnown())
          .forEach(value -> assumed.put(value.key().kafkaName(), value.text()));
      return new DirectoryJson(
          usage.name(),
          /* path= */ usage.path().toString(),
          /* logDir= */ usage.logDir().toString(),
          usage.bytes(),
          usage.excessBytes(),
          usage.isExcessKnown(),
          usage.preallocatedBytes(),
          /* retention= */ usage.expiry().map(RetentionJson::of).orElse(null),
          /* compaction= */ usage
              .compaction()
              .map(state -> CompactionJson.of(state, keys))
              .orElse(null),
          /* obstacles= */ usage.obstacles().stream()
              .map(each ->
                  new ReasonJson(
                      each.kind().id(),
                      each.bytes(),
                      each.why(),
                      each.outlook(),
                      /* offset= */ Names.orNull(each.offset()),
                      /* endsAtMs= */ Names.orNull(each.endsAtMs())))
              .toList(),
          assumed,
          usage.unknownFiles(),
          /* partition= */ usage.partition().map(Object::toString).orElse(null));
    }
  }

  record RetentionJson(
      long beyondBytes,
      long dueBytes,
      long dueByNowBytes,
      Long nextMs,
      long nextBytes,
      Long emptyMs) {
    static RetentionJson of(Expiry expiry) {
      return new RetentionJson(
          expiry.beyondBytes(),
          expiry.dueBytes(),
          expiry.dueByNowBytes(),
          /* nextMs= */ Names.orNull(expiry.nextMs()),
          expiry.nextBytes(),
          /* emptyMs= */ Names.orNull(expiry.emptyMs()));
    }
  }

  record CompactionJson(long uncompactedBytes, Long nextPassMs, RecordsJson records) {
    static CompactionJson of(Compaction state, KeyDisclosure keys) {
      return new CompactionJson(
          state.uncompactedBytes(),
          /* nextPassMs= */ Names.orNull(state.nextPassMs()),
          /* records= */ state.records().map(read -> RecordsJson.of(read, keys)).orElse(null));
    }
  }

  record RecordsJson(
      long count,
      long superseded,
      long supersededBytes,
      boolean lowerBound,
      long nextPassFreesBytes,
      List<WeightJson> heaviest) {
    static RecordsJson of(Records read, KeyDisclosure keys) {
      return new RecordsJson(
          read.count(),
          read.superseded(),
          read.supersededBytes(),
          read.isLowerBound(),
          read.nextPassFreesBytes(),
          /* heaviest= */ read.heaviest().stream()
              .map(weight -> WeightJson.of(weight, keys))
              .toList());
    }
  }

  record WeightJson(
      String of, String hash, String text, String base64, long records, long bytes, double share) {
    static WeightJson of(Weight weight, KeyDisclosure keys) {
      Optional<String> text = WellFormedText.of(weight.name());
      boolean isShown = keys.shows(weight.name());
      return new WeightJson(
          /* of= */ weight.owner().map(Names::hyphenated).orElse("key"),
          /* hash= */ keys.digestOrNull(weight.name()),
          /* text= */ isShown ? text.orElse(null) : null,
          /* base64= */ isShown && text.isEmpty()
              ? Base64.getEncoder().encodeToString(weight.name().toArray())
              : null,
          weight.records(),
          weight.bytes(),
          weight.share());
    }
  }

  record ReasonJson(
      String id, long bytes, String why, String outlook, Long offset, Long endsAtMs) {}
}
