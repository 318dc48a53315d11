package org.logdiff.analysis.diagnosis.compare.finding;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.logdiff.analysis.diagnosis.assess.FindingGroup;
import org.logdiff.analysis.diagnosis.compare.diagnosis.CauseSearch;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Difference;
import org.logdiff.analysis.diagnosis.compare.diagnosis.PossibleCauses;
import org.logdiff.analysis.diagnosis.compare.diagnosis.ReplicaEvent;
import org.logdiff.analysis.diagnosis.compare.evidence.KeyGroups;
import org.logdiff.analysis.diagnosis.compare.evidence.KeyProgress;
import org.logdiff.analysis.diagnosis.compare.evidence.ScanRequest;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.analysis.evidence.replica.key.LongTable;

/**
 * Divides the suspicious keys into losses: keys with the same possible causes, and with findings
 * that differ only in the key. A few keys of each loss are its examples, and get findings. The
 * others become the {@link FurtherKeys} of the first example.
 */
final class KeyLosses {
  /** In a loss of up to so many keys, each key is an example. */
  private static final int SMALL_LOSS = 10;

  /**
   * Keys that share one finding, or only a note, need no exhibits, so more of them are examples.
   */
  private static final int EXAMPLES_WITHOUT_FINDINGS = 32;

  /**
   * Timestamps, which date a loss, need not rise with the offsets, so equal ends do not suffice.
   */
  private static final int PROBES = 8;

  private final KeyGroups groups;
  private final CauseSearch search;
  private final ScanRequest request;
  private final FurtherFindings further;

  /** By each example's number: how many keys it stands for, itself included. */
  private final SortedMap<Integer, Integer> examples = new TreeMap<>();

  /** The positions of the groups whose keys have more than one of {@link KeyGroups#offsetsOf}. */
  private final BitSet withSeveralOffsets = new BitSet();

  /** Whether a key has refuted the bisection, so that the findings of each key are made. */
  private boolean asksEachKey;

  private boolean doAllFit;

  /** Null until the keys of some group are diagnosed one by one. */
  private KeyProgress progress;

  /**
   * The possible causes of a key, without the offsets and producers that they name. They decide
   * whether the key may be deleted.
   *
   * @param isDeletion whether a finding will say that a replica lacks the key's tombstone
   */
  private record Causes(List<List<Object>> byDifference, boolean isDeletion) {}

  KeyLosses(KeyGroups groups, CauseSearch search, ScanRequest request, FurtherFindings further)
      throws IOException {
    this.groups = groups;
    this.search = search;
    this.request = request;
    this.further = further;
    if (groups.areFew()) {
      groups.all().forEach(group -> examples.put(groups.keyAt(group.first()), 1));
      return;
    }
    divide();
    if (!doAllFit) {
      asksEachKey = true;
      divide();
    }
    if (!doAllFit) {
      throw new IllegalStateException("two diagnoses of one key differ");
    }
  }

  /** Clears {@link #doAllFit} if a key turns out not to have the findings of its loss. */
  private void divide() throws IOException {
    examples.clear();
    further.clear();
    doAllFit = true;
    progress = null;
    try (LongTable sorted = new LongTable(request.memory(), 1)) {
      IntUnaryOperator keyAt = position -> sorted.getInt(position, 0);
      Map<Causes, List<KeyGroups.Range>> byCauses = new LinkedHashMap<>();
      for (KeyGroups.Range group : groups.all()) {
        addByLastRecord(group, sorted);
        divideByCauses(group, keyAt)
            .forEach((causes, ranges) ->
                byCauses.computeIfAbsent(causes, any -> new ArrayList<>()).addAll(ranges));
      }
      for (Map.Entry<Causes, List<KeyGroups.Range>> same : byCauses.entrySet()) {
        if (!same.getKey().byDifference().isEmpty()) {
          divideByFindings(same.getValue(), keyAt, isChecked(same.getKey()));
        }
      }
    }
  }

