package org.logdiff.cli.key;

import java.util.List;
import org.logdiff.analysis.command.key.KeyDiagnosis;
import org.logdiff.analysis.report.KeyEvidence;
import org.logdiff.cli.key.cause.Answer;
import org.logdiff.cli.key.cause.AnswerJson;
import org.logdiff.cli.key.history.KeyHistory;
import org.logdiff.cli.key.history.KeySearch;
import org.logdiff.cli.output.json.BrokerName;
import org.logdiff.cli.output.json.BytesJson;
import org.logdiff.cli.output.json.KeyJson;
import org.logdiff.cli.output.json.MessageJson;
import org.logdiff.cli.output.json.Names;
import org.logdiff.cli.output.json.ToolJson;
import org.logdiff.cli.output.key.KeyDisclosure;

/** The histories of keys as data for programs. */
public record KeyHistoryJson(
    String schema,
    ToolJson tool,
    int replicasSearched,
    List<AnswerJson> answers,
    List<AnswerJson.Removal> removedTombstones,
    List<History> histories,
    List<String> failures,
    List<String> gaps) {
  /** Changes when a reader of the old shape would misunderstand the new one. */
  private static final String SCHEMA = "logdiff-key/1";

  record History(String partition, KeyJson key, boolean agree, List<Replica> replicas) {}

  record Replica(
      @BrokerName String name,
      long logStartOffset,
      long logEndOffset,
      long recordCount,
      Long latestOffset,
      List<Version> records,
      boolean deleted) {}

  record Version(long offset, long timestampMs, String transaction, BytesJson value) {}

  public static KeyHistoryJson of(
      List<Answer> answers,
      KeyDiagnosis diagnosis,
      KeySearch search,
      ToolJson tool,
      KeyDisclosure keys,
      boolean showsValues) {
    return new KeyHistoryJson(
        SCHEMA,
        tool,
        search.replicasSearched(),
        /* answers= */ answers.stream().map(answer -> AnswerJson.of(answer, keys)).toList(),
        /* removedTombstones= */ AnswerJson.removals(diagnosis),
        /* histories= */ search.histories().stream()
            .map(history ->
                new History(
                    history.partition(),
                    /* key= */ KeyJson.of(
                        keys.inPartition(history.partition(), new KeyEvidence(history.key())),
                        keys,
                        history.partition(),
                        List.of()),
                    /* agree= */ history.endsAlike(),
                    /* replicas= */ history.replicas().stream()
                        .map(replica -> replica(history, replica, keys, showsValues))
                        .toList()))
            .toList(),
        search.failures(),
        search.gaps());
  }

  private static Replica replica(
      KeyHistory history, KeyHistory.OnReplica replica, KeyDisclosure keys, boolean showsValues) {
    return new Replica(
        replica.name(),
        /* logStartOffset= */ replica.extent().startOffset(),
        /* logEndOffset= */ replica.extent().endOffset(),
        /* recordCount= */ replica.records(),
        /* latestOffset= */ replica.latest().map(KeyHistory.Version::offset).orElse(null),
        /* records= */ replica.versions().stream()
            .map(version ->
                new Version(
                    version.offset(),
                    version.timestampMs(),
                    /* transaction= */ Names.of(version.outcome()),
                    /* value= */ keys.salt().isPresent()
                        ? redacted(version, keys)
                        : value(history, version, showsValues)))
            .toList(),
        /* deleted= */ replica.latest().filter(version -> version.value().isEmpty()).isPresent());
  }

  /** Null for a tombstone. A value that is not shown has no hash either. */
  private static BytesJson value(KeyHistory history, KeyHistory.Version version, boolean isShown) {
    MessageJson message =
        history.message(version).map(each -> MessageJson.of(each, isShown)).orElse(null);
    return isShown
        ? BytesJson.of(version.value(), true, null, message)
        : version
            .value()
            .map(value ->
                new BytesJson(
                    /* size= */ value.length(),
                    /* hash= */ null,
                    /* text= */ null,
                    /* base64= */ null,
                    /* decoded= */ null,
                    /* decodingNote= */ null,
                    message))
            .orElse(null);
  }

  /** Null for a tombstone. */
  private static BytesJson redacted(KeyHistory.Version version, KeyDisclosure keys) {
    return version
        .value()
        .map(value ->
            new BytesJson(
                /* size= */ value.length(),
                /* hash= */ keys.digestOrNull(value),
                /* text= */ null,
                /* base64= */ null,
                /* decoded= */ null,
                /* decodingNote= */ null,
                /* message= */ null))
        .orElse(null);
  }
}
