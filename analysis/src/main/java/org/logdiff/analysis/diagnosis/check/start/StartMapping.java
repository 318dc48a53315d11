package org.logdiff.analysis.diagnosis.check.start;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;
import static org.logdiff.analysis.evidence.replica.slim.Stored.each;
import static org.logdiff.analysis.evidence.replica.slim.Stored.eachValue;
import static org.logdiff.analysis.evidence.replica.slim.Stored.ifAny;
import static org.logdiff.analysis.evidence.replica.slim.Stored.orEmpty;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.diagnosis.assess.Invariant;
import org.logdiff.analysis.diagnosis.check.account.Balance;
import org.logdiff.analysis.diagnosis.check.account.Entry;
import org.logdiff.analysis.diagnosis.check.account.Location;
import org.logdiff.analysis.diagnosis.check.account.Reason;
import org.logdiff.analysis.evidence.replica.slim.Stored;

/** Maps a simulated start to its form in a slim copy, and back. */
public final class StartMapping {
  private StartMapping() {}

  public static Stored.Start stored(QuotedStart start) {
    return new Stored.Start(
        each(start.hazards(), StartMapping::stored),
        eachValue(start.logs(), StartMapping::stored),
        eachValue(start.accounts(), StartMapping::stored));
  }

  public static QuotedStart restored(Stored.Start start) {
    Map<String, LoadedLog> logs = eachValue(start.logs(), StartMapping::restored);
    Map<String, AccountedLog> accounts = new TreeMap<>();
    if (start.accounts() != null) {
      start.accounts().forEach((name, each) -> accounts.put(name, restored(each, logs.get(name))));
    }
    return new QuotedStart(each(start.hazards(), StartMapping::restored), logs, accounts);
  }

  public static Stored.Hazard stored(Hazard hazard) {
    return new Stored.Hazard(
        hazard.cause().name(),
        hazard.path(),
        hazard.offsets(),
        hazard.seen(),
        hazard.details(),
        ifAny(hazard.restore(), it -> new Stored.Restore(it.from(), it.to(), it.identities())),
        hazard.directories(),
        hazard.topicId(),
        ifAny(hazard.invariant(), Invariant::name));
  }

  public static Hazard restored(Stored.Hazard hazard) {
    List<String> details = orEmpty(hazard.details());
    // Older slim copies have the names of the directories only at the beginning of the details.
    List<String> directories =
        hazard.directories() != null
            ? hazard.directories()
            : details.stream()
                .filter(line -> line.contains(":"))
                .map(line -> line.substring(0, line.indexOf(':')))
                .toList();
    return new Hazard(
        Hazard.Cause.valueOf(hazard.cause()),
        requireNonNull(hazard.path()),
        hazard.offsets(),
        requireNonNull(hazard.seen()),
        details,
        ifAny(hazard.restore(), it -> new Hazard.Restore(it.from(), it.to(), it.identities())),
        directories,
        hazard.topicId(),
        ifAny(hazard.invariant(), Invariant::valueOf));
  }

  private static Stored.LoadedLog stored(LoadedLog log) {
    return new Stored.LoadedLog(
        log.partition(),
        log.directory(),
        log.use().name(),
        log.logStartOffset(),
        log.logEndOffset(),
        each(log.segments(), StartMapping::stored),
        each(log.hazards(), StartMapping::stored),
        log.retentionAssumes(),
        ifAny(log.raft(), StartMapping::stored));
  }

  private static LoadedLog restored(Stored.LoadedLog log) {
    requireNonNull(log.partition().topic());
    return new LoadedLog(
        log.partition(),
        requireNonNull(log.directory()),
        LoadedLog.Use.valueOf(log.use()),
        log.logStartOffset(),
        log.logEndOffset(),
        each(log.segments(), StartMapping::restored),
        each(log.hazards(), StartMapping::restored),
        log.retentionAssumes(),
        ifAny(log.raft(), StartMapping::restored));
  }

