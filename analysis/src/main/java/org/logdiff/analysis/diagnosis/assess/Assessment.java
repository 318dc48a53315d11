package org.logdiff.analysis.diagnosis.assess;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.brokerlog.CollectedLines;
import org.logdiff.analysis.evidence.config.CompactionPause;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.replica.BrokerCopy.Presence;
import org.logdiff.analysis.evidence.replica.slim.SlimCopy;
import org.logdiff.analysis.report.Effect;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.Premises;
import org.logdiff.analysis.report.RecordAtRisk;
import org.logdiff.analysis.report.ReplicaEvidence;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.analysis.report.Severity;
import org.logdiff.analysis.report.TimelineEntry;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.analysis.report.VerdictRule;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.message.InternalTopic;

/**
 * The state of one partition and of each of its replicas, the same for every command. Findings that
 * {@code --known} hides count too, and a redacted report gives the same assessment under other
 * names.
 */
public final class Assessment {
  /** In place of a partition's name, for the files of a log dir itself. */
  public static final String LOG_DIR = "log dir";

  private final PartitionFacts facts;
  private final List<Finding> allFindings;
  private final List<AssessedReplica> replicas;
  private final boolean isContradictory;
  private final List<AssessedReplica> provenSources;
  private final Optional<KeyRepair> keyRepair;
  private final Optional<ExtraValues> extraValues;

  private Assessment(PartitionFacts facts) {
    this.facts = facts;
    allFindings = facts.allFindings();
    ReplicaStates states =
        new ReplicaStates(allFindings, facts.comparison().notExamined(), facts.placement());
    replicas = states.of(facts.replicas());
    isContradictory = states.isContradictory();
    provenSources = restsOnSilence(correct()) ? List.of() : correct();
    keyRepair = provenSources.isEmpty() ? KeyRepair.of(this) : Optional.empty();
    extraValues = keyRepair.flatMap(repair -> ExtraValues.of(this, repair));
  }

  public static Assessment of(PartitionFacts facts) {
    return new Assessment(facts);
  }

  /** The facts that were assessed. */
  public PartitionFacts facts() {
    return facts;
  }

  /** As in {@code foo-0}. */
  public String partition() {
    return facts.partition();
  }

  /** Empty if it is about the files of a log dir, or a directory that is not in use. */
  public Optional<TopicPartition> topicPartition() {
    return TopicPartition.parse(facts.partition());
  }

  public String topic() {
    return facts.topic();
  }

  /** Null if unknown. */
  public String topicId() {
    return facts.topicId();
  }

  /** Null if unknown. */
  public String clusterId() {
    return facts.comparison().clusterId();
  }

  public boolean isLogDir() {
    return partition().equals(LOG_DIR);
  }

  public boolean isMetadataLog() {
    return topic().equals(InternalTopic.CLUSTER_METADATA.topic());
  }

  /** Whether only Kafka itself may write to the topic. */
  public boolean isInternal() {
    return InternalTopic.of(topic()).isPresent();
  }

  /** Whether a replica was fetched from a running broker: only then are segment borders unknown. */
  public boolean isFetched() {
    return !fetchedNames().isEmpty();
  }

  /** Whether no replica was read from its broker's files. */
  public boolean isWhollyFetched() {
    return fetchedNames().containsAll(replicas.stream().map(AssessedReplica::name).toList());
  }

  private List<String> fetchedNames() {
    return facts.comparison().coverage().unknown().stream()
        .filter(unknown -> unknown.kind().equals("segment-borders"))
        .flatMap(unknown -> unknown.replicas().stream())
        .toList();
  }

  public boolean isOfSlimCopy() {
    return slimCopies().findAny().isPresent();
  }

  /** Whether a slim copy has lines of the brokers' text logs, which a copied log dir lacks. */
  public boolean hasCollectedLogLines() {
    return slimCopies().anyMatch(each -> each.manifest().files().containsKey(CollectedLines.FILE));
  }

  private Stream<SlimCopy> slimCopies() {
    return replicas.stream()
        .map(AssessedReplica::directory)
        .filter(Objects::nonNull)
        .flatMap(each -> facts.copies().standingFor(each).stream());
  }

