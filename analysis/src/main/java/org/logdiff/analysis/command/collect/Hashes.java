package org.logdiff.analysis.command.collect;

import com.dynatrace.hash4j.hashing.Hasher64;
import com.dynatrace.hash4j.hashing.Hashing;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.logdiff.analysis.evidence.replica.slim.KeyHashing;
import org.logdiff.format.BigEndian;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SubstitutedBatch;

/** What stands in a slim copy in place of values, and with a secret in place of keys and names. */
record Hashes(Optional<UnaryOperator<byte[]>> secret) {

  private static final Hasher64 PLAIN = Hashing.xxh3_64();

  boolean redacts() {
    return secret.isPresent();
  }

  /** Tells secrets apart; null without one. */
  String secretCheck() {
    return secret.map(KeyHashing::new).map(KeyHashing::secretCheck).orElse(null);
  }

  SubstitutedBatch.Substitute of(RecordCursor record) {
    return new SubstitutedBatch.Substitute(
        key(record),
        value(record),
        record.hasHeaders()
            ? sizeAndHash(record.array(), record.headersAt(), record.headersLength())
            : null);
  }

  byte[] key(RecordCursor record) {
    byte[] key = SubstitutedBatch.keyOf(record);
    return key == null || !redacts() ? key : new KeyHashing(secret.get()).of(key);
  }

  byte[] value(RecordCursor record) {
    return record.hasValue()
        ? sizeAndHash(record.array(), record.valueAt(), record.valueLength())
        : null;
  }

  /** In place of a group's name or a transactional id. */
  String name(String name) {
    return secret
        .map(hash ->
            HexFormat.of()
                .formatHex(new KeyHashing(hash).of(name.getBytes(StandardCharsets.UTF_8))))
        .orElse(name);
  }

  private byte[] sizeAndHash(byte[] array, int at, int length) {
    long hash =
        redacts()
            ? BigEndian.getLong(secret.get().apply(Arrays.copyOfRange(array, at, at + length)), 0)
            : PLAIN.hashBytesToLong(array, at, length);
    return ByteBuffer.allocate(Integer.BYTES + Long.BYTES).putInt(length).putLong(hash).array();
  }
}
