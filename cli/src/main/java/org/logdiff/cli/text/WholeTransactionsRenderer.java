package org.logdiff.cli.text;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.transaction.listing.WholeTransaction;
import org.logdiff.analysis.transaction.listing.WholeTransaction.Part;
import org.logdiff.analysis.transaction.listing.WholeTransactionsReport;
import org.logdiff.cli.console.Detail;
import org.logdiff.cli.console.Paint;
import org.logdiff.cli.console.Printable;

/** Transactions across partitions, for people. */
public record WholeTransactionsRenderer(
    Paint paint, Printable printable, Detail detail, int mostAtomic) {

  /** Those that are not atomic are always listed; of the others the last {@code mostAtomic}. */
  public void render(WholeTransactionsReport report, Appendable out) throws IOException {
    Page page = new Page(out, paint, printable);
    long broken = report.transactions().stream().filter(WholeTransaction::holdsInPart).count();
    if (report.failures().isEmpty() || !report.transactions().isEmpty()) {
      page.heading(
          0,
          broken == 0 ? Paint.Style.STRONG : Paint.Style.BAD,
          Phrases.count(
                  report.transactions().size() + report.notListed(), "transaction", "transactions")
              + " found; "
              + (broken == 0
                  ? "none has different outcomes"
                  : Phrases.count(broken, "is", "are") + " NOT ATOMIC")
              + ".");
    }
    if (detail != Detail.QUIET) {
      long skipped = Math.max(0, report.transactions().size() - broken - mostAtomic);
      long toSkip = skipped;
      for (WholeTransaction transaction : report.transactions()) {
        if (transaction.holdsInPart() || toSkip-- <= 0) {
          render(transaction, page);
        }
      }
      page.blank();
      if (skipped + report.notListed() > 0) {
        page.paragraph(
            0,
            "Not listed: "
                + Phrases.count(
                    skipped + report.notListed(), "earlier transaction", "earlier transactions")
                + ". --limit N lists more.");
      }
      if (!report.transactions().stream().allMatch(WholeTransaction::isByEpoch)) {
        page.paragraph(
            0,
            "Without transaction.version=2, the parts of a transaction can only be matched by timestamp. That misleads if the application sets its own timestamps.");
      }
    }
    new NotExaminedSection(page).render(report.notExamined(), detail);
  }

  private static void render(WholeTransaction transaction, Page page) throws IOException {
    page.blank();
    page.heading(
        0,
        transaction.holdsInPart() ? Paint.Style.BAD : Paint.Style.STRONG,
        "Producer %d, epoch %d: %s%s"
            .formatted(
                transaction.producerId(),
                transaction.producerEpoch(),
                transaction.endedMs() == null
                    ? "no COMMIT or ABORT found"
                    : Phrases.name(transaction.outcome())
                        + " at "
                        + Times.readable(transaction.endedMs()),
                transaction.isByEpoch() ? "" : " (matched by timestamp)"));
    if (transaction.holdsInPart()) {
      page.item(2, "Not atomic: ", inPart(transaction));
      if (transaction.parts().stream().anyMatch(part -> part.endOffset() == null)) {
        page.paragraph(
            2,
            "A replica on which it is open may just be behind, or may have been copied earlier. Only a comparison of the replicas can tell.");
      }
    }
    for (List<Part> alike :
        grouped(transaction.parts().stream(), part -> part.partition() + content(part))) {
      page.item(
          2,
          "- ",
          alike.get(0).partition() + " on " + replicas(alike) + ": " + content(alike.get(0)));
    }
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
      clauses.add(Phrases.joined(asDecided) + " " + Phrases.name(transaction.outcome()));
    }
    grouped(
            transaction.parts().stream().filter(part -> part.outcome() != transaction.outcome()),
            part -> part.partition() + part.outcome())
        .forEach(
            alike ->
                clauses.add(
                    alike.get(0).partition()
                        + " "
                        + Phrases.name(alike.get(0).outcome())
                        + " on "
                        + replicas(alike)));
    return String.join(", ", clauses);
  }

  private static String content(Part part) {
    return (part.data() == null
            ? "no data left"
            : Phrases.offsets(part.data())
                + ", written at "
                + Times.readable(part.firstTimestampMs()))
        + ", "
        + Phrases.name(part.outcome())
        + (part.endOffset() == null ? "" : " by the marker at offset " + part.endOffset());
  }

  private static String replicas(List<Part> parts) {
    return Phrases.joined(parts.stream().map(Part::replica).toList());
  }

  private static Collection<List<Part>> grouped(Stream<Part> parts, Function<Part, String> key) {
    return parts
        .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
        .values();
  }
}
