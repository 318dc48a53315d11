package org.logdiff.cli.compare.html;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.logdiff.analysis.plan.PartitionResult;
import org.logdiff.analysis.plan.words.ReleasedRecords;
import org.logdiff.analysis.report.BeyondStable;
import org.logdiff.analysis.report.Brief;
import org.logdiff.analysis.report.Effect;
import org.logdiff.analysis.report.ExaminedFile;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingGroup;
import org.logdiff.analysis.report.GroupStanding;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.ReplicaEvidence;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.analysis.report.TouchedTransaction;
import org.logdiff.analysis.report.TouchedTransactions;
import org.logdiff.analysis.report.Words;
import org.logdiff.cli.compare.text.ReadersSection;
import org.logdiff.cli.output.html.HtmlWriter;
import org.logdiff.cli.output.text.EffectLines;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.cli.output.text.Times;

/** All about one partition, in the order in which a reader asks. */
final class PartitionSection {
  private static final int REPLICAS_BESIDE = 3;
  private static final int MOST_TRANSACTIONS = 20;
  private static final int MOST_FILES = 60;
  private static final int MOST_SUMMARIES = 10;

  private final HtmlWriter html;
  private final FindingArticle article;

  PartitionSection(HtmlWriter html, FindingArticle article) {
    this.html = html;
    this.article = article;
  }

  /**
   * Writes it.
   *
   * @param number of the partition on the page
   * @param numbers of its findings on the page
   * @param shown how many of its findings are told in full
   */
  void write(
      PartitionReport whole, PartitionResult result, int number, List<Integer> numbers, int shown)
      throws IOException {
    PartitionReport partition = withFirstOfGroups(whole);
    html.begin("section", "class", "partition", "id", id(number));
    html.begin("h2").text(partition.partition() + " ");
    VerdictBadge.write(html, partition);
    html.endLine();
    brief(whole, result);
    if (number > 1 && partition.outline() != null) { // the first is on the first screen
      new OutlineFigure(html, partition).draw(numbers);
    }
    article.impacts(whole);
    for (FindingGroup group : FindingGroup.of(whole.findings())) {
      if (group.isMany()) {
        html.element(
            "p",
            Times.readableIn(group.summary())
                + ". The first "
                + FindingGroup.FEW
                + " are shown; the JSON has all.",
            "class",
            "summary");
      }
    }
    html.element("p", extent(partition), "class", "extent");
    findingList(partition, numbers, shown);
    new TimelineSection(html).write(partition, numbers);
    if (partition.background().readers() != null && !partition.findings().isEmpty()) {
      readers(partition.background().readers());
    }

    if (shown > 0) {
      html.element("h3", "Findings");
    }
    for (int i = 0; i < shown; i++) {
      article.write(partition.findings().get(i), numbers.get(i));
    }
    new NotExaminedList(html).write("h3", partition.notExamined());
    html.begin("details").element("summary", "Offsets, transactions, configuration and files");
    replicas(partition.replicas());
    transactions(partition.transactions());
    configuration(partition.evidence());
    files(partition.evidence());
    html.end();
    html.endLine();
  }

  static String id(int number) {
    return "partition-" + number;
  }

  private static String extent(PartitionReport partition) {
    String replicas = Phrases.count(partition.replicas().size(), "replica", "replicas");
    long bytes = partition.replicas().stream().mapToLong(ReplicaSummary::bytes).sum();
    String compared =
        partition.compared() == null
            ? "no offsets in common"
            : Phrases.offsets(partition.compared()) + " compared";
    return (partition.background().coverage().isTiered()
            ? "Tiered storage: the log start offsets are the local ones. "
            : "")
        + replicas
        + ", "
        + compared
        + ", "
        + Phrases.count(bytes, "byte", "bytes")
        + (partition.topicId() == null ? "" : ", topic id " + partition.topicId())
        + ".";
  }

  private record Property(String name, Function<ReplicaSummary, Object> of) {}

  private static final List<Property> PROPERTIES =
      List.of(
          new Property("node id", ReplicaSummary::nodeId),
          new Property("log start offset", ReplicaSummary::logStartOffset),
          new Property("log end offset", ReplicaSummary::logEndOffset),
          new Property("high watermark", ReplicaSummary::highWatermark),
          new Property("last stable offset", ReplicaSummary::lastStableOffset),
          new Property("compacted up to", ReplicaSummary::cleanedTo),
          new Property("segments", ReplicaSummary::segments),
          new Property("bytes of logs", ReplicaSummary::bytes),
          new Property("bytes damaged", ReplicaSummary::damagedBytes));

