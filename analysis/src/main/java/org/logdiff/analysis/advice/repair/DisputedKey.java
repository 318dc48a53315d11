package org.logdiff.analysis.advice.repair;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.report.KeyEvidence;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.Record;

/**
 * A key on which the logs differ, with the whole record of each replica.
 *
 * @param replicas in the order of the report
 * @param proposal empty if no cause is more likely than the others
 */
public record DisputedKey(
    Assessment partition, KeyEvidence key, List<OnReplica> replicas, Optional<Proposal> proposal) {
  private static final int ID_BYTES = 10;

  /**
   * @param committed the key's last record that is neither aborted nor open on this replica
   * @param open a later record, of a transaction that has ended on another replica
   * @param isOutdated whether a later record, which is gone, had replaced the committed value
   */
  public record OnReplica(
      Broker broker, Optional<Record> committed, Optional<Record> open, boolean isOutdated) {}

  /**
   * @param valueOffset of the right value; -1 if the key should not exist
   * @param isProven whether that holds under every possible cause
   */
  public record Proposal(long valueOffset, boolean isProven) {}

  /** The records of all replicas. */
  public Stream<Record> records() {
    return replicas.stream()
        .flatMap(each -> Stream.concat(each.committed().stream(), each.open().stream()));
  }

  /** The id of a key's row. It begins with a letter, so that a spreadsheet leaves it as it is. */
  public static String idOf(String topic, int partition, Bytes key) {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      digest.update((topic + " " + partition + " ").getBytes(StandardCharsets.UTF_8));
      return "k" + HexFormat.of().formatHex(digest.digest(key.toArray()), 0, ID_BYTES);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java has SHA-256", e);
    }
  }
}
