package org.logdiff.analysis.advice.repair;

import java.io.IOException;
import java.util.Collection;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.logdiff.analysis.advice.plan.ActionType;
import org.logdiff.analysis.advice.plan.ClusterAction;
import org.logdiff.analysis.advice.plan.Note;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.advice.plan.Target;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.Disputes;
import org.logdiff.analysis.evidence.bulk.Block;
import org.logdiff.analysis.evidence.bulk.Scratch;
import org.logdiff.analysis.evidence.replica.key.KeyHash;
import org.logdiff.analysis.evidence.replica.key.KeyIndex;
import org.logdiff.analysis.evidence.replica.key.LongTable;
import org.logdiff.analysis.evidence.replica.key.PagePool;
import org.logdiff.analysis.evidence.replica.slim.SlimCopies;
import org.logdiff.analysis.inspect.KeyFilter;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.Record;
import org.logdiff.format.batch.RecordHeader;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.privacy.Shown;

/**
 * Reads the records of a partition's disputed keys. The comparison has already chosen their
 * offsets, so no transaction is judged here, and a record that is not found makes the list
 * incomplete.
 */
public final class DisputedKeys {
  /** For each replica, a row has the committed and the open record. */
  private static final int COLUMNS_PER_REPLICA = 2;

  private static final Set<ActionType> STEPS_THAT_NEED_KEYS =
      Set.of(
          ClusterAction.SAVE_DISPUTED_VALUES,
          ClusterAction.DECIDE,
          Note.GIVE_OTHER_REPLICAS,
          ClusterAction.CHOOSE_VALUES,
          ClusterAction.CHOOSE_REPLICA);

  private final Assessment partition;
  private final Scratch scratch;
  private final KeyIndex rows;

  /**
   * A cell is 0 if there is no such record, minus the record's offset minus one until it is read,
   * and then its address in the scratch space plus one.
   */
  private final LongTable cells;

  private final Collection<String> gaps;

  /** Takes the keys, one at a time. */
  @FunctionalInterface
  public interface Listener {
    void accept(DisputedKey key) throws IOException;
  }

  private DisputedKeys(
      Assessment partition,
      Scratch scratch,
      KeyIndex rows,
      LongTable cells,
      Collection<String> gaps) {
    this.partition = partition;
    this.scratch = scratch;
    this.rows = rows;
    this.cells = cells;
    this.gaps = gaps;
  }

  /** The partitions whose keys a plan saves, or leaves to somebody's decision. */
  public static Set<String> partitionsOf(Plan plan) {
    // A file whose keys the plan writes must have none that an unseen replica may decide.
    boolean isWritten =
        plan.actions().stream()
            .anyMatch(action ->
                action.type() == ClusterAction.DECIDE_KEYS
                    || action.type() == ClusterAction.WRITE_FOR_CONSUMERS);
    return plan.actions().stream()
        .filter(action -> !isWritten || action.type() != Note.GIVE_OTHER_REPLICAS)
        .filter(action -> STEPS_THAT_NEED_KEYS.contains(action.type()))
        .flatMap(action -> action.targets().stream())
        .map(Target::partition)
        .collect(Collectors.toSet());
  }

  /**
   * @param scratch takes the records, which may not fit on the heap
   * @param gaps is told why the list may be incomplete
   * @return how many keys the listener got
   */
  public static long read(
      EvidenceView view,
      Plan plan,
      Assessment partition,
      Scratch scratch,
      Listener listener,
      Collection<String> gaps)
      throws IOException {
    String name = Shown.partition(partition.partition());
    if (partition.facts().comparison().differingKeys().hasUnreadableRecords()) {
      gaps.add("some records of " + name + " are damaged or cannot be read");
    }
    int keys = partition.disputes().keys().size();
    if (keys == 0) {
      return 0;
    }
    if (partition.replicas().stream()
        .anyMatch(each -> SlimCopies.of(view).holding(each.directory()).isPresent())) {
      gaps.add(name + " is left out: slim copies hold no values; give full ones");
      return 0;
    }
    PagePool memory = PagePool.unlimited();
    try (KeyIndex rows = new KeyIndex(memory, keys);
        LongTable cells =
            new LongTable(memory, COLUMNS_PER_REPLICA * partition.replicas().size())) {
      DisputedKeys reader = new DisputedKeys(partition, scratch, rows, cells, gaps);
      partition.disputes().keys().forEach(reader::want);
      for (int r = 0; r < partition.replicas().size(); r++) {
        reader.readReplica(view, r);
      }
      return reader.passOn(new Proposals(plan, partition, rows), listener);
    }
  }

