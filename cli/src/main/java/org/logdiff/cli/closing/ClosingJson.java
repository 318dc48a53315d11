package org.logdiff.cli.closing;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.cli.output.json.JsonTree;
import org.logdiff.cli.output.json.ToolJson;
import tools.jackson.databind.JsonNode;

/**
 * The closing document of a repair, as docs/schema/logdiff-closing-1.schema.json describes it. It
 * has no key and no value.
 */
public record ClosingJson(
    String schema,
    ToolJson tool,
    String status,
    String summary,
    List<String> stillOpen,
    List<LossJson> losses,
    List<JsonNode> timeline,
    List<String> causes,
    List<ReaderJson> readers,
    List<ChangeJson> changes,
    List<ProofJson> proofs,
    List<String> forApplications,
    List<BackupJson> backups,
    LogJson log) {
  static final String SCHEMA = "logdiff-closing/1";
  static final String REPAIRED = "repaired";

  private static final int MOST_NAMES = 3;

  /** The standings of the groups that need no attention. */
  private static final Set<String> CLEARED = Set.of("spared", "not-yet");

  record LossJson(
      String partition,
      String id,
      String fingerprint,
      String transactionalId,
      String summary,
      String effect,
      String firstLeaderAt) {
    static LossJson of(JsonNode loss) {
      return new LossJson(
          /* partition= */ loss.path("partition").asString(""),
          /* id= */ loss.path("id").asString(""),
          /* fingerprint= */ loss.path("fingerprint").asString(""),
          /* transactionalId= */ loss.at("/facts/transactionalId").stringValue(null),
          /* summary= */ loss.path("summary").asString(""),
          /* effect= */ loss.at("/facts/consumers/effect").stringValue(null),
          /* firstLeaderAt= */ loss.at("/facts/consumers/firstLeaderAt").stringValue(null));
    }
  }

  record ReaderJson(String group, String standing, List<String> partitions) {}

  record ChangeJson(String at, String by, String step, String summary) {}

  record ProofJson(String at, String summary) {}

  /** A directory of the folder, and the incident document of its comparison. */
  record BackupJson(String directory, String document, String sha256) {}

  /** The first lines of the log, from which the document was made. */
  record LogJson(int lines, String sha256) {}

  /**
   * Empty if no run has worked on a plan.
   *
   * @param incidents the bytes of each backup's incident document, by the backup's name
   */
  static Optional<ClosingJson> of(ToolJson tool, List<String> log, Map<String, byte[]> incidents) {
    List<LoggedRun> runs = LoggedRun.allOf(log);
    int last =
        IntStream.range(0, runs.size())
            .filter(index -> !runs.get(index).onlyWrites())
            .max()
            .orElse(-1);
    if (last < 0) {
      return Optional.empty();
    }
    // A resumed run makes another backup, which mostly shows the same losses again.
    Map<String, JsonNode> byFingerprint = new LinkedHashMap<>();
    List<JsonNode> documents = new ArrayList<>();
    for (byte[] incident : incidents.values()) {
      JsonNode document = JsonTree.read(incident);
      int known = byFingerprint.size();
      document
          .path("losses")
          .forEach(loss -> byFingerprint.put(loss.path("fingerprint").asString(""), loss));
      if (byFingerprint.size() > known) {
        documents.add(document);
      }
    }
    List<JsonNode> losses = List.copyOf(byFingerprint.values());
    List<String> open = stillOpen(runs.get(last), runs.getLast());
    return Optional.of(
        new ClosingJson(
            SCHEMA,
            tool,
            /* status= */ open.isEmpty() ? REPAIRED : "open",
            /* summary= */ open.isEmpty()
                ? "Repaired: the replicas of %s are consistent."
                    .formatted(runs.get(last).texts(RepairEvent.REPAIRED).getLast())
                : "Not repaired yet. " + open.getFirst(),
            /* stillOpen= */ open,
            /* losses= */ losses.stream().map(LossJson::of).toList(),
            /* timeline= */ each(documents, "timeline")
                .distinct()
                .sorted(Comparator.comparing(event -> Instant.parse(event.path("at").asString(""))))
                .toList(),
            /* causes= */ each(documents, "causes")
                .map(cause -> cause.path("summary").asString(""))
                .distinct()
                .toList(),
            /* readers= */ readers(losses),
            /* changes= */ runs.stream().flatMap(run -> changes(run).stream()).toList(),
            /* proofs= */ runs.stream()
                .flatMap(run -> run.all(RepairEvent.PROVEN))
                .map(each -> new ProofJson(each.at(), /* summary= */ each.text()))
                .toList(),
            /* forApplications= */ forApplications(runs),
            /* backups= */ incidents.entrySet().stream()
                .map(each ->
                    new BackupJson(
                        /* directory= */ each.getKey(),
                        /* document= */ each.getKey() + IncidentFolder.INCIDENT_ENDING,
                        /* sha256= */ DigestUtils.sha256Hex(each.getValue())))
                .toList(),
            /* log= */ new LogJson(
                /* lines= */ log.size(),
                /* sha256= */ DigestUtils.sha256Hex(String.join("\n", log)))));
  }

  private static Stream<JsonNode> each(List<JsonNode> owners, String field) {
    return owners.stream().flatMap(owner -> owner.path(field).valueStream());
  }

  /**
   * @param repair the last run of the plan
   * @param latest the same, or a later run that has only written keys
   */
  private static List<String> stillOpen(LoggedRun repair, LoggedRun latest) {
    List<String> open =
        Stream.of(repair, latest).flatMap(run -> run.open().stream()).distinct().toList();
    return open.isEmpty() && repair.texts(RepairEvent.REPAIRED).isEmpty()
        ? List.of("The last run has not shown that the replicas are consistent.")
        : open;
  }

  private static List<ChangeJson> changes(LoggedRun run) {
    List<ChangeJson> changes = new ArrayList<>();
    String step = run.onlyWrites() ? "Write saved keys" : "Finish or undo an earlier run";
    for (RepairEvent event : run.entries()) {
      if (event.kind().equals("step")) {
        step = event.text().replaceFirst("^\\S+ ", "");
      } else if (event.kind().equals("change")) {
        changes.add(new ChangeJson(event.at(), run.by(), step, /* summary= */ event.text()));
      }
    }
    return changes;
  }

  private static List<ReaderJson> readers(List<JsonNode> losses) {
    Map<List<String>, Set<String>> partitions = new LinkedHashMap<>();
    for (JsonNode loss : losses) {
      for (JsonNode reader : loss.path("groups")) {
        String standing = reader.path("standing").asString("");
        if (!CLEARED.contains(standing)) {
          partitions
              .computeIfAbsent(
                  List.of(reader.path("group").asString(""), standing), _ -> new TreeSet<>())
              .add(loss.path("partition").asString(""));
        }
      }
    }
    return partitions.entrySet().stream()
        .map(each ->
            new ReaderJson(
                /* group= */ each.getKey().getFirst(),
                /* standing= */ each.getKey().getLast(),
                /* partitions= */ List.copyOf(each.getValue())))
        .sorted(Comparator.comparing(ReaderJson::group))
        .toList();
  }

  /** A later round does not repeat the steps for the partitions that are repaired already. */
  private static List<String> forApplications(List<LoggedRun> runs) {
    Set<String> steps = new LinkedHashSet<>();
    Set<String> unwritten = new LinkedHashSet<>();
    for (LoggedRun run : runs) {
      run.texts(RepairEvent.FOR_APPLICATIONS).forEach(step -> steps.add(step + "."));
      run.texts(RepairEvent.WRITTEN).forEach(unwritten::remove);
      unwritten.addAll(run.texts(RepairEvent.NOT_WRITTEN));
    }
    if (!unwritten.isEmpty()) {
      steps.add(
          "If consumers have stored wrong data of %s, produce the right records. The repair has saved the keys, and has not written them."
              .formatted(Words.some(List.copyOf(unwritten), MOST_NAMES)));
    }
    return List.copyOf(steps);
  }
}
