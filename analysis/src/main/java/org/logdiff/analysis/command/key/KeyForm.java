package org.logdiff.analysis.command.key;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.RecordHeader;

/**
 * A key's bytes, and what they mean to the application. Kafka knows only the bytes.
 *
 * @param meaning the same for all serializations of one key, as far as they can be read
 * @param recordType the name of its Avro record, Protobuf message or Kafka Connect schema
 * @param schema the id in the key's prefix, as in {@code schema id 3}
 * @param prefixBytes the length of that prefix; 0 without one
 * @param headers of a record with this key, which may name its schema
 */
public record KeyForm(
    Bytes bytes,
    Bytes meaning,
    Kind kind,
    Optional<String> recordType,
    Optional<String> schema,
    int prefixBytes,
    List<RecordHeader> headers) {
  /** Shorter text can equal the binary encoding of another key by chance. */
  private static final int LEAST_TELLING_TEXT_BYTES = 5;

  /** How the meaning is known. */
  public enum Kind {
    /** The bytes mean themselves. */
    PLAIN,
    JSON,
    DECODED,
    /** The key seems to begin with a schema id, but no schema decodes it. */
    GUESSED
  }

  /** Reads keys and values in the application's formats. */
  public interface Reader {
    KeyForm key(String topic, Bytes key, List<RecordHeader> headers);

    /** Whether a value spells out a null, as a serializer does that does not pass it on. */
    boolean spellsNull(String topic, Bytes value, List<RecordHeader> headers);
  }

  /** A key whose bytes mean themselves. */
  public static KeyForm plain(Bytes bytes, List<RecordHeader> headers) {
    return new KeyForm(bytes, bytes, Kind.PLAIN, Optional.empty(), Optional.empty(), 0, headers);
  }

  /** The bytes that a serializer without a schema id writes for this decoded key. */
  Optional<Bytes> withoutPrefix() {
    if (kind != Kind.DECODED || prefixBytes == 0) {
      return Optional.empty();
    }
    Bytes rest = Bytes.copyOf(bytes.toArray(), prefixBytes, bytes.length() - prefixBytes);
    boolean isTelling = rest.length() >= LEAST_TELLING_TEXT_BYTES;
    for (int i = 0; !isTelling && i < rest.length(); i++) {
      isTelling = rest.at(i) < ' ';
    }
    return isTelling ? Optional.of(rest) : Optional.empty();
  }

  /** These bytes with the schema id of another key. */
  public Bytes withPrefixOf(KeyForm other) {
    int rest = bytes.length() - prefixBytes;
    byte[] changed = Arrays.copyOf(other.bytes.toArray(), other.prefixBytes + rest);
    System.arraycopy(bytes.toArray(), prefixBytes, changed, other.prefixBytes, rest);
    return Bytes.copyOf(changed);
  }

  /** Two serializations of one key have at least one of these in common. */
  List<Bytes> aliases() {
    return withoutPrefix()
        .map(rest -> List.of(meaning, bytes, rest))
        .orElse(List.of(meaning, bytes));
  }

  /**
   * Whether a set has one of the {@link #aliases}. Each key of a log is asked, so it makes no list.
   */
  boolean hasAliasIn(Set<Bytes> wanted) {
    return wanted.contains(bytes)
        || (kind != Kind.PLAIN
            && (wanted.contains(meaning) || withoutPrefix().filter(wanted::contains).isPresent()));
  }

  /** Whether it is more than a guess that both are the same key. */
  public boolean isCertainly(KeyForm other) {
    return bytes.equals(other.bytes)
        || (meaning.equals(other.meaning) && kind != Kind.GUESSED && other.kind != Kind.GUESSED);
  }
}
