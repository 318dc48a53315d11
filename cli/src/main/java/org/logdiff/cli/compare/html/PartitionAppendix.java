package org.logdiff.cli.compare.html;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.report.ExaminedFile;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.ReplicaEvidence;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.analysis.report.TouchedTransaction;
import org.logdiff.analysis.report.TouchedTransactions;
import org.logdiff.cli.compare.summary.PartitionSummary;
import org.logdiff.cli.output.html.HtmlWriter;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.cli.output.text.ReplicaProperty;

/** The folded end of a partition's section: its offsets, transactions, configuration and files. */
final class PartitionAppendix {
  private static final int REPLICAS_BESIDE = 3;
  private static final int MOST_TRANSACTIONS = 20;
  private static final int MOST_FILES = 60;

  private final HtmlWriter html;

  PartitionAppendix(HtmlWriter html) {
    this.html = html;
  }

  /**
   * @param isOneOfMany whether the page has many sections, in which the lists would bury the rest
   */
  void write(PartitionSummary summary, boolean isOneOfMany) throws IOException {
    PartitionReport partition = summary.report();
    html.begin("details")
        .element(
            "summary",
            isOneOfMany ? "Offsets and files" : "Offsets, transactions, configuration and files");
    replicas(partition.replicas(), partition.background().coverage().isTiered());
    for (String line : summary.heldBack()) {
      html.note(line + ".");
    }
    if (!isOneOfMany) {
      transactions(partition.transactions());
      configuration(partition.evidence());
    }
    List<ExaminedFile> files = new ArrayList<>();
    partition.evidence().forEach(replica -> files.addAll(replica.files()));
    if (!files.isEmpty()) {
      fileCount(files);
      if (!isOneOfMany
          || files.stream().anyMatch(file -> file.sha256() != null || file.hasChanged())) {
        fileList(files);
      }
    }
    html.end();
  }

  /** A table has only a few replicas side by side, so that it fits on a phone. */
  private void replicas(List<ReplicaSummary> replicas, boolean isTiered) throws IOException {
    for (int from = 0; from < replicas.size(); from += REPLICAS_BESIDE) {
      List<ReplicaSummary> some =
          replicas.subList(from, Math.min(replicas.size(), from + REPLICAS_BESIDE));
      html.begin("table", "class", "replicas").begin("thead").begin("tr").element("th", "replica");
      for (ReplicaSummary replica : some) {
        html.element("th", replica.name());
      }
      html.end().end().begin("tbody");
      for (ReplicaProperty property : ReplicaProperty.of(replicas, isTiered)) {
        html.begin("tr").element("th", property.label());
        for (ReplicaSummary replica : some) {
          html.element("td", property.valueOf(replica).orElse("\u2013"));
        }
        html.end();
      }
      html.end().endLine();
    }
  }

  private void transactions(TouchedTransactions transactions) throws IOException {
    List<TouchedTransaction> all = transactions.listed();
    if (all.isEmpty()) {
      return;
    }
    html.element("h3", "Transactions").begin("ul", "class", "transactions");
    List<TouchedTransaction> shown = all.subList(0, Math.min(all.size(), MOST_TRANSACTIONS));
    for (TouchedTransaction transaction : shown) {
      String outcome = Phrases.name(transaction.outcome());
      html.begin("li");
      html.element("span", outcome, "class", "badge outcome");
      html.text(" " + text(transaction)).end();
    }
    html.endLine();
    long more = transactions.notListed() + all.size() - shown.size();
    if (more > 0) {
      html.note(
          Figures.count(more, "more transaction is", "more transactions are") + " not listed.");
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

  private void fileCount(List<ExaminedFile> files) throws IOException {
    long changed = files.stream().filter(ExaminedFile::hasChanged).count();
    html.element("h3", "Files examined");
    html.element(
        "p",
        Figures.count(files.size(), "file")
            + (changed == 0
                ? "; none changed while they were read."
                : "; " + changed + " changed while they were read."));
  }

  private void fileList(List<ExaminedFile> files) throws IOException {
    html.begin("details").element("summary", "List of files").begin("ul", "class", "files");
    for (ExaminedFile file : files.subList(0, Math.min(files.size(), MOST_FILES))) {
      html.begin("li").element("code", file.path().toString());
      html.text(
          " "
              + Figures.count(file.sizeBytes(), "byte")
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
      html.note((files.size() - MOST_FILES) + " more are not listed; the JSON has them.");
    }
    html.endLine();
  }
}
