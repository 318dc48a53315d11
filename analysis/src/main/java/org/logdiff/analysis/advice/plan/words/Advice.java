package org.logdiff.analysis.advice.plan.words;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.Nodes;
import org.logdiff.analysis.advice.plan.Operation;

/**
 * An action in words.
 *
 * @param title an imperative sentence without its full stop
 * @param instructions in order
 * @param risk what it costs, or what can go wrong; null for nothing
 * @param spelledOut for a type of operation, the index of the instruction that asks for it
 * @param undo for a save, how its content is put back. Nobody runs these commands to follow the
 *     plan
 * @param shortTitle for a title that does not fit one line; null if there is none
 */
public record Advice(
    String title,
    List<Instruction> instructions,
    String risk,
    Map<Operation.Type, Integer> spelledOut,
    List<Instruction> undo,
    ShortTitle shortTitle) {
  public Advice {
    instructions = List.copyOf(instructions);
    spelledOut = Map.copyOf(spelledOut);
    undo = List.copyOf(undo);
  }

  /**
   * @param text whole sentences; it ends with a colon if commands follow
   * @param hosts where the commands that need a log dir run; null for the action's own broker
   * @param logDir the log dir that the commands are for, as it was read; null for the one that has
   *     the files that they name
   * @param isContingency whether it applies only if a check or a command fails. Its text then
   *     begins with that condition, because people read it below the last step
   */
  public record Instruction(
      String text, List<Command> commands, Nodes hosts, Path logDir, boolean isContingency) {
    public Instruction {
      commands = List.copyOf(commands);
    }

    Instruction(String text, List<Command> commands, Nodes hosts, Path logDir) {
      this(text, commands, hosts, logDir, false);
    }

    Instruction(String text, List<Command> commands) {
      this(text, commands, null, null);
    }

    Instruction asContingency() {
      return new Instruction(text, commands, hosts, logDir, true);
    }
  }

  /**
   * @param text an imperative sentence without its full stop
   * @param caution the sentences that nobody may miss, even on a screen without the instructions;
   *     can be empty
   */
  record ShortTitle(String text, String caution) {}

  /**
   * For each of a step's operations, the index of the instruction whose commands follow it. An
   * operation that no instruction spells out follows the one before it at once.
   */
  public List<Integer> placesOf(List<Operation> operations) {
    List<Integer> places = new ArrayList<>();
    int place = 0;
    for (Operation operation : operations) {
      place = spelledOut.getOrDefault(operation.type(), place);
      places.add(place);
    }
    return places;
  }

  /**
   * Visits each instruction that changes Kafka's files, with the operations that precede its
   * commands.
   */
  void forEachChange(List<Operation> operations, BiConsumer<List<Operation>, Nodes> withHosts) {
    List<Integer> places = placesOf(operations);
    int done = 0;
    for (int i = 0; i < instructions.size(); i++) {
      while (done < places.size() && places.get(done) <= i) {
        done++;
      }
      if (instructions.get(i).commands.stream().anyMatch(Command::changesFiles)) {
        withHosts.accept(operations.subList(0, done), instructions.get(i).hosts);
      }
    }
  }

  /** The instructions, followed by the way back. */
  public List<Instruction> inFull() {
    return Stream.concat(instructions.stream(), undo.stream()).toList();
  }

  /**
   * The same advice, in which one instruction begins with further sentences. If it has commands,
   * the sentences stand before it, because they are not about those commands.
   */
  Advice beginning(int index, String sentences) {
    List<Instruction> all = new ArrayList<>(instructions);
    Instruction own = all.get(index);
    if (!own.commands.isEmpty()) {
      return inserting(index, new Instruction(sentences, List.of()));
    }
    all.set(
        index, new Instruction(sentences + " " + own.text, own.commands, own.hosts, own.logDir));
    return new Advice(title, all, risk, spelledOut, undo, shortTitle);
  }

  /** The same advice, with another instruction before all of its own. */
  Advice after(Instruction first) {
    return inserting(0, first);
  }

  /** The same advice, with another instruction before one of its own. */
  Advice inserting(int index, Instruction added) {
    List<Instruction> all = new ArrayList<>(instructions);
    all.add(index, added);
    Map<Operation.Type, Integer> moved = new HashMap<>(spelledOut);
    moved.replaceAll((type, place) -> place < index ? place : place + 1);
    return new Advice(title, all, risk, moved, undo, shortTitle);
  }

  /** The same advice, which begins with a save and has that save's way back too. */
  Advice after(Advice save) {
    Advice all =
        new Advice(
            title,
            instructions,
            risk,
            spelledOut,
            Stream.concat(save.undo.stream(), undo.stream()).toList(),
            shortTitle);
    for (int i = save.instructions.size() - 1; i >= 0; i--) {
      all = all.after(save.instructions.get(i));
    }
    return all;
  }

  /**
   * The same advice, with a further sentence in its title. The sentence has no full stop, and can
   * be empty.
   */
  Advice remarking(String sentence) {
    if (sentence.isEmpty()) {
      return this;
    }
    ShortTitle own = shortTitle == null ? new ShortTitle(title, "") : shortTitle;
    String caution = (own.caution + " " + sentence + ".").strip();
    return new Advice(
        title + ". " + sentence,
        instructions,
        risk,
        spelledOut,
        undo,
        new ShortTitle(own.text, caution));
  }

  /** The same advice, with one more instruction. */
  Advice ending(String sentences) {
    List<Instruction> all = new ArrayList<>(instructions);
    all.add(new Instruction(sentences, List.of()));
    return new Advice(title, all, risk, spelledOut, undo, shortTitle);
  }
}
