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
import org.logdiff.cli.console.Paint;
import org.logdiff.cli.console.Printable;

/** Transactions across partitions, for people. */
public record WholeTransactionsRenderer(Paint paint, Printable printable) {
  public void render(WholeTransactionsReport report, Appendable out) throws IOException {
    Page page = new Page(out, paint, printable);
    if (report.failures().isEmpty() || !report.transactions().isEmpty()) {
      page.heading(
          0,
          Paint.Style.STRONG,
          Phrases.count(
                  report.transactions().size() + report.notListed(), "transaction", "transactions")
              + " found; "
              + Phrases.count(
                  report.transactions().stream().filter(WholeTransaction::holdsInPart).count(),
                  "holds",
                  "hold")
              + " in part only"
              + (report.notListed() == 0
                  ? ""
                  : "; the first " + report.notListed() + " others are not listed (--limit)"));
    }
    for (WholeTransaction transaction : report.transactions()) {
      render(transaction, page);
    }
    if (!report.transactions().stream().allMatch(WholeTransaction::isByEpoch)) {
      page.blank();
      page.paragraph(
          0,
          "By clocks: nothing shows protocol 2, so timestamps say which parts belong together. They mislead if the application sets its own.");
    }
    new NotExaminedSection(page).render(report.notExamined());
  }

  private static void render(WholeTransaction transaction, Page page) throws IOException {
    page.blank();
    page.heading(
        0,
        transaction.holdsInPart() ? Paint.Style.BAD : Paint.Style.STRONG,
        "producer %d, epoch %d: %s%s"
            .formatted(
                transaction.producerId(),
                transaction.producerEpoch(),
                transaction.endedMs() == null
                    ? "no end marker of its own"
                    : Phrases.name(transaction.outcome())
                        + " at "
                        + Times.of(transaction.endedMs()),
                transaction.isByEpoch() ? "" : " (by clocks)"));
    if (transaction.holdsInPart()) {
      page.item(2, "Holds in part only: ", inPart(transaction));
      if (transaction.parts().stream().anyMatch(part -> part.endOffset() == null)) {
        page.paragraph(
            2,
            "Where it is open, the replica may only be behind, or copied earlier. Abort nothing before you have compared the replicas.");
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
            : Phrases.offsets(part.data()) + " of " + Times.of(part.firstTimestampMs()))
        + ", "
        + Phrases.name(part.outcome())
        + (part.endOffset() == null ? "" : " by the marker at " + part.endOffset());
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
