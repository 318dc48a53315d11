package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.samples.Mutation;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;

/** What is called correct, and what is advised, beside a fault in the files of one replica. */
class OneRuleTest {
  private static final String RELOAD = "into an empty store";
  private static final String FIRST_SEGMENT = "/foo-0/00000000000000000000";

  @TempDir Path folder;

  @Test
  void damageOnOneReplicaCastsNoDoubtOnTwoThatAgree() throws IOException {
    for (int damaged = 1; damaged <= 3; damaged++) {
      Sample sample = Samples.named("healthy-after-outage").copyTo(folder.resolve("" + damaged));
      new Mutation.FlipBit("kafka" + damaged + FIRST_SEGMENT + ".log", 800)
          .apply(sample.directory());
      String text = run(1, sample.directory(), "-p", "foo-0");
      assertTrue(text.contains("Rebuild foo-0 on broker " + damaged), text);
    }
  }

  @Test
  void aReplicaWithAWrongTimeIndexIsNotCalledCorrect() throws IOException {
    Sample sample = Samples.named("lost-tombstone").copyTo(folder);
    assertTrue(
        run(1, folder, "-p", "foo-0", "--verbose").contains("Correct: broker 1 and broker 3"));
    new Mutation.SetLong("kafka1" + FIRST_SEGMENT + ".timeindex", 0, 1).apply(sample.directory());
    String text = run(1, folder, "-p", "foo-0", "--verbose");
    assertTrue(text.contains("time-index-wrong-entry"), text);
    assertFalse(text.contains("Correct: broker 1"), text);
  }

  @Test
  void aReloadIsAdvisedOnlyIfTheReplicasAgree() {
    assertTrue(
        run(0, "key", "none", Samples.named("healthy-after-outage").directory(), "-t", "foo")
            .contains(RELOAD));
    String text = run(3, "key", "none", Samples.named("lost-tombstone").directory(), "-t", "foo");
    assertTrue(text.contains("Keep the stores") && !text.contains(RELOAD), text);
  }

  @Test
  void aReloadIsNotAdvisedWhileAKnownReplicaIsMissing() {
    Sample sample = Samples.named("healthy-after-outage");
    String text =
        run(0, "key", "none", sample.broker("kafka1"), sample.broker("kafka2"), "-t", "foo");
    assertTrue(text.contains("Keep the stores") && !text.contains(RELOAD), text);
  }

  @Test
  void aReloadIsNotAdvisedFromALogThatIsNotWhole() throws IOException {
    Sample sample = Samples.named("healthy-after-outage").copyTo(folder);
    new Mutation.DropFile("kafka1" + FIRST_SEGMENT + ".log").apply(sample.directory());
    String text = run(3, "key", "none", sample.broker("kafka1"), "-t", "foo");
    assertFalse(text.contains(RELOAD), text);
  }

  private static String run(int status, Object... arguments) {
    return LargeLossTest.run(status, arguments).replaceAll("\\s+", " ");
  }
}
