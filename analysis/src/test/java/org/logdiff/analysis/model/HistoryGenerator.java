package org.logdiff.analysis.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** Makes random histories; the same seed and options give the same history. */
public final class HistoryGenerator {

  private static final List<String> PRODUCERS = List.of("p1", "p2", "p3");
  private static final int MAX_RECORDS_PER_BATCH = 3;
  private static final String FILLER = "filler";
  private static final long DAY_MS = 86_400_000;

  private final HistoryOptions options;
  private final SplittableRandom random;
  private final Cluster cluster;
  private final List<Event> events = new ArrayList<>();
  private final int keys;
  private final int tombstonePercent;
  private final int endPercent;

  /** The producers that write in transactions; the others are idempotent. */
  private final List<String> transactional;

  /** Until then, no file shows the cleanup policy, so the model may ignore it. */
  private boolean hasStatedPolicy;

  /** Those that write now: under {@link Life#APPLICATIONS} they come and go. */
  private final List<String> producers = new ArrayList<>(PRODUCERS);

  private int producersSoFar = PRODUCERS.size();

  private HistoryGenerator(HistoryOptions options, long seed) {
    this.options = options;
    this.random = new SplittableRandom(seed);
    this.cluster = new Cluster(options.config(), options.replicas());
    this.keys = random.nextInt(1, 2 * options.keys() + 1);
    this.tombstonePercent = random.nextInt(10, 60);
    this.endPercent = random.nextInt(30, 80);
    this.transactional =
        new ArrayList<>(
            options.transactions()
                ? PRODUCERS.stream().filter(producer -> chance(75)).toList()
                : List.of());
  }

  /** A random history. */
  public static History generate(HistoryOptions options, long seed) {
    return new HistoryGenerator(options, seed).generate();
  }

  private History generate() {
    if (lives(Life.APPLICATIONS)) {
      happen(new Event.Run(chance(30) ? Brokers.V3 : Brokers.V4));
      if (chance(15)) {
        happen(new Event.HideCoordinatorLog());
      }
    }
    for (String producer : transactional) {
      if (chance(35)) {
        happen(new Event.Speak(producer, ProducerKind.PROTOCOL_1));
      }
    }
    if (lives(Life.HIDDEN_RETENTION) || (lives(Life.PROPERTIES_FILES) && chance(50))) {
      happen(new Event.UsePropertiesFiles());
    }
    if (lives(Life.OLD_TIMESTAMPS)) {
      happen(new Event.SetClocks(-400 * DAY_MS));
    }
    if (lives(Life.ORDINARY)) {
      liveForMonths();
      return new History(options.config(), options.replicas(), events);
    }
    int length = random.nextInt(options.maxOffsets() / 4, options.maxOffsets() + 1);
    if (lives(Life.LONG_OUTAGES)) {
      for (int outages = chance(35) ? 2 : 1; outages > 0; outages--) {
        goOnUntil(random.nextInt(length + 1));
        haveLongOutage();
      }
    }
    if (lives(Life.HIDDEN_RETENTION)) {
      if (chance(50)) {
        spreadMissedAbort();
      }
      stayAwayForDays();
    }
    goOnUntil(length);
    if (options.settled()) {
      settle();
    }
    if (lives(Life.INCOMPLETE_COPIES) && chance(20)) {
      loseSegment();
    }
    return new History(options.config(), options.replicas(), events);
  }

  private boolean lives(Life life) {
    return options.lives().contains(life);
  }

  private void goOnUntil(long logEndOffset) {
    while (cluster.leader().logEndOffset() < logEndOffset) {
      step();
    }
  }