  public boolean isCompared() {
    return facts.replicas().size() > 1;
  }

  /** Whether the partition is known to have no second replica. */
  public boolean hasOneReplica() {
    return !isCompared() && placement().replicas().size() == 1;
  }

  /** Whether the replicas contradict each other, so that none is called correct. */
  public boolean isContradictory() {
    return isContradictory;
  }

  public Placement placement() {
    return facts.placement();
  }

  public UnseenReplicas unseen() {
    return new UnseenReplicas(
        topic(), facts.replicas().size(), placement(), facts.comparison().coverage());
  }

  /** Those that were examined. */
  public List<AssessedReplica> replicas() {
    return replicas;
  }

  public List<AssessedReplica> replicas(ReplicaState state) {
    return replicas.stream().filter(replica -> replica.is(state)).toList();
  }

  public Optional<AssessedReplica> replica(String name) {
    return replicas.stream().filter(replica -> replica.name().equals(name)).findFirst();
  }

  /** Those that the diagnosis clears. A plan asks {@link #provenSources} instead. */
  public List<AssessedReplica> correct() {
    return replicas(ReplicaState.CORRECT);
  }

  /**
   * Whether the {@link #correct} replicas are cleared only because no file shows an outage, an
   * election or a torn copy, although each can leave no trace.
   */
  public boolean isCorrectOnlyMostLikely() {
    return !correct().isEmpty()
        && findings().stream()
            .filter(KindMeaning::asksWhoIsCorrect)
            .anyMatch(each -> each.detail().assumesNoUnrecordedEvent());
  }

  /** The names of the wrong and the correct replicas whose state rests on that assumption. */
  public List<String> onlyMostLikely() {
    return Stream.concat(
            names(ReplicaState.WRONG).stream().filter(this::isWrongOnlyMostLikely),
            correctNames().stream().filter(_ -> isCorrectOnlyMostLikely()))
        .toList();
  }

  private boolean isWrongOnlyMostLikely(String replica) {
    List<Finding> own =
        findings().stream()
            .filter(each -> replica.equals(each.replica()) && KindMeaning.asksWhoIsCorrect(each))
            .filter(each -> FindingCertainty.of(each) == FindingCertainty.PROVEN)
            .toList();
    return !own.isEmpty() && own.stream().allMatch(FindingCertainty::isOnlyMostLikely);
  }

  /**
   * The replicas that others may be rebuilt from without a question. These are the correct ones,
   * unless a key would change on one replica's silence.
   */
  public List<AssessedReplica> provenSources() {
    return provenSources;
  }

  /** Whether giving the other replicas what these have changes a key on one replica's silence. */
  public boolean restsOnSilence(List<AssessedReplica> sources) {
    Silence silence = silence();
    return silence.exists()
        && sources.stream()
            .anyMatch(source ->
                replicas.stream()
                    .filter(other -> !sources.contains(other))
                    .anyMatch(other ->
                        silence.separates(replicas.indexOf(source), replicas.indexOf(other))));
  }

  /**
   * Whether moving the leadership to one of these changes a key on one replica's silence. A
   * partition without a leader serves nothing that could change.
   */
  public boolean leadsOnSilence(List<AssessedReplica> candidates) {
    if (!placement().isKnown()) {
      return restsOnSilence(candidates);
    }
    return replicas.stream()
        .filter(leader -> placement().isLeader(leader.broker()) && !candidates.contains(leader))
        .anyMatch(leader ->
            candidates.stream()
                .anyMatch(
                    next -> silence().separates(replicas.indexOf(next), replicas.indexOf(leader))));
  }

  /** Whether the keys must be decided, and no finding proves the present leader wrong. */
  public boolean mayAnswerClearLeader() {
    return keyRepair.stream()
        .flatMap(repair -> repair.eligible().stream())
        .anyMatch(each -> placement().isLeader(each.broker()) && !each.is(ReplicaState.WRONG));
  }

