package org.logdiff.analysis.model;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The brokers that hold the partition, while a history happens to them. */
final class Cluster {

  /** When histories begin, in milliseconds since 1970. */
  static final long START_MS = 1_796_000_000_000L;

  private static final String TOPIC = "foo";
  private static final long FIRST_PRODUCER_ID = 1000;
  private static final long MS_BETWEEN_APPENDS = 1;
  private static final long MS_WITHOUT_LEADER = 10_000;

  private final Map<Integer, ModelReplica> replicas = new TreeMap<>();
  private final Map<String, ModelProducer> producers = new LinkedHashMap<>();
  private final Map<Integer, Event.Absence> absences = new TreeMap<>();
  private final List<ModelBatch> written = new ArrayList<>();
  private final List<ModelTransaction> transactions = new ArrayList<>();
  private final ControllerLog controller = new ControllerLog(this::logEnds);
  private final CoordinatorLog coordinator = new CoordinatorLog();

  /** What those have of the coordinator's log whose brokers are down or cut off. */
  private final Map<Integer, List<CoordinatorNote>> coordinatorNotesLeft = new TreeMap<>();

  private final List<Witnessed.Away> copyings = new ArrayList<>();
  private TopicConfig config;
  private Optional<Brokers> brokers = Optional.empty();
  private boolean isCoordinatorLogHidden;
  private ModelReplica leader;
  private int leaderEpoch;
  private int coordinatorEpoch;
  private long nowMs = START_MS;
  private long clocksAheadMs;
  private String policy = "compact";
  private long retentionMs = Long.MAX_VALUE;

  /** Base offset by node id. */
  private final Map<Integer, Long> lostSegments = new TreeMap<>();

  /** Since then each replica may begin elsewhere, and those that follow begin no earlier. */
  private boolean isOldDeleted;

  /** Nodes are numbered from 1; node 1 leads. */
  Cluster(TopicConfig config, int replicaCount) {
    this.config = config;
    for (int nodeId = 1; nodeId <= replicaCount; nodeId++) {
      replicas.put(nodeId, new ModelReplica(nodeId, config.segmentBytes()));
    }
    leader = replicas.get(1);
    leader.becomeLeader(leaderEpoch);
    for (int nodeId : replicas.keySet()) {
      controller.start(nodeId, nowMs);
      controller.unfence(nodeId, nowMs);
    }
    notePartition();
  }

  long nowMs() {
    return nowMs;
  }

  List<ControllerNote> controllerNotes() {
    return controller.notes();
  }

  /** The replicas in the ISR have every record at once. */
  private Map<Integer, LogEnd> logEnds() {
    Map<Integer, LogEnd> ends = new TreeMap<>();
    replicas.forEach((nodeId, replica) ->
        ends.put(
            nodeId,
            new LogEnd(
                replica.logEndOffset(),
                Math.min(replica.logEndOffset(), replica.partsAt().orElse(Long.MAX_VALUE)))));
    return ends;
  }

  private void notePartition() {
    controller.partition(
        nowMs,
        leader.nodeId(),
        List.copyOf(replicas.keySet()),
        inSync().stream().map(ModelReplica::nodeId).toList());
  }

  long deleteRetentionMs() {
    return config.deleteRetentionMs();
  }

  boolean deletesOld() {
    return policy.contains("delete");
  }

  List<ModelBatch> written() {
    return List.copyOf(written);
  }

  ModelReplica leader() {
    return leader;
  }

  List<ModelReplica> replicas() {
    return List.copyOf(replicas.values());
  }

  List<ModelReplica> inSync() {
    return replicas.values().stream().filter(ModelReplica::isOnline).toList();
  }

  ModelReplica replica(int nodeId) {
    ModelReplica replica = replicas.get(nodeId);
    require(replica != null, "there is no replica " + nodeId);
    return replica;
  }

  boolean inTransaction(String producer) {
    return producers.containsKey(producer) && producers.get(producer).inTransaction();
  }

  /** What a pass over this replica would leave now. */
  Optional<CleaningResult> dryRun(int nodeId, boolean withoutCheckpoint) {
    ModelReplica replica = replica(nodeId).copy();
    if (!policy.contains("compact")) {
      return Optional.empty();
    }
    if (withoutCheckpoint) {
      replica.forgetCleanerCheckpoint();
    }
    return new ModelCleaner(config).pass(replica, nowMs);
  }

