package org.logdiff.analysis.diagnosis.check.start;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.diagnosis.cleaner.CleanerProfile;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.ReplicaConfig;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.disk.EvidenceView;

/**
 * What a broker does with a partition directory that is not in a log dir yet, both after a clean
 * shutdown and when it recovers every segment.
 *
 * @param hazards of either start
 * @param expired what retention deletes at its first check
 * @param retentionAssumes the settings for that which are not known, in words
 */
public record ReplacementStart(
    List<Hazard> hazards,
    long logEndOffset,
    Optional<OffsetRange> expired,
    Optional<String> retentionAssumes) {

  /**
   * @throws IOException if the medium fails
   */
  public static ReplacementStart of(
      EvidenceView view, Path directory, long logStartOffset, ReplicaConfig config, long atMs)
      throws IOException {
    List<Hazard> hazards = new ArrayList<>();
    try {
      load(view, directory, false, logStartOffset, config, hazards);
      LogLoading log = load(view, directory, true, logStartOffset, config, hazards);
      Retention retention = new Retention(log, config, atMs);
      hazards.addAll(retention.hazards());
      int expired = retention.expired();
      long keptFrom =
          expired < log.kept().size() ? log.kept().get(expired).baseOffset : log.logEndOffset();
      return new ReplacementStart(
          hazards,
          log.logEndOffset(),
          keptFrom > log.logStartOffset()
              ? Optional.of(new OffsetRange(log.logStartOffset(), keptFrom - 1))
              : Optional.empty(),
          retention.assumed());
    } catch (LoadFailure e) {
      hazards.add(e.hazard());
      return new ReplacementStart(hazards, -1, Optional.empty(), Optional.empty());
    }
  }

  private static LogLoading load(
      EvidenceView view,
      Path directory,
      boolean wasClean,
      long logStartOffset,
      ReplicaConfig config,
      List<Hazard> hazards)
      throws IOException, LoadFailure {
    return new LogLoading(
        view,
        directory,
        view.list(directory),
        new LogLoading.Given(
            wasClean,
            0,
            logStartOffset,
            config.longValue(ConfigKey.INDEX_INTERVAL_BYTES),
            false,
            CleanerProfile.V4_4),
        hazards);
  }
}
