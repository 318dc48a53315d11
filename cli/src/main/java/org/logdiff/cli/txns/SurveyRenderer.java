package org.logdiff.cli.txns;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.diagnosis.transaction.health.Outlook;
import org.logdiff.analysis.diagnosis.transaction.survey.BlockedPartition;
import org.logdiff.analysis.diagnosis.transaction.survey.SurveyReport;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.transaction.listing.TransactionFilter;
import org.logdiff.cli.console.Paint;
import org.logdiff.cli.console.Paint.Style;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.console.TextLength;
import org.logdiff.cli.output.text.NotExaminedSection;
import org.logdiff.cli.output.text.Page;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.cli.output.text.PlanSection;
import org.logdiff.cli.output.text.Timeouts;

/**
 * The transactions of a broker or a cluster, for people.
 *
 * @param most how many entries each list has
 */
public record SurveyRenderer(Paint paint, Printable printable, TextLength detail, int most) {
  private static final int INDENT = 2;
  private static final int GROUPS_NAMED = 4;
  private static final Comparator<Outlook> WORST_FIRST =
      Comparator.comparing(Outlook::waiting).thenComparing(Outlook::isOnlyLikely);

  public void render(Result<SurveyReport> result, TransactionFilter filter, Appendable out)
      throws IOException {
    SurveyReport report = result.report();
    Page page = new Page(out, paint, printable);
    if (report.partitions() > 0) {
      title(report, filter, page);
    }
    if (report.partitions() > 0 && detail != TextLength.QUIET) {
      new LostMarkerSection(report.lostMarkers()).render(page, most, report.isOfCluster());
      if (filter.open() || !filter.aborted()) {
        blocked(report, filter, page);
        new PlanSection(page).render(result.plan(), detail);
      }
      if (filter.aborted()) {
        new AbortSection(report).render(page, most);
      }
      new TimeoutSection(page, report.isOfCluster()).render(report.aborts(), most);
      new FiguresSection(page).render(report, most);
    }
    new NotExaminedSection(page, "what is listed may be incomplete")
        .render(report.notExamined(), detail);
  }

  private static void title(SurveyReport report, TransactionFilter filter, Page page)
      throws IOException {
    String of =
        filter.producerId().isPresent() ? " of producer " + filter.producerId().getAsLong() : "";
    String examined = Figures.count(report.partitions(), "partition");
    String lost = new LostMarkerSection(report.lostMarkers()).headline();
    if (report.blocked().isEmpty()) {
      page.heading(
          0,
          !lost.isEmpty() ? Style.BAD : report.isIncomplete() ? Style.WARNING : Style.STRONG,
          lost
              + "No transaction"
              + of
              + " is open in "
              + examined
              + (report.brokers().isEmpty() || report.isOfCluster()
                  ? ""
                  : " on " + brokers(report.brokers()))
              + (report.isIncomplete() ? ", but not everything could be examined." : "."));
      return;
    }
    long held = report.blocked().stream().map(BlockedPartition::partition).distinct().count();
    page.heading(
        0,
        !lost.isEmpty() || report.blocked().get(0).worst().isStuck() ? Style.BAD : Style.WARNING,
        lost
            + "Open transactions%s hold back the last stable offset in %s of %s.%s"
                .formatted(
                    of, Figures.number(held), examined + heldOn(report), outlook(report, held)));
  }

  /** Sentences, each after a space. */
  private static String outlook(SurveyReport report, long held) {
    Map<String, Outlook> worst = new HashMap<>();
    Map<Map.Entry<String, Long>, Outlook> byProducer = new HashMap<>();
    for (BlockedPartition blocked : report.blocked()) {
      for (Outlook each : blocked.open()) {
        if (!each.isYoung()) {
          worst.merge(blocked.partition(), each, BinaryOperator.minBy(WORST_FIRST));
          byProducer.putIfAbsent(Map.entry(blocked.partition(), each.data().producerId()), each);
        }
      }
    }
    if (worst.isEmpty()) {
      return " All had only just begun, and need no step unless consumers keep waiting.";
    }
    String timeouts = Timeouts.headline(byProducer.values());
    Map<String, Integer> counts = new LinkedHashMap<>();
    worst.values().stream()
        .filter(each -> each.waiting() != Outlook.Waiting.HELPS || timeouts.isEmpty())
        .sorted(WORST_FIRST)
        .forEach(each ->
            counts.merge(
                (each.isOnlyLikely() ? "most likely, " : "") + inWords(each.waiting()),
                1,
                Integer::sum));
    List<String> clauses = new ArrayList<>();
    counts.forEach((words, count) -> clauses.add(words + (count == held ? "" : " in " + count)));
    return (clauses.isEmpty() ? "" : " " + Words.capital(String.join("; ", clauses)) + ".")
        + timeouts;
  }

  private static String inWords(Outlook.Waiting waiting) {
    return switch (waiting) {
      case DOES_NOT_HELP -> "waiting does not help";
      case OVERDUE -> "a transaction is overdue";
      case UNKNOWN -> "it is not known whether waiting helps";
      case HELPS -> "waiting helps";
    };
  }

