package org.logdiff.analysis.report;

import java.util.List;
import org.logdiff.analysis.diagnosis.assess.Disputes;
import org.logdiff.analysis.diagnosis.assess.KeyLists;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.format.Bytes;

/**
 * The keys of a partition on which consumers of the replicas disagree: a consumer that reads from
 * the beginning ends with another value of the key, or with none, depending on the replica that it
 * reads. The list follows from the replicas' contents, and not from the findings. A record that a
 * lagging replica has yet to fetch is no disagreement, and neither is one below a replica's log
 * start offset, unless a finding says that the replica lacks the beginning of the log.
 *
 * @param listed by the lowest offset of their values
 * @param notListed how many more there are than the limit on keys allows
 * @param hasUnreadableRecords whether damage or an unknown format hides records. The list goes by
 *     the records that can be read, and so may lack keys
 * @param disputes for logdiff's own planning; its type is not exported
 */
public record DifferingKeys(
    List<Key> listed, long notListed, boolean hasUnreadableRecords, Disputes disputes) {
  public static final DifferingKeys NONE = new DifferingKeys(List.of(), 0, false);

  public DifferingKeys {
    listed = LazyList.copyOf(listed);
  }

  /** Without the facts that a repair needs. */
  public DifferingKeys(List<Key> listed, long notListed, boolean hasUnreadableRecords) {
    this(listed, notListed, hasUnreadableRecords, Disputes.NOT_COMPARED);
  }

  /**
   * One such key.
   *
   * @param valueOffsets for each replica, in the order of the report: the offset of the value that
   *     its consumers end with, or -1 if they end without a value
   * @param isReadCommitted whether the offsets are those of {@code read_committed} consumers. If
   *     not, those agree, and only {@code read_uncommitted} consumers disagree
   */
  public record Key(KeyEvidence key, List<Long> valueOffsets, boolean isReadCommitted) {
    public Key {
      valueOffsets = List.copyOf(valueOffsets);
    }
  }

  /** The same without some keys. */
  DifferingKeys without(List<Bytes> keys) {
    return new DifferingKeys(
        KeyLists.without(listed, each -> each.key().bytes(), keys),
        notListed,
        hasUnreadableRecords,
        disputes.without(keys));
  }
}