  private void want(Disputes.Key key) {
    rows.add(KeyHash.of(key.bytes()));
    int row = cells.add(1);
    for (int r = 0; r < partition.replicas().size(); r++) {
      cells.set(row, COLUMNS_PER_REPLICA * r, unread(key.committed().get(r).offset()));
      cells.set(row, COLUMNS_PER_REPLICA * r + 1, unread(key.open().get(r).offset()));
    }
  }

  private static long unread(long offset) {
    return -offset - 1;
  }

  private void readReplica(EvidenceView view, int replica) {
    KeyFilter disputed = KeyFilter.of(key -> rows.numberOf(KeyHash.of(key)) >= 0);
    ReplicaRecords.read(
        view,
        partition.replicas().get(replica).directory(),
        ReplicaRecords.of(
            Long.MIN_VALUE, Long.MAX_VALUE, Optional.of(disputed), OptionalLong.empty()),
        false,
        found -> keep(replica, found.record()),
        gaps);
  }

  private void keep(int replica, Record record) {
    int row = rows.numberOf(KeyHash.of(record.key().orElseThrow()));
    for (int i = 0; row >= 0 && i < COLUMNS_PER_REPLICA; i++) {
      int column = COLUMNS_PER_REPLICA * replica + i;
      if (cells.get(row, column) == unread(record.offset())) {
        cells.set(row, column, scratch.put(encoded(record)) + 1);
      }
    }
  }

  private long passOn(Proposals proposals, Listener listener) throws IOException {
    int replicas = partition.replicas().size();
    long count = 0;
    for (Disputes.Key key : partition.disputes().keys()) {
      int row = rows.numberOf(KeyHash.of(key.bytes()));
      if (IntStream.range(0, COLUMNS_PER_REPLICA * replicas)
          .anyMatch(column -> cells.get(row, column) < 0)) {
        gaps.add(
            "records of "
                + Shown.partition(partition.partition())
                + " were removed after the comparison had read them; pause compaction, and try again");
        continue;
      }
      listener.accept(
          new DisputedKey(
              partition,
              key.key(),
              IntStream.range(0, replicas)
                  .mapToObj(r ->
                      new DisputedKey.OnReplica(
                          partition.replicas().get(r).broker(),
                          recordIn(row, COLUMNS_PER_REPLICA * r, key.bytes()),
                          recordIn(row, COLUMNS_PER_REPLICA * r + 1, key.bytes()),
                          proposals.isOutdated(key, row, r)))
                  .toList(),
              proposals.of(key, row)));
      count++;
    }
    return count;
  }

  static byte[] encoded(Record record) {
    Block out =
        new Block()
            .putLong(record.offset())
            .putLong(record.timestamp())
            .putLong(record.sequence())
            .putLong(record.attributes());
    putNullable(out, record.value());
    return out.putList(
            record.headers(), header -> putNullable(out.putBytes(header.key()), header.value()))
        .drain();
  }

  private Optional<Record> recordIn(int row, int column, Bytes key) {
    if (cells.get(row, column) == 0) {
      return Optional.empty();
    }
    return Optional.of(decoded(scratch.get(cells.get(row, column) - 1), key));
  }

  static Record decoded(byte[] encoded, Bytes key) {
    Block in = new Block(encoded);
    return new Record(
        in.getLong(),
        in.getLong(),
        in.getInt(),
        (byte) in.getInt(),
        Optional.of(key),
        getNullable(in),
        in.getList(() -> new RecordHeader(in.getBytes(), getNullable(in))));
  }

  private static void putNullable(Block out, Optional<Bytes> bytes) {
    out.putLong(bytes.isPresent() ? 1 : 0);
    bytes.ifPresent(out::putBytes);
  }

  private static Optional<Bytes> getNullable(Block in) {
    return in.getLong() == 1 ? Optional.of(in.getBytes()) : Optional.empty();
  }
}