  private static Stored.LoadedSegment stored(LoadedLog.LoadedSegment it) {
    return new Stored.LoadedSegment(
        it.baseOffset(),
        it.fate().name(),
        it.keptBytes(),
        it.isRecovered(),
        it.recoveredBatches(),
        it.isExpired());
  }

  private static LoadedLog.LoadedSegment restored(Stored.LoadedSegment it) {
    return new LoadedLog.LoadedSegment(
        it.baseOffset(),
        LoadedLog.Fate.valueOf(it.fate()),
        it.keptBytes(),
        it.isRecovered(),
        it.recoveredBatches(),
        it.isExpired());
  }

  private static Stored.RaftLog stored(RaftLog log) {
    return new Stored.RaftLog(
        log.startOffset(),
        log.endOffset(),
        log.lastEpoch(),
        log.snapshotOffset(),
        log.lastChangeOffset(),
        ifAny(log.first(), it -> new Stored.Mark(it.offset(), it.epoch(), it.timestampMs())),
        log.lastWrittenMs(),
        log.epochStarts(),
        log.voters(),
        log.metadataVersion(),
        log.firstMetadataVersion(),
        log.highestMetadataVersion(),
        log.features(),
        log.registeredFeatures(),
        log.storedEpoch());
  }

  private static RaftLog restored(Stored.RaftLog log) {
    return new RaftLog(
        log.startOffset(),
        log.endOffset(),
        log.lastEpoch(),
        log.snapshotOffset(),
        log.lastChangeOffset(),
        ifAny(log.first(), it -> new RaftLog.Mark(it.offset(), it.epoch(), it.timestampMs())),
        log.lastWrittenMs(),
        log.epochStarts(),
        log.voters(),
        log.metadataVersion(),
        log.firstMetadataVersion(),
        log.highestMetadataVersion(),
        requireNonNullElse(log.features(), Map.of()),
        requireNonNullElse(log.registeredFeatures(), Map.of()),
        log.storedEpoch());
  }

  private static Stored.AccountedLog stored(AccountedLog log) {
    Balance balance = log.balance().orElseThrow();
    return new Stored.AccountedLog(
        each(balance.dropouts(), entry -> stored(entry, balance)),
        balance.absent().stream()
            .filter(entry -> entry.status() == Reason.Status.UNVERIFIED)
            .map(entry -> stored(entry, balance))
            .toList(),
        each(log.hazards(), StartMapping::stored),
        log.servedFromOffset());
  }

  /** The broker has checked the claim when the slim copy was made, so none is restored. */
  private static AccountedLog restored(Stored.AccountedLog account, LoadedLog log) {
    List<Entry> absent =
        Stream.concat(
                account.dropouts().stream().map(StartMapping::restored),
                orEmpty(account.gaps()).stream()
                    .map(gap -> restored(gap).judged(Reason.Status.UNVERIFIED)))
            .toList();
    return new AccountedLog(
        Optional.of(
            new Balance(log.partition(), log.directory(), Optional.empty(), List.of(), absent)),
        each(account.hazards(), StartMapping::restored),
        account.servedFromOffset());
  }

  private static Stored.Entry stored(Entry entry, Balance balance) {
    return new Stored.Entry(
        balance.partition(),
        entry.directory(),
        entry.offsets(),
        entry.location().name(),
        entry.isIntended(),
        entry.why(),
        entry.reason().name());
  }

  private static Entry restored(Stored.Entry stored) {
    String why = stored.why();
    if (why.isEmpty() && stored.isIntended()) {
      throw new IllegalArgumentException(
          "no evidence that " + stored.offsets() + " were discarded");
    }
    Entry entry =
        new Entry(
            requireNonNull(stored.offsets()),
            Location.valueOf(stored.location()),
            requireNonNull(stored.directory()),
            Reason.UNEXPLAINED,
            why);
    return (stored.reason() == null || why.isEmpty()
            ? entry
            : entry.because(Reason.valueOf(stored.reason()), why))
        .judged(stored.isIntended() ? Reason.Status.DISCARDED : Reason.Status.IN_DOUBT);
  }
}
