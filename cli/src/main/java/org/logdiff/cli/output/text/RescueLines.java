package org.logdiff.cli.output.text;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.logdiff.analysis.command.export.Hole;
import org.logdiff.analysis.command.export.UnendedTransaction;
import org.logdiff.analysis.diagnosis.check.account.Balance;
import org.logdiff.analysis.diagnosis.check.account.Entry;
import org.logdiff.analysis.diagnosis.check.account.Reason;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.OffsetRange;

/** The lines that the reports of {@code export} and {@code salvage} have in common. */
public final class RescueLines {
  public static final int INDENT = 2;
  public static final int LISTED = 8;

  private final Page page;

  public RescueLines(Page page) {
    this.page = page;
  }

  public void holes(List<Hole> holes, String verb) throws IOException {
    for (Hole hole : holes.subList(0, Math.min(holes.size(), LISTED))) {
      String what =
          hole.offsetCount() > 0
              ? verb
                  + " "
                  + offsets(List.of(new OffsetRange(hole.firstOffset(), hole.lastOffset())))
                  + (hole.isEndKnown() ? "" : " and perhaps more")
              : hole.isEndKnown()
                  ? "Left out " + hole.lengthBytes() + " bytes that hold no offset"
                  : verb + " whatever there was from offset " + hole.firstOffset() + " on";
      boolean isBeforeLog = hole.kind() == Hole.Kind.MISSING && hole.position() == 0;
      String where = " (%s, position %d)".formatted(hole.file().getFileName(), hole.position());
      say(true, what + ": " + hole.why() + (isBeforeLog ? "" : where) + ".");
    }
    more(holes.size());
  }

  public void transactions(List<UnendedTransaction> all, String lead) throws IOException {
    for (UnendedTransaction each : all.subList(0, Math.min(all.size(), LISTED))) {
      say(
          true,
          "%s at %s, producer %d: %s."
              .formatted(
                  lead,
                  offsets(List.of(new OffsetRange(each.firstOffset(), each.lastOffset()))),
                  each.producerId(),
                  each.why()));
    }
    more(all.size());
  }

  private void more(int count) throws IOException {
    say(count > LISTED, "And " + (count - LISTED) + " more; --json lists all.");
  }

  /**
   * @param advice how to get the offsets of an entry; empty if there is nothing to say
   */
  public void omissions(List<Entry> omissions, Function<Entry, String> advice) throws IOException {
    for (Entry entry : omissions.subList(0, Math.min(omissions.size(), LISTED))) {
      say(true, (label(entry) + entry + ". " + advice.apply(entry)).strip());
    }
    more(omissions.size());
  }

  /** Records that may be another partition's are written like all others. */
  private static String label(Entry entry) {
    if (entry.reason() == Reason.PERHAPS_OTHER_PARTITION) {
      return "IN DOUBT: ";
    }
    return entry.isIntended() ? "Left out: " : "LEFT OUT: ";
  }

  /**
   * @param remedy how to give the other replicas
   */
  public void unverified(Balance balance, String remedy) throws IOException {
    List<OffsetRange> gaps = balance.unverifiedGaps();
    if (!gaps.isEmpty()) {
      String where =
          gaps.size() <= LISTED
              ? "No segment has " + offsets(gaps)
              : "The log has gaps in "
                  + offsets(
                      List.of(new OffsetRange(gaps.getFirst().first(), gaps.getLast().last())));
      say(true, where + ". That looks like compaction, but so would a lost segment. " + remedy);
    }
  }

  public void notes(List<NotExamined> notes) throws IOException {
    new NotExaminedSection(page, "records may be missing or surplus").renderBelow(joined(notes));
  }

  /** Notes that differ only in their subject, such as the log dirs without a replica, are one. */
  private static List<NotExamined> joined(List<NotExamined> notes) {
    Map<NotExamined, List<String>> subjects = new LinkedHashMap<>();
    for (NotExamined note : notes) {
      subjects.computeIfAbsent(about("", note), any -> new ArrayList<>()).add(note.what());
    }
    return subjects.entrySet().stream()
        .map(each -> about(Words.and(each.getValue()), each.getKey()))
        .toList();
  }

  private static NotExamined about(String subject, NotExamined note) {
    return new NotExamined(
        note.replica(), subject, note.why(), note.leavesVerdictOpen(), note.isRemark());
  }

  public void say(boolean applies, String text) throws IOException {
    if (applies) {
      page.paragraph(INDENT, text);
    }
  }

  public static String records(long count) {
    return Figures.count(count, "record");
  }

  public static String offsets(List<OffsetRange> ranges) {
    List<String> words =
        ranges.stream()
            .map(r -> r.count() == 1 ? Long.toString(r.first()) : r.first() + "-" + r.last())
            .toList();
    return (ranges.size() == 1 && ranges.get(0).count() == 1 ? "offset " : "offsets ")
        + Words.some(words, LISTED);
  }
}
