package org.logdiff.cli.decide;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.logdiff.live.file.DurableFiles;

/**
 * What is decided about the keys of one saved file. The owners' answers add up in a file that has
 * one byte for each saved key.
 */
final class Decisions {
  /** A byte is 0 without an answer, and otherwise {@link Decision#valueIndex} plus this. */
  private static final int BIAS = 2;

  private final SavedFile saved;
  private final Map<String, ScopedPartition> scope;
  private final Path store;
  private final byte[] answers;

  Decisions(SavedFile saved, Map<String, ScopedPartition> scope, Path store) throws IOException {
    this.saved = saved;
    this.scope = scope;
    this.store = store;
    answers = Files.exists(store) ? Files.readAllBytes(store) : new byte[saved.size()];
    if (answers.length != saved.size()) {
      throw new BadInput(
          store
              + " does not belong to "
              + saved.path()
              + ". Remove it, and give the answers again.");
    }
  }

  SavedFile saved() {
    return saved;
  }

  Map<String, ScopedPartition> scope() {
    return scope;
  }

  /** The keys of the partitions on which the script works. */
  void forEach(SavedFile.Listener listener) throws IOException {
    saved.forEach(
        key -> {
          if (scope.containsKey(key.partitionName())) {
            listener.accept(key);
          }
        });
  }

  Optional<Decision> of(SavedKey key) {
    return ofOwner(key).or(() -> ofFiles(key));
  }

  Optional<Decision> ofOwner(SavedKey key) {
    byte answer = answers[key.number()];
    return answer == 0 ? Optional.empty() : Optional.of(new Decision(answer - BIAS));
  }

  /** Empty also if the backup proves something else than the plan's evidence did. */
  Optional<Decision> ofFiles(SavedKey key) {
    Set<Integer> correct = scope.get(key.partitionName()).correct();
    Optional<Decision> proven = key.isProven() ? key.proposal() : Optional.empty();
    return correct.isEmpty()
        ? proven
        : key.agreedBy(each -> correct.contains(each.nodeId()))
            .filter(each -> proven.orElse(each).equals(each));
  }

  void answer(SavedKey key, Decision decision) {
    answers[key.number()] = (byte) (decision.valueIndex() + BIAS);
  }

  void withdrawDeletion(SavedKey key) {
    if (ofOwner(key).equals(Optional.of(Decision.DELETE))) {
      answers[key.number()] = 0;
    }
  }

  /** Until this is called, an answer that turns out to be bad has changed nothing. */
  void store() throws IOException {
    DurableFiles.publish(
        Files.write(Path.of(store + ".new"), answers), store.toAbsolutePath(), true);
  }
}