  /** A few beside each other, so that they fit on a phone. */
  private void replicas(List<ReplicaSummary> replicas) throws IOException {
    for (int from = 0; from < replicas.size(); from += REPLICAS_BESIDE) {
      List<ReplicaSummary> some =
          replicas.subList(from, Math.min(replicas.size(), from + REPLICAS_BESIDE));
      html.begin("table", "class", "replicas").begin("thead").begin("tr").element("th", "replica");
      for (ReplicaSummary replica : some) {
        html.element("th", replica.name());
      }
      html.end().end().begin("tbody");
      for (Property property : PROPERTIES) {
        html.begin("tr").element("th", property.name());
        for (ReplicaSummary replica : some) {
          Object value = property.of().apply(replica);
          html.element("td", value == null ? "\u2013" : value.toString());
        }
        html.end();
      }
      html.end().endLine();
    }
    for (ReplicaSummary replica : replicas) {
      BeyondStable beyond = replica.beyondStable();
      if (beyond != null) {
        html.element(
            "p",
            replica.name()
                + ": "
                + Phrases.count(beyond.records(), "record", "records")
                + " in "
                + Phrases.count(beyond.batches(), "batch", "batches")
                + ", "
                + Phrases.count(beyond.bytes(), "byte", "bytes")
                + ", are held back behind the LSO at "
                + replica.lastStableOffset()
                + ".",
            "class",
            "note");
      }
    }
  }

  /** In one line each, with a link where more is told. */
  private void findingList(PartitionReport partition, List<Integer> numbers, int shown)
      throws IOException {
    if (partition.findings().isEmpty()) {
      html.element(
          "p",
          partition.findingsKnown() == 0
              ? "No findings."
              : "No findings except "
                  + Phrases.count(partition.findingsKnown(), "known one", "known ones")
                  + ".");
      return;
    }
    boolean isMany = partition.findings().size() > MOST_SUMMARIES;
    html.element("h3", "What was found");
    html.begin("ul", "class", isMany ? "found many" : "found");
    for (int i = 0; i < partition.findings().size(); i++) {
      Finding finding = partition.findings().get(i);
      String severity = Phrases.name(finding.severity());
      html.begin("li");
      if (i < shown) {
        html.element("a", "#" + numbers.get(i), "href", "#" + FindingArticle.id(numbers.get(i)));
      } else {
        html.text("#" + numbers.get(i));
      }
      html.text(" ").element("span", severity, "class", "badge " + severity);
      html.text(" " + finding.kind().id() + FindingArticle.where(finding));
      if (!isMany) {
        html.element("div", finding.summary(), "class", "what");
        harm(finding);
      }
      html.end();
    }
    html.endLine();
    if (shown < partition.findings().size()) {
      note("Those without a link have no proof on this page; the JSON has it.");
    }
    if (partition.findingsNotListed() > 0) {
      note(
          Phrases.count(partition.findingsNotListed(), "more finding is", "more findings are")
              + " not listed.");
    }
    if (partition.findingsKnown() > 0) {
      note(
          Phrases.count(partition.findingsKnown(), "known finding is", "known findings are")
              + " left out.");
    }
  }

  /** The first thing that consumers see of the replica at fault. */
  private void harm(Finding finding) throws IOException {
    Optional<Effect> first =
        finding.effects().stream()
            .filter(effect -> effect.replica() != null)
            .filter(effect -> effect.replica().equals(finding.replica()))
            .findFirst();
    if (first.isPresent()) {
      html.element("div", EffectLines.of(finding, first.get()), "class", "harm");
    }
  }

  private void transactions(TouchedTransactions transactions) throws IOException {
    List<TouchedTransaction> all = transactions.listed();
    if (all.isEmpty()) {
      return;
    }
    html.element("h3", "Transactions").begin("ul", "class", "transactions");
    List<TouchedTransaction> shown = all.subList(0, Math.min(all.size(), MOST_TRANSACTIONS));
    for (int i = 0; i < shown.size(); i++) {
      TouchedTransaction transaction = shown.get(i);
      String outcome = Phrases.name(transaction.outcome());
      html.begin("li").element("strong", "T" + (i + 1)).text(" ");
      html.element("span", outcome, "class", "badge outcome");
      html.text(" " + text(transaction)).end();
    }
    html.endLine();
    long more = transactions.notListed() + all.size() - shown.size();
    if (more > 0) {
      note(Phrases.count(more, "more transaction is", "more transactions are") + " not listed.");
    }
  }

