package org.logdiff.repair.run;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import org.apache.kafka.common.KafkaException;
import org.logdiff.analysis.advice.repair.BadInput;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.repair.cluster.ClusterFailure;

/** Ends a run with status 1. A dry run only ends the step. The message follows "Stopped:". */
public final class Stop extends RuntimeException {
  private final transient List<String> reasons;

  public Stop(String message) {
    this(message, List.of());
  }

  /**
   * @param reasons sentences that come before the message
   */
  public Stop(String message, List<String> reasons) {
    super(message);
    this.reasons = reasons;
  }

  public List<String> reasons() {
    return reasons;
  }

  /** For what any step can throw. Anything else is a bug, and is thrown on. */
  public static Stop of(Exception problem) {
    return switch (problem) {
      case Stop stop -> stop;
      case ClusterFailure failure -> new Stop(failure.getMessage());
      case UncheckedIOException unchecked -> of(unchecked.getCause());
      case BadInput input -> new Stop(input.getMessage());
      case FileSystemException file ->
          new Stop(
              (file instanceof NoSuchFileException ? "" : file.getFile() + ": ")
                  + OutputFile.reason(file)
                  + ". Run this again when the cause is gone.");
      case IOException other ->
          new Stop(OutputFile.reason(other) + ". Run this again when the cause is gone.");
      case KafkaException other -> new Stop(other + ". Run this again when the cause is gone.");
      case RuntimeException bug -> throw bug;
      default -> throw new IllegalStateException(problem);
    };
  }
}
