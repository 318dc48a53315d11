package org.logdiff.benchmark;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.logdiff.samples.generate.GenerateReplicas;

/** Generates replicas and measures programs on them: see {@code tools/benchmark --help}. */
public final class Benchmark {
  private final BenchmarkOptions options;
  private final Programs programs;
  private final Summary summary = new Summary();

  private Benchmark(BenchmarkOptions options) {
    this.options = options;
    programs =
        new Programs(
            options.root(),
            System.getProperty("java.class.path"),
            options.logdiffOptions(),
            options.beside());
  }

  /** Prints tables in Markdown. Exits with 2 if the arguments are wrong. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    BenchmarkOptions options;
    try {
      options = BenchmarkOptions.of(arguments);
    } catch (IllegalArgumentException e) {
      System.err.println("benchmark: " + e.getMessage());
      System.exit(2);
      return;
    }
    new Benchmark(options).run();
  }

  private void run() throws IOException, InterruptedException {
    System.out.println(Machine.words());
    System.out.println("\n## Start\n\n" + Machine.load() + "\n");
    System.out.println(
        table(programs.starting(options.root().resolve("samples/captured/lost-tombstone"))));
    for (Workload workload : options.workloads()) {
      measure(workload);
    }
    System.out.println("## Summary\n\n" + Machine.load() + "\n\n" + summary);
  }

  private void measure(Workload workload) throws IOException, InterruptedException {
    Replicas replicas = new Replicas(options.directory().resolve(workload.toString()));
    if (!Files.exists(replicas.directory())) {
      List<String> words = new ArrayList<>(List.of(replicas.directory().toString()));
      words.addAll(workload.options(options.scaleOf(workload)));
      GenerateReplicas.generate(GenerateReplicas.options(words.toArray(String[]::new)));
    }
    Optional<Replicas> cold = options.isCold() ? Optional.of(replicas) : Optional.empty();
    if (cold.isEmpty()) {
      readOnce(replicas.logs());
    }
    System.out.printf(
        Locale.ROOT,
        "## %s%n%n%s. `%s`: %.2f GiB in all, with a %s page cache. %s%n%n",
        workload,
        workload.words(),
        String.join(" ", workload.options(options.scaleOf(workload))),
        replicas.bytes() / (double) (1 << 30),
        options.isCold() ? "cold" : "warm",
        Machine.load());
    List<Program> some = new ArrayList<>(programs.on(replicas));
    if (workload.isBusy()) {
      some.addAll(programs.onOnePartition(replicas));
    }
    if (workload.hasOutage()) {
      some.addAll(programs.afterOutage(replicas));
    }
    Map<String, List<Measurement>> results = measure(some, cold);
    System.out.println(table(some, results));
    summary.add(workload, replicas.bytes(), Replicas.bytes(replicas.logs(2)), results);
    Path log = replicas.largestLog(2);
    System.out.println("A segment, shown record by record:\n");
    List<Program> showing = programs.showing(log);
    Map<String, List<Measurement>> shown = measure(showing, cold);
    System.out.println(table(showing, shown));
    summary.addShown(workload, Files.size(log), shown);
    System.out.println("A partition, listed and searched:\n");
    List<Program> listing = programs.listing(replicas);
    Map<String, List<Measurement>> listed = measure(listing, cold);
    System.out.println(table(listing, listed));
    summary.addListed(workload, listed);
    if (!options.keeps()) {
      replicas.delete();
    }
  }

  /** All programs once, then all again: what disturbs one run should disturb all programs. */
  private Map<String, List<Measurement>> measure(List<Program> some, Optional<Replicas> cold)
      throws IOException, InterruptedException {
    Map<String, List<Measurement>> results = new HashMap<>();
    for (int run = 0; run < options.runs(); run++) {
      for (Program program : some) {
        if (run < program.runs() && options.wants(program)) {
          if (cold.isPresent()) {
            cold.get().evict();
          }
          results.computeIfAbsent(program.name(), p -> new ArrayList<>()).add(program.run());
        }
      }
    }
    return results;
  }

  private Table table(List<Program> some) throws IOException, InterruptedException {
    return table(some, measure(some, Optional.empty()));
  }

  private static Table table(List<Program> some, Map<String, List<Measurement>> results) {
    Table table = new Table();
    for (Program program : some) {
      if (results.containsKey(program.name())) {
        table.add(program.name(), results.get(program.name()));
      }
    }
    return table;
  }

  /** So that the page cache holds what it can of them for all programs alike. */
  private static void readOnce(List<Path> files) throws IOException {
    byte[] block = new byte[1 << 20];
    for (Path file : files) {
      try (InputStream in = Files.newInputStream(file)) {
        while (in.read(block) >= 0) {
          // Nothing is wanted of the bytes.
          continue;
        }
      }
    }
  }
}
