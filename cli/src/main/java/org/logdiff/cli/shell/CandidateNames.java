package org.logdiff.cli.shell;

import java.util.List;
import java.util.stream.Stream;
import org.logdiff.analysis.inspect.Item;
import org.logdiff.analysis.report.KeyEvidence;
import org.logdiff.cli.output.key.KeyArgument;
import org.logdiff.cli.output.key.KeyDisclosure;
import org.logdiff.format.message.InternalTopic;
import org.logdiff.format.message.MessageReading;
import org.logdiff.format.message.MessageValue;
import org.logdiff.format.message.RecordReading;

/** The transactional ids, groups and keys that TAB offers. */
final class CandidateNames {
  /** TAB must answer at once, so only the end of each coordinator's log is read. */
  private static final int LAST_RECORDS = 500;

  private static final int MOST_KEYS = 1000;

  private final ShellSession session;

  CandidateNames(ShellSession session) {
    this.session = session;
  }

  /** Those of the findings, and those that were used last. */
  List<String> transactionalIds() {
    return typeable(
        Stream.concat(
            session.numbered().stream()
                .map(each -> each.finding().detail().loss().transactionalId()),
            lastNames(InternalTopic.TRANSACTION_STATE)));
  }

  /** The command {@code key} takes a group too. Nothing is offered that the session hides. */
  List<String> keysAndGroups() {
    KeyDisclosure disclosure = session.settings().keys();
    Stream<String> keys =
        session.numbered().stream()
            .map(Comparisons.Numbered::finding)
            .flatMap(finding ->
                Stream.concat(
                    Stream.ofNullable(finding.key()),
                    Stream.ofNullable(finding.detail().loss().keys())
                        .flatMap(all -> all.examples().stream())))
            .map(KeyEvidence::bytes)
            .filter(disclosure::shows)
            .limit(MOST_KEYS)
            .map(KeyArgument::of);
    return typeable(Stream.concat(keys, lastNames(InternalTopic.CONSUMER_OFFSETS)));
  }

  /** The first field of each key in these topics is the group or the transactional id. */
  private Stream<String> lastNames(InternalTopic topic) {
    return session.holdings().partitions().stream()
        .filter(partition -> partition.topic().equals(topic.topic()))
        .map(partition -> session.holdings().ofPartition(partition).getFirst())
        .flatMap(replica -> session.steps(replica).below(Long.MAX_VALUE, LAST_RECORDS).stream())
        .flatMap(entry ->
            entry.item() instanceof Item.LogRecord record
                ? record.reading().flatMap(RecordReading::key).stream()
                : Stream.empty())
        .flatMap(key ->
            key instanceof MessageReading.Read read
                ? Stream.of("transactionalId", "group", "groupId")
                    .flatMap(name -> read.fields().field(name).stream())
                : Stream.empty())
        .map(name -> name instanceof MessageValue.Text text ? text.value() : null);
  }

  private static List<String> typeable(Stream<String> names) {
    return names
        .filter(name ->
            name != null && !name.isEmpty() && name.chars().noneMatch(Character::isISOControl))
        .distinct()
        .toList();
  }
}
