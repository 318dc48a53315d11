package org.logdiff.analysis.compare.finding;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.logdiff.analysis.bulk.LazyList;
import org.logdiff.analysis.compare.diagnosis.Difference;
import org.logdiff.analysis.compare.diagnosis.Explanation;
import org.logdiff.analysis.compare.diagnosis.Story;
import org.logdiff.analysis.compare.diagnosis.StorySearch;
import org.logdiff.analysis.compare.evidence.KeyGroups;
import org.logdiff.analysis.compare.evidence.KeyProgress;
import org.logdiff.analysis.compare.evidence.ScanRequest;
import org.logdiff.analysis.replica.key.LongTable;
import org.logdiff.analysis.report.FindingGroup;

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
  private final StorySearch search;
  private final ScanRequest request;
  private final FurtherFindings further;

  /** By each example's number: how many keys it stands for, itself included. */
  private final SortedMap<Integer, Integer> examples = new TreeMap<>();

  /** The positions of the groups whose keys have more than one of {@link KeyGroups#offsetsOf}. */
  private final BitSet withSeveralOffsets = new BitSet();

  /** Whether each key is diagnosed by itself, and not only those that a bisection chooses. */
  private boolean asksEachKey;

  private boolean doAllFit;

  KeyLosses(KeyGroups groups, StorySearch search, ScanRequest request, FurtherFindings further)
      throws IOException {
    this.groups = groups;
    this.search = search;
    this.request = request;
    this.further = further;
    if (groups.areFew()) {
      groups.all().forEach(group -> examples.put(groups.keyAt(group.first()), 1));
      return;
    }
    asksEachKey = further.checksEachKey();
    if (!divide() && !asksEachKey) {
      // One key has refuted the bisection, so no other key is taken on trust either.
      asksEachKey = true;
      divide();
    }
    if (!doAllFit) {
      throw new IllegalStateException("two diagnoses of one key differ");
    }
  }

  /** False if a key has turned out not to have the findings of its loss. */
  private boolean divide() throws IOException {
    examples.clear();
    further.clear();
    doAllFit = true;
    try (LongTable sorted = new LongTable(request.memory(), 1)) {
      IntUnaryOperator keyAt = position -> sorted.getInt(position, 0);
      Map<List<Object>, List<KeyGroups.Range>> byCauses = new LinkedHashMap<>();
      KeyProgress progress = progress("finding the causes of each key");
      for (KeyGroups.Range group : groups.all()) {
        addByLastRecord(group, sorted);
        boolean hasOneOffset = groups.offsetsOf(groups.keyAt(group.first())).length == 1;
        withSeveralOffsets.set(group.first(), group.last() + 1, !hasOneOffset);
        Bisection.divide(
            group,
            search.needsEachKey() ? 1 : widestStep(group),
            offsets(hasOneOffset, keyAt),
            position -> causesOf(counted(keyAt.applyAsInt(position), progress)),
            byCauses);
      }
      byCauses.remove(List.of());
      KeyProgress ofFindings = progress("checking the findings of each key");
      for (List<KeyGroups.Range> ranges : byCauses.values()) {
        divideByFindings(ranges, keyAt, ofFindings);
      }
    }
    return doAllFit;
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

  /** Null for a bisection, which is quick and asks about an unknown number of keys. */
  private KeyProgress progress(String step) {
    return asksEachKey
        ? new KeyProgress(request, step, groups.histories().suspects().size())
        : null;
  }

  private static int counted(int key, KeyProgress progress) {
    if (progress != null) {
      progress.advance(1);
    }
    return key;
  }

  /**
   * Those of all examples, by offset. Each of thousands of markers can have examples, so most are
   * made when they are read.
   */
  List<Explanation> explanations() throws IOException {
    List<List<Explanation>> all = new ArrayList<>();
    for (int key : examples.keySet()) {
      List<Explanation> own = search.of(key);
      all.add(
          all.size() < request.listing().options().fewTransactions()
              ? own
              : LazyList.of(own.size(), index -> explainAgain(key).get(index)));
    }
    return LazyList.concat(all);
  }

  private List<Explanation> explainAgain(int key) {
    try {
      return search.of(key);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** For how many keys an example stands, itself included. */
  int keysOf(Explanation example) {
    return examples.get(example.difference().key().history.number);
  }

  /** The possible causes of a key, without the offsets and producers that they name. */
  private List<Object> causesOf(int key) throws IOException {
    List<Object> causes = new ArrayList<>();
    for (Explanation each : search.of(key)) {
      Difference difference = each.difference();
      causes.add(
          List.of(
              difference.judgement().row(),
              difference.holder(),
              difference.losers(),
              difference.value().mask(),
              each.inSync(),
              groups.relevantRecords(key).indexOf(difference.value()),
              KeyFindings.hasUndecidedValueAbove(difference.key(), difference.offset()),
              each.stories().stream()
                  .map(story -> List.of(story.replica(), story.support(), kindOf(story.cause())))
                  .toList(),
              ValueFindings.sharedCauses(each)));
    }
    return causes;
  }

  private static Object kindOf(Story.Cause cause) {
    if (cause instanceof Story.TombstoneGone gone) {
      return List.of(gone.kind(), gone.place().within().isEmpty());
    }
    if (cause instanceof Story.TombstoneSeen seen) {
      return List.of(cause.getClass(), seen.inDeleted() == null);
    }
    if (cause instanceof Story.OtherOutcome other) {
      return Arrays.asList(other.reading().kind(), other.reading().replica());
    }
    return cause instanceof Story.Harmless ? cause : cause.getClass();
  }

  /** Keys with the same causes can have been lost in different outages. */
  private void divideByFindings(
      List<KeyGroups.Range> ranges, IntUnaryOperator keyAt, KeyProgress progress)
      throws IOException {
    try (LongTable byLastRecord = byLastRecord(positions(ranges).map(keyAt))) {
      KeyGroups.Range all = new KeyGroups.Range(0, byLastRecord.size() - 1);
      Map<List<FurtherFindings.Form>, List<KeyGroups.Range>> byForms = new LinkedHashMap<>();
      Bisection.divide(
          all,
          widestStep(all),
          offsets(
              positions(ranges).noneMatch(withSeveralOffsets::get),
              row -> byLastRecord.getInt(row, 1)),
          row -> further.formsOf(counted(byLastRecord.getInt(row, 1), progress)),
          byForms);
      for (Map.Entry<List<FurtherFindings.Form>, List<KeyGroups.Range>> loss : byForms.entrySet()) {
        divideByChoice(
            loss.getKey(), positions(loss.getValue()).map(row -> byLastRecord.getInt(row, 1)));
      }
    }
  }

  private static IntStream positions(List<KeyGroups.Range> ranges) {
    return ranges.stream()
        .flatMapToInt(range -> IntStream.rangeClosed(range.first(), range.last()));
  }

  private void divideByChoice(List<FurtherFindings.Form> forms, IntStream keys) throws IOException {
    Map<Long, LongTable> byChoice = new LinkedHashMap<>();
    Function<Long, LongTable> newLoss = any -> new LongTable(request.memory(), 1);
    try {
      keys.forEach(
          key -> byChoice.computeIfAbsent(further.setApart(forms, key), newLoss).addRow(key));
      for (LongTable loss : byChoice.values()) {
        chooseExamples(forms, loss);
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
  private void chooseExamples(List<FurtherFindings.Form> forms, LongTable keys) throws IOException {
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
                  () ->
                      IntStream.range(0, keys.size())
                          .map(row -> keys.getInt(row, 0))
                          .filter(key -> !chosen.contains(key)));
    }
  }
}
