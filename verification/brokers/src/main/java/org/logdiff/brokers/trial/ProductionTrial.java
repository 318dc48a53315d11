package org.logdiff.brokers.trial;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.logdiff.brokers.server.ClassArchives;

/**
 * Breaks a cluster by each {@link ProductionHistory}, and repairs it. The directory keeps a stopped
 * copy of each broken cluster, so a second run in that directory repeats only the repairs.
 *
 * <pre>ProductionTrial DIRECTORY [HISTORY...]</pre>
 */
public final class ProductionTrial {
  private static final List<ProductionHistory> HISTORIES =
      List.of(new MarkersHistory(), new TwoOutagesHistory(), new TwoCausesHistory());

  private ProductionTrial() {}

  /** Throws at the first thing that is not as it should be. */
  public static void main(String[] arguments) throws Exception {
    Path work = Files.createDirectories(Path.of(arguments[0])).toAbsolutePath();
    ClassArchives archives = new ClassArchives(work.resolve("classes"));
    List<ProductionHistory> chosen =
        Stream.of(arguments).skip(1).map(ProductionTrial::named).toList();
    for (ProductionHistory history : chosen.isEmpty() ? HISTORIES : chosen) {
      Path kept = work.resolve(history.name() + "-broken");
      Path directory = work.resolve(history.name());
      if (!ProductionCluster.isKeptIn(kept)) {
        try (ProductionCluster production = new ProductionCluster(directory, history, archives)) {
          production.create();
          production.live(3);
          history.play(production);
          production.restartOneByOne();
          production.live(2);
          production.keepIn(kept);
        }
      }
      try (ProductionCluster production = new ProductionCluster(directory, history, archives)) {
        production.resume(kept);
        // One history has no competing values, so that a list of keys can decide all.
        Owner owner = new Owner(production.shop, directory, history instanceof TwoOutagesHistory);
        new ProductionRepair(production, directory, owner).run();
        System.out.println("PASSED: " + history.name());
      }
    }
  }

  private static ProductionHistory named(String name) {
    return HISTORIES.stream()
        .filter(history -> history.name().equals(name))
        .findAny()
        .orElseThrow(() -> new IllegalArgumentException("There is no history " + name + "."));
  }
}
