package org.logdiff.repair.step;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.logdiff.cli.option.SchemaOptions;
import org.logdiff.cli.output.decode.RecordDecoder;
import org.logdiff.repair.cluster.TopicState;
import org.logdiff.repair.gate.FreshCopies;
import org.logdiff.repair.run.Logdiff;
import org.logdiff.repair.run.Run;
import org.logdiff.repair.run.Stop;
import picocli.CommandLine;

/**
 * The schemas that decode keys: those of the comparison, if their files are on this host, and the
 * cluster's topic _schemas, if this client can read one.
 */
final class Schemas {
  private static final TopicPartition REGISTRY = new TopicPartition("_schemas", 0);

  private final Run run;
  private List<String> options;

  /** Picocli gives a mixin its command. */
  @CommandLine.Command
  private static final class Options {
    @CommandLine.Mixin private SchemaOptions schemas;
  }

  Schemas(Run run) {
    this.run = run;
  }

  /** For a command of logdiff. */
  List<String> options() throws IOException {
    if (options == null) {
      options = Stream.concat(ofComparison().stream(), ofCluster().stream()).toList();
    }
    return options;
  }

  RecordDecoder decoder() throws IOException {
    try {
      return CommandLine.populateCommand(new Options(), options().toArray(String[]::new))
          .schemas
          .decoder(run.console, List.of());
    } catch (CommandLine.ParameterException e) {
      throw new Stop(e.getMessage() + ".");
    }
  }

  private List<String> ofComparison() {
    String prefix = SchemaOptions.SCHEMAS + "=";
    for (String option : run.plan.origin().schemaOptions()) {
      if (option.startsWith(prefix) && !Files.exists(Path.of(option.substring(prefix.length())))) {
        run.operator.say(
            option.substring(prefix.length())
                + " is not on this host, so its schemas decode no key.");
        return List.of();
      }
    }
    return run.plan.origin().schemaOptions();
  }

  private List<String> ofCluster() throws IOException {
    TopicState topic = run.cluster().describe(List.of(REGISTRY.topic())).get(REGISTRY.topic());
    if (topic == null || !topic.allowed().contains(AclOperation.READ)) {
      return List.of();
    }
    Path copies = Files.createDirectories(run.work("schemas"));
    Logdiff logdiff = new Logdiff(run);
    logdiff.capture(logdiff.fetching(List.of(REGISTRY), copies, List.of()));
    return FreshCopies.logDirs(copies).stream()
        .map(logDir -> logDir.resolve(REGISTRY.toString()))
        .filter(Files::isDirectory)
        .map(replica -> SchemaOptions.SCHEMAS_IN_EVIDENCE + "=" + replica)
        .toList();
  }
}
