package org.logdiff.cli.output.text;

import java.util.ArrayList;
import java.util.List;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.format.TopicPartition;
import org.logdiff.live.state.Standing;
import org.logdiff.live.state.StateSummary;

/**
 * The partitions of a state file that have no current verdict for one reason.
 *
 * @param why a phrase that begins with a capital letter
 */
public record WithoutVerdict(Standing standing, String why, List<TopicPartition> partitions) {
  /** In the order of the standings, and without empty groups. */
  public static List<WithoutVerdict> of(StateSummary state) {
    List<WithoutVerdict> all = new ArrayList<>();
    all.add(of(state, Standing.HIDDEN, "Hidden from this client, and not known to be deleted"));
    all.add(of(state, Standing.NEVER_COMPARED, "Never compared"));
    all.add(of(state, Standing.UNDETERMINED, "Undetermined at the last attempt"));
    state
        .outdatedByReason()
        .forEach((reason, partitions) ->
            all.add(
                new WithoutVerdict(
                    Standing.OUTDATED,
                    "Not compared since " + RememberedText.event(reason),
                    partitions)));
    all.add(
        of(
            state,
            Standing.TOO_OLD,
            "Last compared more than " + Figures.duration(state.maxAgeMs()) + " ago (--max-age)"));
    return all.stream().filter(each -> !each.partitions().isEmpty()).toList();
  }

  private static WithoutVerdict of(StateSummary state, Standing standing, String why) {
    return new WithoutVerdict(standing, why, state.partitions().get(standing));
  }
}
