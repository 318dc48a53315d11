package org.logdiff.cli.output.text;

import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.logdiff.analysis.diagnosis.assess.KeyFact;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.Effect;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;

/** What consumers see because of a finding, as sentences. */
public final class EffectLines {
  /** Statements that only name what consumers get of a key. */
  private static final Set<Effect.Kind> OF_KEY =
      EnumSet.of(Effect.Kind.NOTHING, Effect.Kind.VALUE, Effect.Kind.TOMBSTONE);

  private EffectLines() {}

  /** What both isolation levels see alike is said once. */
  public static List<String> of(Finding finding) {
    return finding.effects().stream()
        .collect(
            Collectors.groupingBy(
                effect -> effect.replica() + ": " + effect.statement(),
                LinkedHashMap::new,
                Collectors.toList()))
        .values()
        .stream()
        .map(alike ->
            of(
                finding,
                alike.size() == 1
                    ? alike.get(0)
                    : new Effect(
                        alike.get(0).replica(),
                        null,
                        alike.get(0).statement(),
                        alike.get(0).replicas(),
                        alike.get(0).seen())))
        .toList();
  }

  public static String of(Finding finding, Effect effect) {
    if (effect.seen() == null
        && effect.isolationLevel() == null
        && Objects.equals(effect.replica(), finding.replica())) {
      return "Effect: " + effect.statement(); // of a broken file, whichever broker is the leader
    }
    String when =
        effect.replica() == null
            ? "With any leader"
            : "If " + Words.or(effect.replicas()) + " is the leader";
    String level = effect.isolationLevel();
    String statement = effect.statement();
    Effect.Seen seen = effect.seen();
    if (seen == null || !OF_KEY.contains(seen.kind()) || seen.elsewhere() != null) {
      return when
          + (level == null ? "" : (effect.replica() == null ? ", if" : " and") + " consumers use ")
          + (level == null ? ": " : level + ", ")
          + (seen != null && (seen.elsewhere() != null || seen.kind() == Effect.Kind.RECORD_HIDDEN)
              ? "it "
              : "")
          + statement;
    }
    boolean isDeleted =
        finding.kind() == FindingKind.LOST_TOMBSTONE
            && seen.kind() == Effect.Kind.VALUE
            && !isWrittenSince(finding, seen)
            && effect.replicas().stream().anyMatch(replica -> replica.equals(finding.replica()));
    return when
        + ", "
        + (level == null ? "" : level + " ")
        + "consumers "
        + (seen.kind() == Effect.Kind.NOTHING
            ? "do not see the key"
            : "see " + (isDeleted ? "the deleted key again: " : "") + statement);
  }

  /** Whether it is a later value of the key, in a transaction that may still commit. */
  private static boolean isWrittenSince(Finding finding, Effect.Seen seen) {
    return finding.detail().key() == KeyFact.IN_UNDECIDED_TRANSACTION
        && finding.fault().records().stream().noneMatch(deleted -> deleted.contains(seen.offset()));
  }
}
