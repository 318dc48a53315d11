package org.logdiff.live.state;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.logdiff.analysis.diagnosis.assess.Divergence;
import org.logdiff.analysis.diagnosis.assess.FindingCertainty;
import org.logdiff.analysis.diagnosis.assess.FindingGroup;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.diagnosis.assess.Lack;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Severity;
import org.logdiff.analysis.report.Verdict;

/**
 * What the comparisons of a partition have come to.
 *
 * @param triedAtMs the time of the last comparison, whatever its result, or {@link #NEVER}
 * @param readAtMs when the last run began that read every replica, or {@link #NEVER}
 * @param decidedAtMs the time of the last comparison that was not undetermined, or {@link #NEVER}
 * @param verdict of the last comparison, but inconsistent until the errors have ended
 * @param findings the errors and warnings
 */
public record StoredVerdict(
    long triedAtMs,
    long readAtMs,
    long decidedAtMs,
    Verdict verdict,
    List<StoredFindings> findings) {
  public static final long NEVER = -1;

  /** Of a partition that no run has tried to compare. */
  public static final StoredVerdict NONE =
      new StoredVerdict(NEVER, NEVER, NEVER, Verdict.UNDETERMINED, List.of());

  /** Why findings stay although a later run has read all replicas and has not reported them. */
  public enum Doubt {
    /** No such run has been made. */
    NONE,
    /** Every replica now shows the loss. */
    ON_ALL_REPLICAS,
    /** Nothing proves that the replicas are copies of a correct one. */
    UNPROVEN
  }

  /**
   * A group of similar findings, without their proof and without any key or value.
   *
   * @param replica the name of the replica that they blame, as in {@code broker 2}; null if they
   *     blame none
   * @param fingerprint of the group
   * @param members the fingerprints of the single findings; empty if there are too many
   * @param foundAtMs when a run last reported them
   * @param firstFoundAtMs when a run first reported them, or the findings that they have replaced
   * @param logGoneAtMs when the blamed broker was first known to have deleted its log, after it had
   *     been taken out of the assignment; or {@link #NEVER}
   * @param aliases by the fingerprints that other runs give the same lost markers, the fingerprint
   *     of this group or those of some members; and by the group's own fingerprint, its lasting one
   * @param isProbable whether only the most likely cause blames the replica, or gives a stuck
   *     transaction its outcome
   */
  public record StoredFindings(
      String id,
      Severity severity,
      String replica,
      int count,
      String fingerprint,
      List<String> members,
      long foundAtMs,
      Symptoms symptoms,
      Doubt doubt,
      long firstFoundAtMs,
      long logGoneAtMs,
      Map<String, List<String>> aliases,
      boolean isProbable) {
    static final int MOST_MEMBERS = 100;
    private static final Pattern BROKER = Pattern.compile("broker[ -](\\d{1,9})");

    public StoredFindings(
        String id,
        Severity severity,
        String replica,
        int count,
        String fingerprint,
        List<String> members,
        long foundAtMs) {
      this(
          id,
          severity,
          replica,
          count,
          fingerprint,
          members,
          foundAtMs,
          Symptoms.NONE,
          Doubt.NONE,
          foundAtMs,
          NEVER,
          Map.of(),
          false);
    }

    private static StoredFindings of(FindingGroup group, PartitionReport report, long atMs) {
      List<String> all = FurtherKeys.fingerprints(group.findings());
      String replica = group.first().replica();
      Symptoms symptoms = Symptoms.of(group, report);
      return new StoredFindings(
              group.first().kind().id(),
              group.first().severity(),
              report.replicas().stream()
                  .filter(each -> each.name().equals(replica) && each.nodeId() != null)
                  .map(each -> nameOf(each.nodeId()))
                  .findFirst()
                  .orElse(replica),
              all.size(),
              group.fingerprint(),
              all.size() > MOST_MEMBERS ? List.of() : List.copyOf(all),
              atMs)
          .with(symptoms, Doubt.NONE)
          .withProbable(
              FindingCertainty.of(group.findings()) == FindingCertainty.PROBABLE
                  || (!symptoms.stuck().isEmpty()
                      && group.findings().stream()
                          .anyMatch(each -> each.detail().marker().isOutcomeOnlyLikely())));
    }

    /** A transaction that one replica of the ISR has open, and that has ended on another. */
    static StoredFindings ofStuck(String fingerprint, int node, Symptoms symptoms, long atMs) {
      return new StoredFindings(
              FindingKind.LOST_END_MARKER.id(),
              FindingKind.LOST_END_MARKER.severity(),
              nameOf(node),
              1,
              fingerprint,
              List.of(),
              atMs)
          .with(symptoms, Doubt.NONE);
    }

    /** Whether {@link #ofStuck} has made them. A comparison lists the member of a group of one. */
    boolean isOfProbe() {
      return count == 1 && members.isEmpty();
    }

    private static String nameOf(int node) {
      return "broker " + node;
    }

    /** The replica's name in JSON and in metrics, which is that of a fetched broker's directory. */
    public String storedName() {
      return node().isPresent() ? "broker-" + node().getAsInt() : replica;
    }

    /** The broker that they blame. */
    public OptionalInt node() {
      Matcher name = BROKER.matcher(Objects.requireNonNullElse(replica, ""));
      return name.matches() ? OptionalInt.of(Integer.parseInt(name.group(1))) : OptionalInt.empty();
    }

    /** How many of them {@code --known} does not mute. */
    public int countWithout(Set<String> known) {
      Predicate<String> isKnown = StoredAliases.mutedIn(this, known);
      return isKnown.test(fingerprint) ? 0 : count - (int) members.stream().filter(isKnown).count();
    }

    private Optional<KindTable> kind() {
      return Arrays.stream(FindingKind.values())
          .filter(each -> each.id().equals(id))
          .findFirst()
          .map(KindTable::of);
    }

    Lack lack() {
      return kind().map(KindTable::lack).orElse(Lack.NONE);
    }

    /** The stuck transactions that are not known to have been aborted. */
    public List<Symptoms.Transaction> stuckAndPerhapsCommitted() {
      return lack() == Lack.ABORT && !isProbable ? List.of() : symptoms.stuck();
    }

    /** Whether a follower copies the fault from a leader that has it. */
    boolean canBeCopied() {
      return severity == Severity.ERROR
          && replica != null
          && kind()
              .filter(kind -> kind.isLoss() || kind.divergence() == Divergence.COMMITTED_TAIL)
              .isPresent();
    }

    /** Whether they are the findings that were stored before, perhaps by an earlier release. */
    boolean areSameAs(StoredFindings old) {
      return fingerprint.equals(old.fingerprint)
          || (!StoredAliases.areOfMarkers(this)
              && List.of(fingerprint).equals(aliases.get(old.fingerprint)));
    }

    /** Whether another group stands for these findings already. */
    boolean isAmong(StoredFindings other) {
      return fingerprint.equals(other.fingerprint)
          || (id.equals(other.id)
              && blamesSameAs(other)
              && other.doubt == Doubt.NONE
              && !other.isOfProbe()
              && (!other.symptoms.isComplete() || other.symptoms.includes(symptoms)));
    }

    /** Whether a later group is about the same stuck transactions, and knows as much of them. */
    boolean isStuckAgainIn(StoredFindings later) {
      return blamesSameAs(later)
          && later.symptoms.hasTransactionsOf(symptoms)
          && (lack() == later.lack() || !lack().isKnownMarker());
    }

    boolean blamesSameAs(StoredFindings other) {
      return node().isPresent()
          ? node().equals(other.node())
          : Objects.equals(replica, other.replica);
    }

    StoredFindings with(Symptoms otherSymptoms, Doubt otherDoubt) {
      return changed(copy -> {
        copy.symptoms = otherSymptoms;
        copy.doubt = otherDoubt;
      });
    }

    StoredFindings withTimes(long otherFirstFoundAtMs, long otherLogGoneAtMs) {
      return changed(copy -> {
        copy.firstFoundAtMs = otherFirstFoundAtMs;
        copy.logGoneAtMs = otherLogGoneAtMs;
      });
    }

    StoredFindings withAliases(Map<String, List<String>> others) {
      return changed(copy -> copy.aliases = others);
    }

    StoredFindings withProbable(boolean isOnlyProbable) {
      return changed(copy -> copy.isProbable = isOnlyProbable);
    }

    /**
     * Whether they are errors of a broker that is no longer assigned, and may still have its log. A
     * broker that is down does not learn of a reassignment, and opens its old log if it is assigned
     * again before it starts ({@code LogManager.isStrayKraftReplica}, Kafka 3.9.1).
     */
    boolean isLeftOnBroker(List<Integer> replicas) {
      return severity == Severity.ERROR
          && node().isPresent()
          && !replicas.contains(node().getAsInt())
          && logGoneAtMs == NEVER;
    }

    private StoredFindings changed(Consumer<Copy> change) {
      Copy copy = new Copy();
      change.accept(copy);
      return copy.build();
    }

    /** The components that a copy can replace. It takes the others from this record. */
    private final class Copy {
      Symptoms symptoms = StoredFindings.this.symptoms;
      Doubt doubt = StoredFindings.this.doubt;
      long firstFoundAtMs = StoredFindings.this.firstFoundAtMs;
      long logGoneAtMs = StoredFindings.this.logGoneAtMs;
      Map<String, List<String>> aliases = StoredFindings.this.aliases;
      boolean isProbable = StoredFindings.this.isProbable;

      StoredFindings build() {
        return new StoredFindings(
            id,
            severity,
            replica,
            count,
            fingerprint,
            members,
            foundAtMs,
            symptoms,
            doubt,
            firstFoundAtMs,
            logGoneAtMs,
            aliases,
            isProbable);
      }
    }
  }

  public StoredVerdict {
    findings = List.copyOf(findings);
  }

  /** The same verdict, with further facts about each group of findings. */
  StoredVerdict withEach(UnaryOperator<StoredFindings> change) {
    return findings.isEmpty()
        ? this
        : new StoredVerdict(
            triedAtMs, readAtMs, decidedAtMs, verdict, findings.stream().map(change).toList());
  }

  List<StoredFindings> errors() {
    return findings.stream().filter(each -> each.severity() == Severity.ERROR).toList();
  }

  /** After a run that could not compare the partition. */
  StoredVerdict afterFailure(long atMs) {
    return new StoredVerdict(atMs, readAtMs, decidedAtMs, unlessInconsistent(), findings);
  }

  /** For a partition whose past can no longer be related to the present. */
  StoredVerdict withoutTimes() {
    return new StoredVerdict(NEVER, NEVER, NEVER, unlessInconsistent(), findings);
  }

  /** Whether it has an error that {@code --known} does not mute. */
  boolean hasErrors(Set<String> known) {
    return findings.stream()
        .anyMatch(each -> each.severity() == Severity.ERROR && each.countWithout(known) > 0);
  }

  /** The errors and warnings of a report, in the form in which they are stored. */
  List<StoredFindings> foundIn(
      PartitionReport report, long atMs, Set<String> known, UnaryOperator<StoredFindings> change) {
    List<Finding> found = new StoredMarkers(findings).withKnownMarkers(report).findings();
    StoredAliases aliases = new StoredAliases(found, findings, known);
    return FindingGroup.of(found).stream()
        .filter(group -> group.first().severity() != Severity.INFO)
        .map(group -> aliases.addedTo(StoredFindings.of(group, report, atMs), group))
        .map(each -> withKnownSymptoms(change.apply(each)))
        .toList();
  }

  /** A comparison that lacks a correct replica learns less than an earlier one has. */
  private StoredFindings withKnownSymptoms(StoredFindings found) {
    for (StoredFindings old : findings) {
      if (old.isStuckAgainIn(found) && !old.symptoms().keys().isEmpty()) {
        return found.with(found.symptoms().withKeysOf(old.symptoms()), Doubt.NONE);
      }
    }
    return findings.stream()
        .filter(old -> found.symptoms().isEmpty() && found.areSameAs(old))
        .findFirst()
        .map(old -> found.with(old.symptoms(), Doubt.NONE))
        .orElse(found);
  }

  StoredVerdict with(List<StoredFindings> others) {
    Verdict next = verdict;
    if (others.stream().anyMatch(StoredFindings::canBeCopied)) {
      next = Verdict.INCONSISTENT;
    } else if (verdict == Verdict.INCONSISTENT && others.isEmpty()) {
      next = Verdict.UNDETERMINED;
    }
    return new StoredVerdict(triedAtMs, readAtMs, decidedAtMs, next, others);
  }

  /**
   * The times and the verdict after a comparison. {@link Clearance} decides on the findings.
   *
   * @param runStartMs a time before the replicas were read
   * @param atMs when they had been read
   * @param hasAllReplicas whether every replica was read
   */
  StoredVerdict after(long runStartMs, long atMs, Verdict found, boolean hasAllReplicas) {
    if (hasAllReplicas && found != Verdict.UNDETERMINED) {
      return new StoredVerdict(atMs, runStartMs, atMs, found, findings);
    }
    boolean isInconsistent = found == Verdict.INCONSISTENT;
    return new StoredVerdict(
        atMs,
        hasAllReplicas ? runStartMs : readAtMs,
        isInconsistent ? atMs : decidedAtMs,
        isInconsistent ? Verdict.INCONSISTENT : unlessInconsistent(),
        findings);
  }

  private Verdict unlessInconsistent() {
    return verdict == Verdict.INCONSISTENT ? verdict : Verdict.UNDETERMINED;
  }
}
