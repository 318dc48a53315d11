package org.logdiff.analysis.advice.repair;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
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
 * @param proposals empty unless the basis is PER_KEY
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

  private static Set<Integer> those(Set<Integer> ids, Predicate<Integer> which) {
    return sorted(ids.stream().filter(which));
  }

  private static Set<Integer> ids(List<AssessedReplica> replicas) {
    return sorted(replicas.stream().map(each -> each.broker().nodeId()).filter(Objects::nonNull));
  }

  private static Set<Integer> sorted(Stream<Integer> ids) {
    return ids.collect(Collectors.toCollection(TreeSet::new));
  }
}
