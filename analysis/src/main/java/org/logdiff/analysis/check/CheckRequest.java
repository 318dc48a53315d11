package org.logdiff.analysis.check;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.logdiff.analysis.evidence.config.GivenConfig;

/**
 * What to check.
 *
 * @param paths one element per argument: a broker's log dirs (one or several), a partition
 *     directory, or a file in either
 * @param partitions exact names as in {@code foo-0}; empty for no such restriction
 * @param topicGlobs patterns with {@code *} and {@code ?}; empty for no such restriction
 * @param config what is given of the configuration, stronger than the cluster's metadata
 * @param threads how many work at once, at least 1
 * @param namesNodes whether brokers are called by their node ids, not after their directories
 */
public record CheckRequest(
    List<List<Path>> paths,
    List<String> partitions,
    List<String> topicGlobs,
    CheckLevel level,
    GivenConfig config,
    int threads,
    boolean namesNodes) {
  public CheckRequest {
    paths = paths.stream().map(List::copyOf).toList();
    partitions = List.copyOf(partitions);
    topicGlobs = List.copyOf(topicGlobs);
  }

  /** Begins a request; what is not said is as on the command line. */
  public static Builder builder() {
    return new Builder();
  }

  /** Says a request part by part. */
  public static final class Builder {
    private final List<List<Path>> brokers = new ArrayList<>();
    private final List<String> partitions = new ArrayList<>();
    private final List<String> topicGlobs = new ArrayList<>();
    private CheckLevel level = CheckLevel.NORMAL;
    private GivenConfig config = GivenConfig.NONE;
    private int threads = Runtime.getRuntime().availableProcessors();

    private Builder() {}

    /** Adds a broker: its log dirs, or one partition directory. */
    public Builder broker(Path... directories) {
      brokers.add(List.of(directories));
      return this;
    }

    /** Adds a partition, as {@code foo-0}. Without this and {@link #topic}, all are taken. */
    public Builder partition(String name) {
      partitions.add(name);
      return this;
    }

    /** Adds the topics that a pattern with {@code *} and {@code ?} matches. */
    public Builder topic(String glob) {
      topicGlobs.add(glob);
      return this;
    }

    public Builder level(CheckLevel value) {
      level = value;
      return this;
    }

    public Builder config(GivenConfig value) {
      config = value;
      return this;
    }

    public Builder threads(int value) {
      threads = value;
      return this;
    }

    public CheckRequest build() {
      return new CheckRequest(brokers, partitions, topicGlobs, level, config, threads, false);
    }
  }
}
