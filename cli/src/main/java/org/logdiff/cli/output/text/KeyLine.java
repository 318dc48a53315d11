package org.logdiff.cli.output.text;

import java.util.List;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.KeyEvidence;
import org.logdiff.analysis.report.NamedText;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.output.decode.DecodedField;
import org.logdiff.cli.output.key.KeyDisclosure;
import org.logdiff.cli.output.key.WellFormedText;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.RecordHeader;

/** A key in one phrase: as much of it as was asked for. */
public final class KeyLine {
  /**
   * Characters of a key that are shown: longer ones would bury the finding. The JSON has them
   * whole.
   */
  private static final int LONGEST_SHOWN = 256;

  /** Of a key in a row of the first screen. */
  private static final int LONGEST_IN_SHORT = 60;

  private final Printable printable;
  private final KeyDisclosure disclosure;

  /** The whole texts of the keys that are shown together. */
  private final List<String> neighbours;

  public KeyLine(Printable printable, KeyDisclosure disclosure) {
    this(printable, disclosure, List.of());
  }

  private KeyLine(Printable printable, KeyDisclosure disclosure, List<String> neighbours) {
    this.neighbours = neighbours;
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
    return of(evidence, disclosure.bySchema(evidence, "", exhibits));
  }

  /** The same for a few more keys that are shown together, and must not be cut to the same text. */
  public KeyLine among(String partition, List<KeyEvidence> keys, List<Exhibit> exhibits) {
    return new KeyLine(
        printable,
        disclosure,
        Stream.concat(
                neighbours.stream(), keys.stream().map(key -> whole(partition, key, exhibits)))
            .toList());
  }

  /** The key alone, cut to fit a line, or what stands for it. */
  public String inShort(String partition, KeyEvidence evidence, List<Exhibit> exhibits) {
    String text = whole(partition, evidence, exhibits);
    return disclosure.inPartition(partition, evidence).decoded() != null
        ? text
        : Abbreviations.of(text, neighbours, LONGEST_IN_SHORT);
  }

  /** The same for those of some keys that are not {@linkplain #hides hidden}. */
  public List<String> inShort(String partition, List<KeyEvidence> all, List<Exhibit> exhibits) {
    return all.stream()
        .filter(key -> !hides(key.bytes()))
        .map(key -> inShort(partition, key, exhibits))
        .toList();
  }

  /** The same without any cut. */
  String whole(String partition, KeyEvidence evidence, List<Exhibit> exhibits) {
    KeyEvidence key = disclosure.inPartition(partition, evidence);
    if (!disclosure.shows(key.bytes())) {
      return disclosure.shortDigest(key.bytes());
    }
    return key.decoded() != null
        ? "[" + disclosure.decoded(key, printable::quoted) + "]"
        : content(key.bytes(), disclosure.bySchema(key, partition, exhibits));
  }

  /** A name from the evidence that is no key, such as a transactional id. */
  public String quoted(String name) {
    return disclosure.salt().isPresent() ? name : printable.quoted(name);
  }

  public String of(KeyEvidence key) {
    return of(key, List.of());
  }

  private String of(KeyEvidence key, DecodedField bySchema) {
    boolean isShown = disclosure.shows(key.bytes());
    if (key.decoded() == null) {
      return of(key.bytes(), bySchema);
    }
    String decoded = disclosure.decoded(key, printable::quoted);
    return isShown ? decoded : decoded + " (" + of(key.bytes(), DecodedField.NOTHING) + ")";
  }

  /** Of a key in a partition such as {@code foo-0}; that of an internal topic is decoded. */
  public String of(String partition, KeyEvidence key) {
    return of(partition, key, List.of());
  }

  /** The same with the headers of a record that has the key. */
  public String of(String partition, KeyEvidence key, List<RecordHeader> headers) {
    KeyEvidence named = disclosure.inPartition(partition, key);
    return of(named, disclosure.withHeaders(named, partition, headers));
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
   * Says how to show a key that is hidden, in parentheses to append; empty if the key is shown, or
   * must stay hidden because of {@code --redact}.
   */
  public String howToShow(Bytes key) {
    return hides(key) ? printable.spelled(" (--show-keys shows it)") : "";
  }

  /** Says how to show hidden keys or names, in parentheses to append. */
  public String howToShow(String things) {
    return printable.spelled(" (-k shows " + things + ")");
  }

  /** Whether only {@code --show-keys} is missing for the key to be shown. */
  public boolean hides(Bytes key) {
    return disclosure.hides(key);
  }

  /** The key in quotes, or what stands for it. */
  public String brief(Bytes key) {
    return disclosure.shows(key) ? of(new KeyEvidence(key)) : disclosure.lineDigest(key);
  }

  /** Names the schema, because two keys that differ only in their schema id are different keys. */
  private String of(Bytes bytes, DecodedField decoded) {
    String size = Figures.count(bytes.length(), "byte");
    if (hides(bytes)) {
      return "hidden, " + size;
    } else if (!disclosure.shows(bytes)) {
      return size + ", " + disclosure.lineDigest(bytes) + "...";
    }
    String whole = content(bytes, decoded);
    String shown = Abbreviations.of(whole, neighbours, LONGEST_SHOWN);
    return shown
        + " ("
        + size
        + (shown.equals(whole) ? "" : ", " + disclosure.shortDigest(bytes))
        + printable.text(
            decoded.source().map(", "::concat).orElse("")
                + decoded.note().map("; "::concat).orElse(""))
        + ")";
  }

  private String content(Bytes bytes, DecodedField decoded) {
    return decoded
        .json()
        .map(printable::text)
        .or(() -> WellFormedText.of(bytes).map(printable::quoted))
        .orElseGet(() -> quoted(bytes));
  }

  private static String quoted(Bytes bytes) {
    return '"' + bytes.toString().replace("\"", "\\x22") + '"';
  }
}
