package org.logdiff.cli.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import org.junit.jupiter.api.Test;

class TimetableTest {
  private static final long MINUTE = 60_000;
  private static final long HOUR = 60 * MINUTE;
  private static final long DAY = 24 * HOUR;
  private static final Timetable DAILY = new Timetable(MINUTE, DAY, OptionalLong.empty(), HOUR);
  private static final Timetable AT_ONE = new Timetable(MINUTE, DAY, OptionalLong.of(HOUR), HOUR);

  private static ComparisonRecord finished(long startMs, long endMs) {
    return ComparisonRecord.NONE
        .started(startMs)
        .finished(new ComparisonRecord.Result(endMs, ComparisonRecord.NONE.result().outcome()));
  }

  /** The rule LogdiffHasNotRun allows 36 hours, and the budget is meant for a day. */
  @Test
  void whateverTheIsrsDoThereIsAboutOneComparisonEachDay() {
    for (int seed = 0; seed < 200; seed++) {
      Random random = new Random(seed);
      Timetable timetable = random.nextBoolean() ? DAILY : AT_ONE;
      ComparisonRecord last = ComparisonRecord.NONE;
      List<Long> startsMs = new ArrayList<>();
      boolean areAllInSync = random.nextBoolean();
      long firstMs = random.nextLong(DAY);
      for (long nowMs = firstMs; nowMs < firstMs + 10 * DAY; nowMs += MINUTE) {
        areAllInSync ^= random.nextInt(200) == 0;
        if (timetable.isScheduledDue(last, areAllInSync, nowMs)) {
          startsMs.add(nowMs);
          last = finished(nowMs, nowMs);
        }
      }
      assertEquals(firstMs, startsMs.get(0), "seed " + seed);
      assertTrue(startsMs.size() >= 10 && startsMs.size() <= 11, "seed " + seed);
      for (int i = 1; i < startsMs.size(); i++) {
        long pauseMs = startsMs.get(i) - startsMs.get(i - 1);
        assertTrue(pauseMs >= 6 * HOUR && pauseMs <= 33 * HOUR, "seed " + seed + ": " + pauseMs);
      }
    }
  }

  @Test
  void theScheduledComparisonWaitsTwoHoursAtMostForAWholeIsr() {
    ComparisonRecord last = finished(HOUR, 2 * HOUR);
    assertFalse(AT_ONE.isScheduledDue(last, true, DAY + HOUR - 1));
    assertTrue(AT_ONE.isScheduledDue(last, true, DAY + HOUR));
    assertFalse(AT_ONE.isScheduledDue(last, false, DAY + 3 * HOUR - 1));
    assertTrue(AT_ONE.isScheduledDue(last, false, DAY + 3 * HOUR));
  }

  @Test
  void thePauseAfterAFailureDoublesUpToADay() {
    ComparisonRecord last = ComparisonRecord.NONE;
    for (int failures = 0; failures < 100; failures++) {
      last = last.started(0).failed(0, "why");
      long pauseMs = failures > 8 ? DAY : 5 * MINUTE << failures;
      assertEquals(pauseMs, DAILY.nextScheduledMs(last, 0));
      assertFalse(DAILY.mayFollowUp(last, pauseMs - 1));
      assertTrue(DAILY.mayFollowUp(last, pauseMs));
    }
  }

  @Test
  void anInterruptedComparisonOrAClockThatWasSetBackDelaysNothing() {
    assertTrue(DAILY.isScheduledDue(finished(0, 1).started(DAY), true, DAY + 1));
    assertTrue(DAILY.isScheduledDue(finished(9 * DAY, 9 * DAY), true, DAY));
    assertTrue(DAILY.isScheduledDue(finished(9 * DAY, 9 * DAY), false, DAY));
    assertTrue(DAILY.mayFollowUp(finished(9 * DAY, 9 * DAY), DAY));
  }

  @Test
  void longFollowUpsAreRare() {
    assertEquals(DAY - HOUR, DAILY.repeatBeforeMs(finished(0, MINUTE), DAY));
    assertEquals(0, DAILY.repeatBeforeMs(finished(0, HOUR), DAY));
    assertFalse(DAILY.mayFollowUp(finished(0, HOUR), 2 * HOUR - 1));
    assertTrue(DAILY.mayFollowUp(finished(0, HOUR), 2 * HOUR));
  }
}
