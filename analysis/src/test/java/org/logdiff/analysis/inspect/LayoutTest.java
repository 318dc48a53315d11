package org.logdiff.analysis.inspect;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.logdiff.format.FieldBytes;
import org.logdiff.format.batch.Compression;
import org.logdiff.samples.Samples;

/** The fields that {@code --hex} shows are all bytes of the file, each once, in their order. */
class LayoutTest {
  /** In which magic 0, 1 and 2 come plain and in all codecs, and all kinds of small files. */
  static Stream<Path> files() throws IOException {
    List<Path> files = new ArrayList<>();
    for (String sample :
        List.of(
            "healthy",
            "healthy-message-formats",
            "healthy-message-formats-0.9.0.1",
            "healthy-message-formats-0.10.2.2")) {
      try (Stream<Path> all = Files.walk(Samples.named(sample).broker("kafka3"))) {
        all.filter(f -> f.toString().matches(".*\\.(log|index|timeindex|txnindex|snapshot)"))
            .filter(f -> !f.toString().contains("__"))
            .forEach(files::add);
      }
    }
    return files.stream();
  }

  @ParameterizedTest
  @MethodSource("files")
  void isOfAllBytes(Path file) throws IOException {
    ByteArrayOutputStream shown = new ByteArrayOutputStream();
    int payloadAt = 0;
    for (Item item : collected(file).items) {
      if (item instanceof Item.Batch batch) {
        write(batch.layout(), shown);
        payloadAt = 0;
        if (isCompressed(batch)) {
          long payload = batch.header().sizeBytes() - length(batch.layout());
          shown.write(
              Files.readAllBytes(file),
              (int) (batch.position() + batch.header().sizeBytes() - payload),
              (int) payload);
        }
      } else if (item instanceof Item.LogRecord found) {
        if (found.batch().compressionId() == Compression.NONE.id()) {
          write(found.layout(), shown);
        } else {
          payloadAt = continued(found.layout(), payloadAt);
        }
      } else if (!(item instanceof Item.FileStart)) {
        write(layout(item), shown);
      }
    }
    byte[] expected = Files.readAllBytes(file);
    assertTrue(isZero(expected, shown.size()), "more than zeros are left");
    assertArrayEquals(Arrays.copyOf(expected, shown.size()), shown.toByteArray());
  }

  private static boolean isCompressed(Item.Batch batch) {
    return batch.header().compressionId() != Compression.NONE.id();
  }

  /** Fields of a decompressed payload follow one another. */
  private static int continued(List<FieldBytes> layout, int from) {
    int at = from;
    for (FieldBytes field : layout) {
      assertEquals(at, field.position());
      at += field.bytes().length();
    }
    return at;
  }

  private static List<FieldBytes> layout(Item item) {
    if (item instanceof Item.OffsetEntry entry) {
      return entry.layout();
    } else if (item instanceof Item.TimeEntry entry) {
      return entry.layout();
    } else if (item instanceof Item.AbortedTransaction entry) {
      return entry.layout();
    } else if (item instanceof Item.Snapshot snapshot) {
      return snapshot.layout();
    } else if (item instanceof Item.Producer producer) {
      return producer.layout();
    }
    assertTrue(item instanceof Item.Preallocated, item::toString);
    return List.of();
  }

  private static void write(List<FieldBytes> layout, ByteArrayOutputStream to) {
    layout.forEach(field -> to.writeBytes(field.bytes().toArray()));
  }

  private static int length(List<FieldBytes> layout) {
    return layout.stream().mapToInt(field -> field.bytes().length()).sum();
  }

  private static boolean isZero(byte[] bytes, int from) {
    for (int i = from; i < bytes.length; i++) {
      if (bytes[i] != 0) {
        return false;
      }
    }
    return true;
  }

  private static Collected collected(Path file) {
    Collected collected = new Collected();
    Inspection.run(
        new InspectionRequest(
            List.of(file.toString()),
            Selection.ALL,
            Detail.BATCHES_AND_RECORDS,
            Optional.empty(),
            true,
            false,
            true,
            false,
            Optional.empty(),
            false),
        collected);
    assertEquals(List.of(), collected.failures);
    return collected;
  }
}