  private Map<Causes, List<KeyGroups.Range>> divideByCauses(
      KeyGroups.Range group, IntUnaryOperator keyAt) throws IOException {
    boolean hasOneOffset = groups.offsetsOf(groups.keyAt(group.first())).length == 1;
    withSeveralOffsets.set(group.first(), group.last() + 1, !hasOneOffset);
    Map<Causes, List<KeyGroups.Range>> byCauses = new LinkedHashMap<>();
    if (!asksEachKey) {
      Bisection.divide(
          group,
          widestStep(group),
          offsets(hasOneOffset, keyAt),
          position -> causesOf(keyAt.applyAsInt(position)),
          byCauses);
      if (byCauses.keySet().stream().noneMatch(this::isChecked)) {
        return byCauses;
      }
      byCauses.clear();
    }
    Bisection.divide(
        group,
        1,
        Bisection.Offsets.IN_ORDER,
        position -> {
          countCheckedKey();
          return causesOf(keyAt.applyAsInt(position));
        },
        byCauses);
    return byCauses;
  }

  /** Whether each key of these causes is diagnosed by itself, because a script may delete it. */
  private boolean isChecked(Causes causes) {
    return causes.isDeletion() && further.checksEachKey();
  }

  private void countCheckedKey() {
    if (progress == null) {
      progress =
          new KeyProgress(request, "checking each key", groups.histories().suspects().size());
    }
    progress.advance(1);
  }

  /**
   * A key's number follows its first record that differs, which a later one may have superseded.
   */
  private void addByLastRecord(KeyGroups.Range group, LongTable into) {
    if (group.size() == 1) {
      into.addRow(groups.keyAt(group.first()));
      return;
    }
    try (LongTable byLastRecord = byLastRecord(positions(List.of(group)).map(groups::keyAt))) {
      for (int row = 0; row < byLastRecord.size(); row++) {
        into.addRow(byLastRecord.get(row, 1));
      }
    }
  }

  /** Has the offset of the last record and the number of each key. */
  private LongTable byLastRecord(IntStream keys) {
    LongTable table = new LongTable(request.memory(), 2);
    keys.forEach(key -> table.addRow(groups.highestOffset(key), key));
    table.sort();
    return table;
  }

  private int widestStep(KeyGroups.Range range) {
    return asksEachKey ? 1 : Math.max(PROBES * PROBES, range.size() / PROBES + 1);
  }

  private Bisection.Offsets offsets(boolean hasEachKeyOne, IntUnaryOperator keyAt) {
    return hasEachKeyOne
        ? Bisection.Offsets.IN_ORDER
        : position -> groups.offsetsOf(keyAt.applyAsInt(position));
  }

  /**
   * Those of all examples, by offset. Each of thousands of markers can have examples, so most are
   * made when they are read.
   */
  List<PossibleCauses> explanations() throws IOException {
    List<List<PossibleCauses>> all = new ArrayList<>();
    for (int key : examples.keySet()) {
      List<PossibleCauses> own = search.of(key);
      all.add(
          all.size() < request.listing().options().fewTransactions()
              ? own
              : LazyList.of(own.size(), index -> explainAgain(key).get(index)));
    }
    return LazyList.concat(all);
  }

