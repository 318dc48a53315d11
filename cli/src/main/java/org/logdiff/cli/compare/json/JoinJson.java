package org.logdiff.cli.compare.json;

import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.report.GroupJoin;
import org.logdiff.cli.output.json.Names;

/** A change of a group's members. */
record JoinJson(
    String group, String type, String since, String at, String clientId, String clientHost) {
  static JoinJson of(GroupJoin change) {
    return new JoinJson(
        change.group(),
        /* type= */ Names.hyphenated(change.kind()),
        /* since= */ change.sinceMs() == null ? null : Times.of(change.sinceMs()),
        /* at= */ Times.of(change.atMs()),
        change.clientId(),
        change.clientHost());
  }
}