  /** In a topic that is not compacted, no cleaner can have removed a record that is absent. */
  public Silence silence() {
    return disputes().silence().exists() && mayBeCompacted() ? disputes().silence() : Silence.NONE;
  }

  /** The keys on which the logs differ. */
  public Disputes disputes() {
    return facts.comparison().differingKeys().disputes();
  }

  /**
   * Present if no replica is proven correct, and deciding the disputed keys repairs the partition.
   */
  public Optional<KeyRepair> keyRepair() {
    return keyRepair;
  }

  /** The application whose framework keeps its state in this topic. */
  public Optional<Application> application() {
    return disputes().downstream().application();
  }

  /** Whether a plan may produce records to the topic: it is neither Kafka's nor a framework's. */
  public boolean mayBeWritten() {
    return !isInternal() && application().isEmpty();
  }

  /**
   * False if min.insync.replicas is known to need every replica, or if a rebuild would copy a
   * leader that was not compared.
   */
  public boolean allowsRebuild() {
    return !placement().isKnown()
        || (placement().replicas().size() > minInSyncReplicas().orElse(1) && !isLeaderUnseen());
  }

  /** Whether the partition was compared without the replica of its leader. */
  public boolean isLeaderUnseen() {
    return isCompared()
        && unseen().exist()
        && placement().leader() >= 0
        && replicas.stream().map(AssessedReplica::broker).noneMatch(placement()::isLeader);
  }

  /** Whether a replica lacks a transaction marker, at least by the most likely cause. */
  public boolean lacksMarker(AssessedReplica replica) {
    return findings().stream()
        .filter(each -> replica.name().equals(each.replica()) && KindMeaning.asksWhoIsCorrect(each))
        .anyMatch(each -> KindTable.of(each).lack().isMarker());
  }

  /**
   * Whether consumers may have read keys from a replica that differs, whether it is blamed or not.
   */
  public boolean mayHaveServedDifference() {
    return !disputes().keys().isEmpty()
        && (disputes().mayHaveLed()
            || mayBeReadOnWrongFollower()
            || keyRepair.filter(repair -> !repair.areSourcesLikelyRight()).isPresent());
  }

  /** The lost ABORT markers whose records a leader has served to an application's consumers. */
  public List<Finding> servedAborts() {
    return findings(FindingKind.LOST_ABORT_MARKER).stream()
        .filter(each -> !isInternal() && each.detail().loss().ledMs() != null)
        .filter(each ->
            each.effects().stream()
                .filter(effect -> effect.replicas().contains(each.replica()))
                .map(Effect::seen)
                .anyMatch(seen ->
                    seen != null
                        && seen.kind() == Effect.Kind.DATA_SERVED
                        && Boolean.FALSE.equals(seen.isCommitted())
                        && seen.offset() < 0))
        .toList();
  }

  /** Whether a rebuild may leave consumers with keys that a write corrects. */
  public boolean mayHaveServedWrongKeys() {
    return mayBeWritten()
        && mayHaveServedDifference()
        && keyRepair
            .map(repair -> allowsRebuild() || !repair.rebuilt().isEmpty())
            .orElseGet(() ->
                !provenSources.isEmpty()
                    && KeyRepair.differsOnlyInKeys(this)
                    && doCorrectReplicasDecideKeys());
  }

  /** Whether a rebuild may leave consumers with keys that only their producer can correct. */
  public boolean needsKeysSentAgain() {
    return mayHaveServedDifference()
        && KeyRepair.differsOnlyInKeys(this)
        && mayAbortedRecordsHideExpiredValues();
  }

  /** Whether a key may be written as the correct replicas have it, without asking anybody. */
  public boolean doCorrectReplicasDecideKeys() {
    return !wasTruncatedByElection() && !mayAbortedRecordsHideExpiredValues();
  }

  /** The winner of an unclean election can lack a tombstone on which the others have acted. */
  public boolean wasTruncatedByElection() {
    return allFindings.stream()
        .anyMatch(each -> KindTable.of(each).divergence() == Divergence.ALREADY_TRUNCATED);
  }