  private List<PossibleCauses> explainAgain(int key) {
    try {
      return search.of(key);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** For how many keys an example stands, itself included. */
  int keysOf(PossibleCauses example) {
    return examples.get(example.difference().key().history.number);
  }

  private Causes causesOf(int key) throws IOException {
    List<List<Object>> causes = new ArrayList<>();
    boolean isDeletion = false;
    for (PossibleCauses each : search.of(key)) {
      isDeletion |=
          each.best().event() instanceof ReplicaEvent.Deletion
              && !each.isDisputed()
              && ValueFindings.sharedCauses(each).isEmpty();
      Difference difference = each.difference();
      causes.add(
          List.of(
              difference.judgement().row(),
              difference.holder(),
              difference.losers(),
              difference.value().mask(),
              each.inSync(),
              Optional.ofNullable(each.count()),
              groups.relevantRecords(key).indexOf(difference.value()),
              KeyFindings.hasUndecidedValueAbove(difference.key(), difference.offset()),
              each.causes().stream()
                  .map(cause -> List.of(cause.replica(), cause.support(), cause.event().form()))
                  .toList(),
              ValueFindings.sharedCauses(each)));
    }
    return new Causes(causes, isDeletion);
  }

  /** Keys with the same causes can have been lost in different outages. */
  private void divideByFindings(
      List<KeyGroups.Range> ranges, IntUnaryOperator keyAt, boolean isChecked) throws IOException {
    try (LongTable byLastRecord = byLastRecord(positions(ranges).map(keyAt))) {
      KeyGroups.Range all = new KeyGroups.Range(0, byLastRecord.size() - 1);
      Map<List<FurtherFindings.Form>, List<KeyGroups.Range>> byForms = new LinkedHashMap<>();
      Bisection.divide(
          all,
          widestStep(all),
          offsets(
              positions(ranges).noneMatch(withSeveralOffsets::get),
              row -> byLastRecord.getInt(row, 1)),
          row -> further.formsOf(byLastRecord.getInt(row, 1)),
          byForms);
      for (Map.Entry<List<FurtherFindings.Form>, List<KeyGroups.Range>> loss : byForms.entrySet()) {
        divideByChoice(
            loss.getKey(),
            positions(loss.getValue()).map(row -> byLastRecord.getInt(row, 1)),
            isChecked);
      }
    }
  }

  private static IntStream positions(List<KeyGroups.Range> ranges) {
    return ranges.stream()
        .flatMapToInt(range -> IntStream.rangeClosed(range.first(), range.last()));
  }

  private void divideByChoice(List<FurtherFindings.Form> forms, IntStream keys, boolean isChecked)
      throws IOException {
    Map<Long, LongTable> byChoice = new LinkedHashMap<>();
    Function<Long, LongTable> newLoss = any -> new LongTable(request.memory(), 1);
    try {
      keys.forEach(
          key -> byChoice.computeIfAbsent(further.setApart(forms, key), newLoss).addRow(key));
      for (LongTable loss : byChoice.values()) {
        chooseExamples(forms, loss, isChecked);
      }
    } finally {
      byChoice.values().forEach(LongTable::close);
    }
  }

  /**
   * The examples have the lowest and the highest offsets of values and of tombstones, so they bound
   * every offset and time that the assessment takes from a loss.
   *
   * @param keys in the order of their last records
   */
  private void chooseExamples(List<FurtherFindings.Form> forms, LongTable keys, boolean isChecked)
      throws IOException {
    int first = keys.getInt(0, 0);
    Set<Integer> chosen = new HashSet<>(List.of(first, keys.getInt(keys.size() - 1, 0)));
    keys.sort();
    chosen.add(keys.getInt(keys.size() - 1, 0));
    int lowest =
        forms.isEmpty()
            ? EXAMPLES_WITHOUT_FINDINGS
            : keys.size() <= Math.min(SMALL_LOSS, request.listing().options().fewKeys())
                ? SMALL_LOSS
                : FindingGroup.FEW;
    IntStream.range(0, Math.min(lowest, keys.size()))
        .forEach(row -> chosen.add(keys.getInt(row, 0)));
    chosen.forEach(key -> examples.put(key, 1));
    if (keys.size() > chosen.size()) {
      examples.put(first, 1 + keys.size() - chosen.size());
      doAllFit =
          doAllFit
              && further.store(
                  forms,
                  first,
                  chosen,
                  isChecked,
                  () ->
                      IntStream.range(0, keys.size())
                          .map(row -> keys.getInt(row, 0))
                          .filter(key -> !chosen.contains(key)));
    }
  }
}
