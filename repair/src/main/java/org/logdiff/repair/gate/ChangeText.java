package org.logdiff.repair.gate;

import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.logdiff.analysis.advice.repair.Decision;
import org.logdiff.analysis.advice.repair.KeyChange;
import org.logdiff.analysis.advice.repair.KeyChange.Concern;
import org.logdiff.analysis.advice.repair.KeyChange.Means;
import org.logdiff.analysis.advice.repair.Route;
import org.logdiff.analysis.advice.repair.Routes;
import org.logdiff.analysis.advice.repair.Ruling.Ground;
import org.logdiff.analysis.advice.repair.SavedKey;
import org.logdiff.analysis.advice.repair.ScopedPartition;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.cli.output.text.Phrases;

/**
 * A change on the screen: first what contradicts the evidence, then the totals. Values stay in the
 * file.
 */
final class ChangeText {
  private static final int MOST_EXAMPLES = 3;

  private static final class Group {
    final List<String> examples = new ArrayList<>();
    long count;

    void add(KeyChange change) {
      if (count++ < MOST_EXAMPLES) {
        SavedKey key = change.key();
        examples.add(
            "    "
                + key.partitionName()
                + " "
                + key.readable()
                + change.ruling().decision().map(each -> ": " + effect(change, each)).orElse(""));
      }
    }

    void show(String reason, Consumer<String> out) {
      out.accept(
          "For " + keys(count) + ", " + reason + (count > MOST_EXAMPLES ? ". For example:" : ":"));
      examples.forEach(out);
    }
  }

  private final Map<Concern, Group> concerns = new EnumMap<>(Concern.class);
  private final Map<Ground, Group> contradictions = new EnumMap<>(Ground.class);
  private final Map<Ground, Long> deciders = new EnumMap<>(Ground.class);
  private final Group others = new Group();
  private final Set<String> writtenPartitions = new HashSet<>();
  private long kept;
  private long deleted;
  private long superseded;
  private long alreadyWritten;
  private long tombstones;
  private long values;
  private long outdatedValues;
  private boolean lacksHeaders;

  void add(KeyChange change) {
    Ground ground = change.ruling().ground();
    Decision decision = change.ruling().decision().orElse(null);
    if (change.means() == Means.SUPERSEDED) {
      superseded++;
    } else if (decision != null) {
      if (change.concern().isPresent()) {
        concerns.computeIfAbsent(change.concern().get(), any -> new Group()).add(change);
      } else if (!change.isAlreadyWritten()) {
        others.add(change);
      }
      alreadyWritten += change.isAlreadyWritten() ? 1 : 0;
      deciders.merge(ground, 1L, Long::sum);
      int written = change.means() == Means.WRITE && !change.isAlreadyWritten() ? 1 : 0;
      if (written > 0) {
        writtenPartitions.add(change.key().partitionName());
      }
      if (decision.deletes()) {
        deleted++;
        tombstones += written;
      } else {
        kept++;
        values += written;
        SavedKey.Version value = decision.kept(change.key()).orElseThrow();
        outdatedValues += value.isOutdated().orElse(false) ? written : 0;
        lacksHeaders |= value.headers().isEmpty();
      }
    } else if (ground != Ground.NO_ANSWER) {
      contradictions.computeIfAbsent(ground, any -> new Group()).add(change);
    }
  }

  boolean hasContradictions() {
    return !contradictions.isEmpty();
  }

  void showContradictions(Consumer<String> out) {
    contradictions.forEach(
        (ground, group) -> group.show("nothing is decided, because " + words(ground), out));
  }

  boolean hasDecisions() {
    return kept + deleted > 0;
  }

  void show(Consumer<String> out) {
    concerns.forEach((concern, group) -> group.show(words(concern), out));
    showContradictions(out);
    if (hasDecisions()) {
      out.accept(
          "The decision is to keep %s and to delete %s. It rests on %s."
              .formatted(
                  keys(kept),
                  deleted,
                  Words.and(
                      deciders.entrySet().stream()
                          .map(each ->
                              words(each.getKey())
                                  + (deciders.size() > 1 ? " (" + keys(each.getValue()) + ")" : ""))
                          .toList())));
      others.examples.forEach(out);
      if (others.count > MOST_EXAMPLES) {
        out.accept("    and " + (others.count - MOST_EXAMPLES) + " more");
      }
    }
    if (tombstones + values > 0) {
      // The writer still skips a key whose newer record turns out to be a producer's.
      out.accept(
          "That takes at most %s and %s, which consumers see as new events."
              .formatted(Figures.count(tombstones, "tombstone"), Figures.count(values, "value")));
    }
    if (outdatedValues > 0) {
      out.accept(
          "For %s, a replica lacked the value that is written. If its cleaner had removed that value for a later record, the application must send the key again."
              .formatted(keys(outdatedValues)));
    }
    if (alreadyWritten > 0) {
      out.accept(
          Figures.count(alreadyWritten, "key is", "keys are") + " already written as decided.");
    }
    if (superseded > 0) {
      out.accept(
          "Producers have written %s since the keys were saved. Those records stay."
              .formatted(keys(superseded)));
    }
    if (lacksHeaders) {
      out.accept(
          "The saved file is of an earlier release, and has no headers. Its values are written without any. If consumers need headers, save the values again from the backup.");
    }
  }

