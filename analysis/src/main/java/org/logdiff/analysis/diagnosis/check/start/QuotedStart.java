package org.logdiff.analysis.diagnosis.check.start;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.diagnosis.check.account.BrokerAccount;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.analysis.evidence.replica.slim.SlimCopies;
import org.logdiff.analysis.evidence.replica.slim.SlimCopy;
import org.logdiff.analysis.evidence.replica.slim.Stored;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.PartitionDirectoryName;

/**
 * The start that {@code collect} has replayed on the broker, as a slim copy carries it.
 *
 * @param hazards of the log dir itself
 * @param logs by the name of the directory; one that a running broker has changed meanwhile may be
 *     missing
 * @param accounts likewise, of the directories from which records drop out
 */
public record QuotedStart(
    List<Hazard> hazards, Map<String, LoadedLog> logs, Map<String, AccountedLog> accounts) {
  /** Replays it for some partitions and the metadata log. */
  public static QuotedStart of(
      LogDirectory listing,
      PartitionSelection selection,
      BrokerAccount account,
      ClusterMetadataLog metadata,
      GivenConfig given,
      long atMs)
      throws IOException {
    LogDirStart logDir = new LogDirStart(listing, metadata);
    Map<String, LoadedLog> logs = new TreeMap<>();
    for (PartitionDirectoryName name : listing.partitions()) {
      if (selection.takes(name.partition())
          || name.partition().topic().equals(PartitionStart.METADATA_TOPIC)) {
        PartitionStart.unlessChanged(
                listing.view(),
                listing.path().resolve(name.name()),
                () -> logDir.load(name, logDir.wasClean(), given, atMs))
            .ifPresent(log -> logs.put(name.name(), log));
      }
    }
    Map<String, AccountedLog> accounts = new TreeMap<>();
    for (Map.Entry<String, LoadedLog> log : logs.entrySet()) {
      try {
        AccountedLog accounted = logDir.account(log.getValue(), account, List.of(), atMs);
        if (accounted.balance().isPresent()
            && !(accounted.balance().get().absent().isEmpty() && accounted.hazards().isEmpty())) {
          accounts.put(log.getKey(), accounted);
        }
      } catch (NoSuchFileException e) {
        continue; // a running broker has just deleted it
      }
    }

    return new QuotedStart(logDir.hazards(account), logs, accounts);
  }

  /** Empty if it is no slim copy. */
  static Optional<QuotedStart> in(EvidenceView view, Path logDir) throws IOException {
    Optional<SlimCopy> copy = SlimCopies.of(view).holding(logDir);
    return copy.isEmpty()
        ? Optional.empty()
        : Optional.of(
            copy.get()
                .quoted(
                    SlimCopy.START,
                    Stored.Start.class,
                    StartMapping::restored,
                    QuotedStart.class,
                    logDir));
  }
}
