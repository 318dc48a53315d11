package org.logdiff.analysis;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.logdiff.analysis.evidence.bulk.LossOptions;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.config.OperatorStatement;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;

/**
 * What to compare.
 *
 * @param directories one element per argument: a broker's log dirs (one or several), or one
 *     partition directory
 * @param partitions exact names as in {@code foo-0}; empty for no such restriction
 * @param topicGlobs patterns with {@code *} and {@code ?}; empty for no such restriction
 * @param threads at least 1
 * @param memoryBytes budget for tables off the heap
 * @param listedFindings for how many keys per partition the report lists findings. Every key is
 *     judged and counted
 * @param exhibitBytes whether exhibits are to have the bytes that lie there
 * @param manifest whether to take the SHA-256 of all files, for which they are read once more
 * @param outline whether to read what can be drawn of the logs, in one more pass
 * @param namesNodes whether replicas are named by their nodes' ids; else by their directories
 * @param config configuration given by hand
 * @param ignoresIds whether to compare what has one name although cluster or topic ids differ
 * @param statement what the operator knows of the cluster's past
 * @param itemized whether each partition's report lists its latest transactions and the files that
 *     were examined. No finding depends on these lists, which are most of the report of a healthy
 *     cluster. The files are always listed for a manifest.
 * @param brokerNames internal: how the command line names brokers
 * @param losses internal: where the keys of a large loss are kept
 * @param excludedTopicGlobs the topics that are not compared, even if they are selected. Kafka's
 *     internal topics are still read as evidence about the others
 */
