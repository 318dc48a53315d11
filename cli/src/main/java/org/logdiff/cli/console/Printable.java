package org.logdiff.cli.console;

import java.util.HexFormat;
import java.util.Optional;
import org.jline.utils.WCWidth;
import org.logdiff.analysis.advice.plan.words.Command;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;

/**
 * Makes text from the evidence fit to be shown. Characters that a terminal would obey instead of
 * show, that are invisible, or that change the order of others become {@code \xNN} below 128 and
 * {@code \\u{N}} from there on; so do all but ASCII if the reader does not understand UTF-8.
 */
public final class Printable {
  /** Of text on a terminal. */
  public static final int USUAL_LINE_COLUMNS = 80;

  /** Longer than any line, and with room to add an indent. */
  public static final int UNWRAPPED = Integer.MAX_VALUE / 2;

  private final boolean unicode;
  private final int screenColumns;
  private final int lineColumns;
  private final BrokerNames brokerNames;
  private final GivenInputs inputs;
  private final Optional<Prompt> prompt;

  public Printable(boolean unicode) {
    this(unicode, 0, USUAL_LINE_COLUMNS);
  }

  /**
   * @param screenColumns of the terminal; 0 if there is none
   * @param lineColumns after which text is wrapped
   */
  Printable(boolean unicode, int screenColumns, int lineColumns) {
    this(
        unicode,
        screenColumns,
        lineColumns,
        BrokerNames.STORED,
        GivenInputs.UNKNOWN,
        Optional.empty());
  }

  private Printable(
      boolean unicode,
      int screenColumns,
      int lineColumns,
      BrokerNames brokerNames,
      GivenInputs inputs,
      Optional<Prompt> prompt) {
    this.prompt = prompt;
    this.inputs = inputs;
    this.brokerNames = brokerNames;
    this.lineColumns = lineColumns;
    this.screenColumns = screenColumns;
    this.unicode = unicode;
  }

  Printable unwrapped() {
    return new Printable(unicode, 0, UNWRAPPED, brokerNames, inputs, prompt);
  }

  /** The same for a text about the brokers of these names. */
  public Printable with(BrokerNames names) {
    return new Printable(unicode, screenColumns, lineColumns, names, inputs, prompt);
  }

  /** The same for a text whose commands take these inputs. */
  public Printable with(GivenInputs given) {
    return new Printable(unicode, screenColumns, lineColumns, brokerNames, given, prompt);
  }

  /** The same for a text that is read in the shell. */
  public Printable at(Prompt ofShell) {
    return new Printable(
        unicode, screenColumns, lineColumns, brokerNames, inputs, Optional.of(ofShell));
  }

  /** Whether the text is read in the shell. */
  public boolean isAtPrompt() {
    return prompt.isPresent();
  }

  /** A sentence with its hints as the reader types them; see {@link Prompt}. */
  public String spelled(String sentence) {
    return prompt.map(shell -> shell.spelled(sentence)).orElse(sentence);
  }

  /** The same for a command, which gets the inputs of this run too. */
  public GivenInputs.Pasted spelled(Command command) {
    return prompt
        .flatMap(shell -> shell.typed(command, inputs))
        .orElseGet(() -> inputs.in(command));
  }

  /** A command that takes nothing but the inputs, on one line. */
  public String lineOf(String command) {
    return spelled(Command.of(command, Command.DIRS)).command().text();
  }

  String complaint(String message) {
    return text(prompt.map(shell -> shell.withCommandsSpelled(message)).orElse(message));
  }

  /** Completes the commands that a text offers. */
  public GivenInputs inputs() {
    return inputs;
  }

  /** Knows the directories of the brokers that a text mentions. */
  public BrokerNames brokerNames() {
    return brokerNames;
  }

  /** A name, a path, a sentence. A backslash stays as it is. */
  public String text(CharSequence raw) {
    return escape(raw.toString(), false);
  }

