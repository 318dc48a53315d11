package org.logdiff.analysis.witness;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.logdiff.format.Bytes;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.internal.TransactionLogRecord;
import org.logdiff.format.internal.UnknownTaggedField;

class PackedEntriesTest {
  private final Random random = new Random(1);

  @Test
  void givesBackEveryFieldOfEveryEntry() {
    List<CoordinatorEntry> entries = Stream.generate(this::entry).limit(20_000).toList();
    PackedEntries.Builder builder = new PackedEntries.Builder();
    entries.forEach(builder::add);
    PackedEntries packed = builder.build();

    assertEquals(entries.size(), packed.size());
    for (int i = 0; i < entries.size(); i++) {
      assertEquals(entries.get(i), packed.get(i));
      assertEquals(entries.get(i).offset(), packed.offset(i));
    }
  }

  /** The fields of a pattern have two values each, so many entries differ in only one of them. */
  private CoordinatorEntry entry() {
    return new CoordinatorEntry(
        new TopicPartition(TransactionCoordinatorLog.TOPIC, bit()),
        random.nextLong(),
        bit(),
        random.nextLong(),
        new TransactionLogRecord.State(
            "id-" + bit(),
            (short) bit(),
            bit(),
            bit(),
            bit(),
            (short) random.nextInt(),
            (short) bit(),
            bit(),
            (byte) bit(),
            Stream.generate(() -> new TopicPartition("foo", bit()))
                .limit(random.nextInt(4))
                .toList(),
            random.nextLong(),
            random.nextLong(),
            (short) bit(),
            bit() == 0
                ? List.of()
                : List.of(new UnknownTaggedField(9, Bytes.copyOf(new byte[1], 0, 1)))),
        bit() == 0,
        Stream.generate(this::sighting).limit(1 + random.nextInt(3)).toList());
  }

  private Sighting sighting() {
    Path logDir = Path.of("kafka" + bit());
    return new Sighting(
        logDir, logDir.resolve(bit() + ".log"), random.nextLong(), random.nextLong());
  }

  private int bit() {
    return random.nextInt(2);
  }
}
