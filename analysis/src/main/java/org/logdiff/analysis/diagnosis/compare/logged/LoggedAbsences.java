package org.logdiff.analysis.diagnosis.compare.logged;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.logdiff.analysis.evidence.brokerlog.LogLine;
import org.logdiff.analysis.report.OffsetRange;

/**
 * The times at which one node was out of the ISR: those that lines date, and the others.
 *
 * <p>These rules cover what the lines leave out:
 *
 * <ul>
 *   <li>Every follower may have been out where a partition epoch is missing, before the first line,
 *       and after the last unless a metadata log follows. Where a leader epoch is missing, every
 *       replica may have been out, and may have led. A state of which only the leader is known, as
 *       from {@code server.log} alone, is a gap under that leader.
 *   <li>The previous leader that the first line names was in the ISR from the offset at which its
 *       leader epoch begins. If the first partition epoch is 1, or equals the leader epoch, no
 *       replica can have returned to the ISR before it.
 *   <li>An outage that touches a gap has an unknown length. The trace of a restart that the lines
 *       show in full is no sign of another outage.
 *   <li>An outage can have cost only the offsets from the high watermark before it up to the
 *       leader's high watermark or log end after it. The lower bound needs a line at the replica's
 *       start which shows that it had kept its log. If all replicas have all these offsets, nothing
 *       was lost.
 * </ul>
 */
public final class LoggedAbsences {
  private final IsrBounds isr;
  private final Returns returns;
  private final int node;

  /** The number of events up to the last line. */
  private final int end;

  private final List<LoggedAbsence> dated = new ArrayList<>();
  private final List<OffsetRange> undated = new ArrayList<>();

  LoggedAbsences(IsrBounds isr, Returns returns, int node) {
    this.isr = isr;
    this.returns = returns;
    this.node = node;
    end = isr.proven().size() - (isr.isOpenEnded() ? 1 : 0);
    int left = -1;
    for (int i = 0; i <= end; i++) {
      boolean isOut = i < end && isr.proven().get(i).isOutOfSync(node);
      if (isOut && left < 0) {
        left = i;
      } else if (!isOut && left >= 0) {
        add(left, i);
        left = -1;
      }
      if (i < end && mayBeOutInGap(i)) {
        addUndated(isr.point(i).committedBelow(), isr.endOffset(i + 1));
      }
    }
  }

  /** In order. One that touches a gap in the lines may have been longer. */
  public List<LoggedAbsence> dated() {
    return dated;
  }

  /** The offsets that the node may have fetched in other absences before the last line. */
  public List<OffsetRange> undated() {
    return undated;
  }

  /** The high watermark at the last line; MAX_VALUE if the node cannot have left unseen since. */
  public long unseenFromOffset() {
    return isr.isOpenEnded() ? isr.point(end).committedBelow() : Long.MAX_VALUE;
  }

  /** Whether the node's log ended at an offset in an absence whose whole length is known. */
  public boolean explainsStopAt(long offset) {
    return dated.stream()
        .anyMatch(
            each -> each.isWhole() && each.returned() != null && each.firstOffset() == offset);
  }

  /** Whether the node can have fetched an offset in such an absence. */
  public boolean explainsLateFetchOf(long offset) {
    return dated.stream()
        .anyMatch(
            each -> each.isWhole() && each.firstOffset() <= offset && offset < each.endOffset());
  }

  /** Whether a gap can hide an absence before a later one that the lines show. */
  public boolean mayHideEarlierOne() {
    return !undated.isEmpty()
        && (returns.count(node) > 1 || dated.stream().anyMatch(each -> !each.isLeftBefore()));
  }

  /** Whether a gap before the last line can hide an absence after an offset was written. */
  public boolean mayHideOneAfter(long offset) {
    return IntStream.range(0, end).anyMatch(i -> mayBeOutInGap(i) && isr.endOffset(i + 1) > offset);
  }

  /** Whether an absence of {@link IsrBounds#proven} can have been of any length. */
  public boolean hasUnknownLength(int left, int back) {
    return !isr.isTimed(left, back) || isLeftBefore(left, back) || mayBeOutInGap(back);
  }

  /** Where the node's log ended in such an absence. */
  public long stopOffset(int left, int back) {
    return returned(left, back).map(Returns::offset).orElse(isr.point(left).committedBelow());
  }

  private boolean mayBeOutInGap(int event) {
    return event >= 0 && isr.isGap(event) && isr.possible().get(event).isOutOfSync(node);
  }

  /**
   * After a gap, the first state without the node counts as its leaving if it came back with all
   * that was committed then, or if it logged that state itself before it stopped.
   */
  private boolean isLeftBefore(int left, int back) {
    LoggedState state = isr.point(left).state();
    boolean hasJustLeft =
        returned(left, back)
            .filter(line ->
                Returns.offset(line) >= state.leadersHighWatermark().orElse(Long.MAX_VALUE)
                    || state.lines.stream()
                        .anyMatch(
                            own -> own.node() == node && LogLine.IN_ORDER.compare(own, line) < 0))
            .isPresent();
    return isr.isGap(left) || (mayBeOutInGap(left - 1) && !hasJustLeft);
  }

  private Optional<LogLine> returned(int left, int back) {
    return returns.lowest(
        node, isr.point(left).state(), isr.point(Math.min(back, end - 1)).state());
  }

  private void add(int left, int back) {
    boolean isBackLater = back < end ? mayBeOutInGap(back) : isr.endsEarly();
    int last = back == end || isBackLater ? back - 1 : back;
    int first =
        IntStream.rangeClosed(left, last).filter(i -> isr.isTimed(i, last)).findFirst().orElse(-1);
    long endOffset = back == end || isBackLater ? Long.MAX_VALUE : isr.endOffset(back);
    if (first < 0) {
      addUndated(isr.firstOffset(node, left, back), endOffset);
      return;
    }
    long committedBelow = isr.point(first).committedBelow();
    IsrBounds.Point until = isr.point(last);
    Optional<LogLine> returned = returned(left, back);
    boolean isLeftBefore = first > left || isLeftBefore(left, back);
    boolean isNew =
        (left > 0 && !isr.proven().get(left - 1).replicas().contains(node))
            || returned
                .filter(line -> Returns.offset(line) == 0 && !isLeftBefore && committedBelow > 0)
                .isPresent();
    if (isNew && returned.isPresent() && isr.point(first).state().replicas == null) {
      // These lines list no replicas, so the node may have had none until it began to fetch.
      first =
          IntStream.rangeClosed(first, last)
              .filter(
                  i -> isr.isTimed(i, last) && isr.point(i).state().lines.contains(returned.get()))
              .findFirst()
              .orElse(first);
    }
    IsrBounds.Point from = isr.point(first);
    dated.add(
        new LoggedAbsence(
            from.moment().ms(),
            isLeftBefore,
            back < end || isBackLater ? until.moment().ms() : null,
            isBackLater,
            from.moment().hasZone(),
            isNew,
            isr.proven().get(back - 1).leader(),
            returned.map(Returns::offset).orElse(isNew || isLeftBefore ? 0 : from.committedBelow()),
            endOffset,
            first < back ? from.state().line().orElse(null) : null,
            returned.orElse(null),
            last == back ? until.state().line().orElse(null) : null));
  }

  private void addUndated(long fromOffset, long endOffset) {
    if (fromOffset < endOffset && !undated.contains(new OffsetRange(fromOffset, endOffset - 1))) {
      undated.add(new OffsetRange(fromOffset, endOffset - 1));
    }
  }
}
