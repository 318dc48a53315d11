package org.logdiff.cli.compare.json;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.advice.plan.words.Remedies;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.cli.output.json.FindingJson;
import org.logdiff.cli.output.json.JsonDocument;
import org.logdiff.cli.output.key.KeyDisclosure;

/** Estimates the size of the evidence file from the examples of each loss, before it is written. */
public final class JsonSize {
  private static final long VERY_LARGE_BYTES = 100L << 20;

  /** Fewer findings make no very large file, so none is written on trial. */
  private static final int FEWEST_FINDINGS = 2000;

  /** The blanks before a finding's lines in the document. */
  private static final int INDENTATION = 4;

  private JsonSize() {}

  /** What to tell the user; empty unless the file will be very large. */
  public static Optional<String> warning(
      Result<ComparisonReport> result, int mostKeys, KeyDisclosure keys) {
    long findings = listedFindings(result.report(), mostKeys);
    long bytes = findings < FEWEST_FINDINGS ? 0 : bytes(result, mostKeys, keys);
    return bytes < VERY_LARGE_BYTES
        ? Optional.empty()
        : Optional.of(
            "--json will write about %s, for %s. --incident FILE has one entry for each loss instead, and --max-keys N lists fewer keys."
                .formatted(Figures.bytes(bytes), Figures.count(findings, "finding")));
  }

  /** Of the findings, which are nearly all of a large file. */
  static long bytes(Result<ComparisonReport> result, int mostKeys, KeyDisclosure keys) {
    Remedies remedies = new Remedies(result);
    long bytes = 0;
    for (PartitionReport partition : result.report().partitions()) {
      Optional<Finding> usual =
          partition.findings().stream().max(Comparator.comparingInt(FurtherKeys::count));
      if (usual.isPresent()) {
        FindingJson example = FindingJson.of(usual.get(), remedies.of(usual.get()), keys);
        bytes += listedFindings(partition, mostKeys) * bytes(example);
      }
    }
    return bytes;
  }

  private static long bytes(FindingJson finding) {
    StringWriter text = new StringWriter();
    try {
      JsonDocument.write(finding, BrokerNames.STORED, text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return text.toString().lines().mapToLong(line -> INDENTATION + line.length() + 1).sum();
  }

  /** Exact unless a partition has more keys than are listed. */
  static long listedFindings(ComparisonReport report, int mostKeys) {
    return report.partitions().stream().mapToLong(each -> listedFindings(each, mostKeys)).sum();
  }

  private static long listedFindings(PartitionReport partition, int mostKeys) {
    List<Finding> ofKeys =
        partition.findings().stream().filter(each -> each.key() != null).toList();
    long count = FurtherKeys.count(ofKeys);
    long listed =
        count <= mostKeys
            ? count
            : Math.min(count, count * mostKeys / FurtherKeys.keys(ofKeys).size());
    return FurtherKeys.count(partition.findings()) - count + listed;
  }
}
