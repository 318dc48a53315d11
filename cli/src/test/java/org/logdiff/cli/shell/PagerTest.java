package org.logdiff.cli.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.logdiff.cli.console.Interruption;

class PagerTest {
  private final Interruption interruption = new Interruption();
  private final ByteArrayOutputStream shown = new ByteArrayOutputStream();
  private final Queue<Integer> keys = new ArrayDeque<>();
  private boolean isReleased;
  private int measurements;

  private Pager pager(int columns, int rows, Integer... pressed) {
    keys.addAll(List.of(pressed));
    return new Pager(
        shown,
        new Pager.Screen() {
          @Override
          public int columns() {
            measurements++;
            return columns;
          }

          @Override
          public int rows() {
            return rows;
          }

          @Override
          public int key() {
            return keys.isEmpty() ? -1 : keys.remove();
          }

          @Override
          public void release() {
            isReleased = true;
          }
        },
        interruption);
  }

  private void show(Pager pager, String text) throws IOException {
    pager.begin();
    pager.write(text.getBytes(StandardCharsets.UTF_8));
    pager.end();
  }

  /** With the question between braces. */
  private String shown() {
    return shown.toString(StandardCharsets.UTF_8).replaceAll("-- more [^\r]*\r +\r", "{?}");
  }

  @Test
  void whatFitsIsShownWithoutAQuestion() throws IOException {
    show(pager(80, 4), "1\n2\n");
    assertEquals("1\n2\n", shown());
    assertTrue(isReleased);
  }

  /** To ask the terminal starts a process: for each character that would take seconds. */
  @Test
  void theTerminalIsMeasuredOnceForAPage() throws IOException {
    show(pager(80, 4, (int) ' '), "one\ntwo\nthree\nfour\n");
    assertEquals(2, measurements);
  }

  @Test
  void spaceGivesAPageAndEnterALine() throws IOException {
    show(pager(80, 4, (int) ' ', (int) '\r'), "1\n2\n3\n4\n5\n6\n7\n");
    assertEquals("1\n2\n3\n{?}4\n5\n6\n{?}7\n{?}", shown());
  }

  @Test
  void qDropsTheRestAndEndsTheCommandButIsNoInterruption() throws IOException {
    show(pager(80, 3, (int) 'q'), "1\n2\n3\n4\n");
    assertEquals("1\n2\n{?}", shown());
    assertTrue(interruption.isEnough());
    assertFalse(interruption.isRequested());
  }

  @Test
  void wrappedRowsCountAndColoursDoNot() throws IOException {
    show(pager(4, 4, (int) 'q'), "\u001b[1;31mabcd\u001b[0m\nabcdefghi\nx\n");
    assertEquals("\u001b[1;31mabcd\u001b[0m\nabcdefghi{?}", shown());
  }

  @Test
  void anInterruptedCommandShowsNothingMore() throws IOException {
    Pager pager = pager(80, 24);
    pager.begin();
    pager.write("1\n".getBytes(StandardCharsets.UTF_8));
    interruption.request();
    pager.write("2\n".getBytes(StandardCharsets.UTF_8));
    assertEquals("1\n", shown());
  }

  @Test
  void aTerminalWithoutSizeShowsAll() throws IOException {
    show(pager(0, 0), "1\n".repeat(100));
    assertEquals("1\n".repeat(100), shown());
  }

  @Test
  void goesBackAndOnAgain() throws IOException {
    show(pager(80, 3, " b  ".chars().boxed().toArray(Integer[]::new)), "1\n2\n3\n4\n5\n");
    assertEquals("1\n2\n{?}3\n4\n{?}1\n2\n{?}3\n4\n{?}5\n", shown());
  }

  @Test
  void searches() throws IOException {
    show(pager(80, 3, "/x\rn".chars().boxed().toArray(Integer[]::new)), "1\n2\n3\n4x\n5\n6\n");
    assertEquals("1\n2\n{?}/x\n4x\n5\n{?}not found\n", shown());
  }
}
