package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A partition of a captured sample, with what its producers and consumers were told. */
record SamplePartition(Sample sample, JsonNode truth, String name) {
  private static final ObjectMapper JSON = new ObjectMapper();

  static SamplePartition of(Sample sample, String name) throws IOException {
    return new SamplePartition(sample, JSON.readTree(sample.truthJson().toFile()), name);
  }

  /** Those that have had transactions. */
  static List<SamplePartition> all() throws IOException {
    List<SamplePartition> all = new ArrayList<>();
    for (Sample sample : Samples.all()) {
      JsonNode truth = JSON.readTree(sample.truthJson().toFile());
      truth
          .path("transactions")
          .valueStream()
          .map(each -> each.get("partition").asString())
          .distinct()
          .forEach(name -> all.add(new SamplePartition(sample, truth, name)));
    }
    return all;
  }

  /** The entries of a list in truth.json that are about this partition. */
  Stream<JsonNode> truthOf(String list) {
    return truth
        .path(list)
        .valueStream()
        .filter(each -> each.path("partition").asString().equals(name));
  }

  /** The transaction that wrote the record at an offset. */
  Optional<JsonNode> transactionAt(long offset) {
    Optional<JsonNode> writer =
        truthOf("produced")
            .filter(each -> each.get("offset").asLong() == offset)
            .findFirst()
            .map(each -> each.get("transaction"));
    return truthOf("transactions")
        .filter(each ->
            each.get("firstOffset").asLong() <= offset && offset <= each.get("lastOffset").asLong())
        .filter(each -> writer.stream().allMatch(each.get("name")::equals))
        .findFirst();
  }

  /** What a read_committed consumer got while a broker was the leader; missing if it never was. */
  JsonNode consumedFrom(String broker) {
    return truth.path("views").path(name + "/" + broker + "/read_committed");
  }

  PartitionReport compared() {
    ComparisonRequest.Builder request = ComparisonRequest.builder().partition(name);
    sample.brokers().forEach(request::broker);
    return Comparison.run(request.build(), Progress.NONE).partitions().get(0);
  }

  /** The output of a command on this partition of all brokers. */
  String run(String... words) {
    TestConsole test = TestConsole.pipe();
    Program.run(
        test.console,
        Stream.of(
                Stream.of(words),
                sample.brokers().stream().map(Path::toString),
                Stream.of("--partition", name))
            .flatMap(each -> each)
            .toArray(String[]::new));
    assertFalse(test.err().contains("Exception"), test::err);
    return test.out();
  }

  JsonNode json(String... words) {
    return assertDoesNotThrow(() -> JSON.readTree(run(words)));
  }

  @Override
  public String toString() {
    return sample.name() + " " + name;
  }
}