public record ComparisonRequest(
    List<List<Path>> directories,
    List<String> partitions,
    List<String> topicGlobs,
    int threads,
    long memoryBytes,
    int listedFindings,
    boolean exhibitBytes,
    boolean manifest,
    boolean outline,
    boolean namesNodes,
    GivenConfig config,
    boolean ignoresIds,
    OperatorStatement statement,
    boolean itemized,
    BrokerNames brokerNames,
    LossOptions losses,
    List<String> excludedTopicGlobs) {
  public ComparisonRequest {
    directories = directories.stream().map(List::copyOf).toList();
    partitions = List.copyOf(partitions);
    topicGlobs = List.copyOf(topicGlobs);
    excludedTopicGlobs = List.copyOf(excludedTopicGlobs);
  }

  /** A builder that begins with all that this request says. */
  public Builder toBuilder() {
    return new Builder(this);
  }

  /** The same with configuration given by hand, and with ids ignored or not. */
  public ComparisonRequest with(GivenConfig given, boolean ignored) {
    return toBuilder().config(given).ignoresIds(ignored).build();
  }

  /** The same with what the operator knows of the cluster's past. */
  public ComparisonRequest withStatement(OperatorStatement stated) {
    return changed(copy -> copy.statement = stated);
  }

  /** The same, without the topics that these patterns match. */
  public ComparisonRequest withExcludedTopics(List<String> globs) {
    return changed(copy -> copy.excludedTopicGlobs = globs);
  }

  /** The same, of other directories. */
  public ComparisonRequest withDirectories(List<List<Path>> others) {
    return changed(copy -> copy.brokers = others);
  }

  /** The same, with or without each partition's lists of transactions and files. */
  public ComparisonRequest withItemized(boolean value) {
    return changed(copy -> copy.itemized = value);
  }

  /** The same, with brokers named as the command line names them. */
  public ComparisonRequest withBrokerNames(BrokerNames names) {
    return changed(copy -> copy.brokerNames = names);
  }

  /** The same, with other options for large losses. */
  public ComparisonRequest withLosses(LossOptions options) {
    return changed(copy -> copy.losses = options);
  }

  private ComparisonRequest changed(Consumer<Builder> change) {
    Builder copy = toBuilder();
    change.accept(copy);
    return copy.build();
  }

  /** For so many keys of a partition findings are listed, unless more are asked for. */
  public static final int DEFAULT_LISTED_FINDINGS = 50_000;

  /**
   * Begins a request; what is not said is as on the command line, but for the memory: a quarter of
   * the heap's size.
   */
  public static Builder builder() {
    return new Builder();
  }

  /** Says a request part by part. */
  public static final class Builder {
    private List<List<Path>> brokers = new ArrayList<>();
    private final List<String> partitions = new ArrayList<>();
    private final List<String> topicGlobs = new ArrayList<>();
    private int threads = Runtime.getRuntime().availableProcessors();
    private long memoryBytes = Runtime.getRuntime().maxMemory() / 4;
    private int listedFindings = DEFAULT_LISTED_FINDINGS;
    private boolean exhibitBytes;
    private boolean manifest;
    private boolean outline;
    private boolean namesNodes;
    private boolean ignoresIds;
    private GivenConfig config = GivenConfig.NONE;
    private OperatorStatement statement = OperatorStatement.NONE;
    private boolean itemized = true;
    private BrokerNames brokerNames = BrokerNames.STORED;
    private LossOptions losses = LossOptions.DEFAULT;
    private List<String> excludedTopicGlobs = List.of();

    private Builder() {}

    private Builder(ComparisonRequest original) {
      brokers.addAll(original.directories);
      partitions.addAll(original.partitions);
      topicGlobs.addAll(original.topicGlobs);
      threads = original.threads;
      memoryBytes = original.memoryBytes;
      listedFindings = original.listedFindings;
      exhibitBytes = original.exhibitBytes;
      manifest = original.manifest;
      outline = original.outline;
      namesNodes = original.namesNodes;
      config = original.config;
      ignoresIds = original.ignoresIds;
      statement = original.statement;
      itemized = original.itemized;
      brokerNames = original.brokerNames;
      losses = original.losses;
      excludedTopicGlobs = original.excludedTopicGlobs;
    }

    /** Adds a broker: its log dirs, or one partition directory. */
    public Builder broker(Path... directories) {
      brokers.add(List.of(directories));
      return this;
    }

    /** Adds several brokers, each as {@link #broker} takes it. */
    public Builder brokers(List<List<Path>> directories) {
      brokers.addAll(directories);
      return this;
    }

    /** Adds a partition, as {@code foo-0}. Without this and {@link #topic}, all are taken. */
    public Builder partition(String name) {
      partitions.add(name);
      return this;
    }

    public Builder partitions(List<String> names) {
      partitions.addAll(names);
      return this;
    }

    /** Adds the topics that a pattern with {@code *} and {@code ?} matches. */
    public Builder topic(String glob) {
      topicGlobs.add(glob);
      return this;
    }

    public Builder topics(List<String> globs) {
      topicGlobs.addAll(globs);
      return this;
    }

    public Builder threads(int value) {
      threads = value;
      return this;
    }

    public Builder memoryBytes(long value) {
      memoryBytes = value;
      return this;
    }

    public Builder listedFindings(int value) {
      listedFindings = value;
      return this;
    }

    public Builder exhibitBytes(boolean value) {
      exhibitBytes = value;
      return this;
    }

    public Builder manifest(boolean value) {
      manifest = value;
      return this;
    }

    public Builder outline(boolean value) {
      outline = value;
      return this;
    }

    public Builder namesNodes(boolean value) {
      namesNodes = value;
      return this;
    }

    /**
     * Whether the report says "broker 2", as the command line does, in place of the name of the
     * broker's directory.
     */
    public Builder brokersByNodeId(boolean value) {
      brokerNames = value ? BrokerNames.byNodeId(false) : BrokerNames.STORED;
      return this;
    }

    public Builder ignoresIds(boolean value) {
      ignoresIds = value;
      return this;
    }

    public Builder config(GivenConfig value) {
      config = value;
      return this;
    }

    public ComparisonRequest build() {
      return new ComparisonRequest(
          brokers,
          partitions,
          topicGlobs,
          threads,
          memoryBytes,
          listedFindings,
          exhibitBytes,
          manifest,
          outline,
          namesNodes,
          config,
          ignoresIds,
          statement,
          itemized,
          brokerNames,
          losses,
          excludedTopicGlobs);
    }
  }
}
