package org.logdiff.repair;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.cli.Reports;
import org.logdiff.format.disk.EvidenceView;

/** A cluster whose copies take a while, and a script that rebuilds broker 2 in some topics. */
final class Rebuilding {
  final ModelCluster cluster = new ModelCluster();
  final Host host;

  Rebuilding(Path directory, String... topics) throws IOException {
    cluster.copyMs = 10_000;
    host = new Host(directory, cluster);
    write("script", topics);
  }

  void write(String script, String... topics) throws IOException {
    Stream.of(topics).forEach(cluster::topic);
    PartitionReport[] reports =
        Stream.of(topics).map(Compared::lostTombstone).toArray(PartitionReport[]::new);
    host.write(script, Comparison.resultOf(EvidenceView.shared(), Reports.of(reports)).plan());
  }

  Host.Run execute(String... options) {
    return run("", Stream.concat(Stream.of("--execute"), Stream.of(options)));
  }

  Host.Run dryRun(String... options) {
    return run("", Stream.of(options));
  }

  Host.Run restore() {
    return run("yes\nyes\n", Stream.of("--restore"));
  }

  private Host.Run run(String typed, Stream<String> options) {
    return host.run(
        "script", typed, Stream.concat(options, Stream.of(Host.SERVER)).toArray(String[]::new));
  }

  /** The event happens once, while that broker copies the topic. */
  void whileCopying(int broker, String topic, Runnable event) {
    when(() -> cluster.topic(topic).adding.contains(broker), event);
  }

  void when(BooleanSupplier condition, Runnable event) {
    cluster.whileSleeping =
        () -> {
          if (condition.getAsBoolean()) {
            cluster.whileSleeping = () -> {};
            event.run();
          }
        };
  }

  /** The program dies at its next request. */
  void killProgram() {
    cluster.killAtCall = cluster.calls.size() + 1;
  }
}
