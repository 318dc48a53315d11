package org.logdiff.live.state;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.logdiff.analysis.diagnosis.assess.Lack;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.live.state.StoredVerdict.StoredFindings;

/**
 * Which {@link Symptoms} of stored findings the replicas show now.
 *
 * @param onAny the keys that some replica still has wrong
 * @param onAll the keys that every replica has wrong
 * @param absent the keys that should have a value, and of which no replica has any record. They
 *     were lost, or were deleted since and the tombstone is gone
 */
record Recurrence(
    Set<Symptoms.Key> onAny,
    Set<Symptoms.Key> onAll,
    Set<Symptoms.Key> absent,
    boolean isTransactionOnAny,
    boolean isTransactionOnAll) {
  private static final Recurrence NONE = new Recurrence(Set.of(), Set.of(), Set.of(), false, false);

  /**
   * Reads each replica once, unless no finding has symptoms.
   *
   * @return by the groups' fingerprints; without those for which a replica could not be read
   */
  static Map<String, Recurrence> of(
      EvidenceView view, List<StoredFindings> findings, Collection<Path> replicas)
      throws IOException {
    Map<String, Recurrence> all = new HashMap<>();
    findings.stream()
        .filter(each -> each.symptoms().isEmpty())
        .forEach(each -> all.put(each.fingerprint(), NONE));
    List<StoredFindings> wanted =
        findings.stream().filter(each -> !each.symptoms().isEmpty()).toList();
    if (wanted.isEmpty() || replicas.isEmpty()) {
      return all;
    }
    Set<Long> hashes =
        wanted.stream()
            .flatMap(each -> each.symptoms().keys().stream())
            .map(Symptoms.Key::hash)
            .collect(Collectors.toSet());
    Set<Symptoms.Transaction> stuck =
        wanted.stream()
            .flatMap(each -> each.symptoms().stuck().stream())
            .collect(Collectors.toSet());
    List<CommittedView> views = new ArrayList<>();
    for (Path replica : replicas) {
      Optional<CommittedView> read = CommittedView.read(view, replica, hashes, stuck);
      if (read.isEmpty()) {
        return all;
      }
      views.add(read.get());
    }
    for (StoredFindings each : wanted) {
      all.put(
          each.fingerprint(),
          views.stream()
              .map(committed -> in(committed, each))
              .reduce(Recurrence::and)
              .orElseThrow());
    }
    return all;
  }

  private static Recurrence in(CommittedView view, StoredFindings findings) {
    Symptoms symptoms = findings.symptoms();
    Set<Symptoms.Key> wrong = new HashSet<>();
    Set<Symptoms.Key> absent = new HashSet<>();
    boolean hasLostValue = false;
    for (Symptoms.Key key : symptoms.keys()) {
      CommittedView.Last last = view.lastOf(key.hash()).orElse(null);
      if (findings.lack() == Lack.TOMBSTONE) {
        // The value counts even in a transaction that the replica takes for open or aborted.
        if (view.hasRecordUpTo(key.hash(), key.wrongOffset())
            && (last == null || last.offset() <= key.wrongOffset())) {
          wrong.add(key);
        }
      } else if (last == null) {
        if (key.correctOffset() >= view.startOffset()) {
          absent.add(key);
        }
      } else if (last.offset() == key.correctOffset()) {
        // The wrong replica had the values beyond a stuck transaction, and only did not serve them.
        hasLostValue |= !symptoms.isStuckBelow(last.offset());
      } else if (last.offset() < symptoms.newFromOffset()
          && (last.hasValue() || key.correctOffset() != Symptoms.NO_OFFSET)) {
        wrong.add(key);
      }
    }
    // A value that the wrong replica had lost shows that this log is a copy of a correct one.
    boolean isStuck = symptoms.stuck().stream().anyMatch(each -> shows(view, each, findings));
    return new Recurrence(wrong, wrong, hasLostValue ? Set.of() : absent, isStuck, isStuck);
  }

  /** The producer's next marker ends a stuck transaction, and need not be the one that was lost. */
  private static boolean shows(
      CommittedView view, Symptoms.Transaction stuck, StoredFindings findings) {
    return view.isOpen(stuck)
        || view.endOf(stuck)
            .filter(end -> end.offset() >= findings.symptoms().newFromOffset())
            .filter(end -> findings.lack() != (end.isCommit() ? Lack.COMMIT : Lack.ABORT))
            .isPresent();
  }

  private Recurrence and(Recurrence other) {
    Set<Symptoms.Key> any = new HashSet<>(onAny);
    any.addAll(other.onAny);
    return new Recurrence(
        any,
        onAll.stream().filter(other.onAll::contains).collect(Collectors.toSet()),
        absent.stream().filter(other.absent::contains).collect(Collectors.toSet()),
        isTransactionOnAny || other.isTransactionOnAny,
        isTransactionOnAll && other.isTransactionOnAll);
  }

  boolean isOnAny() {
    return !onAny.isEmpty() || isTransactionOnAny;
  }

  boolean isOnAll() {
    return !onAll.isEmpty() || isTransactionOnAll;
  }
}