  /** In double quotes, with quotes and backslashes escaped: no two texts look alike. */
  public String quoted(CharSequence raw) {
    return '"' + escape(raw.toString(), true) + '"';
  }

  /** How many columns printable text takes. */
  public static int columns(CharSequence text) {
    return isPlainAscii(text.toString())
        ? text.length()
        : text.codePoints().map(c -> Math.max(0, WCWidth.wcwidth(c))).sum();
  }

  /** The same for a text that is not printable yet. */
  public int shownColumns(String raw) {
    return isPlainAscii(raw) ? raw.length() : columns(text(raw));
  }

  /** No character is wider than two columns, so the lines for a pipe need not be measured. */
  public static boolean fits(String text, int columns) {
    return text.length() <= columns / 2 || columns(text) <= columns;
  }

  /** Whether each character is shown as it is, in one column. */
  private static boolean isPlainAscii(String text) {
    int length = text.length();
    for (int at = 0; at < length; at++) {
      char c = text.charAt(at);
      if (c < ' ' || c >= 0x7f) {
        return false;
      }
    }
    return true;
  }

  private String escape(String raw, boolean quotes) {
    boolean isPlain =
        isPlainAscii(raw) && !(quotes && (raw.indexOf('"') >= 0 || raw.indexOf('\\') >= 0));
    return isPlain ? raw : escapeEach(raw, quotes);
  }

  private String escapeEach(String raw, boolean quotes) {
    StringBuilder shown = new StringBuilder(raw.length());
    boolean afterLetter = false;
    for (int at = 0; at < raw.length(); ) {
      int c = Character.codePointAt(raw, at);
      at += Character.charCount(c);
      boolean kept = isShown(c) && (afterLetter || !isCombining(c));
      if (!kept) {
        shown.append(
            c < 0x80
                ? "\\x" + HexFormat.of().toHexDigits((byte) c)
                : "\\u{" + Integer.toHexString(c) + "}");
      } else {
        if (quotes && (c == '"' || c == '\\')) {
          shown.append('\\');
        }
        shown.appendCodePoint(c);
      }
      afterLetter = kept && (Character.isLetter(c) || isCombining(c));
    }
    return shown.toString();
  }

  private boolean isShown(int c) {
    if (c < 0x80) {
      return c >= ' ' && c < 0x7f;
    }
    return unicode && !isControl(c) && !isBlank(c) && !isRightToLeft(c);
  }

  private static boolean isControl(int c) {
    return switch (Character.getType(c)) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.SURROGATE,
          Character.PRIVATE_USE,
          Character.UNASSIGNED,
          Character.ENCLOSING_MARK ->
          true;
      default -> false;
    };
  }

  /** Looks like nothing, or like a plain space, and is neither. */
  private static boolean isBlank(int c) {
    return switch (c) {
      case 0x034f, 0x115f, 0x1160, 0x2800, 0x3164, 0xffa0 -> true;
      default -> Character.isSpaceChar(c) || isVariationSelector(c);
    };
  }

  private static boolean isVariationSelector(int c) {
    return (c >= 0xfe00 && c <= 0xfe0f) || (c >= 0xe0100 && c <= 0xe01ef);
  }

  /** A terminal may move the digits beside it. */
  private static boolean isRightToLeft(int c) {
    byte direction = Character.getDirectionality(c);
    return direction == Character.DIRECTIONALITY_RIGHT_TO_LEFT
        || direction == Character.DIRECTIONALITY_RIGHT_TO_LEFT_ARABIC
        || direction == Character.DIRECTIONALITY_ARABIC_NUMBER;
  }

  private static boolean isCombining(int c) {
    return Character.getType(c) == Character.NON_SPACING_MARK;
  }

  /** After which text is wrapped; more than any line has if it goes into a pipe or a file. */
  public int lineColumns() {
    return lineColumns;
  }

  /** Whether long lines are broken. */
  public boolean wraps() {
    return lineColumns != UNWRAPPED;
  }

  /** Of the terminal; 0 if there is none. */
  public int screenColumns() {
    return screenColumns;
  }
}
