package org.logdiff.cli.key.cause;

import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.command.key.KeyAnswer;
import org.logdiff.analysis.command.key.KeyDiagnosis;
import org.logdiff.analysis.command.key.StoredKey;
import org.logdiff.analysis.command.key.Write;
import org.logdiff.analysis.report.KeyEvidence;
import org.logdiff.cli.output.json.KeyJson;
import org.logdiff.cli.output.json.Names;
import org.logdiff.cli.output.key.KeyDisclosure;
import org.logdiff.format.privacy.Shown;

/** An answer as data for programs. */
public record AnswerJson(
    String cause,
    String summary,
    List<String> details,
    List<String> advice,
    List<Written> values,
    Written tombstone,
    Integer firstDifferingByte) {

  record Written(
      String partition,
      KeyJson key,
      long offset,
      long timestampMs,
      Long producerId,
      String transaction) {}

  /** A partition from which tombstones may have been removed. */
  public record Removal(String partition, long upToOffset, List<Group> groups) {}

  record Group(String group, long offset, long committedAtMs) {}

  public static AnswerJson of(Answer answer, KeyDisclosure keys) {
    return new AnswerJson(
        answer.cause(),
        answer.summary(),
        answer.details(),
        /* advice= */ answer.advice().stream().map(Answer.Step::inWords).toList(),
        /* values= */ answer.facts().map(KeyAnswer::withValue).orElse(List.of()).stream()
            .map(each -> written(each, each.value().orElseThrow(), keys))
            .toList(),
        /* tombstone= */ answer.facts().flatMap(facts -> tombstone(facts, keys)).orElse(null),
        /* firstDifferingByte= */ answer
            .difference()
            .map(ByteDifference::firstPosition)
            .orElse(null));
  }

  public static List<Removal> removals(KeyDiagnosis diagnosis) {
    return diagnosis.mayHaveLostTombstones().stream()
        .map(each ->
            new Removal(
                /* partition= */ each.partition().toString(),
                /* upToOffset= */ each.lastExpiredGap(),
                /* groups= */ diagnosis.groups().isEmpty()
                    ? null
                    : diagnosis.groupsNotPast(each, each.lastExpiredGap()).stream()
                        .map(commit ->
                            new Group(
                                /* group= */ Shown.group(commit.group()),
                                commit.offset(),
                                /* committedAtMs= */ commit.atMs()))
                        .toList()))
        .toList();
  }

  private static Optional<Written> tombstone(KeyAnswer facts, KeyDisclosure keys) {
    StoredKey stored = facts.misdirected().orElse(facts.subject());
    return stored
        .uncommitted()
        .filter(write -> write.isTombstone() && stored.value().isPresent())
        .or(stored::tombstone)
        .map(write -> written(stored, write, keys));
  }

  private static Written written(StoredKey stored, Write write, KeyDisclosure keys) {
    String partition = stored.partition().toString();
    return new Written(
        partition,
        /* key= */ KeyJson.of(
            keys.inPartition(partition, new KeyEvidence(stored.key().bytes())),
            keys,
            partition,
            List.of()),
        write.offset(),
        write.timestampMs(),
        /* producerId= */ write.producerId() < 0 ? null : write.producerId(),
        /* transaction= */ Names.of(write.outcome()));
  }
}
