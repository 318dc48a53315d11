package org.logdiff.cli.fleet;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.report.Verdict;

/** A fleet for somebody who reads one screen: which brokers, since when, what first. */
public final class FleetSummary {
  private static final String WITH_KNOWN = "with known findings";

  private final Map<String, Long> verdicts = new TreeMap<>();
  private final Map<String, Long> findings = new TreeMap<>();
  private final List<Urgent> urgent = new ArrayList<>();
  private final Map<String, Broker> brokers = new TreeMap<>();
  private final Map<String, List<String>> failures = new LinkedHashMap<>();
  private final Map<String, List<String>> notes = new LinkedHashMap<>();
  private final List<ClusterResult> clusters = new ArrayList<>();
  private boolean isOpen;

  /**
   * One cluster.
   *
   * @param isOpen whether something in it failed or stayed undetermined
   * @param findings how many there are of each id
   * @param errors the first error of each partition that has one
   */
  public record ClusterResult(
      String name, boolean isOpen, Map<String, Long> findings, List<String> errors) {
    static ClusterResult of(FleetRow cluster, List<FleetRow> partitions) {
      return new ClusterResult(
          cluster.cluster(),
          Stream.concat(Stream.of(cluster), partitions.stream())
              .anyMatch(
                  row -> row.verdict().equals(FleetRow.UNDETERMINED) || !row.failures().isEmpty()),
          partitions.stream()
              .flatMap(row -> row.findings().stream())
              .collect(
                  Collectors.groupingBy(
                      FleetRow.RowFinding::id, Collectors.summingLong(FleetRow.RowFinding::count))),
          partitions.stream()
              .filter(row -> !row.errors().isEmpty())
              .map(ClusterResult::line)
              .toList());
    }

    private static String line(FleetRow row) {
      return "%s: %s (fingerprint %s)"
          .formatted(
              row.partition(),
              row.errors().get(0).summary(),
              row.errors().stream()
                  .map(each -> each.loss() == null ? each.fingerprint() : each.loss().fingerprint())
                  .collect(Collectors.joining(", ")));
    }

    public boolean hasErrors() {
      return !errors.isEmpty();
    }
  }

  /** A partition with errors. */
  public record Urgent(String name, int gravity, int errors, String consequence, String now) {}

  /**
   * A broker that errors name.
   *
   * @param sinceMs when the first of them came about; {@link Long#MAX_VALUE} if nothing tells
   */
  public record Broker(
      String name, long errors, long probableErrors, int partitions, long sinceMs) {
    Broker plus(Broker more) {
      return new Broker(
          name,
          errors + more.errors,
          probableErrors + more.probableErrors,
          partitions + more.partitions,
          Math.min(sinceMs, more.sinceMs));
    }
  }

  FleetSummary(List<String> ignored) {
    ignored.forEach(
        name -> list(notes, List.of("neither a cluster's folder nor an archive"), name));
  }

  void add(FleetRow cluster, List<FleetRow> partitions) {
    clusters.add(ClusterResult.of(cluster, partitions));
    remarks(cluster);
    for (FleetRow row : partitions) {
      remarks(row);
      verdicts.merge(
          row.verdict().equals("consistent") && row.findingsKnown() > 0
              ? WITH_KNOWN
              : row.verdict(),
          1L,
          Long::sum);
      row.findings()
          .forEach(finding -> findings.merge(finding.id(), (long) finding.count(), Long::sum));
      List<FleetRow.RowFinding> errors = row.errors();
      if (!errors.isEmpty()) {
        urgent.add(
            new Urgent(
                row.name(),
                Objects.requireNonNullElse(row.gravity(), Integer.MAX_VALUE),
                errors.stream().mapToInt(FleetRow.RowFinding::count).sum(),
                Objects.requireNonNullElse(row.consequence(), errors.get(0).summary() + "."),
                row.now()));
      }
      errors.stream()
          .filter(error -> error.replica() != null)
          .collect(Collectors.groupingBy(error -> brokerOf(row, error)))
          .forEach((name, own) ->
              brokers.merge(
                  name,
                  new Broker(
                      name,
                      own.stream().mapToLong(FleetRow.RowFinding::count).sum(),
                      own.stream()
                          .filter(FleetRow.RowFinding::isProbable)
                          .mapToLong(FleetRow.RowFinding::count)
                          .sum(),
                      1,
                      own.stream()
                          .map(FleetRow.RowFinding::sinceMs)
                          .filter(Objects::nonNull)
                          .reduce(Long.MAX_VALUE, Math::min)),
                  Broker::plus));
    }
  }

  /** As in "broker 2 (orders/kafka2)". The folder distinguishes the brokers of several clusters. */
  private static String brokerOf(FleetRow row, FleetRow.RowFinding error) {
    String folder = row.cluster() + "/" + error.replica();
    return error.broker() == null ? folder : error.broker() + " (" + folder + ")";
  }

  private void remarks(FleetRow row) {
    isOpen |= row.verdict().equals(FleetRow.UNDETERMINED);
    list(failures, row.failures(), row.name());
    list(notes, row.notExamined(), row.name());
  }

  private static void list(Map<String, List<String>> namesByLine, List<String> lines, String name) {
    lines.forEach(line -> namesByLine.computeIfAbsent(line, key -> new ArrayList<>()).add(name));
  }

  /** Something that went wrong with the run as a whole. */
  void fail(String what, String why) {
    list(failures, List.of(why), what);
  }

  /** Whether a partition counts as consistent only because its findings are known. */
  public boolean restsOnKnownFindings() {
    return verdicts.containsKey(WITH_KNOWN);
  }

  public int clusters() {
    return clusters.size();
  }

  public List<ClusterResult> clusterResults() {
    return clusters;
  }

  /** How many partitions have each verdict. */
  public Map<String, Long> verdicts() {
    return verdicts;
  }

  /** How many there are of each id. */
  public Map<String, Long> findings() {
    return findings;
  }

  public List<Urgent> gravestFirst() {
    return urgent.stream()
        .sorted(
            Comparator.comparingInt(Urgent::gravity)
                .thenComparingInt(each -> -each.errors)
                .thenComparing(Urgent::name))
        .toList();
  }

  /** The one with most errors first. */
  public List<Broker> brokers() {
    return brokers.values().stream()
        .sorted(Comparator.comparingLong(broker -> -broker.errors))
        .toList();
  }

  /** Each failure with the clusters and partitions that have it. */
  public Map<String, List<String>> failures() {
    return verdicts.isEmpty() && failures.isEmpty()
        ? Map.of("no partition matches --partition and --topic", List.of("all clusters"))
        : failures;
  }

  /** Likewise, of what was not examined or not as it was given. */
  public Map<String, List<String>> notes() {
    return notes;
  }

  public Verdict verdict() {
    if (verdicts.containsKey("inconsistent")) {
      return Verdict.INCONSISTENT;
    }
    return isOpen || !failures().isEmpty() ? Verdict.UNDETERMINED : Verdict.CONSISTENT;
  }
}