  /** One sentence for all partitions that go the same way. */
  void showRoutes(
      Routes routes,
      Collection<ScopedPartition> partitions,
      Map<String, Set<Integer>> alreadyRebuilt,
      boolean writesAll,
      Consumer<String> out) {
    Map<String, List<String>> byWay = new LinkedHashMap<>();
    for (ScopedPartition each : partitions) {
      if (routes.isDecided(each) && !routes.isAsProven(each)) {
        String way =
            writesAll
                ? serving(routes.serving(each))
                : words(
                    routes.of(each).orElseThrow(),
                    alreadyRebuilt.getOrDefault(each.name(), Set.of()),
                    writtenPartitions.contains(each.name()));
        byWay.computeIfAbsent(way, any -> new ArrayList<>()).add(each.name());
      }
    }
    byWay.forEach((way, names) -> out.accept("In " + Phrases.partitions(names) + ", " + way + "."));
  }

  private static String serving(Set<Integer> ids) {
    return (ids.isEmpty() ? "no broker" : brokers(ids))
        + " had every key as it is decided when the keys were saved";
  }

  private static String words(Route route, Set<Integer> alreadyRebuilt, boolean writes) {
    if (route.isBlocked()) {
      return "only a write would help, and a framework's topic is written only with --write-keys";
    }
    List<Integer> rebuilt =
        route.rebuilt().stream().filter(id -> !alreadyRebuilt.contains(id)).toList();
    return (rebuilt.isEmpty()
            ? (alreadyRebuilt.isEmpty() ? "no" : "no further") + " replica is rebuilt"
            : brokers(rebuilt)
                + (rebuilt.size() == 1 ? " is" : " are")
                + " rebuilt from "
                + brokers(route.sources()))
        + (writes
            ? ", and the keys that still differ are written"
            : ", and no key has to be written");
  }

  static String words(Concern concern) {
    return switch (concern) {
      case MAY_BE_DELETED_SINCE ->
          "the log cannot show whether the key was deleted meanwhile, so the topic's team must have looked today";
      case BELOW_LOG_START ->
          "the write brings back a value that retention or DeleteRecords has removed";
      case AGAINST_PROOF -> "the answer contradicts what the comparison has proven";
      case AGAINST_STATEMENT -> "the answer overrules your statement about the past";
      case UNDO_DELETES -> "undoing the repair deletes a key that consumers get today";
      case AGAINST_PROPOSAL -> "the answer contradicts the likelier history";
      case AGAINST_EARLIER_CHANGE -> "the answer reverses an earlier answer or change";
      case PARTITIONS_ADDED ->
          "a newer record may be in another partition, because the topic's saved keys are not all where Kafka's default partitioner puts them";
      case NO_PROPOSAL -> "the evidence neither supports nor contradicts the answer";
      case DOUBTED -> "the answer could not be checked, and may be mistaken";

      case UNCHECKED -> "the answer could not be checked";
    };
  }

  static String words(Ground ground) {
    return switch (ground) {
      case COMPARISON -> "the comparison";
      case STATEMENT -> "your statement about the past";
      case TABLE -> "the filled table";
      case LIST -> "the list of keys";
      case CANDIDATES -> "the confirmed candidates";
      case PUT_BACK -> "your --put-back";
      case APPLICATION -> "your answer about the application";
      case SAMPLE -> "the answer none about a sample";
      case ENTRIES -> "the answer that none of these entries is in use";
      case NO_ANSWER -> "nobody has answered";
      case SEVERAL_VALUES -> "a list or a plain keep cannot choose between several values";
      case OUTDATED ->
          "the answer says that the key exists, but its saved value is outdated or was aborted";
      case LIST_AGAINST_TABLE -> "the list contradicts the table";
      case LIST_AGAINST_COMPARISON -> "the list contradicts what the comparison has proven";
      case BACKUP_AGAINST_PLAN -> "the backup contradicts the plan";
      case LIST_AGAINST_PUT_BACK ->
          "an earlier list has kept the key from being put back. Give a list again, or the filled table";
      case OPEN_IN_LIST ->
          "the list cannot show whether the key exists. Give the filled table without the list, or a whole list with all keys in hex";
    };
  }

  static String keys(long count) {
    return Figures.count(count, "key");
  }

  static String brokers(Collection<Integer> ids) {
    return (ids.size() == 1 ? "broker " : "brokers ")
        + Words.and(ids.stream().sorted().map(Object::toString).toList());
  }

  private static String effect(KeyChange change, Decision decision) {
    SavedKey key = change.key();
    return change.today().equals(Optional.of(decision))
        ? (decision.deletes()
            ? "it is deleted on the leader already, and will be deleted on every replica"
            : "the leader already has %s, and every replica will get it"
                .formatted(value(key, decision)))
        : "consumers get %s today, and will get %s%s"
            .formatted(
                change.today().map(today -> value(key, today)).orElse("another value"),
                value(key, decision),
                // Only the writer's journal tells a producer's record from the repair's own.
                change.ruling().ground() == Ground.PUT_BACK
                    ? ", unless a producer has written the key since"
                    : "");
  }

  private static String value(SavedKey key, Decision decision) {
    return decision
        .kept(key)
        .map(each -> "the value of offset " + each.offset())
        .orElse("no value");
  }
}
