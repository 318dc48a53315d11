package org.logdiff.cli.shell;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.logdiff.analysis.diagnosis.assess.FindingGroup;
import org.logdiff.cli.output.text.Page;
import org.logdiff.format.TopicPartition;

/** Goes from one missing marker or tombstone to the next, by partition and then by offset. */
final class LossSteps {
  private static final int ROWS_AROUND = 2;

  private final ShellSession session;
  private final boolean isBackward;

  private record Stop(TopicPartition partition, long offset) {
    static final Comparator<Stop> ORDER =
        Comparator.comparing(Stop::partition).thenComparingLong(Stop::offset);
  }

  LossSteps(ShellSession session, boolean isBackward) {
    this.session = session;
    this.isBackward = isBackward;
  }

  /** Stops early at the last loss, as a step over records does at the end of the log. */
  void go(int count) throws NotHere, IOException {
    Comparisons comparisons = new Comparisons(session);
    Optional<TopicPartition> here = session.position().partition();
    NavigableMap<Stop, List<LossPlace>> ahead =
        ahead(here.isEmpty() ? List.of() : comparisons.findingsOf(here.get().toString()));
    // The other partitions can take long to compare, so that waits until this one has no more.
    if (ahead.size() < count) {
      comparisons.numbering();
      List<Comparisons.Numbered> all = new ArrayList<>(session.numbered());
      if (here.isPresent() && !session.numbers(here.get().toString())) {
        all.addAll(comparisons.findingsOf(here.get().toString()));
      }
      ahead = ahead(all);
    }
    if (ahead.isEmpty()) {
      throw new NotHere(
          "the comparison has found no missing marker or tombstone%s; 'findings' has its verdict"
              .formatted(here.isEmpty() ? "" : isBackward ? " before here" : " after here"));
    }
    Stop stop =
        ahead.keySet().stream().skip(Math.min(count, ahead.size()) - 1L).findFirst().orElseThrow();
    show(stop, ahead.get(stop));
  }

  /** The nearest comes first. */
  private NavigableMap<Stop, List<LossPlace>> ahead(List<Comparisons.Numbered> findings) {
    NavigableMap<Stop, List<LossPlace>> stops =
        new TreeMap<>(isBackward ? Stop.ORDER.reversed() : Stop.ORDER);
    for (Comparisons.Numbered finding : findings) {
      Optional<TopicPartition> partition = TopicPartition.parse(finding.partition());
      for (LossPlace place : LossPlace.of(finding)) {
        stops
            .computeIfAbsent(
                new Stop(partition.orElseThrow(), place.offset()), _ -> new ArrayList<>())
            .add(place);
      }
    }
    long offset = session.position().offset().orElse(isBackward ? Long.MAX_VALUE : -1);
    return session
        .position()
        .partition()
        .map(partition -> stops.tailMap(new Stop(partition, offset), false))
        .orElse(stops);
  }

  private void show(Stop stop, List<LossPlace> places) throws NotHere, IOException {
    Position there =
        new Position(
            Optional.empty(),
            Optional.of(stop.partition()),
            Optional.empty(),
            OptionalLong.of(stop.offset()));
    LossPlace first = places.getFirst();
    if (first.isOwn()) {
      session.choose(first.found().get().finding(), there);
    } else {
      session.move(there);
    }
    Page page =
        new Page(
            session.console().out(),
            session.paint(),
            session.console().printable().with(session.comparedNames(stop.partition().toString())));
    String more =
        places.size() > FindingGroup.FEW
            ? " (%d of %d losses)".formatted(FindingGroup.FEW, places.size())
            : "";
    page.paragraph(0, "%s, offset %d%s".formatted(stop.partition(), stop.offset(), more));
    for (LossPlace place : places.stream().limit(FindingGroup.FEW).toList()) {
      page.paragraph(0, place.sentence());
    }
    new EntryView(session).around(stop.offset(), ROWS_AROUND, ROWS_AROUND);
  }
}
