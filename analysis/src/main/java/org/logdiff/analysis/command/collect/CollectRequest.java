package org.logdiff.analysis.command.collect;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;

/**
 * What to make a slim copy of.
 *
 * @param directories of one broker
 * @param secret makes a keyed hash of at least 16 bytes; empty to keep keys as they are
 * @param withSiblings whether the transactions of other partitions come along
 * @param withSha256 whether the manifest has the SHA-256 of the originals, for which they are read
 *     once more
 * @param bufferBytes a segment whose copy is larger is read twice, since an archive needs the size
 *     first
 */
public record CollectRequest(
    List<Path> directories,
    PartitionSelection selection,
    Optional<UnaryOperator<byte[]>> secret,
    boolean withSiblings,
    boolean withSha256,
    GivenConfig config,
    int threads,
    long bufferBytes) {
  /** The same, of one log dir. */
  public CollectRequest of(Path logDir) {
    return new CollectRequest(
        List.of(logDir), selection, secret, withSiblings, withSha256, config, threads, bufferBytes);
  }
}
