package org.logdiff.cli.verify;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.evidence.brokerlog.BrokerLogs;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.config.OperatorStatement;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.cli.compare.ReportRecipe;
import org.logdiff.cli.option.BrokerLogsOption;
import org.logdiff.cli.option.BrokersWereOption;
import org.logdiff.cli.option.ConfigOption;
import org.logdiff.cli.option.EvidenceOptions;
import org.logdiff.cli.option.PartitionOptions;
import org.logdiff.cli.option.StatementOptions;
import org.logdiff.cli.output.key.KeyDisclosure;
import org.logdiff.cli.output.key.Salt;
import org.logdiff.cli.output.redact.Redaction;
import org.logdiff.format.disk.EvidenceView;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import tools.jackson.databind.JsonNode;

/**
 * Reads from a report what its comparison was asked. The reports of earlier releases have no field
 * {@code request}, so their command line is read instead.
 */
final class RecordedRequest {
  private static final long MEMORY_BYTES = 512L << 20;

  private final EvidenceView view;
  @Mixin private PartitionOptions partitions;
  @Mixin private StatementOptions statement;

  @Mixin private BrokersWereOption brokersWere;
  @Mixin private EvidenceOptions evidence;

  @Option(names = "--finding", split = ",")
  private List<String> findings = new ArrayList<>();

  @Option(names = "--exclude-topic")
  private List<String> excludedGlobs = new ArrayList<>();

  @Option(names = "--max-keys")
  private int maxKeys = ComparisonRequest.DEFAULT_LISTED_FINDINGS;

  @Option(names = "--ignore-ids")
  private boolean ignoresIds;

  @Option(names = "--require-all-replicas")
  private boolean requiresAllReplicas;

  @Option(names = {"-c", "--config"})
  private List<String> config = new ArrayList<>();

  @Option(names = {"-k", "--show-keys"})
  private boolean showsKeys;

  @Option(names = "--redact-topics")
  private boolean redactsTopics;

  private final JsonNode document;
  private final CommandLine parser;
  private final List<String> lacking = new ArrayList<>();
  private final PartitionSelection selection;
  private final OperatorStatement stated;

  /**
   * @param reveal gives a partition of a redacted report its topic's name back
   * @throws ParameterException if the options cannot be read
   */
  RecordedRequest(EvidenceView view, JsonNode document, UnaryOperator<String> reveal) {
    this.view = view;
    this.document = document;
    List<String> recorded = recordedWords();
    List<String> words = withoutHiddenValues(recorded);
    parser = new CommandLine(this).setUnmatchedArgumentsAllowed(true).setExpandAtFiles(false);
    parser.parseArgs(words.toArray(String[]::new));
    stated = statement.given(parser);
    BrokersWereOption.apply(parser.getParseResult(), view);
    boolean isSelectionLost =
        isOldExport()
            || hiddenOptions(recorded).stream()
                .anyMatch(
                    Set.of("-p", "--partition", "-t", "--topic", "--exclude-topic")::contains);
    selection =
        isSelectionLost
            ? new PartitionSelection(
                Stream.concat(
                        DocumentNode.root(document).each("partitions").stream()
                            .map(partition -> partition.text("partition")),
                        texts("/healthyPartitions").stream())
                    .map(reveal)
                    .toList(),
                List.of())
            : partitions.given(parser);
    for (String option : hiddenOptions(recorded)) {
      if (Set.of("-c", "--config").contains(option)) {
        config.add(Redaction.HIDDEN);
      } else if (Set.of("--away", "--max-keys", "--reveal", "--exclude-topic").contains(option)
          || (option.equals("--topic") && hasRequest())) {
        lacking.add("--redact has hidden the value of " + option);
      }
    }
    if (recorded.stream().anyMatch(word -> word.startsWith(ReportRecipe.FETCHED))) {
      lacking.add("the report was made from a running cluster");
    }
    if (document.has("state")) {
      lacking.add("the report rests on a state file");
    }
  }

  boolean hasRequest() {
    return document.has("request");
  }

  /** The command line of a shell says nothing about its comparison. */
  private boolean isOldExport() {
    return !hasRequest() && document.has("session");
  }

  private List<String> recordedWords() {
    return isOldExport()
        ? List.of()
        : texts(hasRequest() ? "/request/options" : "/tool/commandLine");
  }

  /** The commands of a redacted report repeat no option. */
  List<String> repeatedOptions() {
    return document.path("isRedacted").booleanValue(false) ? List.of() : texts("/request/options");
  }

  private List<String> texts(String pointer) {
    return document.at(pointer).valueStream().map(each -> each.asString("")).toList();
  }

