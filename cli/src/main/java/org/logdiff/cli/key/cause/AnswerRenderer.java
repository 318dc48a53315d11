package org.logdiff.cli.key.cause;

import java.io.IOException;
import java.util.List;
import org.logdiff.analysis.command.key.KeyAnswer;
import org.logdiff.analysis.command.key.StoredKey;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.report.KeyEvidence;
import org.logdiff.cli.console.Paint;
import org.logdiff.cli.output.key.KeyDisclosure;
import org.logdiff.cli.output.text.KeyLine;
import org.logdiff.cli.output.text.Page;

/** Lays out answers. */
public final class AnswerRenderer {
  private static final int MOST_ANSWERS = 3;

  private final Page page;
  private final KeyLine line;
  private final KeyDisclosure keys;

  public AnswerRenderer(Page page, KeyLine line, KeyDisclosure keys) {
    this.page = page;
    this.line = line;
    this.keys = keys;
  }

  /** The first few, or all with the full plan; each names its key if there are several. */
  public void render(List<Answer> answers, boolean showsAll) throws IOException {
    int most = showsAll ? answers.size() : MOST_ANSWERS;
    for (Answer answer : answers.stream().limit(most).toList()) {
      page.blank();
      findings(answer);
      if (answers.size() > 1) {
        page.item(2, "- ", "The key is " + key(answer.facts().orElseThrow().subject()) + ".");
      }
      advice(answer);
    }
    if (answers.size() > most) {
      page.blank();
      page.paragraph(
          0,
          Figures.count(answers.size() - most, "more key matches", "more keys match")
              + ", with no graver cause. --plan has the answer for each.");
    }
  }

  /** The answer for whole topics, with a line for each of the first values. */
  public void render(Answer topics, List<KeyAnswer> answers, int limit) throws IOException {
    findings(topics);
    page.blank();
    long count = 0;
    for (KeyAnswer answer : answers) {
      for (StoredKey left : answer.leftBehind()) {
        if (count++ < limit) {
          StoredKey other = answer.misdirected().orElseThrow();
          page.item(
              2,
              left.partition() + " at " + left.value().orElseThrow().offset() + ": ",
              "%s; the tombstone is at %s%s"
                  .formatted(
                      key(left),
                      AnswerWords.at(other, other.tombstone().orElseThrow()),
                      other.key().bytes().equals(left.key().bytes()) ? "" : ", with other bytes"));
        }
      }
    }
    if (count > limit) {
      page.paragraph(2, count - limit + " more are listed with a higher --limit, and in --json.");
    }
    advice(topics);
  }

  private void findings(Answer answer) throws IOException {
    page.heading(0, Paint.Style.STRONG, answer.summary());
    for (String detail : answer.details()) {
      page.item(2, "- ", detail);
    }
    if (answer.difference().isPresent()) {
      if (keys.showsAll()) {
        for (String bytes : answer.difference().get().lines()) {
          page.row(List.of(Page.Piece.plain("      " + bytes)));
        }
      } else {
        page.item(2, "- ", "--show-keys shows both keys, byte by byte.");
      }
    }
  }

  private void advice(Answer answer) throws IOException {
    if (!answer.advice().isEmpty()) {
      page.blank();
      page.heading(2, Paint.Style.STRONG, "What to do");
    }
    int number = 0;
    for (Answer.Step step : answer.advice()) {
      page.item(2, ++number + ". ", step.text());
      if (step.command().isPresent()) {
        page.command(7, step.command().get());
      }
    }
  }

  private String key(StoredKey stored) {
    return line.of(
        stored.partition().toString(),
        new KeyEvidence(stored.key().bytes()),
        stored.key().headers());
  }
}