  /**
   * Whether a key may have only an aborted record left, because retention or DeleteRecords has
   * removed its committed value. Nobody has deleted such a key, so a tombstone would remove a right
   * value from the consumers' stores.
   */
  public boolean mayAbortedRecordsHideExpiredValues() {
    if (!mayBeWritten()
        || disputes().keys().isEmpty()
        || replicas().stream().noneMatch(this::lacksMarker)) {
      return false;
    }
    List<Integer> correct = correct().stream().map(replicas()::indexOf).toList();
    return correct.stream().anyMatch(r -> facts().replicas().get(r).logStartOffset() > 0)
        && disputes().keys().stream().anyMatch(key -> key.isAbsentFrom(correct));
  }

  /** Whether the files prove of every key that it was deleted, and nothing else is wrong. */
  boolean isRepairedByProvenTombstones() {
    return mayBeWritten()
        && !hasGaps()
        && deletedKeys().size()
            == findings().stream().filter(KindMeaning::asksWhoIsCorrect).count();
  }

  /** Present if an answer about a sample of the keys can replace the {@link #keyRepair}. */
  public Optional<ExtraValues> extraValues() {
    return extraValues;
  }

  /** The replicas that a rebuild copies: the proven sources, or those of the {@link #keyRepair}. */
  public List<AssessedReplica> sources() {
    return keyRepair.map(KeyRepair::sources).orElse(provenSources);
  }

  /**
   * The replicas that the plan treats as wrong: the {@link #lacking} and those that it rebuilds,
   * unless one has to be the source.
   */
  public List<AssessedReplica> wrong() {
    return keyRepair
        .map(repair ->
            replicas.stream()
                .filter(each -> each.lacksSomething() || repair.rebuilt().contains(each))
                .filter(each -> !repair.sources().contains(each))
                .toList())
        .orElseGet(() ->
            replicas.stream()
                .filter(each -> each.lacksSomething() || lacksUnlessMiscopied(each))
                .toList());
  }

  /** Whether a finding names the replica, although an incomplete copy would explain it too. */
  public boolean lacksUnlessMiscopied(AssessedReplica replica) {
    return findings().stream()
        .anyMatch(each -> each.mayBeOfIncompleteCopy() && replica.name().equals(each.replica()));
  }

  /** The names of the correct replicas, in the order of the replicas. */
  public List<String> correctNames() {
    return correct().stream().map(AssessedReplica::name).toList();
  }

  /** Whether consumers may fetch from a wrong replica while another one is the leader. */
  public boolean mayBeReadOnWrongFollower() {
    return isCompared()
        && wrong().stream()
            .filter(each ->
                !each.lacksSomething()
                    || findings().stream()
                        .anyMatch(own ->
                            each.name().equals(own.replica())
                                && !KindMeaning.of(own).isOfReplicaBehind()))
            .anyMatch(each ->
                placement().followerReads().reach(each.broker().nodeId())
                    != FollowerReads.Answer.NO);
  }

  /** The sorted names of the replicas in a state. */
  public List<String> names(ReplicaState state) {
    return replicas(state).stream().map(AssessedReplica::name).sorted().toList();
  }

  /** Those that lack something, at least by the most likely cause. */
  public List<AssessedReplica> lacking() {
    return replicas.stream().filter(AssessedReplica::lacksSomething).toList();
  }

  /** Whether somebody is about to start its broker. */
  public boolean isAboutToStart(AssessedReplica replica) {
    return facts.command().aboutToStart().stream().anyMatch(replica.broker()::isSame);
  }

  /** Whether its broker runs, and nobody has asked about its start. */
  public boolean isRunning(AssessedReplica replica) {
    return !isAboutToStart(replica)
        && switch (placement().presenceOf(replica.broker())) {
          case RUNS -> true;
          case PROBABLY_RUNS -> !isOutOfSync(replica) && !placement().isOffline();
          case UNKNOWN, DOWN -> false;
        };
  }