  void apply(Event event) {
    if (brokers.isPresent() && !(event instanceof Event.Append)) {
      nowMs += MS_BETWEEN_APPENDS;
    }
    if (event instanceof Event.Append append) {
      append(append);
    } else if (event instanceof Event.Begin begin) {
      begin(begin.producer());
    } else if (event instanceof Event.End end) {
      end(end.producer(), end.outcome());
    } else if (event instanceof Event.Fence fence) {
      fence(fence.producer());
      coordinator.init(fence.producer(), producer(fence.producer()), nowMs);
    } else if (event instanceof Event.Speak speak) {
      ModelProducer producer = producer(speak.producer());
      require(!producer.hasWritten(), speak.producer() + " has written already");
      require(speak.kind() != ProducerKind.PROTOCOL_2 || !isOld(), "the brokers are too old");
      producer.kind = speak.kind();
    } else if (event instanceof Event.MoveCoordinator) {
      coordinatorEpoch++;
    } else if (event instanceof Event.Wait wait) {
      passTime(wait.ms());
    } else if (event instanceof Event.SetClocks clocks) {
      clocksAheadMs = clocks.aheadMs();
    } else if (event instanceof Event.SetPolicy set) {
      policy = set.policy();
      controller.configure("cleanup.policy", policy, nowMs);
    } else if (event instanceof Event.SetDeleteRetention set) {
      config = config.withDeleteRetentionMs(set.ms());
      controller.configure("delete.retention.ms", Long.toString(set.ms()), nowMs);
    } else if (event instanceof Event.SetRetention set) {
      retentionMs = set.ms();
      controller.configure("retention.ms", Long.toString(retentionMs), nowMs);
    } else if (event instanceof Event.CheckRetention check) {
      checkRetention(online(check.replica()));
    } else if (event instanceof Event.UsePropertiesFiles) {
      return; // only the cluster's metadata lacks something
    } else if (event instanceof Event.DeleteRecords delete) {
      deleteRecords(delete.beforeOffset());
    } else if (event instanceof Event.Run run) {
      run(run.brokers());
    } else {
      applyToCoordinator(event);
    }
  }

  private void run(Brokers version) {
    require(producers.isEmpty() && brokers.isEmpty(), "the brokers are named first");
    brokers = Optional.of(version);
    if (version == Brokers.V3) {
      config = config.withProfile(CleanerProfile.V3_9);
    }
  }

  /** Whether the brokers know the older transaction protocol only, as those with old bugs do. */
  boolean isOld() {
    return brokers.equals(Optional.of(Brokers.V3)) || !config.bugs().isEmpty();
  }

  private void applyToCoordinator(Event event) {
    if (event instanceof Event.TimeOut timeOut) {
      Optional<CoordinatorNote> ongoing = coordinator.ongoing(timeOut.producer());
      require(brokers.isPresent() && ongoing.isPresent(), "there is nothing to time out");
      passTime(Math.max(0, ongoing.get().startMs() + CoordinatorNote.TIMEOUT_MS - nowMs) + 1);
    } else if (event instanceof Event.Init init) {
      ModelProducer producer = betweenTransactions(init.producer());
      producer.bumpEpoch();
      coordinator.init(init.producer(), producer, nowMs);
    } else if (event instanceof Event.EndElsewhere end) {
      endElsewhere(end.producer(), end.outcome());
    } else if (event instanceof Event.SkipMarker skip) {
      restartLeader(Event.Absence.AWAY, () -> skipMarker(skip.producer(), skip.outcome()));
    } else if (event instanceof Event.ExpireId expire) {
      betweenTransactions(expire.producer()).isForgotten = true;
      coordinator.expire(expire.producer());
    } else if (event instanceof Event.CompactCoordinatorLog) {
      coordinator.compact();
    } else if (event instanceof Event.HideCoordinatorLog) {
      isCoordinatorLogHidden = true;
    } else {
      applyToReplica(event);
    }
  }

  private ModelProducer betweenTransactions(String name) {
    ModelProducer producer = producer(name);
    require(
        producer.isTransactional() && !producer.inTransaction(),
        name + " is not between two transactions");
    return producer;
  }

