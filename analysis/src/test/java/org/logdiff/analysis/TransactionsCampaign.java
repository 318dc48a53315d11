package org.logdiff.analysis;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.transaction.model.TransactionLife;
import org.logdiff.analysis.diagnosis.transaction.model.TransactionLife.Count;

/**
 * Judges the answers about open transactions on many random histories.
 *
 * <pre>
 * tools/campaign TransactionsCampaign FIRST_SEED COUNT
 * tools/campaign TransactionsCampaign lay DIR SEED...   writes the files and the events of histories
 * </pre>
 */
public final class TransactionsCampaign {
  private TransactionsCampaign() {}

  public static void main(String[] arguments) throws IOException {
    if (arguments[0].equals("lay")) {
      for (String seed : List.of(arguments).subList(2, arguments.length)) {
        Path work = Path.of(arguments[1], seed);
        String story = TransactionLife.of(Long.parseLong(seed), work).story();
        Files.writeString(Files.createDirectories(work).resolve("story.txt"), story);
      }
      return;
    }
    long first = Long.parseLong(arguments[0]);
    Map<Count, Integer> totals = new TreeMap<>();
    boolean isAnyWrong = false;
    for (long seed = first; seed < first + Long.parseLong(arguments[1]); seed++) {
      Path work = Files.createTempDirectory("transactions");
      TransactionLife life = TransactionLife.of(seed, work);
      life.counts().forEach((count, times) -> totals.merge(count, times, Integer::sum));
      if (!life.wrongs().isEmpty()) {
        System.out.println("seed " + seed + ": " + life.wrongs());
        isAnyWrong = true;
      }
      try (Stream<Path> files = Files.walk(work)) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      }
    }
    for (Count count : Count.values()) {
      System.out.println(count + " " + totals.getOrDefault(count, 0));
    }
    System.exit(isAnyWrong ? 1 : 0);
  }
}
