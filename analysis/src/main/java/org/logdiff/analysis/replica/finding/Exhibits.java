package org.logdiff.analysis.replica.finding;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.replica.Replica;
import org.logdiff.analysis.replica.walk.BatchLocator;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.format.disk.DirectoryEntry;

/** Collects the places in the evidence that show what a finding says. */
public final class Exhibits {
  private final BatchLocator locator = new BatchLocator();
  private final List<Exhibit> exhibits = new ArrayList<>();

  /** The batch of a replica that holds an offset. */
  public Exhibits batch(Replica replica, long offset, String shows) throws IOException {
    Optional<BatchLocator.Located> located = locator.holding(replica, offset);
    if (located.isPresent()) {
      exhibits.add(
          new Exhibit(
              replica.name(),
              located.get().segment().log().path(),
              located.get().position(),
              located.get().header().sizeBytes(),
              offset,
              shows));
    }
    return this;
  }

  /** The place where a replica goes on above an offset that it does not have. */
  public Exhibits absence(Replica replica, long offset, String shows) throws IOException {
    Optional<BatchLocator.Located> located = locator.firstAbove(replica, offset);
    if (located.isPresent()) {
      exhibits.add(
          new Exhibit(
              replica.name(),
              located.get().segment().log().path(),
              located.get().position(),
              located.get().header().sizeBytes(),
              located.get().header().baseOffset(),
              shows));
    }
    return this;
  }

  /** A whole small file. */
  public Exhibits snapshot(Replica replica, Replica.SnapshotAt snapshot, String shows)
      throws IOException {
    DirectoryEntry entry = replica.view().describe(snapshot.file());
    long length = entry == null ? 0 : entry.sizeBytes();
    exhibits.add(new Exhibit(replica.name(), snapshot.file(), 0, length, snapshot.offset(), shows));
    return this;
  }

  public Exhibits add(Exhibit exhibit) {
    exhibits.add(exhibit);
    return this;
  }

  public List<Exhibit> toList() {
    return List.copyOf(exhibits);
  }
}
