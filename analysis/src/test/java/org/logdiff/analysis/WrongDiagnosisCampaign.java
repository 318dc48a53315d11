package org.logdiff.analysis;

import java.io.IOException;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.transaction.model.MisjudgedTransactions;
import org.logdiff.analysis.misdiagnosis.Fates;
import org.logdiff.analysis.model.RamDirectory;

/**
 * Tries the law of {@link WrongDiagnosisLawTest} on many histories.
 *
 * <pre>tools/campaign WrongDiagnosisCampaign transactions|replicas FIRST_SEED COUNT</pre>
 */
final class WrongDiagnosisCampaign {
  private WrongDiagnosisCampaign() {}

  public static void main(String[] arguments) {
    long first = Long.parseLong(arguments[1]);
    Fates fates = of(arguments[0], LongStream.range(first, first + Long.parseLong(arguments[2])));
    fates.losses().forEach(System.out::println);
    System.out.println(fates);
    System.exit(fates.losses().isEmpty() ? 0 : 1);
  }

  static Fates of(String model, LongStream seeds) {
    Fates fates = new Fates();
    for (long seed : seeds.toArray()) {
      try (RamDirectory work = new RamDirectory()) {
        switch (model) {
          case "transactions" -> MisjudgedTransactions.judge(seed, work.path(), fates);
          case "replicas" -> MisjudgedReplicas.judge(seed, work.path(), fates);
          default -> throw new IllegalArgumentException("there is no model " + model);
        }
      } catch (IOException | RuntimeException e) {
        fates
            .losses()
            .add(
                "seed "
                    + seed
                    + " has thrown "
                    + e
                    + " at "
                    + Stream.of(e.getStackTrace()).limit(4).toList());
      }
    }
    return fates;
  }
}