  /**
   * Whether the given files fit a cluster in which no broker runs. After a crash of all nodes, the
   * metadata log still has the last leader and ISR.
   */
  public boolean mayClusterBeDown() {
    return replicas.stream().noneMatch(this::isRunning)
        && (placement().leader() < 0
            || !replicas.stream().map(AssessedReplica::broker).allMatch(placement()::isOutOfIsr));
  }

  /**
   * Whether its broker is down, and the partition does without it. A partition without a leader may
   * need any of its replicas to get one. If the copy does not show whether the broker runs, a
   * replica that is out of sync counts as stopped.
   */
  public boolean isStopped(AssessedReplica replica) {
    boolean isDownBesideRunning =
        !placement().isKnown()
            && placement().presenceOf(replica.broker()) == Presence.DOWN
            && replicas.stream().anyMatch(this::isRunning);
    return isDownBesideRunning || (!isRunning(replica) && isOutOfSync(replica));
  }

  /** Whether it has yet to catch up with a leader, whether its broker runs or not. */
  public boolean isOutOfSync(AssessedReplica replica) {
    return isAboutToStart(replica)
        || (placement().leader() >= 0 && placement().isOutOfIsr(replica.broker()))
        || allFindings.stream()
            .anyMatch(finding ->
                replica.name().equals(finding.replica())
                    && KindMeaning.of(finding).isOfReplicaBehind());
  }

  /** Those that are reported. */
  public List<Finding> findings() {
    return facts.findings();
  }

  /** Whether a reported finding is an error, or leaves the verdict open. */
  public boolean needsAttention() {
    return VerdictRule.of(findings(), List.of()) != Verdict.CONSISTENT;
  }

  public List<Finding> findings(FindingKind kind) {
    return findings().stream().filter(each -> each.kind() == kind).toList();
  }

  /** The earliest event behind the reported errors; empty if none of them has a time. */
  public Optional<TimelineEntry> since() {
    return findings().stream()
        .filter(finding -> finding.severity() == Severity.ERROR)
        .flatMap(finding -> finding.timeline().stream().limit(1))
        .min(Comparator.comparingLong(TimelineEntry::fromMs));
  }

  /** With those that are known and being dealt with. */
  public List<Finding> allFindings() {
    return allFindings;
  }

  /** Tombstones and markers that a replica still needs; only {@code risk} looks for them. */
  public List<RecordAtRisk> needed() {
    return facts.command().needed();
  }

  /** The one that would decide which replica is correct. */
  public Optional<Premises.Question> question() {
    return Optional.ofNullable(facts.comparison().premises().question());
  }

  /** Whether options take the answer to the {@link #question}, and the operator may have it. */
  public boolean awaitsAnswer() {
    return question().filter(Premises.Question::awaitsAnswer).isPresent();
  }

  /**
   * The lost tombstones whose keys are deleted, whichever of the possible causes is true, and on
   * more than one replica's silence.
   */
  public List<Finding> deletedKeys() {
    return hasUnreadableReplica() ? List.of() : DeletedKeys.of(this);
  }

  public boolean hasUnreadableReplica() {
    return facts.comparison().notExamined().stream()
        .anyMatch(note -> note.has(NotExamined.Cause.UNREADABLE_REPLICA));
  }

  /** Whether a replica lacks values, and must be copied before the others to show why. */
  public boolean mustBeCopiedFirst(AssessedReplica replica) {
    return facts.comparison().notExamined().stream()
        .anyMatch(note ->
            note.has(NotExamined.Cause.COPIED_LATER) && replica.name().equals(note.replica()));
  }

  /** Whether no compared replica can show what this one has missed in a long outage. */
  public boolean hasUncheckedOutage(AssessedReplica replica) {
    return facts.comparison().notExamined().stream()
        .anyMatch(note ->
            note.has(NotExamined.Cause.UNCHECKED_OUTAGE) && replica.name().equals(note.replica()));
  }

  /** Whether something was not examined that could change the verdict. */
  public boolean hasGaps() {
    return facts.comparison().notExamined().stream()
        .anyMatch(note -> note.leavesVerdictOpen() && !note.has(NotExamined.Cause.START_ORDER));
  }

