package org.logdiff.analysis.command.export;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.logdiff.analysis.diagnosis.transaction.IsolationLevel;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.inspect.KeyFilter;

/**
 * Which records to export.
 *
 * @param directories log dirs of one broker, a partition directory or a segment
 * @param partition as in {@code foo-0}; empty for the only one
 * @param skipsOpen whether {@code read_committed} goes on behind open transactions
 * @param lastOffset inclusive
 * @param toMs inclusive
 * @param keys of which one must match; empty for all records
 * @param isLatestOnly whether only the latest of each key is wanted, of the records selected
 * @param notOn other replicas; records that one of them has are left out
 * @param producerId the only producer whose records are wanted; empty for all
 * @param withDeleted whether records are read too that the broker has deleted but not yet erased
 */
public record ExportRequest(
    List<Path> directories,
    Optional<String> partition,
    IsolationLevel isolation,
    boolean skipsOpen,
    long firstOffset,
    long lastOffset,
    long fromMs,
    long toMs,
    List<KeyFilter> keys,
    boolean isLatestOnly,
    List<List<Path>> notOn,
    OptionalLong producerId,
    boolean withDeleted,
    GivenConfig config,
    BrokerNames brokerNames) {

  public ExportRequest {
    directories = List.copyOf(directories);
    keys = List.copyOf(keys);
    notOn = List.copyOf(notOn);
  }

  ReadSegments.Deleted deleted() {
    return withDeleted ? ReadSegments.Deleted.EXPIRED_AND_TRUNCATED : ReadSegments.Deleted.NONE;
  }
}