  private void step() {
    if (lives(Life.APPLICATIONS) && chance(10)) {
      changeApplications();
      return;
    }
    if (lives(Life.LONG_OUTAGES) && chance(1)) {
      restartShortly();
      return;
    }
    if (lives(Life.CHANGING_SETTINGS) && chance(4)) {
      changeDeleteRetention();
      return;
    }
    if (lives(Life.RECOVERIES) && chance(3)) {
      passOpenTransaction();
      return;
    }
    if (lives(Life.MADE_ANEW) && chance(4)) {
      spreadWhatWasMissed();
      return;
    }
    if (lives(Life.UNCLEAN_ELECTIONS) && chance(4)) {
      electUncleanly();
      return;
    }
    if (lives(Life.SLOW_COPIES) && chance(3)) {
      copySlowly();
      return;
    }
    if (lives(Life.RETENTION) && chance(4)) {
      deleteOld();
    }
    if (lives(Life.CLOCKS_OFF) && chance(2)) {
      happen(new Event.SetClocks(chance(30) ? 0 : DAY_MS * random.nextLong(-5, 6)));
    }
    int dice = random.nextInt(100);
    if (dice < 50) {
      write();
    } else if (dice < 62) {
      clean();
    } else if (dice < 72) {
      roll();
    } else if (dice < 78) {
      happen(new Event.Wait(random.nextLong(2 * cluster.deleteRetentionMs())));
    } else if (dice < 90) {
      changeReplicas();
    } else if (dice < 97) {
      cleanThoroughly();
    } else {
      rareThing();
    }
  }

  private void write() {
    String producer = chance(30) ? "" : pick(producers);
    if (!transactional.contains(producer)) {
      append(producer);
    } else if (!cluster.inTransaction(producer)) {
      happen(new Event.Begin(producer));
      append(producer);
    } else if (chance(endPercent)) {
      end(producer);
    } else {
      append(producer);
    }
  }

  private void end(String producer) {
    int dice = random.nextInt(20);
    if (dice == 0) {
      happen(new Event.Fence(producer));
    } else {
      happen(new Event.End(producer, dice < 9 ? Outcome.ABORT : Outcome.COMMIT));
    }
    if (chance(3)) {
      happen(new Event.End(producer, Outcome.ABORT));
    }
  }