  /** Meanwhile the coordinator aborts what has been open for too long. */
  private void passTime(long ms) {
    long untilMs = nowMs + ms;
    while (brokers.isPresent()) {
      Optional<CoordinatorNote> due =
          coordinator
              .oldestOngoing()
              .filter(note -> note.startMs() + CoordinatorNote.TIMEOUT_MS < untilMs);
      if (due.isEmpty()) {
        break;
      }
      nowMs = Math.max(nowMs, due.get().startMs() + CoordinatorNote.TIMEOUT_MS + 1);
      fence(due.get().transactionalId());
    }
    nowMs = Math.max(nowMs, untilMs);
  }

  private void endElsewhere(String name, Outcome outcome) {
    begin(name);
    ModelProducer producer = producer(name);
    coordinator.add(name, producer, "bar", nowMs);
    endWithoutMarker(name, outcome);
  }

  /** The Truth describes the log, so it says nothing about this transaction. */
  private void skipMarker(String name, Outcome outcome) {
    require(!isOld(), "these brokers wait for a leader");
    require(!producer(name).openBatches().isEmpty(), name + " has no open data");
    nowMs += MS_WITHOUT_LEADER / 2;
    endWithoutMarker(name, outcome);
    nowMs += MS_WITHOUT_LEADER / 2;
  }

  private void endWithoutMarker(String name, Outcome outcome) {
    ModelProducer producer = producer(name);
    producer.end();
    coordinator.prepare(name, producer.epoch(), outcome, producer.kind.transactionVersion(), nowMs);
    coordinator.complete(name, nowMs);
  }

  private void applyToReplica(Event event) {
    if (event instanceof Event.Elect elect) {
      elect(online(elect.replica()));
    } else if (event instanceof Event.Leave leave) {
      leave(online(leave.replica()), leave.absence());
    } else if (event instanceof Event.Return comeBack) {
      comeBack(replica(comeBack.replica()), source(comeBack.source()));
    } else if (event instanceof Event.Rebuild rebuild) {
      rebuild(replica(rebuild.replica()), source(rebuild.source()), rebuild.isDiskNew());
    } else if (event instanceof Event.CopyPart copy) {
      copyPart(replica(copy.replica()), source(copy.source()), copy.beforeOffset());
    } else if (event instanceof Event.LoseSegment lose) {
      List<ModelSegment> segments = replica(lose.replica()).segments();
      require(
          0 < lose.segment() && lose.segment() < segments.size() - 1,
          "the segment is not between two others");
      lostSegments.put(lose.replica(), segments.get(lose.segment()).baseOffset);
    } else if (event instanceof Event.RemoveSegment remove) {
      replica(remove.replica()).removeSegment(remove.segment());
    } else if (event instanceof Event.DeleteOld old) {
      deleteOld(online(old.replica()), old.beforeOffset());
    } else if (event instanceof Event.ElectUncleanly elect) {
      electUncleanly(replica(elect.replica()), elect.isAtOnce());
    } else if (event instanceof Event.LosePower power) {
      losePower(power.fromOffset());
    } else if (event instanceof Event.RestartLeader) {
      restartLeader(Event.Absence.KILL, () -> nowMs += MS_BETWEEN_APPENDS);
    } else if (event instanceof Event.Unflushed unflushed) {
      require(replica(unflushed.replica()).isKilled(), "the replica was not killed");
      replica(unflushed.replica()).recoverFrom(unflushed.fromOffset());
    } else if (event instanceof Event.Reassign reassign) {
      reassign(replica(reassign.replica()), reassign.newReplica());
    } else if (event instanceof Event.Pass pass) {
      targets(pass.replica()).forEach(this::clean);
    } else if (event instanceof Event.FullPass pass) {
      targets(pass.replica()).forEach(ModelReplica::forgetCleanerCheckpoint);
      targets(pass.replica()).forEach(this::clean);
    } else if (event instanceof Event.Roll roll) {
      targets(roll.replica()).forEach(ModelReplica::roll);
    } else if (event instanceof Event.RollWithNextAppend roll) {
      (roll.replica() == Event.ALL ? inSync() : List.of(replica(roll.replica())))
          .forEach(ModelReplica::rollWithNextAppend);
    } else if (event instanceof Event.ExpireProducers expire) {
      targets(expire.replica())
          .forEach(replica -> replica.expireProducers(nowMs, config.producerIdExpirationMs()));
    } else {
      throw new IllegalArgumentException("unknown event " + event);
    }
  }