  private static String text(TouchedTransaction transaction) {
    TouchedTransaction.End end = transaction.end();
    StringBuilder text = new StringBuilder();
    text.append(
        "producer %d, epoch %d, data in %s on %s; "
            .formatted(
                transaction.producerId(),
                transaction.producerEpoch(),
                Phrases.offsets(transaction.data()),
                String.join(", ", transaction.dataOn())));
    if (end == null) {
      text.append("no marker on any replica");
    } else {
      text.append(end.kind() == null ? "empty control batch" : end.kind().name());
      text.append(" at offset ").append(end.offset());
      if (!end.fullOn().isEmpty()) {
        text.append(" on ").append(String.join(", ", end.fullOn()));
      }
      if (end.kind() != null && !end.emptiedOn().isEmpty()) {
        text.append(", an empty control batch");
      }
      if (!end.emptiedOn().isEmpty()) {
        text.append(" on ").append(String.join(", ", end.emptiedOn()));
      }
      if (end.timestampMs() >= 0) {
        text.append(", written at ").append(Times.readable(end.timestampMs()));
      }
    }
    if (!transaction.endLostOn().isEmpty()) {
      text.append("; its marker is missing on ").append(String.join(", ", transaction.endLostOn()));
    }
    if (!transaction.isCertainlyOne()) {
      text.append("; it may have been several transactions");
    }
    return text.append('.').toString();
  }

  /** What is set anywhere; replicas that go by the same together. */
  private void configuration(List<ReplicaEvidence> evidence) throws IOException {
    Map<List<ReplicaEvidence.Setting>, List<String>> alike = new LinkedHashMap<>();
    for (ReplicaEvidence each : evidence) {
      alike
          .computeIfAbsent(each.configuration(), settings -> new ArrayList<>())
          .add(each.replica());
    }
    for (Map.Entry<List<ReplicaEvidence.Setting>, List<String>> same : alike.entrySet()) {
      if (same.getKey().isEmpty()) {
        continue;
      }
      html.element("h3", "Settings used for " + String.join(", ", same.getValue()));
      html.begin("ul", "class", "files");
      for (ReplicaEvidence.Setting setting : same.getKey()) {
        html.begin("li").element("code", setting.name() + "=" + setting.value());
        html.text(", " + setting.from()).end();
      }
      html.endLine();
    }
  }

  private void files(List<ReplicaEvidence> evidence) throws IOException {
    List<ExaminedFile> files = new ArrayList<>();
    evidence.forEach(replica -> files.addAll(replica.files()));
    if (files.isEmpty()) {
      return;
    }
    long changed = files.stream().filter(ExaminedFile::hasChanged).count();
    html.element("h3", "Files examined");
    html.element(
        "p",
        Phrases.count(files.size(), "file", "files")
            + (changed == 0
                ? "; none changed while they were read."
                : "; " + changed + " changed while they were read."));
    html.begin("details").element("summary", "List of files").begin("ul", "class", "files");
    for (ExaminedFile file : files.subList(0, Math.min(files.size(), MOST_FILES))) {
      html.begin("li").element("code", file.path().toString());
      html.text(
          " "
              + Phrases.count(file.sizeBytes(), "byte", "bytes")
              + ", "
              + Times.of(file.lastModifiedMs())
              + (file.firstOffset() == null
                  ? ""
                  : ", offsets " + file.firstOffset() + " to " + file.lastOffset())
              + (file.hasChanged() ? ", CHANGED while it was read" : ""));
      if (file.sha256() != null) {
        html.text(", SHA-256 ").element("code", file.sha256());
      }
      html.end();
    }
    html.end();
    if (files.size() > MOST_FILES) {
      note((files.size() - MOST_FILES) + " more are not listed; the JSON has them.");
    }
    html.endLine();
  }

  private void note(String text) throws IOException {
    html.element("p", text, "class", "note");
  }

  private void readers(List<GroupStanding> readers) throws IOException {
    html.element("h3", ReadersSection.TITLE).begin("ul", "class", "found");
    for (GroupStanding reader : readers) {
      html.begin("li")
          .element("strong", ReadersSection.lead(reader))
          .element("div", Times.readableIn(reader.statement()), "class", "what")
          .end();
    }
    html.endLine();
    note(readers.isEmpty() ? ReadersSection.NOBODY : GroupStanding.CAVEAT);
  }

  /** Of many findings of one cause the page shows the first few. */
  static PartitionReport withFirstOfGroups(PartitionReport partition) {
    return partition.with(
        partition.evidence(),
        FindingGroup.of(partition.findings()).stream()
            .flatMap(group -> group.findings().stream().limit(FindingGroup.FEW))
            .toList(),
        partition.outline());
  }

  private void brief(PartitionReport partition, PartitionResult result) throws IOException {
    Brief brief = ReleasedRecords.brief(result).orElse(null);
    if (brief == null) {
      return;
    }
    boolean isPlain =
        !brief.wrong().isEmpty()
            && !brief.right().isEmpty()
            && partition.background().premises().inWords().isEmpty();
    html.begin("dl", "class", "brief")
        .element("dt", "Wrong")
        .element("dd", isPlain ? Words.and(brief.wrong()) : brief.who());
    if (isPlain) {
      html.element("dt", "Correct").element("dd", Words.and(brief.right()));
    }
    if (brief.since() != null) {
      html.element("dt", "Since").element("dd", Times.readableIn(brief.since().statement()));
    }
    html.endLine();
  }
}
