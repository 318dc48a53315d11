package org.logdiff.format.view;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * The file system as one run sees it: the archives that the run has unpacked, the files that it
 * reads under other names, its mounts, its reading pace and the slim copies that it has verified.
 * No run sees another run's view, even if both are given the same paths.
 *
 * <p>The released readers of this module take only a path, so {@code ReadOnlyFile} finds the view
 * through the thread that has {@linkplain #enter entered} it. Code that starts a thread must pass
 * the view on. See decision 100.
 */
public final class EvidenceView {
  /**
   * For a caller that reads files outside any run. A run copies this view's {@link Inherited}
   * settings, and neither reads nor changes anything else in it.
   */
  private static final EvidenceView OUTSIDE_RUNS = new EvidenceView(null);

  private static final ThreadLocal<EvidenceView> ENTERED = new ThreadLocal<>();

  private final Map<Class<?>, Object> attachments = new ConcurrentHashMap<>();

  /** The view that has all other attachments; null unless this view was made by {@link #with}. */
  private final EvidenceView whole;

  /** Work that is done in a view. */
  @FunctionalInterface
  public interface Work<T, E extends Exception> {
    T run() throws E;
  }

  /** An attachment with settings that a new run takes over. */
  public interface Inherited {
    /** An object of the same class with the same settings, which has seen no evidence yet. */
    Inherited forNewRun();

    /** Removes the temporary files of the run. */
    void endOfRun();
  }

  private EvidenceView(EvidenceView whole) {
    this.whole = whole;
  }

  /** The view that this thread reads through. */
  public static EvidenceView current() {
    EvidenceView entered = ENTERED.get();
    return entered == null ? OUTSIDE_RUNS : entered;
  }

  /** The view of the run that this thread takes part in, or else a new view. */
  public static EvidenceView ofRun() {
    EvidenceView current = current();
    return current == OUTSIDE_RUNS ? current.forNewRun() : current;
  }

  /**
   * Does work in a new view, which has seen no evidence yet. The files that the work has unpacked
   * are removed when it ends.
   */
  public static <T, E extends Exception> T newRun(Work<T, E> work) throws E {
    EvidenceView view = current().forNewRun();
    try {
      return view.enter(work);
    } finally {
      for (Object attachment : view.attachments.values()) {
        if (attachment instanceof Inherited inherited) {
          inherited.endOfRun();
        }
      }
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

  /** The one object of a type that holds what a package knows of this run's files. */
  public <T> T attachment(Class<T> type, Supplier<T> first) {
    Object known = attachments.get(type);
    if (known != null) {
      return type.cast(known);
    }
    return whole != null
        ? whole.attachment(type, first)
        : type.cast(attachments.computeIfAbsent(type, any -> first.get()));
  }

  /** The same view with one attachment replaced. */
  public <T> EvidenceView with(Class<T> type, T replacement) {
    EvidenceView view = new EvidenceView(this);
    view.attachments.put(type, replacement);
    return view;
  }

  private EvidenceView forNewRun() {
    EvidenceView view = whole == null ? new EvidenceView(null) : whole.forNewRun();
    for (Map.Entry<Class<?>, Object> attachment : attachments.entrySet()) {
      if (attachment.getValue() instanceof Inherited inherited) {
        view.attachments.put(attachment.getKey(), inherited.forNewRun());
      }
    }
    return view;
  }
}
