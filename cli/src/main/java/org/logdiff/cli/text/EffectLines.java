package org.logdiff.cli.text;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.logdiff.analysis.report.Effect;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.Words;

/** What consumers see because of a finding, as sentences. */
public final class EffectLines {
  /** Statements that only name what consumers get of a key. */
  private static final Pattern SEEN =
      Pattern.compile("nothing of the key|the (value|tombstone) at \\d+");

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
        .map(
            alike ->
                of(
                    finding,
                    alike.size() == 1
                        ? alike.get(0)
                        : new Effect(alike.get(0).replica(), null, alike.get(0).statement())))
        .toList();
  }

  public static String of(Finding finding, Effect effect) {
    String when =
        effect.replica() == null ? "Whoever leads" : "If " + Words.or(effect.replicas()) + " leads";
    String level = effect.isolationLevel();
    String statement = effect.statement();
    if (!SEEN.matcher(statement).matches()) {
      return when
          + (level == null ? "" : ", with " + level)
          + ": "
          + (statement.startsWith("serves ") || statement.startsWith("hides ") ? "it " : "")
          + statement;
    }
    boolean isDeleted =
        finding.kind() == FindingKind.LOST_TOMBSTONE
            && statement.startsWith("the value")
            && effect.replicas().stream().anyMatch(replica -> replica.equals(finding.replica()));
    return when
        + ", "
        + (level == null ? "" : level + " ")
        + "consumers "
        + (statement.startsWith("nothing")
            ? "do not see the key"
            : "see " + (isDeleted ? "the deleted key again: " : "") + statement);
  }
}