  private boolean hasHiddenValue(List<String> words, int index) {
    return document.path("isRedacted").booleanValue(false)
        && (words.get(index).endsWith("=" + Redaction.HIDDEN)
            || (words.get(index).matches("-[pct]|--(partition|topic|config|away|max-keys|reveal)")
                && index + 1 < words.size()
                && words.get(index + 1).equals(Redaction.HIDDEN)));
  }

  private List<String> withoutHiddenValues(List<String> words) {
    return IntStream.range(0, words.size())
        .filter(index -> !hasHiddenValue(words, index))
        .mapToObj(words::get)
        .toList();
  }

  private List<String> hiddenOptions(List<String> words) {
    return IntStream.range(0, words.size())
        .filter(index -> hasHiddenValue(words, index))
        .mapToObj(index -> words.get(index).replaceFirst("=.*", ""))
        .toList();
  }

  /** The nodes whose directories the comparison had, as far as the report says. */
  Set<Integer> nodeIds() {
    Set<Integer> nodeIds = new TreeSet<>();
    document.at("/request/nodeIds").forEach(nodeId -> nodeIds.add(nodeId.intValue(0)));
    DocumentNode.root(document).each("partitions").stream()
        .flatMap(partition -> partition.each("replicas").stream())
        .filter(replica -> replica.node().hasNonNull("nodeId"))
        .forEach(replica -> nodeIds.add(replica.node().path("nodeId").intValue(0)));
    return nodeIds;
  }

  /**
   * The recipe of the report, for these directories.
   *
   * @param given the settings that the user has given again; else the recorded ones are read
   */
  ReportRecipe recipe(
      List<List<Path>> brokers,
      Optional<GivenConfig> given,
      Optional<BrokerLogs> logs,
      BrokerNames names) {
    if (logs.isEmpty()
        && recordedWords().stream().anyMatch(word -> word.startsWith(BrokerLogsOption.NAME))) {
      lacking.add(
          "the report was made with --broker-logs; give the same logs with --broker-logs here");
    }
    GivenConfig settings = given.orElseGet(this::recordedConfig);
    int partitionDirectories = document.at("/request/partitionDirectories").intValue(0);
    if (hasRequest()
        && partitionDirectories != ReportRecipe.partitionDirectoriesIn(view, brokers)) {
      lacking.add(
          partitionDirectories == 0
              ? "the report was made from whole log dirs, so give those"
              : "the report was made from partition directories, so give the same ones");
    }
    return new ReportRecipe(
        ComparisonRequest.builder()
            .brokers(brokers)
            .partitions(selection.partitions())
            .topics(selection.topicGlobs())
            .memoryBytes(MEMORY_BYTES)
            .listedFindings(Math.max(1, maxKeys))
            .exhibitBytes(evidence.showsValues())
            .manifest(evidence.wantsManifest())
            .namesNodes(document.path("isRedacted").booleanValue(false))
            .config(logs.map(settings::withBrokerLogs).orElse(settings))
            .ignoresIds(ignoresIds)
            .build()
            .withStatement(
                new OperatorStatement(
                    stated.hadNoUncleanElection(),
                    stated.outages(),
                    stated.cannotAnswer(),
                    texts("/request/commandLine")))
            .withBrokerNames(names)
            .withExcludedTopics(excludedGlobs),
        requiresAllReplicas,
        Set.copyOf(texts("/request/known")),
        List.of());
  }

  /** A report names a file of settings without its content, because such a file holds passwords. */
  private GivenConfig recordedConfig() {
    try {
      if (config.stream().allMatch(RecordedRequest::isPairOrRegularFile)) {
        return ConfigOption.read(config, parser, note -> {});
      }
    } catch (ParameterException | InvalidPathException e) {
      // the same advice applies
    }
    lacking.add("the report was made with --config; give the same settings with --config here");
    return GivenConfig.NONE;
  }

  private static boolean isPairOrRegularFile(String value) {
    return Files.isRegularFile(Path.of(value)) || !Files.exists(Path.of(value));
  }

  Redaction redaction(List<List<Path>> brokers, Optional<Salt> salt, BrokerNames names) {
    return salt.map(secret -> Redaction.begin(secret, redactsTopics, names))
        .orElse(Redaction.NONE)
        .numbering(view, brokers);
  }

  KeyDisclosure keys(Optional<Salt> salt) {
    return evidence.keys(showsKeys, salt);
  }

  /** The words of {@code --finding}. */
  List<String> findings() {
    return findings;
  }

  /** Why a new comparison may differ from an unchanged report. */
  List<String> lacking() {
    return lacking;
  }

  /** The options with which the report's author has stated or chosen something. */
  List<String> premises() {
    return ReportRecipe.optionsOf(parser.getParseResult()).stream()
        .filter(option ->
            !option.matches("--(show-keys|show-values|manifest|reveal|redact-topics)(=.*)?"))
        .map(option -> option.replaceFirst("=", " "))
        .toList();
  }
}
