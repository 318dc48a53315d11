package org.logdiff.format.disk;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.logdiff.format.view.EvidenceView;

/** The {@link StandIns}, {@link Mounts} and {@link ReadingPace} of one run. */
final class DiskView implements EvidenceView.Inherited {
  final Map<Path, StandIns.StandIn> byShown;
  final Map<Path, StandIns.StandIn> bySource;
  final Map<Path, Mounts.Store> mounts = new ConcurrentHashMap<>();

  /** Absolute paths that listings leave out. */
  final Set<Path> leftOut;

  volatile StandIns.Unpacking unpacking = source -> Optional.empty();

  /** Null if files are read at full speed. */
  volatile ReadingPace pace;

  private DiskView() {
    byShown = new ConcurrentHashMap<>();
    bySource = new ConcurrentHashMap<>();
    leftOut = Set.of();
  }

  private DiskView(DiskView whole, Set<Path> leftOut) {
    byShown = whole.byShown;
    bySource = whole.bySource;
    this.leftOut = leftOut;
  }

  static DiskView current() {
    return EvidenceView.current().attachment(DiskView.class, DiskView::new);
  }

  /** The current view, as if some files and directories had been moved away. */
  static EvidenceView without(Set<Path> absolutePaths) {
    DiskView whole = current();
    return EvidenceView.current()
        .with(DiskView.class, new DiskView(whole, absolutePaths).withSettingsOf(whole));
  }

  @Override
  public DiskView forNewRun() {
    return new DiskView().withSettingsOf(this);
  }

  @Override
  public void endOfRun() {
    for (StandIns.StandIn standIn : byShown.values()) {
      if (standIn.isUnpacked()) {
        unpacking.release(standIn.real());
      }
    }
  }

  private DiskView withSettingsOf(DiskView other) {
    unpacking = other.unpacking;
    pace = other.pace;
    mounts.putAll(other.mounts);
    return this;
  }
}
