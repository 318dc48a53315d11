package org.logdiff.analysis.evidence.replica.intake;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.privacy.Shown;

/**
 * Finds out which partition a renamed directory holds. The content decides: the same batches as in
 * a directory of another broker, or the same topic id. The name alone decides only if no other
 * broker has anything to compare it with.
 */
final class Renamed {
  private final EvidenceView view;
  private final List<Held> all = new ArrayList<>();
  private final Map<TopicPartition, List<Held>> byName = new HashMap<>();

  /**
   * A partition directory.
   *
   * @param broker number of the broker that has it
   * @param proper the partition by its name; empty if no broker gives such a name
   */
  record Held(
      int broker,
      Path path,
      Optional<TopicPartition> proper,
      Set<TopicPartition> names,
      SameLog log) {}

  /**
   * What a directory holds.
   *
   * @param why how it is known, in words
   */
  record Identity(TopicPartition partition, String why) {}

  Renamed(EvidenceView view) {
    this.view = view;
  }

  /** Takes a partition directory, whatever its name. */
  Held add(int broker, Path path) {
    String name = path.getFileName().toString();
    Held held =
        new Held(
            broker,
            path,
            AlteredNames.proper(name),
            AlteredNames.in(name),
            new SameLog(view, path));
    all.add(held);
    held.names().forEach(each -> byName.computeIfAbsent(each, n -> new ArrayList<>()).add(held));
    return held;
  }

  /** What a directory holds, if that is not what its name says as it is. */
  Optional<Identity> identify(Held held) {
    if (held.proper().isPresent() && isSharedAs(held, held.proper().get())) {
      return Optional.empty();
    }
    for (boolean isProper : new boolean[] {true, false}) {
      for (TopicPartition name : held.names()) {
        if (held.proper().equals(Optional.of(name))) {
          continue;
        }
        Optional<Held> other =
            byName.get(name).stream()
                .filter(o -> o.broker() != held.broker())
                .filter(o -> o.proper().equals(Optional.of(name)) == isProper)
                .filter(o -> isSame(held, o))
                .findFirst();
        if (other.isPresent()) {
          return Optional.of(
              new Identity(name, "it holds the same log as " + Shown.path(other.get().path())));
        }
      }
    }
    if (held.proper().isEmpty()) {
      Optional<Held> other = sameLog(held);
      if (other.isPresent()) {
        return Optional.of(
            new Identity(
                other.get().proper().orElseThrow(),
                "it holds the same log as " + Shown.path(other.get().path())));
      }
    }
    boolean isClear =
        held.names().stream().filter(name -> isAtStart(name, held)).count() == 1
            || held.names().size() == 1;
    return held.proper().isEmpty() && isClear
        ? Optional.of(new Identity(held.names().iterator().next(), "by its name"))
        : Optional.empty();
  }

  /** The same partition on another broker, for a directory whose name says nothing true. */
  private Optional<Held> sameLog(Held held) {
    return all.stream()
        .filter(o -> o.broker() != held.broker() && o.proper().isPresent())
        .filter(o -> o.log().isOfSameTopic(held.log()) && o.log().sharesBatches(held.log()))
        .findFirst();
  }

  private static boolean isAtStart(TopicPartition name, Held held) {
    return held.path().getFileName().toString().startsWith(name.toString());
  }

  /** Whether another broker has a partition of this name, so that there is nothing to doubt. */
  private boolean isSharedAs(Held held, TopicPartition name) {
    return byName.get(name).stream()
        .anyMatch(o -> o.broker() != held.broker() && o.proper().equals(Optional.of(name)));
  }

  private static boolean isSame(Held a, Held b) {
    boolean areOfOtherNames =
        a.proper().isPresent()
            && b.proper().isPresent()
            && !a.proper().get().topic().equals(b.proper().get().topic());
    return a.log().sharesBatches(b.log())
        || (a.proper().isEmpty() || areOfOtherNames) && a.log().isOfSameTopic(b.log());
  }
}
