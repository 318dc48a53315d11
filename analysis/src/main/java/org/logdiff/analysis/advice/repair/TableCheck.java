package org.logdiff.analysis.advice.repair;

import java.io.IOException;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.logdiff.format.privacy.Shown;

/** Tests a filled table on its control rows, and takes its other rows as decisions. */
public final class TableCheck {
  private static final int MOST_CONTROLS = 20;
  private static final int ROWS_PER_CONTROL = 10;

  /** What has become of the cell that shows a row's key. */
  public enum KeyCell {
    INTACT,
    /** The table has no such column, so no lookup has used it. */
    ABSENT,
    /** A lookup fails for such a key, even if it finds the controls. */
    CHANGED
  }

  /**
   * A row about a disputed key.
   *
   * @param group see {@link ControlId#group}
   * @param namesValue whether it chooses a value by its offset
   * @param accepts whether it only accepts the proposal
   */
  public record Row(
      SavedKey key,
      int group,
      Decision decision,
      boolean namesValue,
      boolean accepts,
      KeyCell keyCell) {}

  private final Decisions decisions;
  private final Map<Integer, AnswerCheck> byGroup = new HashMap<>();
  private final AnswerCheck all = new AnswerCheck();
  private final Set<ControlId> right = new HashSet<>();
  private final Map<ControlId, String> wrong = new LinkedHashMap<>();
  private final BitSet groupsWithKeep = new BitSet();
  private final BitSet groupsWithSkippedControl = new BitSet();
  private final Predicate<SavedKey> isWrittenSince;
  private final boolean hasHiddenRows;
  private long unknownControls;
  private boolean hasOldForm;
  private long rows;
  private long uncheckedRows;
  private long uncheckedAccepts;
  private long unmatchedRows;
  private long keptRows;

  /**
   * @param hasHiddenRows whether the table has decisions that its sender may not have seen
   */
  public TableCheck(
      Decisions decisions, Predicate<SavedKey> isWrittenSince, boolean hasHiddenRows) {
    this.isWrittenSince = isWrittenSince;
    this.hasHiddenRows = hasHiddenRows;
    this.decisions = decisions;
  }

  /** How many controls of each fate a blank table gets for the rows of one group. */
  public static int controlsFor(int rows) {
    return Math.min(MOST_CONTROLS, AnswerCheck.LEAST_CONTROLS + rows / ROWS_PER_CONTROL);
  }

  public void addControl(ControlId id, boolean isKept, String key) {
    if (id.isLive() != isKept) {
      wrong.put(id, key);
    } else if (right.add(id)) {
      of(id.group()).add(id.isLive(), isKept, key);
      all.add(id.isLive(), isKept, key);
    }
  }

  /** For a control row that says neither keep nor delete. */
  public void skipControl(ControlId id) {
    groupsWithSkippedControl.set(id.group());
  }

  /** For a disputed key that is kept, which shows that a lookup finds such keys. */
  public void noteKeep(int group) {
    groupsWithKeep.set(group);
  }

  /** For a table of release 0.6.0, which never had control rows. */
  public void noteOldForm() {
    hasOldForm = true;
  }

  /** Call this only when the whole table is noted and checked. */
  public void take(Row row) {
    AnswerStanding standing = standingOf(row);
    decisions.takeRow(row.key(), row.decision(), row.namesValue(), standing);
    rows++;
    if (isWrittenSince.test(row.key())) {
      return;
    }
    uncheckedRows += standing == AnswerStanding.CHECKED ? 0 : 1;
    uncheckedAccepts += row.accepts() && standing != AnswerStanding.CHECKED ? 1 : 0;
    unmatchedRows += mayBeFailedLookup(row) ? 1 : 0;
    keptRows += row.decision().deletes() ? 0 : 1;
  }

  /** The same for a plain keep of a key with several values, as a lookup writes it. */
  public void takeExisting(SavedKey key) {
    decisions.takeExisting(key);
    rows++;
    keptRows += isWrittenSince.test(key) ? 0 : 1;
  }

  /** A row whose key does not fit decides nothing, but the run must not go on against it. */
  public void passOver(SavedKey key, Decision decision, Path table, long line) throws BadInput {
    if (!decisions.of(key).decision().orElse(decision).equals(decision)) {
      throw new BadInput(
          table,
          line,
          "this row would change what is decided for key %s, but its column key has another text. Correct that cell."
              .formatted(Shown.foreign(key.readable())));
    }
  }

