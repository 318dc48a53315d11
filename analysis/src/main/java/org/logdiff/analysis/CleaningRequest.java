package org.logdiff.analysis;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.logdiff.analysis.diagnosis.cleaner.CleanerProfile;
import org.logdiff.analysis.evidence.config.GivenConfig;

/**
 * Which replica to replay the cleaner over, and how.
 *
 * @param directories log dirs of one broker, or one partition directory
 * @param partition as in {@code foo-0}; empty for the only one that is not internal
 * @param atMs the time of the first pass
 * @param passes how many to replay, one after the other at the same time
 * @param profile empty for that of the broker's release, as the cluster's metadata has it
 * @param listed how many records' decisions are listed at most; 0 for none
 * @param explained an offset to explain; empty for none
 * @param supposesPass whether to suppose that the active segment has rolled and a pass is due
 */
public record CleaningRequest(
    List<Path> directories,
    Optional<String> partition,
    long atMs,
    int passes,
    Optional<CleanerProfile> profile,
    GivenConfig config,
    int listed,
    OptionalLong explained,
    boolean supposesPass) {
  public CleaningRequest {
    directories = List.copyOf(directories);
  }

  /** Begins a request; what is not said is as on the command line. */
  public static Builder builder() {
    return new Builder();
  }

  /** Says a request part by part. */
  public static final class Builder {
    private List<Path> directories = List.of();
    private Optional<String> partition = Optional.empty();
    private long atMs = System.currentTimeMillis();
    private int passes = 1;
    private Optional<CleanerProfile> profile = Optional.empty();
    private GivenConfig config = GivenConfig.NONE;
    private int listed;
    private boolean supposesPass;
    private OptionalLong explained = OptionalLong.empty();

    private Builder() {}

    /** The log dirs of the broker, or one partition directory. */
    public Builder broker(Path... paths) {
      directories = List.of(paths);
      return this;
    }

    public Builder partition(String value) {
      partition = Optional.of(value);
      return this;
    }

    public Builder atMs(long value) {
      atMs = value;
      return this;
    }

    public Builder passes(int value) {
      passes = value;
      return this;
    }

    public Builder profile(CleanerProfile value) {
      profile = Optional.of(value);
      return this;
    }

    public Builder config(GivenConfig value) {
      config = value;
      return this;
    }

    public Builder listed(int value) {
      listed = value;
      return this;
    }

    public Builder explained(long value) {
      explained = OptionalLong.of(value);
      return this;
    }

    public Builder supposesPass(boolean value) {
      supposesPass = value;
      return this;
    }

    public CleaningRequest build() {
      return new CleaningRequest(
          directories, partition, atMs, passes, profile, config, listed, explained, supposesPass);
    }
  }
}
