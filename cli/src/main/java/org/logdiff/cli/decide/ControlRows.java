package org.logdiff.cli.decide;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.logdiff.analysis.repair.AnswerCheck;
import org.logdiff.analysis.repair.BadInput;
import org.logdiff.analysis.repair.ControlKeys;
import org.logdiff.analysis.repair.Copies;
import org.logdiff.analysis.repair.Decisions;
import org.logdiff.analysis.repair.SavedKey;
import org.logdiff.analysis.repair.ScopedPartition;

/** What a filled table says in its control rows. */
final class ControlRows {
  private final Map<Integer, AnswerCheck> byGroup = new HashMap<>();
  private final AnswerCheck all = new AnswerCheck();
  private final Set<ControlId> right = new HashSet<>();
  private final Map<ControlId, String> wrong = new LinkedHashMap<>();

  void add(ControlId id, boolean isKept, String key) {
    if (id.isLive() != isKept) {
      wrong.put(id, key);
    } else if (right.add(id)) {
      of(id.group()).add(id.isLive(), isKept, key);
      all.add(id.isLive(), isKept, key);
    }
  }

  AnswerCheck of(SavedKey key) {
    return of(ControlId.groupOf(key.topic(), key.readable()));
  }

  private AnswerCheck of(int group) {
    return byGroup.computeIfAbsent(group, any -> new AnswerCheck());
  }

  /** The application may have deleted or created a control while the table was being filled in. */
  void check(Path table, Decisions decisions, FreshCopies fresh) throws IOException {
    if (wrong.isEmpty()) {
      return;
    }
    Optional<Copies> copies = fresh.ifPossible();
    Map<Integer, Boolean> fates =
        copies.isEmpty() ? Map.of() : fatesOfWrong(decisions, copies.get());
    wrong.forEach(
        (id, key) -> {
          of(id.group()).doubt();
          if (copies.isEmpty() || Objects.equals(fates.get(id.keyHash()), id.isLive())) {
            all.add(id.isLive(), !id.isLive(), key);
          }
        });
    if (all.hasFailed()) {
      throw new BadInput(
          all.live().wrong() > 0
              ? "%s says delete for %s that every replica has and nobody disputes, such as %s. So its other rows cannot be trusted. Perhaps a lookup finds no match, the export is incomplete, or one column was sorted alone."
                  .formatted(table, ChangeText.keys(all.live().wrong()), all.live().example())
              : "%s says keep for %s that every replica has deleted, such as %s. So its other rows cannot be trusted. Perhaps the export has soft-deleted rows or is old, or one column was sorted alone."
                  .formatted(
                      table, ChangeText.keys(all.deleted().wrong()), all.deleted().example()));
    }
  }

  private Map<Integer, Boolean> fatesOfWrong(Decisions decisions, Copies copies)
      throws IOException {
    Set<Integer> hashes =
        wrong.keySet().stream().map(ControlId::keyHash).collect(Collectors.toSet());
    Map<Integer, Boolean> fates = new HashMap<>();
    for (String topic :
        decisions.scope().values().stream()
            .filter(each -> copies.directories().containsKey(each.name()))
            .map(ScopedPartition::topic)
            .distinct()
            .toList()) {
      ControlKeys.of(
              topic, decisions, copies, key -> hashes.contains(ControlId.hashOf(topic, key)), false)
          .all()
          .forEach(each -> fates.put(ControlId.hashOf(topic, each.key()), each.isLive()));
    }
    return fates;
  }

  /** Empty, or a sentence with a blank before it. */
  String sentence() {
    return right.isEmpty()
        ? ""
        : " It is right about %s live and %s deleted control keys."
            .formatted(all.live().right(), all.deleted().right());
  }
}
