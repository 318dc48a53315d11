package org.logdiff.analysis.inspect;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.inspect.Neighbourhood.Cell;
import org.logdiff.analysis.inspect.Neighbourhood.Place;
import org.logdiff.analysis.inspect.Neighbourhood.State;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.samples.Samples;

class NeighbourhoodTest {
  private static Place place(String name, Path directory) {
    return new Place(name, directory, OptionalLong.empty());
  }

  private static Place sample(String broker) {
    return place(
        broker,
        Samples.directory()
            .resolve("lost-abort-marker-tv2-killed")
            .resolve(broker)
            .resolve("foo-0"));
  }

  private static List<State> at(long offset, Neighbourhood found) {
    return found.rows().stream()
        .filter(row -> row.contains(offset))
        .flatMap(row -> row.cells().stream())
        .map(Cell::state)
        .toList();
  }

  /** A directory that has gone, or may not be read, says nothing of what it held. */
  @Test
  void whatCannotBeReadIsNeitherThereNorAbsent() {
    Place gone = place("gone", Path.of("/nowhere/foo-0"));
    Neighbourhood found =
        Neighbourhood.of(
            EvidenceView.shared(),
            6,
            List.of(sample("kafka1"), gone, sample("kafka2")),
            3,
            3,
            () -> true);
    assertEquals(List.of("kafka1", "gone", "kafka2"), found.replicas());
    assertEquals(List.of(State.PRESENT, State.UNREADABLE, State.PRESENT), at(6, found));
    assertEquals(1, found.failures().size(), found.failures().toString());
  }

  @Test
  void theDataThatLacksItsMarkerIsOnTheLateReplicaAlone() {
    Neighbourhood found =
        Neighbourhood.of(
            EvidenceView.shared(),
            5,
            List.of(sample("kafka1"), sample("kafka2")),
            3,
            3,
            () -> true);
    assertEquals(List.of(State.ABSENT, State.PRESENT), at(4, found));
    assertEquals(List.of(State.ABSENT, State.ABSENT), at(5, found));
  }
}
