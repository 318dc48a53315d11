package org.logdiff.analysis;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.logdiff.analysis.transaction.listing.TransactionFilter;

/**
 * Whose transactions to list.
 *
 * @param directories log dirs of one broker, or one partition directory
 * @param partition as in {@code foo-0}; empty for the only one that is not internal
 * @param listed how many ended transactions are listed at most
 */
public record TransactionsRequest(
    List<Path> directories, Optional<String> partition, TransactionFilter filter, int listed) {
  public TransactionsRequest {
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
    private TransactionFilter filter = new TransactionFilter(false, false, OptionalLong.empty());
    private int limit = 100;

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

    public Builder filter(TransactionFilter value) {
      filter = value;
      return this;
    }

    public Builder limit(int value) {
      limit = value;
      return this;
    }

    public TransactionsRequest build() {
      return new TransactionsRequest(directories, partition, filter, limit);
    }
  }
}
