package org.logdiff.analysis.plan.words;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.logdiff.analysis.plan.Nodes;
import org.logdiff.analysis.plan.Operation;

/**
 * An action in words.
 *
 * @param title an imperative sentence without its full stop
 * @param instructions in order
 * @param risk what it costs, or what can go wrong; null for nothing
 * @param spelledOut for a type of operation, the index of the instruction that asks for it
 * @param undo for a save, how its content is put back. Nobody runs these commands to follow the
 *     plan
 */
public record Advice(
    String title,
    List<Instruction> instructions,
    String risk,
    Map<Operation.Type, Integer> spelledOut,
    List<Instruction> undo) {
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
   */
  public record Instruction(String text, List<Command> commands, Nodes hosts, Path logDir) {
    public Instruction {
      commands = List.copyOf(commands);
    }

    Instruction(String text, List<Command> commands) {
      this(text, commands, null, null);
    }
  }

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

  /** The same advice, in which one instruction begins with further sentences. */
  Advice beginning(int index, String sentences) {
    List<Instruction> all = new ArrayList<>(instructions);
    Instruction own = all.get(index);
    all.set(
        index, new Instruction(sentences + " " + own.text, own.commands, own.hosts, own.logDir));
    return new Advice(title, all, risk, spelledOut, undo);
  }

  /** The same advice, with another instruction before all of its own. */
  Advice after(Instruction first) {
    List<Instruction> all = new ArrayList<>(instructions);
    all.add(0, first);
    Map<Operation.Type, Integer> moved = new HashMap<>(spelledOut);
    moved.replaceAll((type, index) -> index + 1);
    return new Advice(title, all, risk, moved, undo);
  }

  /** The same advice, which begins with a save and has that save's way back too. */
  Advice after(Advice save) {
    Advice all =
        new Advice(
            title,
            instructions,
            risk,
            spelledOut,
            Stream.concat(save.undo.stream(), undo.stream()).toList());
    for (int i = save.instructions.size() - 1; i >= 0; i--) {
      all = all.after(save.instructions.get(i));
    }
    return all;
  }

  /** The same advice, with a remark at the end of its title. */
  Advice remarking(String remark) {
    return new Advice(title + remark, instructions, risk, spelledOut, undo);
  }

  /** The same advice, with one more instruction. */
  Advice ending(String sentences) {
    List<Instruction> all = new ArrayList<>(instructions);
    all.add(new Instruction(sentences, List.of()));
    return new Advice(title, all, risk, spelledOut, undo);
  }
}
