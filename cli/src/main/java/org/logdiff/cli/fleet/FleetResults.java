package org.logdiff.cli.fleet;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.logdiff.analysis.report.NotExamined;
import tools.jackson.core.JacksonException;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/** Keeps the plan and each bundle's result, and joins them to a file of rows for each cluster. */
public final class FleetResults {
  public static final String SUMMARY = "summary.txt";
  private static final String PLAN = "work/plan.json";
  private static final ObjectMapper JSON =
      JsonMapper.builderWithJackson2Defaults().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();

  private final ResultFiles files;

  public FleetResults(ResultFiles files) {
    this.files = files;
  }

  /** Hadoop takes no colon in a name, and Spark passes over one that begins with an underscore. */
  public static String rowsOf(String cluster) {
    return "clusters/"
        + cluster.replace("%", "%25").replace(":", "%3A").replaceFirst("^_", "%5F")
        + ".jsonl";
  }

  /** Stores a plan, and removes the results of an earlier one that no longer hold. */
  public void begin(FleetPlan plan) throws IOException {
    Set<Bundle> planned = Set.copyOf(plan.bundles());
    for (Bundle earlier : read(PLAN, FleetPlan.class).map(FleetPlan::bundles).orElse(List.of())) {
      if (!planned.contains(earlier)) {
        files.delete(SUMMARY);
        files.delete(rowsOf(earlier.cluster()));
        files.delete(nameOf(earlier));
      }
    }
    files.write(PLAN, JSON.writeValueAsBytes(plan));
  }

  /** Those without a result, or with a failure in it. */
  public List<Bundle> notDone(List<Bundle> bundles) throws IOException {
    List<Bundle> left = new ArrayList<>();
    for (Bundle bundle : bundles) {
      if (read(nameOf(bundle), BundleResult.class)
          .filter(result -> result.firstFailure().isEmpty())
          .isEmpty()) {
        left.add(bundle);
      }
    }
    return left;
  }

  /** A second result of a bundle takes the place of the first, so no row is there twice. */
  public void store(Bundle bundle, BundleResult result) throws IOException {
    files.write(nameOf(bundle), JSON.writeValueAsBytes(result));
  }

  /**
   * Writes the rows of each cluster of the plan. A partition without a result gets a row that says
   * so.
   */
  public FleetSummary merge() throws IOException {
    FleetPlan plan =
        read(PLAN, FleetPlan.class)
            .orElseThrow(() ->
                new IOException(
                    "--out has no " + PLAN + "; run the shards first, all with this --out"));
    FleetSummary summary = new FleetSummary(plan.ignored());
    for (List<Bundle> bundles : FleetPlan.byCluster(plan.bundles())) {
      merge(bundles, summary);
    }
    return summary;
  }

  private void merge(List<Bundle> bundles, FleetSummary summary) throws IOException {
    List<FleetRow> rows = new ArrayList<>();
    Set<NotExamined> notes = new TreeSet<>(Comparator.comparing(NotExamined::toString));
    Set<String> failures = new TreeSet<>();
    for (Bundle bundle : bundles) {
      BundleResult result =
          read(nameOf(bundle), BundleResult.class)
              .orElseGet(() ->
                  BundleResult.failed(
                      bundle,
                      "its shard has not finished, or saw other files or options; run the shards again"));
      rows.addAll(result.rows());
      notes.addAll(result.notes());
      failures.addAll(result.failures());
    }
    rows.sort(Comparator.comparing(FleetRow::partition));
    FleetRow whole =
        FleetRow.without(bundles.get(0).cluster(), null, List.copyOf(notes), List.copyOf(failures));
    summary.add(whole, rows);
    if (!whole.verdict().equals(FleetRow.NOT_COMPARED)) {
      rows.add(0, whole);
    }
    ByteArrayOutputStream lines = new ByteArrayOutputStream();
    for (FleetRow row : rows) {
      lines.writeBytes(JSON.writeValueAsBytes(row));
      lines.write('\n');
    }
    files.write(rowsOf(whole.cluster()), lines.toByteArray());
  }

  private static String nameOf(Bundle bundle) {
    return "work/" + bundle.id() + ".json";
  }

  private <T> Optional<T> read(String name, Class<T> type) throws IOException {
    Optional<byte[]> json = files.read(name);
    try {
      return json.isEmpty()
          ? Optional.empty()
          : Optional.ofNullable(JSON.readValue(json.get(), type));
    } catch (JacksonException e) {
      return Optional.empty(); // torn by a crash: the work is done again
    }
  }
}
