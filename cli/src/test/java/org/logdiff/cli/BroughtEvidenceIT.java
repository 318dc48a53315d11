package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.format.snapshot.ProducerSnapshot;
import org.logdiff.samples.Effort;

/**
 * The launcher on samples in the forms in which people bring them, made by the tools that people
 * use.
 */
@Tag(Effort.SLOW)
class BroughtEvidenceIT {
  private static final List<String> FORMS =
      List.of(
          "for k in kafka?; do mkdir -p pod-$k/data-0; mv $k pod-$k/data-0/kafka-log0; done; set pod-*",
          "mv kafka1/foo-0 'kafka1/foo-0 (copy)'; mv kafka2/foo-0 kafka2/foo-0.bak; mv kafka3/foo-0 kafka3/broker3_foo-0; set .",
          "gzip -r kafka2; for f in kafka1/*/*.log; do mv $f $f.txt; done; for f in kafka3/*/*.log; do mv $f ${f%log}LOG; done; set kafka?",
          "mkdir all; tar cf all/1.tar kafka1; tar czf all/2.tar.gz -C kafka2 .; set all kafka3",
          "mkdir -p b/d1; mv kafka2 b/d0; mv b/d0/foo-0 b/d1; cp b/d0/meta* b/d0/*point b/d1; set kafka1 b kafka3");

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "lost-tombstone",
        "lost-abort-marker-tv2-stopped",
        "healthy",
        "healthy-transactions-tv2"
      })
  @Tag(Effort.LONG)
  void eachFormGivesTheFindingsOfCleanDirectories(String sample) throws Exception {
    String compare = "; logdiff \"$@\" -p foo-0 | grep -E '^foo-0: [a-zA-Z]+(,|$)|Fingerprint'";
    String clean = run(sample, "set kafka?" + compare);
    assertTrue(clean.startsWith("foo-0: "), clean);
    for (String form : FORMS) {
      assertEquals(clean, run(sample, form + compare), form);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      value = {
        "lost-tombstone # truncate -s -7 kafka2/foo-0/*18.log; logdiff kafka? -p foo-0 # lost-tombstone on broker 2 # 1",
        "lost-tombstone # rm -r kafka2/foo-0; logdiff kafka? # should exist according to the metadata # 3",
        "lost-tombstone # tar czf 2.tgz kafka2; truncate -s 900 2.tgz; rm -r kafka2; logdiff . -t __c*s # 2.tgz # 3",
        "healthy # tar cf 2.tar kafka2; truncate -s 20480 2.tar; logdiff kafka1 2.tar kafka3 # 2.tar: the archive is damaged or truncated # 2",
        "healthy # gzip kafka2/foo-0/*592.log; truncate -s -5 kafka2/foo-0/*.gz; logdiff kafka? # 592.log.gz: the archive is damaged # 2",
        "healthy # gzip kafka2/foo-0/*592.log; logdiff check kafka2/foo-0/*.gz # Verdict: no errors # 0",
        "lost-tombstone # mkdir d; cp -r kafka2/{foo-0,meta*} d; rm d/foo-0/*18.*; logdiff kafka1 kafka2,d -p foo-0 # kafka2/foo-0 counts # 1",
        "healthy # rm kafka2/foo-0/*592.{log,*index}; logdiff kafka? --remedy-script s.sh; cat s.sh # has no key to delete # 0",
        "healthy # rm kafka2/foo-0/*592.{log,*index}; logdiff check kafka2 # either the copy is incomplete # 3",
        "healthy # rm kafka2/foo-0/*592.*; logdiff kafka? # offsets 592 to 672 are missing # 3",
        "healthy # XDG_CACHE_HOME= HOME=$PWD/kafka1 logdiff kafka[12]/foo-0; test ! -e kafka1/.cache # consistent # 0",
        "healthy # for k in kafka?; do (cd $k/foo-0; touch $(seq -f %020g.log 690 1642)); done; ulimit -n 256; logdiff kafka? # offset 1641 is in no segment # 3"
      })
  void whatIsNotWholeOrUnusualIsTold(String sample, String script, String told, int status)
      throws Exception {
    String said = run(sample, script).replaceAll("\\s+", " ");
    assertTrue(said.contains(told) && said.endsWith("status " + status), said);
  }

  @Test
  void aSnapshotOfMillionsOfProducersIsRead() throws Exception {
    int producers = 2_300_000;
    ByteBuffer file =
        ByteBuffer.allocate((int) ProducerSnapshot.sizeBytes(producers))
            .putShort((short) 1)
            .putInt(0)
            .putInt(producers);
    for (int id = 0; id < producers; id++) {
      file.putLong(10_000L + id)
          .putShort((short) 0)
          .putInt(0)
          .putLong(0)
          .putInt(0)
          .putLong(0)
          .putInt(-1)
          .putLong(-1);
    }
    CRC32C crc = new CRC32C();
    crc.update(file.array(), 6, file.capacity() - 6);
    Files.write(folder.resolve("large"), file.putInt(2, (int) crc.getValue()).array());
    String said =
        run("healthy", "cp ../large kafka1/foo-0/*690.snapshot; logdiff check kafka1/foo-0");
    assertTrue(said.contains("foo-0 on broker 1 (kafka1): OK"), said);
  }

  private String run(String sample, String script) throws IOException, InterruptedException {
    ProcessBuilder builder =
        new ProcessBuilder(
            "bash",
            "-c",
            "PATH=$0/bin:$PATH; cp -a \"$0/samples/captured/$1\"/kafka? .; " + script,
            Path.of("").toAbsolutePath().toString(),
            sample);
    builder
        .environment()
        .put("XDG_CACHE_HOME", Path.of("cli/target/cache").toAbsolutePath().toString());
    builder.environment().put("LOGDIFF_VERBOSE", "1");
    Process process =
        builder
            .directory(Files.createTempDirectory(folder, "evidence").toFile())
            .redirectErrorStream(true)
            .start();
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
        + "status "
        + process.waitFor();
  }
}