  private List<ModelReplica> targets(int nodeId) {
    return nodeId == Event.ALL ? inSync() : List.of(online(nodeId));
  }

  private ModelReplica source(int nodeId) {
    return nodeId == Event.ALL ? leader : online(nodeId);
  }

  private void begin(String name) {
    ModelProducer producer = producer(name);
    require(!producer.inTransaction(), name + " is in a transaction");
    require(
        producer.isTransactional() || !producer.hasWritten(),
        name + " has written outside a transaction");
    producer.begin();
  }

  private void append(Event.Append append) {
    ModelProducer producer = producer(append.producer());
    require(
        producer.inTransaction() || !producer.isTransactional(),
        append.producer() + " writes in transactions only");
    if (producer.inTransaction()) {
      coordinator.add(append.producer(), producer, TOPIC, nowMs);
    }
    long baseOffset = leader.logEndOffset();
    long timestampMs = nowMs + clocksAheadMs;
    List<ModelRecord> records = new ArrayList<>();
    for (Write write : append.writes()) {
      long offset = baseOffset + records.size();
      records.add(new ModelRecord(offset, timestampMs, write.key(), write.value()));
    }
    ModelBatch batch =
        ModelBatch.data(
            new BatchHeader(
                baseOffset,
                baseOffset + records.size() - 1,
                leaderEpoch,
                producer.producerId,
                producer.epoch(),
                producer.takeSequences(records.size()),
                producer.inTransaction(),
                false,
                append.codec(),
                timestampMs,
                OptionalLong.empty()),
            records);
    producer.wrote(batch);
    replicate(batch);
  }

  private void end(String name, Outcome outcome) {
    ModelProducer producer = producer(name);
    require(producer.kind != ProducerKind.PLAIN, "a plain producer has no transactions");
    short dataEpoch = producer.epoch();
    coordinator.add(name, producer, TOPIC, nowMs);
    List<ModelBatch> data = producer.end();
    coordinator.prepare(name, producer.epoch(), outcome, producer.kind.transactionVersion(), nowMs);
    finish(name, producer, dataEpoch, data, outcome);
  }

  private void fence(String name) {
    ModelProducer producer = producer(name);
    require(producer.kind != ProducerKind.PLAIN, "a plain producer has no transactions");
    short dataEpoch = producer.epoch();
    coordinator.add(name, producer, TOPIC, nowMs);
    List<ModelBatch> data = producer.end();
    if (producer.kind == ProducerKind.PROTOCOL_1) {
      producer.bumpEpoch();
    }
    coordinator.prepare(
        name, producer.epoch(), Outcome.ABORT, version().transactionVersion(), nowMs);
    finish(name, producer, dataEpoch, data, Outcome.ABORT);
    producer.bumpEpoch();
  }

  private void finish(
      String name,
      ModelProducer producer,
      short dataEpoch,
      List<ModelBatch> data,
      Outcome outcome) {
    long offset = leader.logEndOffset();
    replicate(
        ModelBatch.marker(
            new BatchHeader(
                offset,
                offset,
                leaderEpoch,
                producer.producerId,
                producer.epoch(),
                BatchHeader.NO_SEQUENCE,
                true,
                true,
                Codec.NONE,
                nowMs,
                OptionalLong.empty()),
            new EndMarker(outcome, coordinatorEpoch)));
    coordinator.complete(name, nowMs);
    if (!data.isEmpty()) {
      transactions.add(
          new ModelTransaction(
              name,
              producer.producerId,
              dataEpoch,
              data,
              OptionalLong.of(offset),
              Optional.of(outcome)));
    }
  }

  private Brokers version() {
    return isOld() ? Brokers.V3 : Brokers.V4;
  }

  private void replicate(ModelBatch batch) {
    written.add(batch);
    inSync().forEach(replica -> replica.append(batch));
    nowMs += MS_BETWEEN_APPENDS;
  }

