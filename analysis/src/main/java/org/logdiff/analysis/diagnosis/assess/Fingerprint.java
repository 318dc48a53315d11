package org.logdiff.analysis.diagnosis.assess;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.replica.BrokerId;
import org.logdiff.analysis.evidence.replica.key.KeyHash;
import org.logdiff.analysis.evidence.replica.key.LongTable;
import org.logdiff.analysis.evidence.replica.key.PagePool;
import org.logdiff.analysis.report.FindingKind;

/**
 * Names a fault on some evidence: the same whatever the order of the directories and wherever they
 * lie. A replica counts by its node id; only where that is unknown by its name.
 */
public final class Fingerprint {
  private static final int BYTES = 12;
  private static final int SORTED_ON_HEAP = 10_000;

  private static final List<FindingKind> LOST_MARKERS =
      List.of(
          FindingKind.LOST_COMMIT_MARKER,
          FindingKind.LOST_ABORT_MARKER,
          FindingKind.LOST_END_MARKER);

  private Fingerprint() {}

  /**
   * @param topicId null if unknown
   * @param node whose fault it is, by {@link #node}
   * @param key null, except for one of the {@link EarlierFingerprints}
   * @param offset what the fault is about
   */
  public static String of(
      FindingKind kind, String partition, String topicId, String node, KeyHash key, long offset) {
    String subject = key == null ? "-" : Long.toHexString(key.high()) + Long.toHexString(key.low());
    return hashed(kind, partition, topicId, node, subject, offset);
  }

  /**
   * Of a fault that is about one key. Nothing of the key goes into it, or anybody could test a
   * guess. The offset of its value is enough, because replicas are compared only as far as they
   * have the same key at each offset.
   */
  public static String ofKey(
      FindingKind kind, String partition, String topicId, String node, long valueOffset) {
    return hashed(kind, partition, topicId, node, "key", valueOffset);
  }

  private static String hashed(
      FindingKind kind,
      String partition,
      String topicId,
      String node,
      String subject,
      long offset) {
    String text =
        String.join(
            "|",
            kind.id(),
            partition,
            String.valueOf(topicId),
            node,
            subject,
            Long.toString(offset));
    return HexFormat.of()
        .formatHex(digest("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)), 0, BYTES);
  }

  /**
   * @param name counts only if the node id is unknown
   */
  public static String node(Optional<Integer> nodeId, String name) {
    return nodeId
        .map(id -> "node " + id)
        .orElseGet(() ->
            "name " + (BrokerId.of(name) instanceof BrokerId.Directory own ? own.name() : name));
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

  /**
   * Stands for just these fingerprints, in any order: the beginning of {@link
   * java.util.UUID#nameUUIDFromBytes} of their sorted digits.
   */
  public static String ofGroup(List<String> members) {
    if (members.size() == 1) {
      return members.get(0);
    }
    MessageDigest md5 = digest("MD5");
    forEachSorted(members, member -> md5.update(member.getBytes(StandardCharsets.UTF_8)));
    byte[] uuid = md5.digest();
    uuid[6] = (byte) ((uuid[6] & 0x0f) | 0x30); // the version
    uuid[8] = (byte) ((uuid[8] & 0x3f) | 0x80); // the variant
    return HexFormat.of().formatHex(uuid, 0, BYTES);
  }

  public static boolean isWellFormed(String fingerprint) {
    return fingerprint.length() == 2 * BYTES && fingerprint.chars().allMatch(HexFormat::isHexDigit);
  }

  /** Whether it has the version and the variant that {@link #ofGroup} sets. */
  public static boolean mayBeOfGroup(String fingerprint) {
    return fingerprint.length() == 2 * BYTES
        && fingerprint.charAt(12) == '3'
        && "89ab".indexOf(fingerprint.charAt(16)) >= 0;
  }

  private static void forEachSorted(List<String> fingerprints, Consumer<String> action) {
    if (fingerprints.size() <= SORTED_ON_HEAP) {
      fingerprints.stream().sorted().forEach(action);
      return;
    }
    try (LongTable halves = new LongTable(PagePool.unlimited(), 2)) {
      for (String each : fingerprints) {
        halves.addRow(
            HexFormat.fromHexDigitsToLong(each, 0, BYTES),
            HexFormat.fromHexDigitsToLong(each, BYTES, 2 * BYTES));
      }
      halves.sort();
      for (int row = 0; row < halves.size(); row++) {
        action.accept(
            HexFormat.of().toHexDigits(halves.get(row, 0), BYTES)
                + HexFormat.of().toHexDigits(halves.get(row, 1), BYTES));
      }
    }
  }

  /**
   * @param algorithm one that every JDK has
   */
  public static MessageDigest digest(String algorithm) {
    try {
      return MessageDigest.getInstance(algorithm);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has " + algorithm, e);
    }
  }
}