  /** Whether there are more findings than are listed. */
  public boolean hasUnlistedFindings() {
    return facts.comparison().hasUnlistedFindings();
  }

  /** Whether read_committed consumers of some replica stop earlier than those of another. */
  public boolean hasStuckReplica() {
    return facts.replicas().stream().anyMatch(this::isStuck);
  }

  /** Whether an open transaction holds its last stable offset below that of another replica. */
  public boolean isStuck(AssessedReplica replica) {
    return facts.replicas().stream()
        .anyMatch(each -> each.name().equals(replica.name()) && isStuck(each));
  }

  private boolean isStuck(ReplicaSummary replica) {
    return replica.beyondStable() != null
        && replica.lastStableOffset() != null
        && facts.replicas().stream()
            .map(ReplicaSummary::lastStableOffset)
            .anyMatch(other -> other != null && other > replica.lastStableOffset());
  }

  /** Empty unless it is set, on the topic or the brokers. */
  public OptionalInt minInSyncReplicas() {
    return settings(ConfigKey.MIN_INSYNC_REPLICAS)
        .mapToInt(setting -> Integer.parseInt(setting.value()))
        .filter(count -> count > 1)
        .max();
  }

  /** Whether the settings show that the topic is compacted, or a cleaner has passed a replica. */
  public boolean isCompacted() {
    return settings(ConfigKey.CLEANUP_POLICY).anyMatch(each -> each.value().contains("compact"))
        || facts.replicas().stream().anyMatch(each -> each.cleanedTo() != null);
  }

  /**
   * The same, or the topic's own settings are unknown. They come from the same sources as its
   * placement.
   */
  public boolean mayBeCompacted() {
    return isCompacted()
        || settings(ConfigKey.CLEANUP_POLICY)
            .noneMatch(each -> each.isOfTopic() || placement().isKnown());
  }

  public boolean isCompactionPaused() {
    return settings(ConfigKey.MIN_COMPACTION_LAG_MS)
        .anyMatch(setting -> CompactionPause.isPause(setting.name(), setting.value()));
  }

  /** Whether the pause of one of logdiff's plans is in force. Only a comparison can end it. */
  public boolean isPausedByPlan() {
    return !facts.comparison().settings().isEmpty()
        && settings(ConfigKey.MIN_COMPACTION_LAG_MS)
            .anyMatch(setting -> CompactionPause.isOwn(setting.name(), setting.value()));
  }

  /** By name, the compaction lags that the topic itself had before any pause. */
  public Map<String, String> lagsBeforePause() {
    Map<String, String> before = new TreeMap<>();
    Stream.of(ConfigKey.MIN_COMPACTION_LAG_MS, ConfigKey.MAX_COMPACTION_LAG_MS)
        .flatMap(this::settings)
        .forEach(setting ->
            Optional.ofNullable(setting.valueToRestore())
                .or(() -> CompactionPause.earlier(setting.name(), setting.value()))
                .ifPresent(value -> before.put(setting.name(), value)));
    return before;
  }

  /** Whether the evidence shows that Strimzi runs the cluster, or manages the topic. */
  public boolean isUnderStrimzi() {
    return !isMetadataLog()
        && (placement().isUnderStrimzi()
            || replicas.stream().anyMatch(replica -> replica.isInStrimziVolume(facts.copies())));
  }

  /** Whether that is known; a broker's properties file that was not given may enable it too. */
  public boolean allowsUncleanElection() {
    return settings(ConfigKey.UNCLEAN_LEADER_ELECTION_ENABLE)
        .anyMatch(setting -> Boolean.parseBoolean(setting.value()));
  }

  /** A setting as each replica has it; empty if the evidence has no settings. */
  public Stream<ReplicaEvidence.Setting> settings(ConfigKey key) {
    return Stream.concat(facts.comparison().settings().stream(), placement().compaction().stream())
        .filter(setting -> setting.name().equals(key.kafkaName()));
  }

  /**
   * Whether the files alone leave the partition undecided, and the operator's statement was used.
   */
  public boolean restsOnStatement() {
    return !facts.comparison().premises().stated().isEmpty();
  }
}
