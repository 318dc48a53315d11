package org.logdiff.cli.output.key;

import java.util.Optional;
import java.util.function.UnaryOperator;
import org.logdiff.analysis.diagnosis.compare.impact.Impacts;
import org.logdiff.analysis.report.KeyEvidence;
import org.logdiff.analysis.report.NamedText;
import org.logdiff.cli.output.decode.RecordDecoder;
import org.logdiff.format.Bytes;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.privacy.Shown;

/**
 * How much of a key is told: the key itself, or only a hash that stands for it.
 *
 * @param showsAll whether all keys are shown
 * @param revealed the hash, or its beginning, of a key that is shown even so; empty for none
 * @param salt with which hashes are made; empty for hashes that anyone can make
 * @param decoder makes the keys that are shown readable, in text for people
 */
public record KeyDisclosure(
    boolean showsAll, Optional<String> revealed, Optional<Salt> salt, RecordDecoder decoder) {
  private static final String CUT = "...";

  /** Of a hash that was cut short; the text shows more. */
  static final int LEAST_DIGITS = 8;

  private static final int LINE_DIGITS = 16;

  /** One that shows keys as their bytes. */
  public KeyDisclosure(boolean showsAll, Optional<String> revealed, Optional<Salt> salt) {
    this(showsAll, revealed, salt, RecordDecoder.NONE);
  }

  /** A redacted report decodes nothing: the names of fields are private too. */
  public KeyDisclosure decodedBy(RecordDecoder given) {
    return salt.isPresent() ? this : new KeyDisclosure(showsAll, revealed, salt, given);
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

  /**
   * A name that was read from a key, or the beginning of its hash. Partitions are named all over a
   * report, so only a redacted one hides them.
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
    String digest = digest(key);
    return digest.substring(0, digest.indexOf(':') + 1 + LEAST_DIGITS);
  }

  /** The beginning of a key's hash that is long enough to tell millions of keys apart. */
  public String lineDigest(Bytes key) {
    String digest = digest(key);
    return digest.substring(0, digest.indexOf(':') + 1 + LINE_DIGITS);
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
  public String digest(Bytes key) {
    return salt.map(with -> Salt.PREFIX + with.digest(key.toArray()))
        .orElseGet(() -> KeyDigest.of(key));
  }
}