  private void elect(ModelReplica newLeader) {
    if (newLeader != leader) {
      // A log that was truncated into a gap ends beyond its last batch. No follower gets there, and
      // so into the ISR, before the next append.
      require(
          newLeader.logEndOffset() == leader.logEndOffset(),
          "replica " + newLeader.nodeId() + " has not reached the leader's log end");
      leader = newLeader;
      leaderEpoch++;
      leader.becomeLeader(leaderEpoch);
      notePartition();
      if (isOldDeleted) {
        inSync().forEach(replica -> replica.advanceLogStart(leader.logStartOffset()));
      }
    }
  }

  private void leave(ModelReplica replica, Event.Absence absence) {
    ModelReplica newLeader =
        replica != leader
            ? leader
            : inSync().stream()
                .filter(other -> other != replica)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no other replica could lead"));
    replica.leave(absence);
    absences.put(replica.nodeId(), absence);
    coordinatorNotesLeft.put(replica.nodeId(), coordinator.notes());
    if (newLeader == leader && brokers.equals(Optional.of(Brokers.V3))) {
      leaderEpoch++;
      leader.becomeLeader(leaderEpoch);
      controller.bumpLeaderEpoch(nowMs);
    }
    elect(newLeader);
    notePartition();
    controller.fence(replica.nodeId(), nowMs);
  }

  private void restartLeader(Event.Absence absence, Runnable whileDown) {
    require(inSync().size() == 1, "another replica would lead");
    leader.leave(absence);
    controller.awaitLeader(nowMs);
    controller.fence(leader.nodeId(), nowMs);
    whileDown.run();
    leader.start(nowMs, config.producerIdExpirationMs());
    controller.start(leader.nodeId(), nowMs);
    controller.unfence(leader.nodeId(), nowMs);
    leaderEpoch += 2;
    leader.becomeLeader(leaderEpoch);
    notePartition();
  }

  private void comeBack(ModelReplica replica, ModelReplica source) {
    require(!replica.isOnline(), "replica " + replica.nodeId() + " is not away");
    elect(source);
    if (absences.get(replica.nodeId()) == Event.Absence.CUT) {
      replica.reappear();
    } else {
      replica.start(nowMs, config.producerIdExpirationMs());
      controller.start(replica.nodeId(), nowMs);
    }
    controller.unfence(replica.nodeId(), nowMs);
    replica.cutOff();
    replica.catchUp(source);
    notePartition();
  }

  /** Whether a replica that is away could lead uncleanly without truncating a transaction. */
  boolean canLeadUncleanly(ModelReplica replica) {
    long end = replica.logEndOffset();
    return canBeElected(replica)
        && written.stream().noneMatch(b -> b.header().transactional() && b.baseOffset() >= end);
  }

  private boolean canBeElected(ModelReplica replica) {
    return !replica.isOnline()
        && replica.partsAt().isEmpty()
        && producers.values().stream().allMatch(producer -> producer.openBatches().isEmpty());
  }

  private void electUncleanly(ModelReplica replica, boolean isAtOnce) {
    require(
        canBeElected(replica),
        "replica " + replica.nodeId() + " is not away, or a transaction is running");
    killAllInSync();
    if (!isAtOnce) {
      controller.leaderless(nowMs);
    }
    controller.recovering();
    leadFromOwnEnd(replica, isAtOnce);
  }

  /** Without the ELR, the leader stays in the ISR, and its election counts as clean. */
  private void losePower(long fromOffset) {
    killAllInSync();
    leader.partAt(fromOffset);
    leader.cutOff();
    require(canBeElected(leader), "a transaction is running");
    if (!isOld()) {
      controller.leaderless(nowMs);
      controller.recovering();
    } else {
      controller.awaitLeader(nowMs);
    }
    leadFromOwnEnd(leader, false);
  }

  private void killAllInSync() {
    for (ModelReplica other : inSync()) {
      other.leave(Event.Absence.KILL);
      absences.put(other.nodeId(), Event.Absence.KILL);
      coordinatorNotesLeft.put(other.nodeId(), coordinator.notes());
      controller.fence(other.nodeId(), nowMs);
    }
  }