  /** The blocked brokers, if they are the same in all blocked partitions. */
  private static String heldOn(SurveyReport report) {
    Map<String, Set<Broker>> byPartition = new HashMap<>();
    Set<Broker> others = new LinkedHashSet<>();
    for (BlockedPartition each : report.blocked()) {
      byPartition
          .computeIfAbsent(each.partition(), any -> new LinkedHashSet<>())
          .addAll(each.heldOn());
      others.addAll(each.notHeldOn());
    }
    Set<Set<Broker>> different = Set.copyOf(byPartition.values());
    if (report.isOfCluster() || different.size() > 1) {
      return "";
    }
    Set<Broker> held = different.iterator().next();
    others.removeAll(held);
    return " on "
        + brokers(List.copyOf(held))
        + (others.isEmpty() ? "" : ", but not on " + brokers(List.copyOf(others)));
  }

  /** As in {@code brokers 1, 2 and 3}. */
  private static String brokers(List<Broker> brokers) {
    if (brokers.stream().anyMatch(broker -> broker.nodeId() == null)) {
      return Words.and(brokers.stream().map(Broker::name).toList());
    }
    return (brokers.size() == 1 ? "broker " : "brokers ")
        + Words.and(brokers.stream().map(Broker::nodeId).sorted().map(String::valueOf).toList());
  }

  private void blocked(SurveyReport report, TransactionFilter filter, Page page)
      throws IOException {
    List<BlockedPartition> all = report.blocked();
    List<BlockedPartition> shown = all.subList(0, Math.min(most, all.size()));
    for (BlockedPartition blocked : shown) {
      blocked(blocked, report.brokers().size() > 1 || report.isOfCluster(), filter, page);
    }
    page.blank();
    if (shown.size() < all.size()) {
      page.paragraph(
          INDENT,
          "Also held back: "
              + Phrases.partitions(
                  all.stream().skip(most).map(BlockedPartition::partition).distinct().toList())
              + ". --limit N lists more.");
    }
    if (!all.isEmpty() && all.get(0).worst().isStuck() && !all.get(0).worst().waitsForIsr()) {
      page.paragraph(INDENT, OutlookWords.EXPIRY);
    }
    if (!all.isEmpty() && all.get(0).groups() == null) {
      page.paragraph(
          INDENT, "__consumer_offsets was not read, so it is not known which groups wait.");
    }
  }

  private void blocked(
      BlockedPartition blocked, boolean namesBrokers, TransactionFilter filter, Page page)
      throws IOException {
    Outlook worst = blocked.worst();
    page.blank();
    page.heading(
        INDENT,
        worst.isStuck() ? Style.BAD : Style.STRONG,
        "%s%s: the last stable offset is %d, and %s.%s"
            .formatted(
                blocked.partition(),
                namesBrokers ? " on " + brokers(blocked.heldOn()) : "",
                blocked.lastStableOffset(),
                Figures.count(blocked.waitingRecords(), "record waits", "records wait"),
                leader(blocked)));
    List<Outlook> open = detail == TextLength.VERBOSE ? blocked.open() : List.of(worst);
    for (Outlook outlook : open) {
      page.item(INDENT, "- ", OutlookWords.holder(outlook) + " " + OutlookWords.waiting(outlook));
    }
    int others = blocked.open().size() - open.size();
    List<String> sentences = new ArrayList<>();
    if (others > 0) {
      sentences.add(
          Figures.count(others, "other transaction is", "other transactions are")
              + " open here: see --verbose.");
    }
    if (filter.producerId().isEmpty() && !worst.isYoung()) {
      OutlookWords.release(blocked.open()).ifPresent(sentences::add);
    }
    if (!sentences.isEmpty()) {
      page.item(INDENT, "- ", String.join(" ", sentences));
    }
    if (blocked.groups() != null && !blocked.groups().isEmpty()) {
      page.item(INDENT, "- ", groups(blocked.groups()));
    }
  }

  private static String leader(BlockedPartition blocked) {
    int leader = blocked.placement().leader();
    if (!blocked.mayBeOnLeader()) {
      return " The leader, broker " + leader + ", does not have that transaction open.";
    }
    return leader < 0 || blocked.heldOn().stream().anyMatch(blocked.placement()::isLeader)
        ? ""
        : " The leader is broker " + leader + ", which was not read.";
  }

  private String groups(List<BlockedPartition.Group> groups) {
    List<String> sentences = new ArrayList<>();
    for (boolean isWaiting : List.of(true, false)) {
      List<String> names =
          groups.stream()
              .filter(group -> group.isWaiting() == isWaiting)
              .map(BlockedPartition.Group::group)
              .toList();
      int named =
          detail == TextLength.VERBOSE ? names.size() : Math.min(GROUPS_NAMED, names.size());
      if (!names.isEmpty()) {
        sentences.add(
            (isWaiting ? "Groups that wait there: " : "Groups that have not got there yet: ")
                + String.join(", ", names.subList(0, named))
                + (named < names.size() ? " and " + (names.size() - named) + " more." : "."));
      }
    }
    return String.join(" ", sentences);
  }
}
