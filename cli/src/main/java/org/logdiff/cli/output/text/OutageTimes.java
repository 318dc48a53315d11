package org.logdiff.cli.output.text;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.logdiff.analysis.diagnosis.assess.LossDetail;
import org.logdiff.analysis.diagnosis.assess.OutageFacts;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.TimelineEntry;

/**
 * Says when one broker missed the records of some findings. People copy these times into incident
 * reports, so an outage stands alone only if no other can be the cause.
 *
 * @param words follow "out of the ISR"
 * @param isOngoing whether the first outage that they name has not ended
 */
public record OutageTimes(String words, boolean isOngoing) {
  private static final int OUTAGES_SHOWN = 3;

  /** Returns to ISRs within this time end one outage, if its beginning is unknown. */
  private static final long MOST_CATCH_UP_MS = 600_000;

  /**
   * @param untilMs MAX_VALUE if the outage is not over
   * @param isCause whether it is the only possible outage of some finding, or still lasts
   */
  private record Span(
      long fromMs, boolean mayBeEarlier, long untilMs, boolean mayBeLater, boolean isCause) {
    Span with(Span next) {
      return new Span(
          fromMs,
          mayBeEarlier,
          Math.max(untilMs, next.untilMs),
          next.untilMs > untilMs ? next.mayBeLater : mayBeLater,
          isCause || next.isCause);
    }

    String text() {
      if (untilMs == Long.MAX_VALUE) {
        return "since " + Times.readable(fromMs) + (mayBeEarlier ? " (or earlier)" : "");
      }
      if ((mayBeEarlier && untilMs - fromMs < MOST_CATCH_UP_MS)
          || (mayBeLater && Times.readable(fromMs).equals(Times.readable(untilMs)))) {
        return (!mayBeLater ? "until " : mayBeEarlier ? "around " : "for some time after ")
            + Times.readable(untilMs);
      }
      if (!mayBeEarlier && !mayBeLater && Times.readable(fromMs).equals(Times.readable(untilMs))) {
        return "for less than a second at " + Times.readable(fromMs);
      }
      return "from "
          + (mayBeEarlier
              ? Times.readable(fromMs) + " (or earlier) to " + Times.readable(untilMs)
              : Times.readable(fromMs, untilMs))
          + (mayBeLater ? " (or later)" : "");
    }
  }

  /** The verb before "out of the ISR". */
  public String verb() {
    return isOngoing ? "has been" : "was";
  }

  /** Empty if no finding has an outage. */
  public static Optional<OutageTimes> of(List<Finding> findings) {
    List<Span> spans = merged(findings.stream().flatMap(each -> spans(each).stream()).toList());
    if (spans.isEmpty()) {
      return Optional.empty();
    }
    boolean mayBeOther = findings.stream().anyMatch(each -> each.detail().outage().mayBeOther());
    String otherTime =
        findings.stream()
                .map(Finding::detail)
                .allMatch(each -> each.outage().other() != OutageFacts.Other.ANY)
            ? "in a brief outage if delete.retention.ms was that low"
            : "at another time";
    List<Span> causes = spans.stream().filter(Span::isCause).toList();
    List<String> possible = new ArrayList<>();
    if (spans.size() <= OUTAGES_SHOWN) {
      spans.stream().filter(span -> !span.isCause).forEach(span -> possible.add(span.text()));
    } else if (causes.size() < spans.size()) {
      return Optional.of(
          new OutageTimes(
              "in one or more of "
                  + spans.size()
                  + " outages since "
                  + Times.readable(spans.get(0).fromMs)
                  + (mayBeOther ? ", or " + otherTime : ""),
              false));
    }
    if (mayBeOther) {
      possible.add(otherTime);
    }
    if (causes.isEmpty()) {
      return Optional.of(new OutageTimes(String.join(", or ", possible), false));
    }
    return Optional.of(
        new OutageTimes(
            (causes.size() > OUTAGES_SHOWN
                    ? causes.size() + " times since " + Times.readable(causes.get(0).fromMs)
                    : causes.stream().map(Span::text).collect(Collectors.joining(" and ")))
                + (possible.isEmpty() ? "" : ", and possibly " + String.join(" or ", possible)),
            causes.size() <= OUTAGES_SHOWN && causes.getFirst().untilMs == Long.MAX_VALUE));
  }

  /** From the first ISR that the broker has left to the last that it has joined again. */
  public record Outage(long fromMs, long untilMs) {}

  /**
   * Empty unless one outage is the only possible cause of all findings, and both ends are known.
   */
  public static Optional<Outage> only(List<Finding> findings) {
    List<Span> spans = merged(findings.stream().flatMap(each -> spans(each).stream()).toList());
    return spans.stream()
        .filter(_ -> spans.size() == 1)
        .filter(_ -> findings.stream().noneMatch(each -> each.detail().outage().mayBeOther()))
        .filter(span -> span.isCause && !span.mayBeEarlier && !span.mayBeLater)
        .filter(span -> span.untilMs != Long.MAX_VALUE)
        .map(span -> new Outage(span.fromMs, span.untilMs))
        .findFirst();
  }

  private static List<Span> spans(Finding finding) {
    List<TimelineEntry> outages =
        finding.timeline().stream().filter(TimelineEntry::isAbsence).toList();
    return outages.stream()
        .map(each ->
            new Span(
                each.fromMs(),
                finding.detail().outage().mayBeginEarlier() && each.equals(outages.get(0)),
                Objects.requireNonNullElse(each.untilMs(), Long.MAX_VALUE),
                finding.detail().outage().mayEndLater()
                    && each.equals(outages.get(outages.size() - 1)),
                each.untilMs() == null || LossDetail.hasOnlyOneOutage(finding)))
        .toList();
  }

  /**
   * A broker leaves each ISR at a slightly different time, so spans that overlap are one outage.
   */
  private static List<Span> merged(List<Span> all) {
    List<Span> spans = new ArrayList<>();
    for (Span span : all.stream().sorted(Comparator.comparingLong(Span::fromMs)).toList()) {
      int last = spans.size() - 1;
      if (last >= 0
          && span.fromMs - (span.mayBeEarlier ? MOST_CATCH_UP_MS : 0) <= spans.get(last).untilMs) {
        spans.set(last, spans.get(last).with(span));
      } else {
        spans.add(span);
      }
    }
    return spans;
  }
}
