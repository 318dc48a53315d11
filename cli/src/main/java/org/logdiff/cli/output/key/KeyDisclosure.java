package org.logdiff.cli.output.key;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.logdiff.analysis.diagnosis.compare.impact.Impacts;
import org.logdiff.analysis.inspect.RecordFilter;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.ExhibitContent;
import org.logdiff.analysis.report.KeyEvidence;
import org.logdiff.analysis.report.NamedText;
import org.logdiff.cli.output.decode.DecodedField;
import org.logdiff.cli.output.decode.RecordDecoder;
import org.logdiff.format.Bytes;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.batch.Record;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.RecordHeader;
import org.logdiff.format.privacy.Shown;

/**
 * How much a report tells of keys and values. A plain hash lets a reader test a guess, so a report
 * has one only of bytes that it shows anyway.
 *
 * @param showsAll whether all keys are shown
 * @param revealed the hash, or its beginning, of a key that is shown even so; empty for none
 * @param salt with which hashes are made; empty for hashes that anyone can make
 * @param showsBytes whether the report has the bytes of the records that it cites
 * @param decoder makes the keys that are shown readable
 */
public record KeyDisclosure(
    boolean showsAll,
    Optional<String> revealed,
    Optional<Salt> salt,
    boolean showsBytes,
    RecordDecoder decoder) {
  /** Stands for a key or a name that is neither shown nor hashed with a secret. */
  public static final String HIDDEN = "(hidden)";

  private static final String CUT = "...";

  /** Of a hash that was cut short; the text shows more. */
  static final int LEAST_DIGITS = 8;

  private static final int LINE_DIGITS = 16;

  /** One that shows keys as their bytes. */
  public KeyDisclosure(boolean showsAll, Optional<String> revealed, Optional<Salt> salt) {
    this(showsAll, revealed, salt, false, RecordDecoder.NONE);
  }

  public KeyDisclosure showingBytes(boolean isSo) {
    return new KeyDisclosure(showsAll, revealed, salt, isSo, decoder);
  }

  /** A redacted report decodes nothing: the names of fields are private too. */
  public KeyDisclosure decodedBy(RecordDecoder given) {
    return salt.isPresent() ? this : new KeyDisclosure(showsAll, revealed, salt, showsBytes, given);
  }

  /** All keys, or none. The hashes need a secret only if the command redacts. */
  public static KeyDisclosure of(boolean showsAll) {
    return new KeyDisclosure(
        showsAll,
        Optional.empty(),
        Shown.naming() instanceof Salt.Holder redaction
            ? Optional.of(redaction.salt())
            : Optional.empty());
  }

  public boolean shows(Bytes key) {
    return showsAll || reveals(key);
  }

  /** Whether the text has nothing by which the key could be told from another. */
  public boolean hides(Bytes key) {
    return salt.isEmpty() && !shows(key);
  }

  /** For the JSON; null if it would give away a key that is hidden. */
  public String digestOrNull(Bytes key) {
    return showsBytes || !hides(key) ? digest(key) : null;
  }

  /** The same for a digest of many keys. */
  public String digestOfKeysOrNull(String plain) {
    return salt.map(secret -> secret.digest(plain)).orElse(showsBytes || showsAll ? plain : null);
  }

  /**
   * Whether the hash and the checksum of an exhibit's bytes may be shown. An index and a control
   * batch have nothing of an application's keys or values.
   */
  public boolean showsHashOf(Exhibit exhibit) {
    Optional<ExhibitContent> content = Optional.ofNullable(exhibit.content());
    return showsBytes
        || salt.isPresent()
        || content.flatMap(ExhibitContent::bytes).isPresent()
        || exhibit.file().toString().endsWith("index")
        || content.flatMap(ExhibitContent::header).filter(RecordBatchHeader::isControl).isPresent();
  }

  /**
   * A name that was read from a key, or what stands for it. Partitions are named all over a report,
   * so only a redacted one hides them.
   *
   * @param quoted makes of a name what is printed
   */
  public String name(NamedText.Name name, UnaryOperator<String> quoted) {
    if (shows(name)) {
      return name.role() == NamedText.Role.PARTITION ? name.value() : quoted.apply(name.value());
    }
    return shortDigest(Bytes.ofUtf8(name.value()));
  }

  /** The shortest beginning of a key's hash by which the key can be revealed. */
  public String shortDigest(Bytes key) {
    return beginning(key, LEAST_DIGITS);
  }

  /** The beginning of a key's hash that is long enough to tell millions of keys apart. */
  public String lineDigest(Bytes key) {
    return beginning(key, LINE_DIGITS);
  }

  private String beginning(Bytes key, int digits) {
    if (hides(key)) {
      return HIDDEN;
    }
    String digest = digest(key);
    return digest.substring(0, digest.indexOf(':') + 1 + digits);
  }

  public boolean shows(NamedText.Name name) {
    return shows(Bytes.ofUtf8(name.value()))
        || (name.role() == NamedText.Role.PARTITION && salt.isEmpty());
  }

  /** What a decoded key stands for; the names of a key that is shown are shown too. */
  public String decoded(KeyEvidence key, UnaryOperator<String> quoted) {
    KeyDisclosure names = shows(key.bytes()) ? of(true) : this;
    return key.decoded().text(name -> names.name(name, quoted));
  }

  /** Decodes a key that is shown, if the partition belongs to an internal topic. */
  public KeyEvidence inPartition(String partition, KeyEvidence key) {
    return TopicPartition.parse(partition)
        .filter(named -> shows(key.bytes()))
        .map(named -> Impacts.decoded(named.topic(), key))
        .orElse(key);
  }

  /**
   * Decodes an application's key that is shown. Its schema id may be in a header of the evidence.
   *
   * @param partition such as {@code foo-0}; empty if it is unknown
   */
  public DecodedField bySchema(KeyEvidence key, String partition, List<Exhibit> exhibits) {
    if (shows(key.bytes())) {
      for (Exhibit exhibit : exhibits) {
        Optional<Record> record =
            decoder.recordIn(exhibit, each -> each.key().equals(Optional.of(key.bytes())));
        if (record.isPresent()) {
          return inTopic(key, RecordFilter.topicOf(exhibit.file()), record.get().headers());
        }
      }
    }
    return withHeaders(key, partition, List.of());
  }

  /** The same with the headers of a record that has the key. */
  public DecodedField withHeaders(KeyEvidence key, String partition, List<RecordHeader> headers) {
    return inTopic(
        key, TopicPartition.parse(partition).map(TopicPartition::topic).orElse(""), headers);
  }

  private DecodedField inTopic(KeyEvidence key, String topic, List<RecordHeader> headers) {
    return key.decoded() == null && shows(key.bytes())
        ? decoder.decode(RecordDecoder.Part.KEY, topic, key.bytes(), headers)
        : DecodedField.NOTHING;
  }

  /** Whether this key was asked for by its hash. */
  public boolean reveals(Bytes key) {
    return revealed.map(hash -> isMeant(hash, digest(key))).orElse(false);
  }

  /** As copied from the text, a hash may be cut short, and lack the name before it. */
  private static boolean isMeant(String given, String digest) {
    String hash = given.endsWith(CUT) ? given.substring(0, given.length() - CUT.length()) : given;
    String digits = hash.substring(hash.indexOf(':') + 1);
    return digits.length() >= LEAST_DIGITS
        && digest.startsWith(digits, digest.indexOf(':') + 1)
        && digest.startsWith(hash.substring(0, hash.length() - digits.length()));
  }

  /** What stands for a key, with the name of the hash before it. */
  private String digest(Bytes key) {
    return salt.map(with -> Salt.PREFIX + with.digest(key.toArray()))
        .orElseGet(() -> KeyDigest.of(key));
  }
}
