package org.logdiff.analysis.diagnosis.check;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.evidence.replica.slim.SlimCopy;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.privacy.Shown;

/**
 * The slim copies of logdiff 0.3.0 and earlier have a group's lost commits only in the sentences of
 * its finding. Those stored sentences cannot change any more.
 */
final class EarlierCommits {
  private static final Pattern GROUP =
      Pattern.compile("group (.*) has committed offset .*", Pattern.DOTALL);
  private static final Pattern COMMIT = Pattern.compile("(\\d{1,18}) of ([\\w.-]+)-(\\d{1,9})\\b");

  private EarlierCommits() {}

  /**
   * @param directory the key of the findings in {@link QuotedCheck#partitions}
   */
  static List<Finding> addedTo(List<Finding> findings, SlimCopy copy, String directory)
      throws IOException {
    List<Finding> all = new ArrayList<>(findings);
    for (int i = 0; i < all.size(); i++) {
      if (all.get(i).kind() == FindingKind.MISPLACED_GROUP_OFFSETS
          && all.get(i).detail().commits().isEmpty()) {
        all.set(
            i,
            all.get(i)
                .withDetail(
                    commitsIn(unredacted(copy).partitions().get(directory).findings().get(i))));
      }
    }
    return all;
  }

  private static QuotedCheck unredacted(SlimCopy copy) throws IOException {
    Shown.Scope plain = Shown.begin();
    try {
      return QuotedCheck.in(copy);
    } finally {
      plain.end();
    }
  }

  private static FindingDetail commitsIn(Finding stored) {
    Matcher group = GROUP.matcher(stored.summary());
    return !group.matches()
        ? FindingDetail.NONE
        : FindingDetail.ofCommits(
            stored.reasoning().stream()
                .limit(1)
                .flatMap(step -> COMMIT.matcher(step.statement()).results())
                .map(commit ->
                    new FindingDetail.LostCommit(
                        group.group(1),
                        new TopicPartition(commit.group(2), Integer.parseInt(commit.group(3))),
                        Long.parseLong(commit.group(1))))
                .toList());
  }
}
