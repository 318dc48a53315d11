package org.logdiff.cli.output.monitoring;

import java.io.IOException;
import java.nio.file.Path;
import org.logdiff.analysis.report.ComparisonReport;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * What {@code watch} must know of a comparison in another process, and cannot read in the state
 * file.
 *
 * @param failures how many things were asked for and could not be done
 * @param fetchedBytes with the coordinators' topics and the second reads
 */
public record ComparisonOutcome(long failures, long replicasNotCompared, long fetchedBytes) {
  /** The comparison's option that names the file. It is no part of the public interface. */
  public static final String OPTION = "--outcome-for-watch";

  public static ComparisonOutcome of(ComparisonReport report, long fetchedBytes) {
    return new ComparisonOutcome(
        report.failures().size(), report.replicasNotCompared(), fetchedBytes);
  }

  public static ComparisonOutcome read(Path file) throws IOException {
    try {
      return JsonMapper.shared().readValue(file, ComparisonOutcome.class);
    } catch (JacksonException e) {
      throw new IOException(e.getOriginalMessage(), e);
    }
  }

  public void write(Appendable out) throws IOException {
    out.append(JsonMapper.shared().writeValueAsString(this));
  }
}
