package org.logdiff.cli.output.text;

import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.inspect.search.RecordFilter;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.KeyEvidence;
import org.logdiff.analysis.report.NamedText;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.output.decode.Decoded;
import org.logdiff.cli.output.decode.RecordDecoder;
import org.logdiff.cli.output.key.KeyDisclosure;
import org.logdiff.cli.output.key.WellFormedText;
import org.logdiff.format.Bytes;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.batch.Record;
import org.logdiff.format.batch.RecordHeader;

/** A key in one phrase: as much of it as was asked for. */
public final class KeyLine {
  /** Bytes of a key that are shown: longer ones would bury the finding. The JSON has them whole. */
  private static final int LONGEST_SHOWN = 256;

  private static final int DIGITS_SHOWN = 16;

  private final Printable printable;
  private final KeyDisclosure disclosure;

  public KeyLine(Printable printable, KeyDisclosure disclosure) {
    this.printable = printable;
    this.disclosure = disclosure;
  }

  /** The key of a finding that has one. Its schema id may be in a header of the evidence. */
  public String of(Finding finding) {
    return of(finding.key(), finding.exhibits());
  }

  /** The same for a finding whose key of an internal topic is not decoded yet. */
  public String of(String partition, Finding finding) {
    return of(disclosure.inPartition(partition, finding.key()), finding.exhibits());
  }

  private String of(KeyEvidence evidence, List<Exhibit> exhibits) {
    Bytes key = evidence.bytes();
    if (disclosure.shows(key)) {
      for (Exhibit exhibit : exhibits) {
        Optional<Record> record =
            disclosure.decoder().recordIn(exhibit, each -> each.key().equals(Optional.of(key)));
        if (record.isPresent()) {
          return of(evidence, RecordFilter.topicOf(exhibit.file()), record.get().headers());
        }
      }
    }
    return of(evidence);
  }

  public String of(KeyEvidence key) {
    return of(key, "", List.of());
  }

  private String of(KeyEvidence key, String topic, List<RecordHeader> headers) {
    boolean isShown = disclosure.shows(key.bytes());
    if (key.decoded() == null) {
      return of(
          key.bytes(),
          isShown
              ? disclosure.decoder().decode(RecordDecoder.Part.KEY, topic, key.bytes(), headers)
              : Decoded.NOTHING);
    }
    String decoded = disclosure.decoded(key, printable::quoted);
    return isShown ? decoded : decoded + " (" + of(key.bytes(), Decoded.NOTHING) + ")";
  }

  /** Of a key in a partition such as {@code foo-0}; that of an internal topic is decoded. */
  public String of(String partition, KeyEvidence key) {
    return of(partition, key, List.of());
  }

  /** The same with the headers of a record that has the key. */
  public String of(String partition, KeyEvidence key, List<RecordHeader> headers) {
    return of(
        disclosure.inPartition(partition, key),
        TopicPartition.parse(partition).map(TopicPartition::topic).orElse(""),
        headers);
  }

  /** Words with names that were read from keys. */
  public String of(NamedText text) {
    return text.text(name -> disclosure.name(name, printable::quoted));
  }

  /** Whether --show-keys would show more of them. */
  public boolean hidesNames(NamedText text) {
    return disclosure.salt().isEmpty() && !text.names().stream().allMatch(disclosure::shows);
  }

  /**
   * Says how to show a key that is only hashed, in parentheses to append; empty if the key is
   * shown, or must stay hidden because of {@code --redact}.
   */
  public String howToShow(Bytes key) {
    return disclosure.salt().isEmpty() && !disclosure.shows(key) ? " (--show-keys shows it)" : "";
  }

  /** The key in quotes, or the beginning of its hash. */
  public String brief(Bytes key) {
    return disclosure.shows(key) ? of(new KeyEvidence(key)) : shortened(disclosure.digest(key));
  }

  /** Names the schema, because two keys that differ only in their schema id are different keys. */
  private String of(Bytes bytes, Decoded decoded) {
    String size = Phrases.count(bytes.length(), "byte", "bytes");
    if (!disclosure.shows(bytes)) {
      return size + ", " + shortened(disclosure.digest(bytes)) + "...";
    }
    boolean whole = bytes.length() <= LONGEST_SHOWN;
    Bytes shown = whole ? bytes : Bytes.copyOf(bytes.toArray(), 0, LONGEST_SHOWN);
    Optional<String> text = whole ? WellFormedText.of(shown) : Optional.empty();
    return decoded
            .json()
            .map(new ShownBytes(printable, LONGEST_SHOWN)::decoded)
            .orElseGet(
                () ->
                    text.map(printable::quoted).orElseGet(() -> quoted(shown))
                        + (whole ? "" : "..."))
        + " ("
        + size
        + printable.text(
            decoded.source().map(", "::concat).orElse("")
                + decoded.note().map("; "::concat).orElse(""))
        + ")";
  }

  private static String shortened(String digest) {
    return digest.substring(0, digest.indexOf(':') + 1 + DIGITS_SHOWN);
  }

  private static String quoted(Bytes bytes) {
    return '"' + bytes.toString().replace("\"", "\\x22") + '"';
  }
}
