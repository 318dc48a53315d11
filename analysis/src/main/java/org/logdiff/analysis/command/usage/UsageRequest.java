package org.logdiff.analysis.command.usage;

import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;

/**
 * Whose disk to account for.
 *
 * @param broker one element for each argument; together they are the log dirs of one broker
 * @param beside likewise, of other nodes, which are only asked for the cluster's metadata and the
 *     uploads to tiered storage
 * @param atMs the time at which all is judged; empty for when the broker last ran
 * @param isDeep whether the records of compacted topics are read
 * @param makesRoom whether the broker cannot start, and files are to be moved away so that it can
 */
public record UsageRequest(
    List<List<Path>> broker,
    List<List<Path>> beside,
    PartitionSelection selection,
    GivenConfig config,
    OptionalLong atMs,
    long nowMs,
    boolean isDeep,
    boolean makesRoom,
    BrokerNames brokerNames) {}
