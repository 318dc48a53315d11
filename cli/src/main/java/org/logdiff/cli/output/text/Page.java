package org.logdiff.cli.output.text;

import java.io.IOException;
import java.io.Writer;
import java.util.List;
import org.logdiff.analysis.advice.plan.words.Command;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.cli.console.GivenInputs;
import org.logdiff.cli.console.Paint;
import org.logdiff.cli.console.Paint.Style;
import org.logdiff.cli.console.Printable;

/**
 * Lines as wide as the reader wants them. All text passes through here on its way out and is made
 * printable, so nothing from the evidence can command a terminal.
 */
public final class Page {
  /**
   * A longer command is broken in a pipe too, since a terminal may cut a long line that is pasted.
   */
  private static final int LONGEST_COMMAND = 1000;

  /** No layout depends on the exact height of a text that is far taller than a screen. */
  private static final int MEASURED_LINES = 500;

  /** A part of a line in one style. */
  public record Piece(Style style, String text) {
    public static Piece plain(String text) {
      return new Piece(Style.PLAIN, text);
    }
  }

  private final Appendable out;
  private final Paint paint;
  private final Printable printable;
  private final BrokerMentions brokers;
  private final boolean isDraft;
  private int linesOnTerminal;
  private int blankLines;
  private boolean begun;
  private boolean blankDue;

  public Page(Appendable out, Paint paint, Printable printable) {
    this(out, paint, printable, false);
  }

  /** A page of a usual terminal that prints nothing, to learn the height of a text. */
  public Page draft() {
    return new Page(Writer.nullWriter(), paint, printable, true);
  }

  private Page(Appendable out, Paint paint, Printable printable, boolean isDraft) {
    this.isDraft = isDraft;
    this.out = out;
    this.paint = paint;
    this.printable = printable;
    brokers = new BrokerMentions(printable.brokerNames());
  }

  public BrokerNames brokerNames() {
    return printable.brokerNames();
  }

  /** As it will be shown, for those who must know its width. */
  public String shown(String raw) {
    return printable.text(raw);
  }

  /** How many columns a text takes when it is shown. */
  public int columns(String raw) {
    return printable.shownColumns(raw);
  }

  /** A hint for a row or for text whose spaces count. Paragraphs and headings spell their own. */
  public String spelled(String hint) {
    return printable.spelled(hint);
  }

  /** A blank line between what came before and what follows. */
  public void blank() {
    blankDue = begun;
  }

  /** Wrapped text; its lines all begin in one column. */
  public void paragraph(int indent, String text) throws IOException {
    item(indent, "", text);
  }

  /** Wrapped text behind a lead, as {@code 1. }; later lines begin where the text began. */
  public void item(int indent, String lead, String text) throws IOException {
    instruction(indent, lead, printable.spelled(text));
  }

  /** The same within a step of a plan, which is followed in a terminal and not at the prompt. */
  void instruction(int indent, String lead, String text) throws IOException {
    String shownLead = printable.text(lead);
    String before = " ".repeat(indent) + shownLead;
    int from = Printable.columns(before);
    String prose =
        lead.stripTrailing().endsWith(":") ? brokers.afterLabel(text) : brokers.inProse(text);
    for (String line : Wrapping.of(printable.text(prose), width() - from)) {
      emit(before + line);
      before = " ".repeat(from);
    }
  }

  /** Wrapped text in one style. */
  public void heading(int indent, Style style, String text) throws IOException {
    String prose = brokers.inProse(printable.spelled(text));
    for (String line : Wrapping.of(printable.text(prose), width() - indent)) {
      emit(" ".repeat(indent) + paint.apply(style, line));
    }
  }

  /** A path, or other text whose spaces count: broken only where it does not fit. */
  public void path(int indent, String lead, String text) throws IOException {
    String before = " ".repeat(indent) + printable.text(lead);
    int from = Printable.columns(before);
    for (String line : Wrapping.ofOneWord(printable.text(text), width() - from)) {
      emit(before + line);
      before = " ".repeat(from);
    }
  }

  /** Text whose spaces count, broken after them where it can be. */
  public void spaced(int indent, String lead, String text) throws IOException {
    String before = " ".repeat(indent) + printable.text(lead);
    int from = Printable.columns(before);
    for (String line : Wrapping.keepingSpaces(printable.text(text), width() - from)) {
      emit(before + line);
      before = " ".repeat(from);
    }
  }

  /** A command to be pasted: each line but the last ends with a backslash. */
  public void command(int indent, Command general) throws IOException {
    command(indent, printable.spelled(general));
  }

  /** The command of an {@link #instruction}. */
  void terminalCommand(int indent, Command general) throws IOException {
    command(indent, printable.inputs().in(general));
  }

  private void command(int indent, GivenInputs.Pasted pasted) throws IOException {
    Command command =
        pasted.command().withParts(pasted.command().parts().stream().map(printable::text).toList());
    boolean isTooLong = command.text().length() > LONGEST_COMMAND;
    for (String line :
        command.lines(
            (isTooLong ? Math.min(width(), Printable.USUAL_LINE_COLUMNS) : width()) - indent)) {
      emit(" ".repeat(indent) + line);
    }
    if (pasted.note().isPresent()) {
      paragraph(indent, pasted.note().get());
    }
  }

  public boolean isOfSlimCopies() {
    return printable.inputs().areSlim();
  }

  boolean isAtPrompt() {
    return printable.isAtPrompt();
  }

  /** A sentence that ends with a colon, and below it the command that it offers. */
  public void offer(int indent, String sentence, Command command) throws IOException {
    paragraph(indent, sentence);
    command(indent + 2, command);
  }

  /** A line that has been laid out to fit. */
  public void row(List<Piece> pieces) throws IOException {
    StringBuilder line = new StringBuilder();
    for (Piece piece : pieces) {
      line.append(paint.apply(piece.style(), printable.text(piece.text())));
    }
    emit(line.toString());
  }

  /** The same for a line in one style. */
  public void row(Style style, String text) throws IOException {
    emit(paint.apply(style, printable.text(text)));
  }

  private void emit(String line) throws IOException {
    if (blankDue) {
      out.append('\n');
      blankDue = false;
      blankLines++;
    }
    linesOnTerminal += wraps() || linesOnTerminal > MEASURED_LINES ? 1 : lines(0, line);
    out.append(line.stripTrailing()).append('\n');
    begun = true;
  }

  /** How many lines a paragraph takes on a usual terminal, so that a pipe gets the same words. */
  int lines(int indent, String text) {
    return Wrapping.of(
            printable.text(printable.spelled(text)), Printable.USUAL_LINE_COLUMNS - indent)
        .size();
  }

  /** About how many lines a usual terminal shows so far. */
  public int linesOnTerminal() {
    return linesOnTerminal;
  }

  /** The same with the blank lines. */
  public int heightOnTerminal() {
    return linesOnTerminal + blankLines + (blankDue ? 1 : 0);
  }

  /** Whether long lines are broken. */
  boolean wraps() {
    return isDraft || printable.wraps();
  }

  /** After which text is wrapped. */
  public int width() {
    return isDraft ? Printable.USUAL_LINE_COLUMNS : printable.lineColumns();
  }

  /** Tables may use a wider terminal; prose reads better in short lines. */
  public int tableWidth() {
    return Math.max(width(), printable.screenColumns());
  }
}
