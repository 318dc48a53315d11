package org.logdiff.cli.output.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.ApplicationAction;
import org.logdiff.analysis.advice.plan.AskedEntries;
import org.logdiff.analysis.advice.plan.AskedKeys;
import org.logdiff.analysis.advice.plan.ClusterAction;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.Downstream;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.KeyEvidence;
import org.logdiff.analysis.report.NamedText;

/** The keys of a plan's question, as far as they may be shown. */
public final class AskedKeyLines {
  /** For an output that has no keys. */
  public static final AskedKeyLines NONE = new AskedKeyLines(null);

  private static final int NAMES_ON_SCREEN = 2;

  private final KeyLine keys;

  public AskedKeyLines(KeyLine keys) {
    this.keys = keys;
  }

  /** Sentences; empty if the action asks about no key. */
  public Optional<String> of(Action action) {
    return of(action, Long.MAX_VALUE);
  }

  /**
   * The same with only the first names of groups and transactional ids, and without hidden ones.
   */
  Optional<String> onScreen(Action action) {
    return keys != null && AskedEntries.of(action).anyMatch(keys::hidesNames)
        ? Optional.empty()
        : of(action, NAMES_ON_SCREEN);
  }

  private Optional<String> of(Action action, long mostNames) {
    if (action.type() == ClusterAction.ASK_ABOUT_ENTRIES) {
      return Optional.of(
          keys == null
              ? "logdiff compare -k names the groups and transactional ids."
              : entries(action, mostNames));
    }
    if (keys != null && AskedEntries.of(action).findAny().isPresent()) {
      return Optional.of(entries(action, mostNames));
    }
    if (action.type() == ApplicationAction.CHECK_REWRITTEN_KEYS) {
      return mostNames == NAMES_ON_SCREEN
          ? Optional.empty()
          : Optional.of(
              keys == null ? "logdiff compare -k --plan names the keys." : rewritten(action));
    }
    List<AskedKeys.Key> asked = AskedKeys.of(action);
    if (asked.isEmpty()) {
      return Optional.empty();
    }
    if (keys == null) {
      return Optional.of("logdiff compare -k names the keys.");
    }
    if (asked.stream().anyMatch(key -> keys.hides(key.example().key().bytes()))) {
      return Optional.of(
          byOffsets(asked) + keys.howToShow(asked.size() == 1 ? "the key" : "the keys"));
    }
    Map<String, List<String>> byTopic =
        asked.stream()
            .collect(
                Collectors.groupingBy(
                    key -> key.partition().topic(),
                    TreeMap::new,
                    Collectors.mapping(this::name, Collectors.toList())));
    return Optional.of(
        byTopic.entrySet().stream()
            .map(each ->
                Words.and(each.getValue().stream().distinct().toList())
                    + (byTopic.size() == 1 ? " in topic " : " in ")
                    + each.getKey())
            .collect(Collectors.joining("; ")));
  }

  /** The offset of its value names a hidden key. */
  private static String byOffsets(List<AskedKeys.Key> asked) {
    Map<String, SortedSet<Long>> offsets = new TreeMap<>();
    asked.forEach(key ->
        offsets
            .computeIfAbsent(key.partition().partition(), any -> new TreeSet<>())
            .add(key.example().offset()));
    return offsets.entrySet().stream()
        .map(each ->
            (each.getValue().size() == 1 ? "the key at offset " : "the keys at offsets ")
                + Words.and(each.getValue().stream().map(String::valueOf).toList())
                + " of "
                + each.getKey())
        .collect(Collectors.joining("; "));
  }

  private String rewritten(Action action) {
    String sure = rewritten(action, Downstream.Rewritten::afterLeading);
    String unsure = rewritten(action, Downstream.Rewritten::unsure);
    boolean isHidden =
        action.assessments().stream()
            .flatMap(each -> each.disputes().downstream().rewrittenKeys().stream())
            .anyMatch(key -> keys.hides(key.bytes()));
    return sure
        + (unsure.isEmpty()
            ? ""
            : (sure.isEmpty() ? "" : ". ")
                + "Only if the replica with the old value had been the leader, which the files leave open: "
                + unsure)
        + (isHidden ? keys.howToShow("the keys") : "");
  }

  private String rewritten(Action action, Function<Downstream.Rewritten, List<KeyEvidence>> which) {
    List<String> parts = new ArrayList<>();
    for (Assessment each : action.assessments()) {
      List<KeyEvidence> all = which.apply(each.disputes().downstream().rewritten());
      List<String> own =
          all.stream().anyMatch(key -> keys.hides(key.bytes()))
              ? List.of(Figures.count(all.size(), "key"))
              : all.stream().map(key -> keys.whole(each.partition(), key, List.of())).toList();
      if (!own.isEmpty()) {
        parts.add(Words.and(own) + " in " + each.partition());
      }
    }
    return String.join("; ", parts);
  }

  private String entries(Action action, long mostNames) {
    List<NamedText> all = AskedEntries.of(action).toList();
    List<String> shown = new ArrayList<>(all.stream().limit(mostNames).map(keys::of).toList());
    if (shown.size() < all.size()) {
      shown.add(all.size() - shown.size() + " more in --plan");
    }
    return Words.and(shown)
        + (all.stream().anyMatch(keys::hidesNames) ? keys.howToShow("the names") : "");
  }

  /** Whole, because somebody has to look the key up. */
  private String name(AskedKeys.Key key) {
    return keys.whole(key.partition().partition(), key.example().key(), List.of());
  }
}
