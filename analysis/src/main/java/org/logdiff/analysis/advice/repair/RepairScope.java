package org.logdiff.analysis.advice.repair;

import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.diagnosis.assess.Application;
import org.logdiff.analysis.diagnosis.assess.AssessedReplica;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.KeyRepair;

/**
 * What a plan knows of a partition, in the form that its script carries. The script saves the keys
 * from fetched replicas, which show less of the past than the plan's evidence. Brokers are node
 * ids.
 *
 * @param sources the replicas that the plan lets lead
 * @param eligible the replicas that may be copied if they serve all decided keys
 * @param mustRebuild the replicas with a fault that no decision ends, such as a lost marker
 * @param canRebuild false if a rebuild would stop the producers
 * @param application as in "the Streams application shop", if the topic is a framework's
 * @param streamsReaders the Streams applications that have the topic as an input
 * @param proposals empty unless the basis is PER_KEY, and in the scripts that do not carry them
 * @param showsCopy whether the plan's evidence shows that a replica was copied from another. A
 *     backup does not, and so takes the two for independent
 * @param onlyRebuilds whether the printed steps after the question rebuild from the sources, and
 *     write no key
 */
public record RepairScope(
    Set<Integer> sources,
    Set<Integer> eligible,
    Set<Integer> mustRebuild,
    boolean canRebuild,
    Basis basis,
    Optional<String> application,
    List<String> streamsReaders,
    Optional<ProposalRuns> proposals,
    boolean showsCopy,
    boolean onlyRebuilds) {

  private static final String COPY = "copy";
  private static final String REBUILD = "rebuild";
  private static final Pattern UNSAFE = Pattern.compile("[^\\w.-]");
  private static final Pattern ESCAPE = Pattern.compile("%(\\d+)%");

  /** What the proposals rest on. The first three propose what the sources have. */
  public enum Basis {
    PROVEN,
    /** Proven if the operator's statement is true. */
    STATED,
    LIKELY,
    /** No replica is likely to be right in all keys, but some keys have a proposal. */
    PER_KEY,
    NONE
  }

  public static RepairScope of(Plan plan, Assessment partition) {
    Optional<KeyRepair> repair = partition.keyRepair();
    return new RepairScope(
        ids(partition.sources()),
        ids(repair.map(KeyRepair::eligible).orElseGet(partition::provenSources)),
        ids(repair.map(KeyRepair::faulty).orElseGet(partition::wrong)),
        partition.allowsRebuild(),
        Proposals.basisOf(plan, partition),
        partition.application().map(Application::inWords),
        partition.disputes().downstream().streamsReaders(),
        Proposals.runsOf(plan, partition),
        partition.silence().isDueToCopy(),
        repair.filter(KeyRepair::onlyRebuilds).isPresent());
  }

  /**
   * @param serving the brokers whose replicas already have every key as it was decided
   * @param all the brokers whose replicas were saved
   */
  public Route route(Set<Integer> serving, Set<Integer> all) {
    Set<Integer> right = those(serving, eligible::contains);
    Set<Integer> rebuilt = those(all, id -> !serving.contains(id) || mustRebuild.contains(id));
    if (!right.isEmpty()
        && (canRebuild || application.isPresent() || mustRebuild.containsAll(rebuilt))) {
      return new Route(right, rebuilt, false, false);
    }
    return application.isPresent()
        ? new Route(sources, Set.of(), false, true)
        : new Route(sources, mustRebuild, true, false);
  }

  /** What the plan proposes for a key that its script has saved. */
  public Optional<Decision> proposal(SavedKey key) {
    return switch (basis) {
      case PROVEN, STATED, LIKELY -> key.servedBy(sources);
      case PER_KEY -> proposals.map(each -> each.of(key)).orElseGet(key::proposal);
      case NONE -> Optional.empty();
    };
  }

  /** Has no blank, and no character that a shell expands. */
  public String word() {
    return String.join(
        ":",
        joined(sources),
        joined(eligible),
        joined(mustRebuild),
        Boolean.toString(canRebuild),
        basis.name(),
        joined(application.stream().toList()),
        joined(streamsReaders),
        joined(proposals.map(ProposalRuns::words).orElse(List.of())),
        joined(
            Stream.of(showsCopy ? COPY : "", onlyRebuilds ? REBUILD : "")
                .filter(each -> !each.isEmpty())
                .toList()));
  }

  /** The inverse of {@link #word}. */
  public static RepairScope parse(String word) {
    String[] fields = word.split(":", -1);
    List<String> flags = fields.length > 8 ? split(fields[8]).toList() : List.of();
    return new RepairScope(
        numbers(fields[0]),
        numbers(fields[1]),
        numbers(fields[2]),
        Boolean.parseBoolean(fields[3]),
        Basis.valueOf(fields[4]),
        split(fields[5]).findFirst(),
        split(fields[6]).toList(),
        fields.length > 7 && !fields[7].isEmpty()
            ? Optional.of(ProposalRuns.parse(split(fields[7]).toList()))
            : Optional.empty(),
        flags.contains(COPY),
        flags.contains(REBUILD));
  }

  private static Set<Integer> those(Set<Integer> ids, Predicate<Integer> which) {
    return sorted(ids.stream().filter(which));
  }

  private static Set<Integer> ids(List<AssessedReplica> replicas) {
    return sorted(replicas.stream().map(each -> each.broker().nodeId()).filter(Objects::nonNull));
  }

  private static Set<Integer> numbers(String field) {
    return sorted(split(field).map(Integer::valueOf));
  }

  private static Set<Integer> sorted(Stream<Integer> ids) {
    return ids.collect(Collectors.toCollection(TreeSet::new));
  }

  private static String joined(Collection<?> items) {
    return items.stream()
        .map(each ->
            UNSAFE
                .matcher(each.toString())
                .replaceAll(found -> "%" + found.group().codePointAt(0) + "%"))
        .collect(Collectors.joining(","));
  }

  private static Stream<String> split(String field) {
    return Stream.of(field.split(",", -1))
        .filter(each -> !each.isEmpty())
        .map(each ->
            ESCAPE
                .matcher(each)
                .replaceAll(found ->
                    Matcher.quoteReplacement(
                        Character.toString(Integer.parseInt(found.group(1))))));
  }
}