  private void append(String producer) {
    int count = chance(70) ? 1 : random.nextInt(2, MAX_RECORDS_PER_BATCH + 1);
    List<Write> writes = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      String key = "k" + random.nextInt(keys);
      String value = "v" + (cluster.leader().logEndOffset() + i);
      if (chance(2)) {
        key = null;
      }
      writes.add(new Write(key, chance(tombstonePercent) && key != null ? null : value));
    }
    Codec codec = chance(80) ? Codec.NONE : pick(List.of(Codec.values()));
    happen(new Event.Append(producer, writes, codec));
  }

  private void clean() {
    int nodeId = pick(cluster.inSync()).nodeId();
    boolean full = chance(15);
    if (chance(50)) {
      happen(new Event.Roll(nodeId));
    }
    pass(nodeId, full);
  }

  private void pass(int nodeId, boolean full) {
    if (options.lossPossible() || keepsWhatOthersNeed(nodeId, full)) {
      happen(full ? new Event.FullPass(nodeId) : new Event.Pass(nodeId));
    }
  }

  /**
   * What makes losses likely: enough rounds that tombstones and markers go, while some are away.
   */
  private void cleanThoroughly() {
    for (String producer : producers) {
      if (cluster.inTransaction(producer) && chance(80)) {
        end(producer);
      }
    }
    List<ModelReplica> cleaned = chance(80) ? cluster.inSync() : List.of(pick(cluster.inSync()));
    for (int rounds = random.nextInt(2, 6); rounds > 0; rounds--) {
      boolean full = chance(60);
      if (!full) {
        happen(new Event.Append("", List.of(new Write(FILLER, "v" + rounds)), Codec.NONE));
      }
      for (ModelReplica replica : cleaned) {
        happen(new Event.Roll(replica.nodeId()));
        pass(replica.nodeId(), full);
      }
      happen(new Event.Wait(cluster.deleteRetentionMs()));
    }
  }

  private boolean keepsWhatOthersNeed(int nodeId, boolean full) {
    Optional<CleaningResult> result = cluster.dryRun(nodeId, full);
    if (result.isEmpty()) {
      return true;
    }
    List<ModelBatch> after =
        result.get().segments().stream().flatMap(segment -> segment.batches.stream()).toList();
    return cluster.replicas().stream()
        .filter(replica -> !replica.isOnline())
        .allMatch(replica ->
            needed(cluster.replica(nodeId).batches(), replica.logEndOffset())
                .equals(needed(after, replica.logEndOffset())));
  }

  /** Offsets of the tombstones and full markers from an offset on. */
  private static List<Long> needed(List<ModelBatch> batches, long fromOffset) {
    List<Long> needed = new ArrayList<>();
    for (ModelBatch batch : batches) {
      if (batch.marker().isPresent() && batch.baseOffset() >= fromOffset) {
        needed.add(batch.baseOffset());
      }
      batch.records().stream()
          .filter(record -> record.isTombstone() && record.offset() >= fromOffset)
          .forEach(record -> needed.add(record.offset()));
    }
    return needed;
  }

  private void roll() {
    int nodeId = chance(40) ? Event.ALL : pick(cluster.inSync()).nodeId();
    happen(chance(20) ? new Event.Roll(nodeId) : new Event.RollWithNextAppend(nodeId));
  }

  private void changeReplicas() {
    List<ModelReplica> inSync = cluster.inSync();
    List<ModelReplica> absent =
        cluster.replicas().stream().filter(replica -> !replica.isOnline()).toList();
    if (lives(Life.MADE_ANEW) && chance(40)) {
      makeAnew(inSync);
    } else if (!options.outages() || (absent.isEmpty() && chance(30))) {
      happen(new Event.Elect(pick(inSync).nodeId()));
    } else if (!absent.isEmpty() && chance(50)) {
      happen(new Event.Return(pick(absent).nodeId(), pick(inSync).nodeId()));
    } else if (inSync.size() > 1) {
      leaveOrBeRebuilt(inSync);
    }
  }

  /**
   * What random steps seldom come to: one is away while cleaners remove what it needs, leads
   * afterwards, and others are made anew from it. Perhaps it is made anew itself later.
   */
  private void spreadWhatWasMissed() {
    List<ModelReplica> inSync = cluster.inSync();
    if (inSync.size() < 2) {
      return;
    }
    int late = pick(inSync).nodeId();
    happen(new Event.Leave(late, pick(List.of(Event.Absence.values()))));
    writeSome();
    cleanThoroughly();
    happen(new Event.Return(late, Event.ALL));
    happen(new Event.Elect(late));
    for (int copies = random.nextInt(1, options.replicas()); copies > 0; copies--) {
      makeAnew(cluster.inSync());
    }
  }

  /** One replica misses the ABORT of a tombstone, loses the key, and is copied by another. */
  private void spreadMissedAbort() {
    if (cluster.inSync().size() < 2 || transactional.isEmpty()) {
      return;
    }
    String producer = pick(transactional);
    happen(new Event.Append("", List.of(new Write("kept", "v")), Codec.NONE));
    if (!cluster.inTransaction(producer)) {
      happen(new Event.Begin(producer));
    }
    happen(new Event.Append(producer, List.of(Write.tombstone("kept")), Codec.NONE));
    int late = pick(cluster.inSync()).nodeId();
    happen(new Event.Leave(late, pick(List.of(Event.Absence.values()))));
    happen(new Event.End(producer, Outcome.ABORT));
    cleanThoroughly();
    happen(new Event.Return(late, Event.ALL));
    decide(producer);
    cleanThoroughly();
    happen(new Event.Elect(late));
    makeAnew(cluster.inSync());
  }

  private void stayAwayForDays() {
    if (cluster.inSync().size() > 1) {
      int late = pick(cluster.inSync()).nodeId();
      happen(new Event.Leave(late, pick(List.of(Event.Absence.values()))));
      writeSome();
      happen(new Event.Wait(2 * DAY_MS));
      happen(new Event.Return(late, Event.ALL));
      cleanThoroughly();
    }
  }

  /** One leads alone, its cleaner may go by what it writes, and one that lacks that leads next. */
  private void electUncleanly() {
    List<ModelReplica> inSync = cluster.inSync();
    for (ModelReplica replica : inSync) {
      if (replica != cluster.leader()) {
        happen(new Event.Leave(replica.nodeId(), pick(List.of(Event.Absence.values()))));
      }
    }
    for (int writes = random.nextInt(1, 6); writes > 0; writes--) {
      append("");
    }
    if (chance(70)) {
      cleanThoroughly();
    }
    List<ModelReplica> candidates =
        cluster.replicas().stream().filter(cluster::canLeadUncleanly).toList();
    if (candidates.isEmpty()) {
      return;
    }
    happen(
        new Event.ElectUncleanly(
            pick(candidates).nodeId(), lives(Life.APPLICATIONS) && chance(50)));
    for (int writes = random.nextInt(0, 4); writes > 0; writes--) {
      append("");
    }
    for (ModelReplica replica : cluster.replicas()) {
      if (!replica.isOnline() && chance(80)) {
        happen(new Event.Return(replica.nodeId(), Event.ALL));
      }
    }
  }

  /** A replica is made anew from one that is in sync, late or not. */
  private void makeAnew(List<ModelReplica> inSync) {
    ModelReplica replica = pick(cluster.replicas());
    List<ModelReplica> sources = inSync.stream().filter(other -> other != replica).toList();
    if (sources.isEmpty()) {
      return;
    }
    if (chance(30)) {
      int newNodeId = 1;
      while (isReplica(newNodeId)) {
        newNodeId++;
      }
      happen(new Event.Reassign(replica.nodeId(), newNodeId));
    } else {
      int source = replica == cluster.leader() ? pick(sources).nodeId() : cluster.leader().nodeId();
      happen(new Event.Rebuild(replica.nodeId(), source, chance(30)));
    }
  }

  private boolean isReplica(int nodeId) {
    return cluster.replicas().stream().anyMatch(replica -> replica.nodeId() == nodeId);
  }

  private void leaveOrBeRebuilt(List<ModelReplica> inSync) {
    ModelReplica replica = pick(inSync);
    if (chance(85)) {
      happen(new Event.Leave(replica.nodeId(), pick(List.of(Event.Absence.values()))));
      return;
    }
    List<ModelReplica> sources = inSync.stream().filter(other -> other != replica).toList();
    happen(new Event.Rebuild(replica.nodeId(), pick(sources).nodeId()));
  }

  private void rareThing() {
    long end = cluster.leader().logEndOffset();
    switch (random.nextInt(4)) {
      case 0 -> happen(new Event.MoveCoordinator());
      case 1 -> happen(new Event.ExpireProducers(Event.ALL));
      case 2 -> {
        happen(new Event.Wait(options.config().producerIdExpirationMs()));
        happen(new Event.ExpireProducers(pick(cluster.inSync()).nodeId()));
      }
      default -> {
        if (lives(Life.APPLICATIONS) || hasStatedPolicy) {
          allowDeletion();
        }
        happen(new Event.DeleteRecords(random.nextLong(end / 3 + 1)));
      }
    }
  }

  /** Everyone returns, and the cleaners have the time to do all that they can. */
  private void settle() {
    for (ModelReplica replica : cluster.replicas()) {
      if (!replica.isOnline()) {
        happen(new Event.Return(replica.nodeId(), Event.ALL));
      }
    }
    if (options.transactions() && chance(50)) {
      transactional.forEach(this::decide);
    }
    for (int round = 0; round < 3; round++) {
      happen(new Event.Append("", List.of(new Write(FILLER, "v" + round)), Codec.NONE));
      happen(new Event.Roll(Event.ALL));
      happen(new Event.Pass(Event.ALL));
      happen(new Event.Wait(cluster.deleteRetentionMs()));
    }
  }

  /** Where the end of an earlier transaction was lost, this one's decides that one too. */
  private void decide(String producer) {
    if (!cluster.inTransaction(producer)) {
      happen(new Event.Begin(producer));
    }
    append(producer);
    end(producer);
  }

  /** Retention, perhaps under a policy that is changed later. */
  private void deleteOld() {
    if (chance(30)) {
      happen(new Event.SetPolicy(pick(List.of("compact", "delete", "compact,delete"))));
      hasStatedPolicy = true;
    }
    if (cluster.deletesOld()) {
      long end = cluster.leader().logEndOffset();
      happen(new Event.DeleteOld(pick(cluster.inSync()).nodeId(), random.nextLong(end + 1)));
    }
  }

  private void loseSegment() {
    ModelReplica replica = pick(cluster.replicas());
    int segments = replica.segments().size();
    if (segments > 2) {
      happen(new Event.LoseSegment(replica.nodeId(), random.nextInt(1, segments - 1)));
    }
  }

  /** It has copied some, cleaners go on, and it copies the rest. */
  private void copySlowly() {
    ModelReplica replica = pick(cluster.replicas());
    if (replica == cluster.leader()) {
      return;
    }
    long end = cluster.leader().logEndOffset();
    happen(new Event.CopyPart(replica.nodeId(), Event.ALL, random.nextLong(end + 1)));
    for (int writes = random.nextInt(1, 5); writes > 0; writes--) {
      write();
    }
    cleanThoroughly();
    happen(new Event.Return(replica.nodeId(), Event.ALL));
  }

  /** Brokers refuse DeleteRecords on a topic that is compacted only. */
  private void allowDeletion() {
    if (!cluster.deletesOld()) {
      happen(new Event.SetPolicy("compact,delete"));
    }
  }

  private void changeApplications() {
    String producer = pick(producers);
    int dice = random.nextInt(100);
    if (dice < 25) {
      happen(new Event.CompactCoordinatorLog());
    } else if (cluster.inTransaction(producer)) {
      happen(new Event.TimeOut(producer));
      if (chance(60)) {
        replace(producer);
      }
    } else if (!cluster.isBetweenTransactions(producer) || dice < 40) {
      replace(producer);
    } else if (dice < 55) {
      happen(new Event.Init(producer));
    } else {
      happen(new Event.EndElsewhere(producer, chance(70) ? Outcome.COMMIT : Outcome.ABORT));
    }
  }

  /** It writes no more, and one with another producer id takes its place. */
  private void replace(String producer) {
    if (cluster.isBetweenTransactions(producer) && chance(20)) {
      happen(new Event.ExpireId(producer));
    }
    producersSoFar++;
    String next = "p" + producersSoFar;
    producers.set(producers.indexOf(producer), next);
    if (transactional.remove(producer)) {
      transactional.add(next);
      if (chance(35)) {
        happen(new Event.Speak(next, ProducerKind.PROTOCOL_1));
      }
    }
  }

  /** One that writes in transactions, with data in an open one; empty if there is none. */
  private Optional<String> openTransaction() {
    if (transactional.isEmpty()) {
      return Optional.empty();
    }
    String producer = pick(transactional);
    if (!cluster.inTransaction(producer)) {
      happen(new Event.Begin(producer));
    }
    append(producer);
    return Optional.of(producer);
  }

  private void writeSome() {
    for (int writes = random.nextInt(1, 6); writes > 0; writes--) {
      write();
    }
  }

  /**
   * Of one broker, or of a rack. What is missed may mislead the cleaner afterwards, and all traces
   * of producers may go.
   */
  private void haveLongOutage() {
    if (cluster.inSync().size() < 2) {
      return;
    }
    List<String> hotKeys = lives(Life.HOT_KEYS) ? writeHotKeys() : List.of();
    writeSome();
    Optional<String> cut = chance(60) ? openTransaction() : Optional.empty();
    List<Integer> late = new ArrayList<>();
    Event.Absence absence = pick(List.of(Event.Absence.values()));
    do {
      int nodeId = pick(cluster.inSync()).nodeId();
      late.add(nodeId);
      happen(new Event.Leave(nodeId, absence));
    } while (cluster.inSync().size() > 1 && chance(12));
    if (lives(Life.CHANGING_SETTINGS) && chance(30)) {
      changeDeleteRetention();
    }
    writeSome();
    hotKeys.stream().filter(key -> chance(70)).forEach(key -> writeCommitted(key, null));
    cleanThoroughly();
    if (chance(10)) {
      return;
    }
    late.forEach(nodeId -> happen(new Event.Return(nodeId, Event.ALL)));
    if (cut.isPresent() && chance(50)) {
      decide(cut.get());
    }
    if (chance(40)) {
      cleanThoroughly();
    }
    if (chance(25)) {
      eraseTransactions();
    }
  }

  /**
   * Each transaction rewrites one hot key, so compaction leaves gaps before its COMMIT, and writes
   * one key of its own. Returns all these keys.
   */
  private List<String> writeHotKeys() {
    List<String> written = new ArrayList<>(List.of("hot"));
    for (int count = transactional.isEmpty() ? 0 : random.nextInt(1, 5); count > 0; count--) {
      String producer = pick(transactional);
      String own = "u" + cluster.leader().logEndOffset();
      written.add(own);
      if (!cluster.inTransaction(producer)) {
        happen(new Event.Begin(producer));
      }
      for (String key : List.of(own, "hot", "hot")) {
        happen(new Event.Append(producer, List.of(new Write(key, "v")), Codec.NONE));
      }
      happen(new Event.End(producer, chance(90) ? Outcome.COMMIT : Outcome.ABORT));
    }
    if (chance(50)) {
      cleanThoroughly();
    }
    if (chance(30)) {
      restartShortly();
    }
    return written;
  }

  /** In a transaction, or without a producer id. */
  private void writeCommitted(String key, String value) {
    String producer = transactional.isEmpty() || chance(30) ? "" : pick(transactional);
    if (!producer.isEmpty() && !cluster.inTransaction(producer)) {
      happen(new Event.Begin(producer));
    }
    happen(new Event.Append(producer, List.of(new Write(key, value)), Codec.NONE));
    if (!producer.isEmpty()) {
      happen(new Event.End(producer, Outcome.COMMIT));
    }
  }

  /** The lowest value is shorter than a restart takes. */
  private void changeDeleteRetention() {
    happen(new Event.SetDeleteRetention(pick(List.of(1L, 200L, 1000L, 5000L))));
    if (chance(50)) {
      happen(new Event.Wait(30_000));
    }
  }

  /** Their producers stop and expire, and plain records supersede what they wrote. */
  private void eraseTransactions() {
    for (String producer : List.copyOf(transactional)) {
      if (cluster.inTransaction(producer)) {
        end(producer);
      }
      transactional.remove(producer);
      replace(producer);
    }
    cluster.leader().batches().stream()
        .filter(ModelBatch::isTransactionalData)
        .flatMap(batch -> batch.records().stream())
        .filter(record -> record.key() != null && chance(90))
        .map(record -> new Write(record.key(), "v"))
        .distinct()
        .forEach(write -> happen(new Event.Append("", List.of(write), Codec.NONE)));
    happen(new Event.Wait(options.config().producerIdExpirationMs()));
    happen(new Event.ExpireProducers(Event.ALL));
    cleanThoroughly();
  }

  /** One broker, or all; too shortly for anything to be lost. */
  private void restartShortly() {
    List<ModelReplica> followers =
        cluster.inSync().stream().filter(replica -> replica != cluster.leader()).toList();
    boolean isOfAll = followers.isEmpty() || chance(30);
    List<ModelReplica> stopped = isOfAll ? followers : List.of(pick(cluster.inSync()));
    for (ModelReplica replica : stopped) {
      happen(
          new Event.Leave(replica.nodeId(), chance(50) ? Event.Absence.AWAY : Event.Absence.KILL));
    }
    if (isOfAll) {
      happen(new Event.RestartLeader());
    } else {
      write();
    }
    stopped.forEach(replica -> happen(new Event.Return(replica.nodeId(), Event.ALL)));
  }

  /** Retention takes the beginning of a transaction; perhaps its end goes too, before a crash. */
  private void passOpenTransaction() {
    Optional<String> producer = openTransaction();
    allowDeletion();
    happen(new Event.Roll(Event.ALL));
    long start = cluster.leader().logEndOffset();
    if (chance(30)) {
      writeSome();
    }
    if (chance(70)) {
      producer.filter(cluster::inTransaction).ifPresent(this::end);
    }
    if (chance(80)) {
      happen(new Event.DeleteOld(cluster.leader().nodeId(), start));
    }
    cleanThoroughly();
    if (cluster.inSync().size() > 1 && chance(70)) {
      int killed = pick(cluster.inSync()).nodeId();
      happen(new Event.Leave(killed, Event.Absence.KILL));
      happen(new Event.Unflushed(killed, random.nextLong(start + 2)));
      happen(new Event.Return(killed, Event.ALL));
    }
  }

  private void liveForMonths() {
    happen(new Event.UsePropertiesFiles());
    int days = random.nextInt(90, 150);
    int outageDay = days - random.nextInt(1, 26);
    int earlierOutageDay = chance(25) ? random.nextInt(outageDay) : -1;
    boolean isBusy = chance(50);
    for (int day = 0; day < days; day++) {
      if (day % 7 == 6) {
        restartOneByOne(isBusy);
      }
      if (day == outageDay || day == earlierOutageDay) {
        missSomeDays();
      } else {
        passDay();
      }
    }
  }

  private void passDay() {
    write();
    producers.stream().filter(cluster::inTransaction).forEach(this::end);
    happen(new Event.Roll(Event.ALL));
    happen(new Event.Pass(Event.ALL));
    happen(new Event.Wait(DAY_MS));
  }

  /**
   * Controlled shutdowns, with broker 1 as the preferred leader. Each leaves a producer snapshot
   * within a segment, and the leader's lies where the next leader epoch begins. In a busy
   * partition, the brokers stop at different offsets, and within transactions.
   */
  private void restartOneByOne(boolean isBusy) {
    String producer = pick(producers);
    writeHotKey(producer);
    for (ModelReplica replica : cluster.replicas()) {
      if (!isBusy) {
        commitIfOpen(producer);
      }
      happen(new Event.Leave(replica.nodeId(), Event.Absence.AWAY));
      if (isBusy) {
        writeHotKey(producer);
        commitIfOpen(producer);
      } else if (chance(10)) {
        append("");
      }
      happen(new Event.Wait(random.nextLong(20_000, 120_000)));
      happen(new Event.Return(replica.nodeId(), Event.ALL));
      happen(new Event.Wait(300_000));
      happen(new Event.Elect(1));
      if (isBusy) {
        writeHotKey(producer);
      }
    }
    commitIfOpen(producer);
  }

  private void writeHotKey(String producer) {
    if (transactional.contains(producer) && !cluster.inTransaction(producer)) {
      happen(new Event.Begin(producer));
    }
    happen(new Event.Append(producer, List.of(new Write("hot", "v")), Codec.NONE));
  }

  private void commitIfOpen(String producer) {
    if (cluster.inTransaction(producer)) {
      happen(new Event.End(producer, Outcome.COMMIT));
    }
  }

  private void missSomeDays() {
    if (chance(60)) {
      openTransaction();
    }
    int late = pick(cluster.inSync()).nodeId();
    happen(new Event.Leave(late, pick(List.of(Event.Absence.values()))));
    writeSome();
    for (int days = random.nextInt(2, 6); days > 0; days--) {
      passDay();
    }
    happen(new Event.Return(late, Event.ALL));
    happen(new Event.Wait(300_000));
    happen(new Event.Elect(1));
  }

  private void happen(Event event) {
    cluster.apply(event);
    events.add(event);
    if (cluster.leader().endsInGap()) {
      happen(new Event.Append("", List.of(new Write(FILLER, "v0")), Codec.NONE));
    }
  }

  private boolean chance(int percent) {
    return random.nextInt(100) < percent;
  }

  private <T> T pick(List<T> list) {
    return list.get(random.nextInt(list.size()));
  }
}
