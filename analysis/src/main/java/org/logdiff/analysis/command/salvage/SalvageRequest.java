package org.logdiff.analysis.command.salvage;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.analysis.command.export.LogOutcome;
import org.logdiff.analysis.command.export.ReadSegments;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.format.KafkaUuid;

/**
 * What to salvage.
 *
 * @param directories log dirs of one broker, a partition directory or a segment
 * @param emptyLogDirs of that broker too; they are only named in the report
 * @param partition as in {@code foo-0}; empty for the only one
 * @param out where the new directory will be
 * @param beside other brokers, whose replicas may fill holes
 * @param topicId of the topic that the new directory is for; empty for the one that there is
 * @param outcomes what the operator knows, by the first offset of a transaction
 * @param withDeleted whether records are kept too that the broker has deleted but not yet erased
 */
public record SalvageRequest(
    List<Path> directories,
    List<Path> emptyLogDirs,
    Optional<String> partition,
    Path out,
    List<List<Path>> beside,
    Optional<KafkaUuid> topicId,
    Map<Long, LogOutcome> outcomes,
    boolean withDeleted,
    GivenConfig config,
    long nowMs,
    BrokerNames brokerNames) {

  public SalvageRequest {
    directories = List.copyOf(directories);
    emptyLogDirs = List.copyOf(emptyLogDirs);
    beside = List.copyOf(beside);
    outcomes = Map.copyOf(outcomes);
  }

  ReadSegments.Deleted deleted() {
    return withDeleted ? ReadSegments.Deleted.EXPIRED : ReadSegments.Deleted.NONE;
  }
}
