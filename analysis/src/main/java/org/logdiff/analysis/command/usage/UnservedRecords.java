package org.logdiff.analysis.command.usage;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.logdiff.analysis.advice.plan.Relief;
import org.logdiff.analysis.advice.plan.SpaceAction;
import org.logdiff.analysis.diagnosis.check.account.BrokerAccount;
import org.logdiff.analysis.diagnosis.check.account.Entry;
import org.logdiff.analysis.diagnosis.check.account.Location;
import org.logdiff.analysis.diagnosis.check.account.PartitionAccount;
import org.logdiff.analysis.diagnosis.check.account.Reason.Status;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.Obstacle;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.Obstacle.Kind;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.TopicPartition;

/**
 * What may become of the records in set-aside directories and {@code .deleted} files, by the
 * account of the broker's records.
 *
 * <table>
 * <caption>By the status of the records</caption>
 * <tr><td>discarded</td><td>the files could go, and may be moved</td></tr>
 * <tr><td>in doubt</td><td>they may be moved, and the step says to keep them</td></tr>
 * <tr><td>wanted</td><td>they stay, so that {@code start} finds them</td></tr>
 * </table>
 */
final class UnservedRecords {
  private final BrokerAccount broker;
  private final List<NotExamined> notes;
  private final Map<TopicPartition, PartitionAccount> accounts = new HashMap<>();

  UnservedRecords(BrokerAccount broker, List<NotExamined> notes) {
    this.broker = broker;
    this.notes = notes;
  }

  /**
   * Names the records that a directory holds outside a served log.
   *
   * @param bytes of the files that hold them
   * @return whether those files may be moved
   */
  boolean enter(Account account, long bytes) throws IOException {
    List<Entry> entries = entriesOf(account);
    List<Entry> open = entries.stream().filter(each -> each.status() != Status.DISCARDED).toList();
    entries.forEach(entry ->
        account.remarks.add(
            "%s: %s.%s"
                .formatted(
                    account.partition.orElseThrow(),
                    entry,
                    open.contains(entry) ? " This may be their only copy: keep it." : "")));
    if (open.isEmpty()) {
      account.excessBytes += bytes;
      return true;
    }
    boolean isWanted = open.stream().anyMatch(entry -> entry.status() == Status.WANTED);
    String where = open.get(0).toString();
    account.add(
        new Obstacle(
                Kind.UNSERVED_RECORDS,
                bytes,
                Words.capital(where) + ".",
                (isWanted
                        ? "The broker should serve these records, and does not."
                        : "These records may be needed.")
                    + (open.get(0).location() == Location.DELETED_SEGMENTS
                            || open.get(0).location() == Location.DELETE_DIRECTORY
                        ? " The broker erases these files within a minute of running."
                        : ""))
            .at(open.get(0).offsets().first()));
    account.need(
        SpaceAction.CHECK_UNSERVED_RECORDS,
        Relief.of(0)
            .remarking(open.stream().map(e -> account.partition.get() + ": " + e + ".").toList()));
    notes.add(
        new NotExamined(
            null,
            account.name,
            "the broker does not serve these records, and nothing shows that the cluster meant to discard them",
            true));
    return !isWanted;
  }

  private List<Entry> entriesOf(Account account) throws IOException {
    TopicPartition partition = account.partition.orElseThrow();
    if (!accounts.containsKey(partition)) {
      accounts.put(partition, broker.of(partition));
    }
    return accounts.get(partition).entries().stream()
        .filter(entry ->
            switch (entry.location()) {
              case DELETED_SEGMENTS, STRAY_DIRECTORY, DELETE_DIRECTORY, FUTURE_DIRECTORY ->
                  entry.directory().equals(account.path);
              default -> false;
            })
        .toList();
  }
}
