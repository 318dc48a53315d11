package org.logdiff.repair.gate;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.logdiff.analysis.advice.repair.AddedPartitions;
import org.logdiff.analysis.advice.repair.AnswerStore;
import org.logdiff.analysis.advice.repair.BadInput;
import org.logdiff.analysis.advice.repair.Copies;
import org.logdiff.analysis.advice.repair.Decisions;
import org.logdiff.analysis.advice.repair.Gate;
import org.logdiff.analysis.advice.repair.PresentLogs;
import org.logdiff.analysis.advice.repair.RepairVerification;
import org.logdiff.analysis.advice.repair.SavedKey;
import org.logdiff.analysis.advice.repair.ScopedPartition;
import org.logdiff.analysis.advice.repair.Undo;
import org.logdiff.cli.decide.Answers;
import org.logdiff.cli.decide.SavedFile;
import org.logdiff.cli.output.decode.RecordDecoder;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.live.file.DurableFiles;

/** Takes one file of saved values to the gate, and verifies what was written for it. */
public final class KeyGate {
  private final SavedFile saved;
  private final Path store;
  private final Path work;
  private final Consumer<String> out;
  private String shownCode = "";

  /** Which keys get a record. */
  public enum Writes {
    /** Only those that no rebuild repairs. */
    NEEDED,
    ALL,
    /** As for all, but the change is only shown. */
    OFFERED
  }

  /**
   * The keys that a run works on.
   *
   * @param scope the partitions by their names
   * @param putBack the only key to decide or verify
   * @param putsBackAll whether only the keys count that are put back
   */
  public record Selection(
      Map<String, ScopedPartition> scope, Optional<String> putBack, boolean putsBackAll) {}

  /**
   * @param answers tables, lists, or directories of lists
   * @param undoes whether all that a repair has changed is first decided to be put back
   * @param approvedCode of the change that a person has approved; empty if there is none
   * @param journal where the writer's journal belongs
   * @param isAttended whether a person is at the terminal
   * @param rebuilt by partition, the brokers that are rebuilt already
   */
  public record Question(
      Writes writes,
      List<String> answers,
      boolean undoes,
      String approvedCode,
      Path journal,
      boolean isAttended,
      Map<String, Set<Integer>> rebuilt,
      RecordDecoder decoder) {}

  /**
   * @param store has the owners' earlier answers
   * @param work gets the writer's rows
   */
  public KeyGate(SavedFile saved, Path store, Path work, Consumer<String> out) {
    this.saved = saved;
    this.store = store;
    this.work = work;
    this.out = out;
  }

  /** The next change is shown even if it is the last one again. */
  public void forgetShown() {
    shownCode = "";
  }

  /**
   * Nothing is stored before the end, so a refused answer changes nothing.
   *
   * @param fetched the replicas as they are now
   * @return empty if the writes are only offered
   * @throws FreshCopies.Needed if nothing is fetched, and the change rests on the present logs
   * @throws Refusal if a file or an answer cannot be used
   */
  public Optional<Passage> decide(
      EvidenceView view, Selection selection, Question question, Optional<Copies> fetched)
      throws IOException {
    if (fetched.isEmpty()
        && (!question.answers().isEmpty()
            || question.writes() != Writes.NEEDED
            || !question.approvedCode().isEmpty())) {
      throw new FreshCopies.Needed(); // the gate would ask, after several passes over the keys
    }
    try {
      return pass(view, selection, question, fetched);
    } catch (Gate.MissingJournal e) {
      throw new Refusal(
          List.of(
              e.getMessage(),
              "Copy the journal from the host of that run to %s. Only if no run has ever written these keys, create that directory empty."
                  .formatted(question.journal())));
    } catch (Answers.Refused e) {
      throw new Refusal(e.reasons());
    } catch (BadInput e) {
      throw new Refusal(List.of(e.getMessage()));
    }
  }

