package org.logdiff.cli.compare.summary;

import java.util.ArrayList;
import java.util.List;
import org.logdiff.cli.compare.summary.PartitionSummary.Fact;
import org.logdiff.cli.output.text.KeyLine;
import org.logdiff.cli.output.text.Loss;
import org.logdiff.cli.output.text.LossWords;
import org.logdiff.cli.output.text.OutageTimes;

/**
 * A whole {@link Loss} in a few labelled lines, with which the shell and the page begin a finding.
 */
public final class LossSheet {
  private LossSheet() {}

  public static List<Fact> of(Loss loss, KeyLine keys) {
    LossWords words = new LossWords(loss, keys);
    List<Fact> facts = new ArrayList<>();
    facts.add(new Fact("Missing", words.missing()));
    facts.add(new Fact("Effect", words.effect()));
    words.revealedKeys().ifPresent(names -> facts.add(new Fact("Keys", names)));
    facts.add(new Fact("Status", words.present()));
    OutageTimes.of(loss.all().toList())
        .map(times -> new Fact("Out of the ISR", times.words()))
        .or(() -> loss.written().inWords().map(times -> new Fact("Written", times)))
        .ifPresent(facts::add);
    loss.howSure().ifPresent(sure -> facts.add(new Fact("How sure", sure)));
    return facts;
  }

  /** One line for all findings that have the same cause. */
  public static Fact ofWhole(Loss whole) {
    return new Fact("Part of", new LossWords(whole, null).missing());
  }
}