  private void leadFromOwnEnd(ModelReplica replica, boolean isAtOnce) {
    long end = replica.logEndOffset();
    written.stream()
        .filter(batch -> batch.baseOffset() >= end)
        .map(ModelBatch::producerId)
        .distinct()
        .forEach(this::startSequencesAnew);
    written.removeIf(batch -> batch.baseOffset() >= end);
    // The Truth describes the surviving log, so it says nothing about these transactions.
    transactions.removeIf(each -> each.endOffset().orElseThrow() >= end);
    replicas.values().forEach(other -> other.partAt(end));
    if (absences.get(replica.nodeId()) == Event.Absence.CUT) {
      replica.reappear();
    } else {
      replica.start(nowMs, config.producerIdExpirationMs());
      controller.start(replica.nodeId(), nowMs);
    }
    controller.unfence(replica.nodeId(), nowMs);
    leader = replica;
    leaderEpoch += isAtOnce ? 1 : 2;
    leader.becomeLeader(leaderEpoch);
    notePartition();
  }

  /** The new leader does not know the last batches of the producer, which gets another epoch. */
  private void startSequencesAnew(long producerId) {
    producers.values().stream()
        .filter(producer -> producer.producerId == producerId)
        .filter(producer -> producer.kind != ProducerKind.PLAIN)
        .forEach(ModelProducer::bumpEpoch);
    producers.forEach((name, producer) -> {
      if (producer.producerId == producerId && producer.isTransactional()) {
        coordinator.init(name, producer, nowMs);
      }
    });
  }

  private void rebuild(ModelReplica replica, ModelReplica source, boolean isDiskNew) {
    require(replica != source, "a replica cannot be rebuilt from itself");
    if (replica.isOnline()) {
      leave(replica, Event.Absence.KILL);
    }
    elect(source);
    if (isDiskNew) {
      controller.replaceDisk(replica.nodeId());
    }
    controller.start(replica.nodeId(), nowMs);
    controller.unfence(replica.nodeId(), nowMs);
    copyAnew(replica);
    replica.reappear();
    replica.catchUp(source);
    notePartition();
  }

  private void copyAnew(ModelReplica replica) {
    copyings.add(new Witnessed.Away(replica.nodeId(), nowMs, OptionalLong.empty()));
    controller.emptied(replica.nodeId());
    replica.startOver(leader.logStartOffset());
  }

  private void copyPart(ModelReplica replica, ModelReplica source, long beforeOffset) {
    require(replica != source, "a replica cannot be copied from itself");
    if (replica.isOnline()) {
      leave(replica, Event.Absence.KILL);
    }
    elect(source);
    controller.start(replica.nodeId(), nowMs);
    controller.unfence(replica.nodeId(), nowMs);
    copyAnew(replica);
    replica.catchUp(source, beforeOffset);
    absences.put(replica.nodeId(), Event.Absence.CUT);
    coordinatorNotesLeft.remove(replica.nodeId());
  }

  /** Source: {@code UnifiedLog.deleteRetentionMsBreachedSegments}. */
  private void deleteOld(ModelReplica replica, long beforeOffset) {
    requireDeletePolicy();
    isOldDeleted = true;
    long start = replica.firstSegmentFrom(beforeOffset);
    (replica == leader ? inSync() : List.of(replica)).forEach(each -> each.advanceLogStart(start));
  }

  /** If even the active segment has expired, the broker rolls a new one first. */
  private void checkRetention(ModelReplica replica) {
    if (!deletesOld()) {
      return;
    }
    long start =
        replica.segments().stream()
            .filter(segment -> nowMs - segment.largestTimestampMs() <= retentionMs)
            .mapToLong(segment -> segment.baseOffset)
            .findFirst()
            .orElse(replica.logEndOffset());
    if (start == replica.logEndOffset()) {
      replica.roll();
    }
    deleteOld(replica, start);
  }

  private void reassign(ModelReplica replica, int newNodeId) {
    require(!replicas.containsKey(newNodeId), "there is a replica " + newNodeId + " already");
    controller.start(newNodeId, nowMs);
    controller.unfence(newNodeId, nowMs);
    controller.reassign(nowMs, replica.nodeId(), newNodeId);
    ModelReplica copy = new ModelReplica(newNodeId, config.segmentBytes());
    copyAnew(copy);
    copy.catchUp(leader);
    replicas.put(newNodeId, copy);
    replicas.remove(replica.nodeId());
    if (leader == replica) {
      elect(copy);
    }
    notePartition();
  }

