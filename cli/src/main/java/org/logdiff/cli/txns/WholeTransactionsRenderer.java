package org.logdiff.cli.txns;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.words.Command;
import org.logdiff.analysis.diagnosis.transaction.health.AbortCause;
import org.logdiff.analysis.diagnosis.transaction.health.WholeFates;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.PosixShell;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.transaction.listing.Atomicity;
import org.logdiff.analysis.transaction.listing.Outcome;
import org.logdiff.analysis.transaction.listing.WholeTransaction;
import org.logdiff.analysis.transaction.listing.WholeTransaction.Part;
import org.logdiff.analysis.transaction.listing.WholeTransactionsReport;
import org.logdiff.cli.console.Paint;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.console.TextLength;
import org.logdiff.cli.output.text.NotExaminedSection;
import org.logdiff.cli.output.text.Page;
import org.logdiff.cli.output.text.Phrases;

/** Transactions across partitions, for people. */
public record WholeTransactionsRenderer(
    Paint paint, Printable printable, TextLength detail, int mostAtomic) {

  /**
   * Those that are not atomic, are open or timed out are always listed; of the others the last
   * {@code mostAtomic}.
   */
  public void render(WholeTransactionsReport report, Appendable out) throws IOException {
    Page page = new Page(out, paint, printable);
    long broken =
        report.transactions().stream().filter(new Atomicity(report.fates())::isNotAtomic).count();
    long waiting =
        report.transactions().stream().filter(WholeTransaction::holdsInPart).count() - broken;
    LostMarkerSection lost = new LostMarkerSection(report.fates().lostMarkers());
    if (report.failures().isEmpty() || !report.transactions().isEmpty()) {
      page.heading(
          0,
          broken == 0 && lost.lost().isEmpty() ? Paint.Style.STRONG : Paint.Style.BAD,
          lost.headline()
              + Figures.count(report.transactions().size() + report.notListed(), "transaction")
              + " found"
              + (broken > 0
                  ? "; " + Figures.count(broken, "is", "are") + " NOT ATOMIC"
                  : lost.lost().isEmpty() && waiting == 0 ? sameOutcomes(report) : "")
              + (waiting > 0
                  ? "; "
                      + Figures.count(waiting, "is", "are")
                      + " still open in a log that may end before the marker"
                  : "")
              + ".");
    }
    if (detail != TextLength.QUIET) {
      lost.render(page, mostAtomic);
      long skipped =
          Math.max(
              0,
              report.transactions().stream().filter(each -> !standsOut(each, report)).count()
                  - mostAtomic);
      long toSkip = skipped;
      for (WholeTransaction transaction : report.transactions()) {
        if (standsOut(transaction, report) || toSkip-- <= 0) {
          render(transaction, report.fates(), page);
        }
      }
      recovery(report, page);
      page.blank();
      if (skipped + report.notListed() > 0) {
        page.paragraph(
            0,
            "Not listed: "
                + Figures.count(skipped + report.notListed(), "earlier transaction")
                + ". --limit N lists more.");
      }
      if (report.transactions().stream().anyMatch(WholeTransactionsRenderer::isByTimestamps)) {
        page.paragraph(
            0,
            "Parts are matched by timestamp where neither the producer epoch nor __transaction_state shows which belong together. So a part can be listed under another transaction with the same outcome, and a transaction that was committed in one partition and aborted in another is listed as two.");
      }
    }
    new NotExaminedSection(page).render(report.notExamined(), detail);
  }

  /** Matching by timestamps joins only parts with the same outcome, so it finds no difference. */
  private static String sameOutcomes(WholeTransactionsReport report) {
    boolean mayBeSplit =
        report.transactions().stream()
                .anyMatch(
                    each -> isByTimestamps(each) || (report.notListed() > 0 && !each.isByEpoch()))
            && report.transactions().stream()
                    .flatMap(each -> each.parts().stream())
                    .map(Part::partition)
                    .distinct()
                    .count()
                > 1;
    return mayBeSplit
        ? ". Whether they are atomic is not proven, because their parts in different partitions are matched by timestamp"
        : "; none has different outcomes" + onOnlyBroker(report);
  }

  private static boolean isByTimestamps(WholeTransaction transaction) {
    return !transaction.isByEpoch() && !transaction.isByOrder() && transaction.endedMs() != null;
  }

  private static boolean standsOut(WholeTransaction transaction, WholeTransactionsReport report) {
    return transaction.holdsInPart()
        || transaction.outcome() == Outcome.OPEN
        || isTimeout(transaction, report.fates());
  }

  private static Optional<AbortCause> causeOf(WholeTransaction transaction, WholeFates fates) {
    return fates.causeOf(
        transaction.producerId(), transaction.producerEpoch(), transaction.endedMs());
  }

  private static boolean isTimeout(WholeTransaction transaction, WholeFates fates) {
    return causeOf(transaction, fates)
        .filter(cause -> cause.kind() == AbortCause.Kind.TIMEOUT)
        .isPresent();
  }

  /** How to get back the records of the latest transaction that timed out. */
  private static void recovery(WholeTransactionsReport report, Page page) throws IOException {
    List<WholeTransaction> timedOut =
        report.transactions().stream()
            .filter(each -> isTimeout(each, report.fates()))
            .filter(each -> each.parts().stream().anyMatch(part -> part.data() != null))
            .toList();
    if (timedOut.isEmpty()) {
      return;
    }
    WholeTransaction last = timedOut.get(timedOut.size() - 1);
    Part part = last.parts().stream().filter(each -> each.data() != null).findFirst().orElseThrow();
    page.blank();
    new TimeoutSection(page, false)
        .recovery(
            List.of(Command.DIRS, "-p " + PosixShell.word(part.partition())),
            part.data(),
            last.producerId(),
            timedOut.size() > 1
                || last.parts().stream().map(Part::partition).distinct().count() > 1);
  }

  private static void render(WholeTransaction transaction, WholeFates fates, Page page)
      throws IOException {
    page.blank();
    page.heading(
        0,
        new Atomicity(fates).isNotAtomic(transaction) ? Paint.Style.BAD : Paint.Style.STRONG,
        "Producer %d, epoch %d: %s%s"
            .formatted(
                transaction.producerId(),
                transaction.producerEpoch(),
                transaction.endedMs() == null
                    ? withoutMarker(transaction, fates)
                    : Phrases.name(transaction.outcome())
                        + " at "
                        + Times.readable(transaction.endedMs())
                        + causeOf(transaction, fates)
                            .map(cause -> " " + OutlookWords.cause(cause))
                            .orElse(""),
                isByTimestamps(transaction) ? " (matched by timestamp)" : ""));
    if (transaction.holdsInPart()) {
      page.item(
          2,
          new Atomicity(fates).isNotAtomic(transaction) ? "Not atomic: " : "Still open in part: ",
          inPart(transaction));
      if (transaction.parts().stream()
          .anyMatch(part ->
              part.endOffset() == null && !new Atomicity(fates).lacksMarker(transaction, part))) {
        page.paragraph(
            2,
            "A replica on which it is open may just be behind, or may have been copied earlier. Only a comparison of the replicas can tell.");
      }
    }
    for (List<Part> alike :
        grouped(
            transaction.parts().stream(),
            part ->
                part.partition()
                    + content(part, new Atomicity(fates).lacksMarker(transaction, part)))) {
      page.item(
          2,
          "- ",
          alike.get(0).partition()
              + " on "
              + replicas(alike)
              + ": "
              + content(alike.get(0), new Atomicity(fates).lacksMarker(transaction, alike.get(0))));
    }
    for (String sentence : joinedParts(transaction, fates)) {
      page.paragraph(2, sentence);
    }
    Map<String, Set<String>> partitionsByWords = new LinkedHashMap<>();
    for (Part part : transaction.parts()) {
      if (part.outcome() == Outcome.OPEN && part.data() != null) {
        fates
            .outlookOf(part.partition(), transaction.producerId(), part.data().last())
            .ifPresent(outlook ->
                partitionsByWords
                    .computeIfAbsent(OutlookWords.waiting(outlook), words -> new TreeSet<>())
                    .add(part.partition()));
      }
    }
    for (Map.Entry<String, Set<String>> each : partitionsByWords.entrySet()) {
      page.paragraph(
          2,
          (partitionsByWords.size() > 1 || transaction.holdsInPart()
                  ? Phrases.partitions(each.getValue()) + ": "
                  : "")
              + each.getKey());
    }
  }

  /** Within one producer epoch, only a marker separates a transaction from the next. */
  private static List<String> joinedParts(WholeTransaction transaction, WholeFates fates) {
    return transaction.parts().stream()
        .flatMap(part ->
            fates
                .lostMarkersOf(transaction.producerId(), part.partition(), part.data())
                .filter(lost -> lost.data().last() < part.data().last())
                .map(lost ->
                    "In %s, the lost marker belongs after offset %d. The rest is a later transaction."
                        .formatted(part.partition(), lost.data().last())))
        .distinct()
        .toList();
  }

  private static String inPart(WholeTransaction transaction) {
    List<String> asDecided =
        transaction.parts().stream()
            .filter(part -> part.outcome() == transaction.outcome())
            .map(Part::partition)
            .distinct()
            .toList();
    List<String> clauses = new ArrayList<>();
    if (!asDecided.isEmpty()) {
      clauses.add(Words.and(asDecided) + " " + Phrases.name(transaction.outcome()));
    }
    grouped(
            transaction.parts().stream().filter(part -> part.outcome() != transaction.outcome()),
            part -> part.partition() + part.outcome())
        .forEach(alike ->
            clauses.add(
                alike.get(0).partition()
                    + " "
                    + Phrases.name(alike.get(0).outcome())
                    + " on "
                    + replicas(alike)));
    return String.join(", ", clauses);
  }

  private static String withoutMarker(WholeTransaction transaction, WholeFates fates) {
    return transaction.parts().stream()
        .flatMap(
            part -> fates.lostMarkersOf(transaction.producerId(), part.partition(), part.data()))
        .findFirst()
        .map(lost ->
            (lost.isCertain() ? "" : "probably ")
                + lost.isCommit()
                    .map(isCommit -> isCommit ? "committed" : "aborted")
                    .orElse("ended")
                + ", but no replica has its marker")
        .orElse("no COMMIT or ABORT found");
  }

  private static String content(Part part, boolean lacksMarker) {
    String end =
        part.endOffset() == null
            ? Phrases.name(part.outcome())
            : (lacksMarker
                    ? "served as %s because of a later transaction's marker at offset %d"
                    : "%s by the marker at offset %d")
                .formatted(Phrases.name(part.outcome()), part.endOffset());
    return (part.data() == null
            ? "no data left"
            : Phrases.offsets(part.data())
                + ", written at "
                + Times.readable(part.firstTimestampMs()))
        + ", "
        + end;
  }

  private static String replicas(List<Part> parts) {
    return Words.and(parts.stream().map(Part::replica).toList());
  }

  private static Collection<List<Part>> grouped(Stream<Part> parts, Function<Part, String> key) {
    return parts
        .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
        .values();
  }

  /** A single replica always agrees with itself. */
  private static String onOnlyBroker(WholeTransactionsReport report) {
    List<String> brokers =
        report.transactions().stream()
            .flatMap(each -> each.parts().stream())
            .map(Part::replica)
            .distinct()
            .toList();
    return brokers.size() == 1
        ? " on " + brokers.get(0) + ", the only broker with their records here"
        : "";
  }
}
