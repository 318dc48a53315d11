package org.logdiff.analysis.advice.plan.words;

import static org.logdiff.analysis.advice.plan.Provision.NEVER_PRODUCE;
import static org.logdiff.analysis.advice.plan.Provision.PRODUCE_AGAIN;
import static org.logdiff.analysis.advice.plan.Provision.RESET_GROUP_OFFSETS;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.ClusterAction;
import org.logdiff.analysis.advice.plan.Nodes;
import org.logdiff.analysis.advice.plan.Operation;
import org.logdiff.analysis.advice.plan.Precondition;
import org.logdiff.analysis.advice.plan.Provision;
import org.logdiff.analysis.advice.plan.Target;
import org.logdiff.analysis.diagnosis.assess.AssessedReplica;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.evidence.replica.BrokerId;
import org.logdiff.analysis.evidence.replica.slim.SlimCopies;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.Finding;
import org.logdiff.format.TopicPartition;

/**
 * What an action is about, as it stands in sentences.
 *
 * @param alike the action, and those for other brokers that share its title
 * @param isBrief whether the title must be short, so that several partitions are only counted
 */
record Subject(Action action, List<Action> alike, boolean isBrief) {
  private static final int NAMED = 3;
  private static final int NAMED_IF_URGENT = 6;
  private static final int NAMED_CHARACTERS = 40;

  Subject(Action action, List<Action> alike) {
    this(action, alike, false);
  }

  Subject(Action action) {
    this(action, List.of(action));
  }

  List<Target> targets() {
    return alike.stream().flatMap(each -> each.targets().stream()).toList();
  }

  List<Target> targets(Provision provision) {
    return alike.stream().flatMap(each -> each.targets(provision).stream()).toList();
  }

  /** Advice names the files of a broker, and not those of its slim copy. */
  SlimCopies copies() {
    return action.targets().get(0).assessment().facts().copies();
  }

  boolean has(Provision provision) {
    return !targets(provision).isEmpty();
  }

  /** Whether a rebuild finds its broker stopped, if the evidence still holds. */
  boolean isOfStoppedBroker() {
    return action.type() == ClusterAction.REBUILD_ON_DISK
        && (targets(Provision.BROKER_STILL_STOPPED).size() == targets().size()
            || targets().stream().allMatch(each -> each.assessment().isStopped(each.replica())));
  }

  /** The name of the action's broker. */
  String broker() {
    return action.broker() == null
        ? "the broker"
        : Words.some(
            names(alike.stream().map(Action::broker).filter(Objects::nonNull).toList()), NAMED);
  }

  /** As in {@code foo-0 and bar-1}, or {@code 12 partitions}. */
  String partitions() {
    return partitions(target -> true);
  }

  String partitions(Predicate<Target> which) {
    List<String> names =
        targets().stream().filter(which).map(Target::partition).distinct().toList();
    return isBrief && names.size() > 1 ? names.size() + " partitions" : few(names, "partitions");
  }

  /**
   * With names even in a brief title, because the step would do harm in the partitions of another
   * step.
   */
  String namedPartitions() {
    return few(targets().stream().map(Target::partition).distinct().toList(), "partitions");
  }

  /** For a step about producers, which has no commands that would name the partitions. */
  String whereToFindProducers() {
    return "This concerns "
        + Words.and(targets().stream().map(Target::partition).distinct().toList())
        + ". With -p and a partition, logdiff txns --open names the producer and its first open offset.";
  }

  /** Those for which the planner has made a provision. */
  String partitions(Provision provision) {
    return few(
        targets(provision).stream().map(Target::partition).distinct().toList(), "partitions");
  }

  /** For a step that cannot wait until the reader has looked the names up. */
  String partitionsByName() {
    List<String> names = targets().stream().map(Target::partition).distinct().toList();
    return !isBrief && names.size() <= NAMED_IF_URGENT ? Words.and(names) : partitions();
  }

  /** One of two words, by whether it is about one partition. */
  String one(String ofOne, String ofSeveral) {
    return targets().size() == 1 ? ofOne : ofSeveral;
  }

  List<String> topicNames() {
    return targets().stream().map(target -> target.assessment().topic()).distinct().toList();
  }

  List<String> topicNames(Provision provision) {
    return targets(provision).stream()
        .map(target -> target.assessment().topic())
        .distinct()
        .toList();
  }

  String topics() {
    return few(topicNames(), "topics");
  }

  static String few(List<String> names, String plural) {
    return names.size() == 1
            || (names.size() <= NAMED && String.join("", names).length() <= NAMED_CHARACTERS)
        ? Words.and(names)
        : names.size() + " " + plural;
  }

  List<Finding> findings() {
    return targets().stream().flatMap(target -> target.findings().stream()).toList();
  }

  List<String> files() {
    return targets().stream().flatMap(target -> target.files().stream()).distinct().toList();
  }

  /** The nodes for which the planner has chosen an operation. */
  Nodes nodes(Operation.Type type) {
    return action.operations().stream()
        .filter(operation -> operation.type() == type)
        .findFirst()
        .orElseThrow()
        .nodes();
  }

