package org.logdiff.format.disk;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.logdiff.format.Internal;

/**
 * The file system as one run sees it: the archives that the run has unpacked, the files that it
 * reads under other names ({@link StandIns}), its {@link Mounts} and its {@link ReadingPace}. No
 * run sees another run's view, even if both are given the same paths.
 *
 * <p>The released readers of this module take only a path, so {@link ReadOnlyFile} finds the view
 * through the thread that has {@linkplain #enter entered} it. Code that starts a thread must pass
 * the view on. See docs/internals/decisions/0100-one-view-for-a-run.md.
 */
@Internal
public final class EvidenceView {
  /**
   * For a caller that reads files outside any run. A run copies this view's unpacker, mounts and
   * pace, and neither reads nor changes anything else in it.
   */
  private static final EvidenceView OUTSIDE_RUNS = new EvidenceView();

  private static final ThreadLocal<EvidenceView> ENTERED = new ThreadLocal<>();

  final Map<Path, StandIns.StandIn> byShown;
  final Map<Path, StandIns.StandIn> bySource;
  final Map<Path, Mounts.Store> mounts = new ConcurrentHashMap<>();

  /** Absolute paths that listings leave out. */
  final Set<Path> leftOut;

  volatile StandIns.Unpacking unpacking = source -> Optional.empty();

  /** Null if files are read at full speed. */
  volatile ReadingPace pace;

  private final Map<Class<?>, Object> attachments;

  /** Work that is done in a view. */
  @FunctionalInterface
  public interface Work<T, E extends Exception> {
    T run() throws E;
  }

  private EvidenceView() {
    byShown = new ConcurrentHashMap<>();
    bySource = new ConcurrentHashMap<>();
    attachments = new ConcurrentHashMap<>();
    leftOut = Set.of();
  }

  private EvidenceView(EvidenceView whole, Set<Path> leftOut) {
    byShown = whole.byShown;
    bySource = whole.bySource;
    attachments = whole.attachments;
    this.leftOut = leftOut;
  }

  /** The view that this thread reads through. */
  public static EvidenceView current() {
    EvidenceView entered = ENTERED.get();
    return entered == null ? OUTSIDE_RUNS : entered;
  }

  /** The view of the run that this thread takes part in, or else a new view. */
  public static EvidenceView ofRun() {
    EvidenceView current = current();
    return current == OUTSIDE_RUNS ? new EvidenceView().withSettingsOf(current) : current;
  }

  /**
   * Does work in a new view, which has seen no evidence yet. The files that the work has unpacked
   * are removed when it ends.
   */
  public static <T, E extends Exception> T newRun(Work<T, E> work) throws E {
    EvidenceView view = new EvidenceView().withSettingsOf(current());
    try {
      return view.enter(work);
    } finally {
      view.byShown.values().stream()
          .filter(StandIns.StandIn::isUnpacked)
          .forEach(unpacked -> view.unpacking.release(unpacked.real()));
    }
  }

  /** Does work as part of this thread's run, or else as a {@linkplain #newRun new run}. */
  public static <T, E extends Exception> T inRun(Work<T, E> work) throws E {
    return current() == OUTSIDE_RUNS ? newRun(work) : work.run();
  }

  /** Lets this thread read through this view until the work ends. */
  public <T, E extends Exception> T enter(Work<T, E> work) throws E {
    EvidenceView before = ENTERED.get();
    ENTERED.set(this);
    try {
      return work.run();
    } finally {
      if (before == null) {
        ENTERED.remove();
      } else {
        ENTERED.set(before);
      }
    }
  }

  /** The one object of a type in which another module keeps what it knows of this run's files. */
  public <T> T attachment(Class<T> type, Supplier<T> first) {
    Object known = attachments.get(type);
    return type.cast(known != null ? known : attachments.computeIfAbsent(type, any -> first.get()));
  }

  /** The same view, as if some files and directories had been moved away. */
  EvidenceView without(Set<Path> absolutePaths) {
    return new EvidenceView(this, absolutePaths).withSettingsOf(this);
  }

  private EvidenceView withSettingsOf(EvidenceView other) {
    unpacking = other.unpacking;
    pace = other.pace;
    mounts.putAll(other.mounts);
    return this;
  }
}