  private void clean(ModelReplica replica) {
    if (!policy.contains("compact")) {
      return;
    }
    replica.correctCleanerCheckpoint();
    new ModelCleaner(config).pass(replica, nowMs).ifPresent(replica::replaceCleaned);
  }

  /** Brokers neither apply retention to a topic that is only compacted, nor take DeleteRecords. */
  private void requireDeletePolicy() {
    require(brokers.isEmpty() || deletesOld(), "cleanup.policy is only " + policy);
  }

  private void deleteRecords(long beforeOffset) {
    requireDeletePolicy();
    require(beforeOffset <= leader.logEndOffset(), "the log ends before " + beforeOffset);
    inSync().forEach(replica -> replica.advanceLogStart(beforeOffset));
  }

  private ModelReplica online(int nodeId) {
    ModelReplica replica = replica(nodeId);
    require(replica.isOnline(), "replica " + nodeId + " is away");
    return replica;
  }

  private ModelProducer producer(String name) {
    ProducerKind kind = isOld() ? ProducerKind.PROTOCOL_1 : ProducerKind.PROTOCOL_2;
    ModelProducer producer =
        producers.computeIfAbsent(
            name,
            n ->
                n.isEmpty()
                    ? new ModelProducer(BatchHeader.NO_PRODUCER_ID, ProducerKind.PLAIN)
                    : new ModelProducer(FIRST_PRODUCER_ID + producers.size(), kind));
    require(!producer.isForgotten, "the transactional id " + name + " has expired");
    return producer;
  }

  /** Whether a producer has begun a transaction, and is in none now. */
  boolean isBetweenTransactions(String name) {
    return producers.containsKey(name)
        && producers.get(name).isTransactional()
        && !inTransaction(name);
  }

  Witnessed witnessed(History history) {
    Map<Integer, List<CoordinatorNote>> copies = new TreeMap<>();
    if (brokers.isPresent() && !isCoordinatorLogHidden && history.topic().equals(TOPIC)) {
      List<CoordinatorNote> all = coordinator.notes();
      replicas.forEach((nodeId, replica) ->
          copies.put(
              nodeId, replica.isOnline() ? all : coordinatorNotesLeft.getOrDefault(nodeId, all)));
    }
    Map<Integer, Set<Long>> received = new TreeMap<>();
    replicas.forEach(
        (nodeId, replica) -> received.put(nodeId, replica.afterCut().receivedOffsets()));
    return new Witnessed(
        history,
        aftermath(),
        controller.notes(),
        controller.logEnds(),
        version(),
        copies,
        List.copyOf(copyings),
        written(),
        received);
  }

  /** What lies on the disks now, and what is true of it. */
  Aftermath aftermath() {
    List<ModelTransaction> all = new ArrayList<>(transactions);
    producers.forEach((name, producer) -> {
      if (!producer.openBatches().isEmpty()) {
        all.add(
            new ModelTransaction(
                name,
                producer.producerId,
                producer.openBatches().get(0).header().producerEpoch(),
                producer.openBatches(),
                OptionalLong.empty(),
                Optional.empty()));
      }
    });
    Set<Integer> parted =
        replicas().stream()
            .filter(replica -> replica.partsAt().isPresent())
            .map(ModelReplica::nodeId)
            .collect(Collectors.toSet());
    parted.addAll(lostSegments.keySet());
    List<ModelReplica> afterCut = replicas().stream().map(ModelReplica::afterCut).toList();
    TruthFinder truth = new TruthFinder(written, all, afterCut);
    List<ReplicaState> states =
        replicas.values().stream().map(ModelReplica::state).map(this::withoutLostSegment).toList();
    return new Aftermath(states, truth.find(parted), all, nowMs);
  }

  private ReplicaState withoutLostSegment(ReplicaState state) {
    Long lost = lostSegments.get(state.nodeId());
    for (int i = 0; lost != null && i < state.segments().size(); i++) {
      if (state.segments().get(i).baseOffset() == lost) {
        return state.withoutSegment(i);
      }
    }
    return state;
  }

  private static void require(boolean condition, String complaint) {
    if (!condition) {
      throw new IllegalArgumentException(complaint);
    }
  }
}
