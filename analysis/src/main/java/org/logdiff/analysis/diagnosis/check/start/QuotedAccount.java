package org.logdiff.analysis.diagnosis.check.start;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.diagnosis.check.account.Balance;
import org.logdiff.analysis.diagnosis.check.account.Entry;
import org.logdiff.analysis.diagnosis.check.account.Location;
import org.logdiff.analysis.diagnosis.check.account.Reason;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.TopicPartition;

/**
 * An {@link AccountedLog} in the form in which a slim copy stores it.
 *
 * @param gaps those that are taken for compaction; null in older slim copies
 */
public record QuotedAccount(
    List<Line> dropouts, List<Line> gaps, List<Hazard> hazards, long servedFromOffset) {
  public QuotedAccount {
    dropouts = List.copyOf(dropouts);
    gaps = gaps == null ? List.of() : List.copyOf(gaps);
    hazards = List.copyOf(hazards);
  }

  /**
   * The stored form of an {@link Entry}.
   *
   * @param reason null in older slim copies
   */
  public record Line(
      TopicPartition partition,
      Path directory,
      OffsetRange offsets,
      Location location,
      boolean isIntended,
      String why,
      Reason reason) {
    public Line {
      Stream.of(partition.topic(), directory, offsets, location, why)
          .forEach(Objects::requireNonNull);
      if (isIntended && why.isEmpty()) {
        throw new IllegalArgumentException("no evidence that " + offsets + " were discarded");
      }
    }

    private Entry entry() {
      Entry entry = new Entry(offsets, location, directory, Reason.UNEXPLAINED, why);
      return (reason == null || why.isEmpty() ? entry : entry.because(reason, why))
          .judged(isIntended ? Reason.Status.DISCARDED : Reason.Status.IN_DOUBT);
    }
  }

  /** Empty if there is nothing to store. */
  static Optional<QuotedAccount> of(AccountedLog log) {
    return log.balance()
        .filter(balance -> !balance.absent().isEmpty() || !log.hazards().isEmpty())
        .map(
            balance ->
                new QuotedAccount(
                    lines(balance, balance.dropouts().stream()),
                    lines(
                        balance,
                        balance.absent().stream()
                            .filter(entry -> entry.status() == Reason.Status.UNVERIFIED)),
                    log.hazards(),
                    log.servedFromOffset()));
  }

  private static List<Line> lines(Balance balance, Stream<Entry> entries) {
    return entries
        .map(
            entry ->
                new Line(
                    balance.partition(),
                    entry.directory(),
                    entry.offsets(),
                    entry.location(),
                    entry.isIntended(),
                    entry.why(),
                    entry.reason()))
        .toList();
  }

  /** The broker has checked the claim when the slim copy was made. */
  AccountedLog of(LoadedLog log) {
    List<Entry> absent =
        Stream.concat(
                dropouts.stream().map(Line::entry),
                gaps.stream().map(line -> line.entry().judged(Reason.Status.UNVERIFIED)))
            .toList();
    return new AccountedLog(
        Optional.of(
            new Balance(log.partition(), log.directory(), Optional.empty(), List.of(), absent)),
        hazards,
        servedFromOffset);
  }
}
