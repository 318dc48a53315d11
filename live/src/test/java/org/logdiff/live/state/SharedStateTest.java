package org.logdiff.live.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.live.state.Sightings.CLUSTER;
import static org.logdiff.live.state.Sightings.at;
import static org.logdiff.live.state.Sightings.foo;
import static org.logdiff.live.state.Sightings.healthy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharedStateTest {
  private static final long MINUTE_NANOS = 60_000_000_000L;

  @TempDir Path folder;
  private Path path;
  private StateFile file;
  private SharedState shared;
  private long nowNanos;

  /** Each look at the clock takes a nanosecond, so that an access to the file has a length. */
  @BeforeEach
  void begin() throws IOException {
    path = folder.resolve("state");
    file = new StateFile(path);
    shared =
        SharedState.after(
            state -> state.add(at(1000, healthy(0))), CLUSTER, file, () -> ++nowNanos);
  }

  @Test
  void aLookupSeesOtherRunsAndItsOwnChangesAndWritesNothing() throws IOException {
    shared.changeSoon(state -> state.add(at(2000, healthy(1))));
    file.update(CLUSTER, state -> state.add(at(3000, healthy(2))));
    Files.setLastModifiedTime(path, FileTime.fromMillis(0));
    nowNanos += MINUTE_NANOS;

    assertTrue(shared.of(foo(1)).isPresent() && shared.of(foo(2)).isPresent());
    assertEquals(FileTime.fromMillis(0), Files.getLastModifiedTime(path));
    shared.changeSoon(state -> {});
    assertEquals(3, file.read(CLUSTER).partitions.size());
  }

  @Test
  void afterAFailureTheFileIsLeftAloneForAWhile() throws IOException {
    ClusterState later = file.update(CLUSTER, state -> state.add(at(3000, healthy(2))));
    byte[] content = Files.readAllBytes(path);
    Files.writeString(path, "damaged");
    nowNanos += MINUTE_NANOS;
    assertTrue(shared.of(foo(0)).isPresent());

    Files.write(path, content);
    nowNanos += MINUTE_NANOS / 60;
    assertTrue(shared.of(foo(2)).isEmpty());
    nowNanos += MINUTE_NANOS;
    assertEquals(later.of(foo(2)).map(PartitionState::history), shared.of(foo(2)));
  }
}
