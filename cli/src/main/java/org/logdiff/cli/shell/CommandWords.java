package org.logdiff.cli.shell;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Makes commands of a line. Blanks separate words, and {@code ;} separates commands. Quotes take
 * characters as they are. At the start of a word, {@code #} begins a comment, {@code >} and {@code
 * >>} name a file for the output, and {@code |} begins a pipe. A backslash escapes only these
 * characters, so that it reaches formats and regular expressions. A note is the rest of its line.
 */
final class CommandWords {
  private static final String ESCAPED = "'\";#|>\\ \t";

  /** A note that is one quoted word ends like any other command. */
  private static final Pattern QUOTED_NOTE =
      Pattern.compile("(?:'[^']*+'|\"(?:[^\"\\\\]|\\\\.)*+\")\\s*+(?:;.*)?|(?:-h|--help)\\s*|;.*");

  private final String line;

  private final List<Typed> commands = new ArrayList<>();
  private final StringBuilder word = new StringBuilder();
  private List<String> words = new ArrayList<>();
  private boolean isInWord;
  private int commandStart;
  private Optional<String> program = Optional.empty();

  /** The {@code >} or {@code >>} whose file is the next word; empty if there is none. */
  private String arrow = "";

  private Optional<Output> output = Optional.empty();

  /**
   * One command.
   *
   * @param text as it was typed
   * @param words at least one
   */
  record Typed(String text, List<String> words, Optional<Output> output) {}

  /** The file that takes a command's output. */
  record Output(String file, boolean appends) {}

  /**
   * @param program a command line for sh, which reads the output of the commands
   */
  record Line(List<Typed> commands, Optional<String> program) {}

  private CommandWords(String line) {
    this.line = line;
  }

  /**
   * @throws IllegalArgumentException with a message for the user
   */
  static Line parse(String line) {
    CommandWords parser = new CommandWords(line);
    parser.split();
    return new Line(parser.commands, parser.program);
  }

  private void split() {
    int at = 0;
    while (at < line.length()) {
      char c = line.charAt(at);
      if (isNote(at)) {
        words.addAll(List.of("--", line.substring(at).strip()));
        at = line.length();
        break;
      } else if (c == '#' && !isInWord) {
        break;
      } else if (c == '|' && !isInWord && !line.substring(at + 1).isBlank()) {
        program = Optional.of(line.substring(at + 1).strip());
        break;
      } else if (c == '>' && !isInWord) {
        arrow = line.startsWith(">>", at) ? ">>" : ">";
        at += arrow.length() - 1;
      } else if (c == '\'' || c == '"') {
        at = quoted(at + 1, c);
      } else if (isEscape(at, ESCAPED)) {
        at++;
        take(line.charAt(at));
      } else if (c == ';') {
        endCommand(at);
      } else if (Character.isWhitespace(c)) {
        endWord();
      } else {
        take(c);
      }
      at++;
    }
    endCommand(at);
  }

  /** Whether the text of a note begins here. */
  private boolean isNote(int at) {
    return !isInWord
        && words.equals(List.of("note"))
        && !Character.isWhitespace(line.charAt(at))
        && !QUOTED_NOTE.matcher(line).region(at, line.length()).matches();
  }

  private boolean isEscape(int at, String escaped) {
    return line.charAt(at) == '\\'
        && at + 1 < line.length()
        && escaped.indexOf(line.charAt(at + 1)) >= 0;
  }

  /** Returns where the closing quote is. */
  private int quoted(int from, char quote) {
    if (!isInWord && words.equals(List.of("note"))) {
      words.add("--");
    }
    boolean beginsWord = !isInWord;
    int start = word.length();
    isInWord = true;
    int at = from;
    while (at < line.length() && line.charAt(at) != quote) {
      if (quote == '"' && isEscape(at, "\"\\")) {
        at++;
      }
      word.append(line.charAt(at));
      at++;
    }
    if (at >= line.length()) {
      throw new IllegalArgumentException("a quote is not closed: " + line.substring(from - 1));
    }
    if (quote == '"' && isSoughtData() && !(beginsWord && endsWord(at + 1))) {
      word.insert(start, quote).append(quote);
    }
    return at;
  }

  /** Keys and values are often JSON, so {@code find value "id":7} must keep its quotes. */
  private boolean isSoughtData() {
    return arrow.isEmpty()
        && words.indexOf("find") == 0
        && (words.contains("key") || words.contains("value"));
  }

  private boolean endsWord(int at) {
    return at == line.length() || line.charAt(at) == ';' || Character.isWhitespace(line.charAt(at));
  }

  private void take(char c) {
    word.append(c);
    isInWord = true;
  }

  private void endWord() {
    if (!isInWord) {
      return;
    }
    if (arrow.isEmpty()) {
      words.add(word.toString());
    } else {
      output = Optional.of(new Output(word.toString(), arrow.equals(">>")));
      arrow = "";
    }
    word.setLength(0);
    isInWord = false;
  }

  private void endCommand(int at) {
    endWord();
    if (!arrow.isEmpty() || (words.isEmpty() && output.isPresent())) {
      throw new IllegalArgumentException(
          "'>' needs a command before it and a file after it, as in: findings > findings.txt");
    }
    if (!words.isEmpty()) {
      commands.add(new Typed(line.substring(commandStart, at).strip(), words, output));
    }
    words = new ArrayList<>();
    output = Optional.empty();
    commandStart = at + 1;
  }
}
