package org.logdiff.cli.verify;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The JSON Schemas of {@code docs/schema}, which the program carries with it. */
public enum PublishedSchema {
  /** What a comparison writes. */
  EVIDENCE("logdiff-evidence-1.schema.json"),
  /** What {@code --incident} writes. */
  INCIDENT("logdiff-incident-1.schema.json"),
  /** What {@code check} writes. */
  CHECK("logdiff-check-1.schema.json"),
  /** A line of what {@code inspect} writes. */
  INSPECTION("logdiff-inspection-1.schema.json"),
  /** What {@code txns} writes. */
  TRANSACTIONS("logdiff-transactions-1.schema.json"),
  /** What {@code clean} writes. */
  CLEAN("logdiff-clean-1.schema.json"),
  /** What {@code clean} writes of several brokers. */
  CLEANERS("logdiff-cleaners-1.schema.json"),
  /** What {@code risk} writes. */
  RISK("logdiff-risk-1.schema.json"),
  /** What {@code risk --metadata-only} writes. */
  OUTAGES("logdiff-outages-1.schema.json"),
  /** What {@code start} writes. */
  START("logdiff-start-1.schema.json"),
  /** What {@code usage} writes. */
  USAGE("logdiff-usage-1.schema.json"),
  /** What {@code txns} writes across partitions. */
  PRODUCER("logdiff-producer-1.schema.json"),
  /** What {@code txns} writes of a broker or a cluster. */
  SURVEY("logdiff-survey-1.schema.json"),
  /** A row of what {@code fleet} writes. */
  FLEET("logdiff-fleet-1.schema.json"),
  KEY("logdiff-key-1.schema.json"),
  PAGES("logdiff-pages-1.schema.json"),
  VERIFICATION("logdiff-verification-1.schema.json"),
  /** A line of what {@code export} writes. */
  RECORD("logdiff-record-1.schema.json"),
  /** What {@code export} reports. */
  EXPORT("logdiff-export-1.schema.json"),
  /** What {@code export} reports of several partitions. */
  TOPIC_EXPORT("logdiff-topic-export-1.schema.json"),
  /** What {@code salvage} reports. */
  SALVAGE("logdiff-salvage-1.schema.json"),
  /** What {@code logdiff-repair} writes at the end of a run. */
  CLOSING("logdiff-closing-1.schema.json");

  private final String fileName;

  PublishedSchema(String fileName) {
    this.fileName = fileName;
  }

  /** The one of a name as in {@code evidence}. */
  public static Optional<PublishedSchema> named(String word) {
    return Arrays.stream(values()).filter(schema -> schema.word().equals(word)).findFirst();
  }

  /** All names. */
  public static List<String> words() {
    return Arrays.stream(values()).map(PublishedSchema::word).toList();
  }

  private String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** The name of its file in {@code docs/schema}. */
  public String fileName() {
    return fileName;
  }

  /** The self-contained schema, with the shared definitions that it uses. */
  public String text() {
    return SchemaAssembly.of(fileName, PublishedSchema::source);
  }

  private static String source(String fileName) {
    try (InputStream in =
        PublishedSchema.class.getResourceAsStream("/org/logdiff/cli/schema/" + fileName)) {
      if (in == null) {
        throw new IllegalStateException("built without " + fileName);
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(fileName + " cannot be read", e);
    }
  }
}