  /** The directories of its partitions in a log dir. */
  List<String> directories() {
    return targets().stream()
        .filter(target -> !target.assessment().isLogDir())
        .map(Target::partition)
        .toList();
  }

  /** Empty for the files of a log dir. */
  static Stream<TopicPartition> topicPartition(Target target) {
    return target.assessment().topicPartition().stream();
  }

  /** The brokers that some of the targets have in a role, each once. */
  List<Broker> brokers(Function<Target, List<AssessedReplica>> role) {
    Map<String, Broker> byName = new LinkedHashMap<>();
    targets().stream()
        .flatMap(target -> role.apply(target).stream())
        .forEach(replica -> byName.putIfAbsent(replica.name(), replica.broker()));
    return List.copyOf(byName.values());
  }

  static List<String> names(List<Broker> brokers) {
    return brokers.stream().map(Broker::name).distinct().sorted().toList();
  }

  /** As in {@code brokers 1 and 3}, if all are named by their node ids. */
  static String together(List<Broker> brokers) {
    boolean areNumbered =
        brokers.stream()
            .allMatch(
                each -> BrokerId.of(each.name()) instanceof BrokerId.Node node && node.isBroker());
    return areNumbered && brokers.size() > 1
        ? "brokers "
            + Words.and(
                brokers.stream().map(Broker::nodeId).sorted().map(Object::toString).toList())
        : Words.and(names(brokers));
  }

  /** With the id by which Kafka's tools show it. */
  static String withId(Broker broker) {
    if (broker.nodeId() == null
        || (BrokerId.of(broker.name()) instanceof BrokerId.Node node
            && node.nodeId() == broker.nodeId())) {
      return broker.name();
    }
    return broker.name() + " (id " + broker.nodeId() + ")";
  }

  /** What is said of each partition; once if it is the same for all. */
  String ofEach(Function<Target, String> words) {
    Map<String, List<String>> byWords =
        targets().stream()
            .collect(
                Collectors.groupingBy(
                    words,
                    LinkedHashMap::new,
                    Collectors.mapping(Target::partition, Collectors.toList())));
    return byWords.size() == 1
        ? byWords.keySet().iterator().next()
        : byWords.entrySet().stream()
            .map(entry -> entry.getKey() + " for " + Words.and(entry.getValue()))
            .collect(Collectors.joining("; "));
  }

  /** Advice to produce records again, which never applies to Kafka's own topics. */
  String writingAgain(String advice) {
    String allowed = has(PRODUCE_AGAIN) ? advice : "";
    if (!has(NEVER_PRODUCE)) {
      return allowed;
    }
    return (allowed + " ").stripLeading()
        + "Never produce records to "
        + Words.and(topicNames(NEVER_PRODUCE))
        + ": only Kafka itself may write there."
        + (has(RESET_GROUP_OFFSETS)
            ? " Set lost group offsets with kafka-consumer-groups.sh --reset-offsets."
            : "");
  }

  /** The sentences for those of the preconditions that the action has. */
  String checks(Precondition... preconditions) {
    return String.join(" ", checkSentences(preconditions));
  }

  List<String> checkSentences(Precondition... preconditions) {
    return PreconditionWords.sentences(
        Stream.of(preconditions).filter(action.preconditions()::contains).toList(), this);
  }

  /** The beginning of advice for a broker that has to be stopped. */
  AdviceBuilder stopped(String title) {
    return stopped(Title.of(title));
  }

  AdviceBuilder stopped(Title title) {
    return new AdviceBuilder(title).say(checks(Precondition.BROKER_STOPPED));
  }

  Stream<Hazard> hazards() {
    return findings().stream().flatMap(finding -> Stream.ofNullable(finding.detail().hazard()));
  }

  /** The end of a title whose step destroys good data if a statement or a default is false. */
  String reservation() {
    String condition = condition();
    if (!condition.isEmpty()) {
      return " (" + condition + ")";
    }
    return assumedRetentions().isEmpty()
        ? ""
        : " (assuming " + Words.and(assumedRetentions()) + ")";
  }

  /** The same as a sentence below a short title. The instructions name the assumed settings. */
  String caution(String verb) {
    return condition().isEmpty() ? "" : verb + " " + condition() + ".";
  }

  private String condition() {
    if (has(Provision.RESTS_ON_STATEMENT)) {
      return "only if your statement is true";
    }
    if (!has(Provision.BEGINNING_IS_UNCONFIRMED)) {
      return "";
    }
    return (targets(Provision.BEGINNING_IS_UNCONFIRMED).size() == targets().size()
            ? ""
            : partitions(Provision.BEGINNING_IS_UNCONFIRMED) + " ")
        + "only if the missing beginning is confirmed";
  }

  /** As in {@code offsets.retention.minutes=10080}. */
  List<String> assumedRetentions() {
    return targets(Provision.DROPS_EXPIRED_ENTRIES).stream()
        .flatMap(target -> target.assessment().disputes().assumedRetention().stream())
        .distinct()
        .toList();
  }
}
