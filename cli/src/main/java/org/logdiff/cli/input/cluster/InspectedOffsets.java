package org.logdiff.cli.input.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.inspect.Detail;
import org.logdiff.analysis.inspect.Inspection;
import org.logdiff.analysis.inspect.InspectionListener;
import org.logdiff.analysis.inspect.InspectionRequest;
import org.logdiff.analysis.inspect.Item;
import org.logdiff.analysis.inspect.Selection;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.live.ClusterFetch;
import org.logdiff.live.OffsetWindow;

/**
 * Fetches only the offsets that {@code inspect} shows. Compaction and filters leave it unknown how
 * many offsets hold N entries, so the window grows until it has enough of them.
 */
public final class InspectedOffsets {
  /** With this factor, the windows that were too small cost a seventh of the last one. */
  private static final int GROWTH = 8;

  private final EvidenceView view;
  private final Selection selection;
  private final Detail detail;

  public InspectedOffsets(EvidenceView view, Selection selection, Detail detail) {
    this.view = view;
    this.selection = selection;
    this.detail = detail;
  }

  /** Returns the window that was enough. */
  public OffsetWindow fetch(ClusterFetch fetch) throws IOException {
    // Values are only searched once, since their decoder may be a program of the user's.
    boolean isLimited = selection.limit() < Long.MAX_VALUE && selection.grep().isEmpty();
    OffsetWindow window =
        new OffsetWindow(
            selection.firstOffset(),
            selection.lastOffset(),
            isLimited ? selection.limit() + 1 : Long.MAX_VALUE,
            isLimited && (selection.fromEnd() || selection.isDescending()));
    fetch.run(window);
    while (!fetch.cutReplicas().stream().allMatch(this::hasEnough)) {
      window = window.widened(GROWTH);
      fetch.run(window);
    }
    return window;
  }

  /** One entry more than is shown tells whether offsets are missing before the first one shown. */
  private boolean hasEnough(Path replica) {
    Counter counter = new Counter();
    Inspection.run(
        view,
        new InspectionRequest(
            List.of(replica.toString()),
            selection.exhaustive(),
            detail,
            Optional.empty(),
            selection.key().isPresent(),
            false,
            false,
            false,
            Optional.empty(),
            false),
        counter);
    return !counter.wantsMore();
  }

  private final class Counter implements InspectionListener {
    private long entries;

    @Override
    public void found(Item item) {
      if (detail == Detail.BATCHES ? item instanceof Item.Batch : item instanceof Item.LogRecord) {
        entries++;
      }
    }

    @Override
    public boolean wantsMore() {
      return entries <= selection.limit();
    }

    @Override
    public void failed(String complaint) {
      // the inspection that is shown reports it
    }
  }
}
