package org.logdiff.analysis.evidence.brokerlog;

import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;

/** Finds the messages and their times in a file of any layout, also in JSON from a log store. */
final class Layouts {
  /** After a byte order mark, if any. */
  private static final Pattern DOCUMENT =
      Pattern.compile("[^!-~]{0,3}(\\{\\s*(?:\"|$)|\\[\\s*(?:[\\[{\"]|$))");

  private static final Pattern OBJECT = Pattern.compile("\\{ ?\"");
  private static final int MOST_OPENING_CHARS = 8;

  /** Docker wraps a line in JSON, and that line may be JSON itself. */
  private static final int MOST_NESTING = 3;

  /** A collector adds a zone to its times, and reads a line after the broker has written it. */
  private static final Comparator<LogTime> BROKERS_FIRST =
      Comparator.comparing(LogTime::hasZone).thenComparingLong(LogTime::ms);

  /**
   * @param number of its line
   * @param time the broker's own if the line has it; null if the line has no time
   * @param isOwnTime whether that time stands in the broker's layout, before the level
   * @param collected another time of the line, with a zone; null if there is none
   */
  record Found(
      long number, LogMessage message, LogTime time, boolean isOwnTime, LogTime collected) {}

  interface Messages {
    void take(Found found) throws IOException;
  }

  private final Messages sink;
  private final SettingsList settings = new SettingsList();
  private long recognised;
  private long withoutTime;
  private long inOtherWords;
  private long brokenJsonLine;

  /** How many texts were found, in lines and within their JSON. */
  private long texts;

  Layouts(Messages sink) {
    this.sink = sink;
  }

  /** Returns the number of recognised lines. */
  long read(Reader text) throws IOException {
    LineReader lines = new LineReader(text);
    for (String line = lines.next(); line != null; line = lines.next()) {
      Matcher document =
          lines.isCut() || line.length() <= MOST_OPENING_CHARS ? DOCUMENT.matcher(line) : null;
      if (document != null && document.lookingAt()) {
        readDocument(lines, line.substring(document.start(1)));
      } else if (LogMessage.mayBeIn(line)) {
        readText(lines.number(), line, List.of(), 0);
      }
    }
    return recognised;
  }

  /** A document that is indented, or is too long to hold. */
  private void readDocument(LineReader lines, String head) throws IOException {
    long before = recognised;
    try {
      JsonEntries.read(
          lines.from(head),
          lines::number,
          (number, text, times) -> readText(number, text, times, 1));
    } catch (JacksonException e) {
      brokenJsonLine = recognised > before ? lines.number() : brokenJsonLine;
    }
  }

  /**
   * @param around the times of the JSON around the text
   */
  private void readText(long number, String text, List<LogTime> around, int nesting)
      throws IOException {
    long before = recognised;
    long unmatched = inOtherWords;
    long ordinal = ++texts;
    Matcher document = DOCUMENT.matcher(text);
    Matcher object = OBJECT.matcher(text);
    int start = document.lookingAt() ? document.start(1) : object.find() ? object.start() : -1;
    if (start >= 0 && nesting < MOST_NESTING) {
      List<LogTime> outer = both(around, LogTime.allIn(text.substring(0, start)));
      try {
        JsonEntries.read(
            new StringReader(text.substring(start)),
            () -> number,
            (same, inner, times) -> readText(number, inner, both(outer, times), nesting + 1));
      } catch (JacksonException e) {
        brokenJsonLine = recognised > before ? number : brokenJsonLine;
      }
    }
    if (recognised == before && inOtherWords == unmatched) {
      boolean isOnlyWrapper = texts > ordinal && !LogMessage.mayBeIn(text.substring(0, start));
      readPlain(number, text, around, isOnlyWrapper);
    }
  }

  /**
   * @param isOnlyWrapper whether the text is JSON, and its messages have been looked at
   */
  private void readPlain(long number, String text, List<LogTime> around, boolean isOnlyWrapper)
      throws IOException {
    List<LogMessage> messages = LogMessage.allIn(text);
    if (messages.isEmpty()) {
      inOtherWords += text.contains(LinePattern.LEADER_STARTS.marker()) ? 1 : 0;
      List<LogMessage> unread = isOnlyWrapper ? List.of() : UnknownWording.in(text);
      if (!unread.isEmpty()) {
        pass(number, text, UnknownWording.start(text), unread, around);
      }
      return;
    }
    LogMessage first = messages.get(0);
    if (first.hasUnreadableSettings()) {
      messages = UnknownWording.ofSettings(text, first.text("topic").orElseThrow());
    }
    boolean hasTime = pass(number, text, first.start(), messages, around);
    recognised++;
    withoutTime += !hasTime && !first.pattern().isOfSettingsList() ? 1 : 0;
  }

  /**
   * Collectors put their times in front, so the last time before the message is the broker's.
   *
   * @param start of the message in the text
   * @return whether the line has a time
   */
  private boolean pass(
      long number, String text, int start, List<LogMessage> messages, List<LogTime> around)
      throws IOException {
    String prefix = text.substring(0, start);
    List<LogTime> inFront = LogTime.allIn(prefix);
    List<LogTime> all = both(around, inFront);
    if (all.isEmpty() && !messages.get(0).pattern().isOfSettingsList()) {
      all = LogTime.allIn(text.substring(start).replaceFirst("startTimeMs: \\d+", ""));
    }
    LogTime time =
        inFront.isEmpty()
            ? all.stream().min(BROKERS_FIRST).orElse(null)
            : inFront.get(inFront.size() - 1);
    LogTime collected =
        all.stream().filter(each -> each.hasZone() && !each.equals(time)).findFirst().orElse(null);
    boolean isOwnTime = !inFront.isEmpty() && prefix.contains(" INFO ");
    for (LogMessage message : messages) {
      Optional<Found> whole = settings.join(new Found(number, message, time, isOwnTime, collected));
      if (whole.isPresent()) {
        sink.take(whole.get());
      }
    }
    return time != null;
  }

  private static List<LogTime> both(List<LogTime> some, List<LogTime> others) {
    return some.isEmpty() ? others : Stream.concat(some.stream(), others.stream()).toList();
  }

  /** The parts of the file that could not be used, each with its cause and the next step. */
  List<String> complaints() {
    return Stream.of(
            withoutTime == 0
                ? ""
                : "no time could be read in "
                    + withoutTime
                    + " of its lines, so the length of outages is unknown. Export the lines with times in ISO 8601",
            inOtherWords == 0
                ? ""
                : inOtherWords
                    + " of its lines about leader epochs could not be read. Export whole messages, with the prefix [Broker id=N]. Kafka 2.8 to 4.4 are supported",
            brokenJsonLine == 0
                ? ""
                : "its JSON is cut off or invalid in line " + brokenJsonLine + ". Export it again")
        .filter(complaint -> !complaint.isEmpty())
        .toList();
  }
}