  private AnswerStanding standingOf(Row row) {
    AnswerStanding ofControls = of(row.group()).standing();
    boolean neverHadControls =
        (hasOldForm || row.keyCell() == KeyCell.ABSENT)
            && right.isEmpty()
            && wrong.isEmpty()
            && groupsWithSkippedControl.isEmpty();
    boolean evadesControls =
        row.accepts()
            ? !neverHadControls
            : (ofControls == AnswerStanding.UNCHECKED && groupsWithSkippedControl.get(row.group()));
    return evadesControls
            || hasHiddenRows
            || row.keyCell() == KeyCell.CHANGED
            || mayBeFailedLookup(row)
        ? AnswerStanding.DOUBTED
        : ofControls;
  }

  /** A lookup that never matches says delete in every row, which can agree with all proposals. */
  private boolean mayBeFailedLookup(Row row) {
    return !row.accepts()
        && row.keyCell() != KeyCell.ABSENT
        && !groupsWithKeep.get(row.group())
        && of(row.group()).live().right() == 0;
  }

  /** Whether {@link #check} should be given fresh copies. */
  public boolean hasWrongControls() {
    return !wrong.isEmpty();
  }

  private AnswerCheck of(int group) {
    return byGroup.computeIfAbsent(group, any -> new AnswerCheck());
  }

  /** The application may have deleted or created a control while the table was being filled in. */
  public void check(Path table, Optional<Copies> copies) throws IOException {
    Map<Integer, Fate> fates = copies.isEmpty() ? Map.of() : fatesOfWrong(copies.get());
    wrong.forEach((id, key) -> {
      Fate fate = fates.get(id.keyHash());
      if (copies.isEmpty() || fate == Fate.of(id.isLive())) {
        all.add(id.isLive(), !id.isLive(), key);
      } else if (fate == null) {
        unknownControls++;
        of(id.group()).doubt();
      } else {
        of(id.group()).leaveOut(id.isLive());
      }
    });
    if (all.hasFailed()) {
      throw new BadInput(
          (all.live().wrong() > 0
                  ? "%s says delete for %s that every replica has and nobody disputes, such as %s. So its other rows cannot be trusted. Perhaps a lookup finds no match, the export is incomplete, or one column was sorted alone."
                      .formatted(
                          Shown.path(table),
                          BadInput.keys(all.live().wrong()),
                          all.live().examples())
                  : "%s says keep for %s that every replica has deleted, such as %s. So its other rows cannot be trusted. Perhaps the export has soft-deleted rows or is old, or one column was sorted alone."
                      .formatted(
                          Shown.path(table),
                          BadInput.keys(all.deleted().wrong()),
                          all.deleted().examples()))
              + " "
              + AnswerCheck.SOURCE_IS_AHEAD
              + " Only if you have made sure of that for each of these keys, leave their decisions empty.");
    }
  }

  /** What a key has been since the comparison. */
  private enum Fate {
    LIVE,
    DELETED,
    CHANGED;

    static Fate of(boolean isLive) {
      return isLive ? LIVE : DELETED;
    }
  }

  private Map<Integer, Fate> fatesOfWrong(Copies copies) throws IOException {
    Set<Integer> hashes =
        wrong.keySet().stream().map(ControlId::keyHash).collect(Collectors.toSet());
    Map<Integer, Fate> fates = new HashMap<>();
    for (String topic :
        decisions.scope().values().stream()
            .filter(each -> copies.directories().containsKey(each.name()))
            .map(ScopedPartition::topic)
            .distinct()
            .toList()) {
      ControlKeys keys =
          ControlKeys.of(
              topic,
              decisions,
              copies,
              key -> hashes.contains(ControlId.hashOf(topic, key)),
              false);
      keys.changed().forEach(key -> fates.put(ControlId.hashOf(topic, key), Fate.CHANGED));
      keys.all()
          .forEach(each -> fates.put(ControlId.hashOf(topic, each.key()), Fate.of(each.isLive())));
    }
    return fates;
  }

  /**
   * @param uncheckedAccepts the unchecked rows that only accept the proposal
   * @param unmatchedRows those that a failed lookup may have filled in
   * @param changedControls those that it contradicts, and whose fate is no longer known
   */
  public record Result(
      AnswerCheck controls,
      long rows,
      long keptRows,
      long uncheckedRows,
      long uncheckedAccepts,
      long unmatchedRows,
      boolean hasOldForm,
      long changedControls) {}

  public Result result() {
    return new Result(
        all,
        rows,
        keptRows,
        uncheckedRows,
        uncheckedAccepts,
        unmatchedRows,
        hasOldForm,
        unknownControls);
  }
}
