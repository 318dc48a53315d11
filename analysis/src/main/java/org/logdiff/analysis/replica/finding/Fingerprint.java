package org.logdiff.analysis.replica.finding;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.replica.BrokerId;
import org.logdiff.analysis.replica.key.KeyHash;
import org.logdiff.analysis.report.FindingKind;

/**
 * Names a fault on some evidence: the same whatever the order of the directories and wherever they
 * lie. A replica counts by its node id; only where that is unknown by its name.
 */
public final class Fingerprint {
  private static final int BYTES = 12;

  private static final List<FindingKind> LOST_MARKERS =
      List.of(
          FindingKind.LOST_COMMIT_MARKER,
          FindingKind.LOST_ABORT_MARKER,
          FindingKind.LOST_END_MARKER);

  private Fingerprint() {}

  /**
   * @param topicId null if unknown
   * @param node whose fault it is, by {@link #node}
   * @param key null if the fault is about none
   * @param offset what the fault is about
   */
  public static String of(
      FindingKind kind, String partition, String topicId, String node, KeyHash key, long offset) {
    String text =
        String.join(
            "|",
            kind.id(),
            partition,
            String.valueOf(topicId),
            node,
            key == null ? "-" : Long.toHexString(key.high()) + Long.toHexString(key.low()),
            Long.toString(offset));
    try {
      byte[] digest =
          MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
      return HexFormat.of().formatHex(digest, 0, BYTES);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }

  /**
   * @param name counts only if the node id is unknown
   */
  public static String node(Optional<Integer> nodeId, String name) {
    return nodeId
        .map(id -> "node " + id)
        .orElseGet(
            () ->
                "name "
                    + (BrokerId.of(name) instanceof BrokerId.Directory own ? own.name() : name));
  }

  /** Of a transaction that a broker reports as open although it has ended on another broker. */
  public static String ofStuck(String partition, String topicId, String node, long firstOffset) {
    return of(
        FindingKind.LOST_END_MARKER, partition, topicId, "stuck on " + node, null, firstOffset);
  }

  /**
   * All fingerprints that one lost marker can get, always in the same order; empty for other kinds.
   * The kind is part of a fingerprint, and the cluster forgets a marker's type when the
   * transactional id expires.
   */
  public static List<String> aliases(
      FindingKind kind, String partition, String topicId, String node, long firstOffset) {
    if (!LOST_MARKERS.contains(kind)) {
      return List.of();
    }
    return Stream.concat(
            LOST_MARKERS.stream()
                .map(each -> of(each, partition, topicId, node, null, firstOffset)),
            Stream.of(ofStuck(partition, topicId, node, firstOffset)))
        .toList();
  }
}