  private Optional<Passage> pass(
      EvidenceView view, Selection selection, Question question, Optional<Copies> copies)
      throws IOException {
    Decisions decisions = decisions(selection);
    String stem = saved.path().toString().replaceFirst("(\\.disputed-values)?\\.jsonl$", "");
    checkPartitionCounts(decisions, Path.of(stem + ".partitions"));
    Optional<PresentLogs> logs =
        copies.isEmpty() ? Optional.empty() : Optional.of(new PresentLogs(decisions, copies.get()));
    if (question.undoes()) {
      Undo.decide(decisions, logs);
    }
    Answers.Read read =
        new Answers(decisions, question.answers(), work)
            .read(
                copies,
                question.decoder(),
                key -> logs.isPresent() && logs.get().hasNewerRecord(key));
    Gate.Request request =
        new Gate.Request(
            question.writes() != Writes.NEEDED,
            Files.isDirectory(question.journal()),
            question.isAttended(),
            wanted(decisions, selection));
    Gate gate = new Gate(decisions, logs, request);
    if (gate.restsOnLogs() && copies.isEmpty()) {
      throw new FreshCopies.Needed();
    }
    GateResult result =
        new GateResult(gate, decisions, question.decoder(), stem, request.writesAll());
    result.writeTable(view, copies);
    new AnswerText(out).show(read);
    boolean isRepeated = question.answers().isEmpty() && shownCode.equals(gate.code());
    result.show(
        selection.putBack().isEmpty() && !selection.putsBackAll(),
        !question.answers().isEmpty(),
        question.rebuilt(),
        isRepeated ? _ -> {} : out);
    shownCode = gate.code();
    if (question.writes() == Writes.OFFERED) {
      return Optional.empty(); // a later run would write whatever the gate has released
    }
    Passage passage = result.handOn(work.resolve("decided"), question.approvedCode());
    save(decisions);
    return Optional.of(passage);
  }

  /**
   * @param expiredOffsets as the writer has found them
   * @throws BadInput unless every replica serves the keys as they are decided
   */
  public void verify(Selection selection, Copies copies, Map<String, Long> expiredOffsets)
      throws IOException {
    Decisions decisions = decisions(selection);
    new RepairVerification(decisions, copies, out)
        .check(wanted(decisions, selection), expiredOffsets);
    save(decisions);
  }

  private Decisions decisions(Selection selection) throws IOException {
    byte[] stored = Files.exists(store) ? Files.readAllBytes(store) : new byte[saved.size()];
    if (!AnswerStore.fits(saved.size(), stored)) {
      throw new BadInput(
          "%s does not belong to %s. Remove it, and give the answers again."
              .formatted(store, saved.path()));
    }
    return new Decisions(saved, selection.scope(), new AnswerStore(saved.size(), stored));
  }

  private void save(Decisions decisions) throws IOException {
    DurableFiles.publish(
        Files.write(Path.of(store + ".new"), decisions.store().bytes()),
        store.toAbsolutePath(),
        true);
  }

  /** All keys, or those that are put back. For a single key, this decides it too. */
  private static Predicate<SavedKey> wanted(Decisions decisions, Selection selection)
      throws IOException {
    if (selection.putBack().isEmpty()) {
      return key -> !selection.putsBackAll() || decisions.isPutBack(key);
    }
    PutBack one = PutBack.of(selection.putBack().get(), decisions);
    decisions.putBack(one.key(), one.decision());
    return key -> key.number() == one.key().number();
  }

  /** The first run notes each count, in a file with the rows {@code TOPIC STORE_NAME COUNT}. */
  private void checkPartitionCounts(Decisions decisions, Path file) throws IOException {
    Map<String, Integer> counts = new TreeMap<>();
    for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
      if (line.matches("\\S+ \\S+ \\d{1,9}")) {
        int last = line.lastIndexOf(' ');
        counts.put(line.substring(0, last), Integer.valueOf(line.substring(last + 1)));
      }
    }
    int known = counts.size();
    for (ScopedPartition each : decisions.scope().values()) {
      if (each.partitionCount() > 0) {
        AddedPartitions.checkUnchanged(
            each,
            counts.computeIfAbsent(
                each.topic() + " " + store.getFileName(), any -> each.partitionCount()),
            saved.path());
      }
    }
    if (counts.size() > known) {
      Files.write(
          file,
          counts.entrySet().stream().map(each -> each.getKey() + " " + each.getValue()).toList());
    }
  }

  /** The gate has refused a file or an answer, for reasons in whole sentences. */
  public static final class Refusal extends IOException {
    private static final long serialVersionUID = 1L;

    private final transient List<String> reasons;

    private Refusal(List<String> reasons) {
      super(String.join(" ", reasons));
      this.reasons = reasons;
    }

    public List<String> reasons() {
      return reasons;
    }
  }
}
