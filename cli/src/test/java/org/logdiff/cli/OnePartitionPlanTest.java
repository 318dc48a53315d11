package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The question is about one partition, but an outage and a pause of compaction concern more. */
class OnePartitionPlanTest {
  private static final String REST =
      "Other partitions of broker 2 were not compared, and the same outage may have affected them.";

  @Test
  void thePlanComparesTheWholeTopicBeforeItResumesCompaction() {
    assertInOrder(
        compare("lost-tombstone", "-p", "foo-0", "--plan"),
        "BACKUP_DIR: an existing directory",
        "--disputed-keys",
        "copies from before the pause",
        " -t foo\n",
        "--delete-config min.compaction.lag.ms",
        "without --execute first",
        "write-keys.sh --execute");
  }

  @Test
  void theReportSaysThatTheOutageMayHaveAffectedOtherPartitions() {
    assertInOrder(compare("lost-group-offsets", "-t", "__consumer_offsets"), REST);
    assertFalse(compare("lost-group-offsets").contains(REST));
    assertFalse(compare("lost-group-offsets", "-t", "foo").contains("outage"));
  }

  private static void assertInOrder(String text, String... parts) {
    int from = 0;
    for (String part : parts) {
      from = text.indexOf(part, from);
      assertTrue(from >= 0, part + " is not in its place in:\n" + text);
    }
  }

  private static String compare(String sample, String... options) {
    TestConsole test = TestConsole.pipe();
    Program.run(
        test.console,
        Stream.concat(Stream.of("samples/captured/" + sample), Stream.of(options))
            .toArray(String[]::new));
    assertEquals("", test.err());
    return test.out();
  }
}
