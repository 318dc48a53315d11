package org.logdiff.analysis.evidence.replica.finding;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.walk.BatchLocator;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.format.disk.DirectoryEntry;

/** Collects the places in the evidence that show what a finding says. */
public final class Exhibits {
  private final BatchLocator locator = new BatchLocator();
  private final List<Exhibit> exhibits = new ArrayList<>();

  /** The batch of a replica that holds an offset. */
  public Exhibits batch(Replica replica, long offset, String shows) throws IOException {
    locator.holding(replica, offset).ifPresent(batch -> add(replica, batch, offset, shows));
    return this;
  }

  /** The place where a replica goes on above an offset that it does not have. */
  public Exhibits absence(Replica replica, long offset, String shows) throws IOException {
    locator
        .firstAbove(replica, offset)
        .ifPresent(next -> add(replica, next, next.header().baseOffset(), shows));
    return this;
  }

  private void add(Replica replica, BatchLocator.Located batch, long offset, String shows) {
    exhibits.add(
        new Exhibit(
            replica.name(),
            batch.segment().log().path(),
            batch.position(),
            batch.header().sizeBytes(),
            offset,
            shows));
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
