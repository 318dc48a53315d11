package org.logdiff.analysis.misdiagnosis;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.command.export.Export;
import org.logdiff.analysis.command.export.ExportRequest;
import org.logdiff.analysis.command.export.RecordSink;
import org.logdiff.analysis.command.export.SaveFolder;
import org.logdiff.analysis.command.export.SavedTransaction;
import org.logdiff.analysis.command.export.TailSave;
import org.logdiff.analysis.command.export.TransactionSave;
import org.logdiff.analysis.command.export.WantedTransactions;
import org.logdiff.analysis.diagnosis.transaction.IsolationLevel;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;

/**
 * Gives the arguments of {@code logdiff export} to the product, and keeps the records it writes.
 */
final class ExportCall {
  private static final Set<String> FLAGS =
      Set.of("--latest", "--skip-open", "--with-deleted", "--tails");
  private static final Set<String> OPTIONS =
      Set.of("-p", "--isolation", "--offsets", "--producer", "--out", "--transaction", "--tail");

  private final List<Path> directories = new ArrayList<>();
  private final Map<String, List<String>> options = new HashMap<>();
  private final Set<Value> written;

  ExportCall(List<String> words, Set<Value> written) {
    this.written = written;
    for (Iterator<String> rest = words.listIterator(1); rest.hasNext(); ) {
      String word = rest.next();
      if (FLAGS.contains(word)) {
        options.put(word, List.of());
      } else if (OPTIONS.contains(word)) {
        options.computeIfAbsent(word, any -> new ArrayList<>()).add(rest.next());
      } else if (Files.isDirectory(Path.of(word))) {
        directories.add(Path.of(word));
      } else {
        throw new IllegalArgumentException("the test does not know " + word + " in " + words);
      }
    }
  }

  void run() throws IOException {
    List<List<Path>> brokers = directories.stream().map(List::of).toList();
    if (options.containsKey("--transaction")) {
      saveTransactions(brokers);
    } else if (options.containsKey("--tails")) {
      saveTails(brokers);
    } else {
      exportReplica();
    }
  }

  private void saveTransactions(List<List<Path>> brokers) throws IOException {
    List<String> words = all("--transaction");
    List<SavedTransaction> named =
        words.stream()
            .filter(each -> !each.equals("open"))
            .map(each -> SavedTransaction.parse(each).orElseThrow())
            .toList();
    SaveFolder<RecordSink> folder =
        (partition, name, content) -> content.to(sink(partition.toString()));
    new TransactionSave(EvidenceView.shared(), brokers, GivenConfig.NONE, folder, Progress.NONE)
        .run(new WantedTransactions(named, words.contains("open")), TransactionSave.Fetcher.NONE);
  }

  private void saveTails(List<List<Path>> brokers) throws IOException {
    Map<TopicPartition, Long> offsets =
        all("--tail").stream()
            .map(each -> each.split(":", 2))
            .collect(
                Collectors.toMap(
                    each -> TopicPartition.parse(each[0]).orElseThrow(),
                    each -> Long.valueOf(each[1]),
                    Math::min));
    TailSave.run(
        EvidenceView.shared(),
        brokers,
        offsets,
        (partition, name, content) -> {
          Path file = Path.of(one("--out").orElseThrow(), name);
          Files.createDirectories(file.getParent());
          try (OutputStream bytes = Files.newOutputStream(file)) {
            content.to(bytes);
          }
        });
  }

  private void exportReplica() throws IOException {
    String[] offsets = one("--offsets").orElse("..").split("\\.\\.", -1);
    ExportRequest request =
        new ExportRequest(
            directories,
            one("-p"),
            IsolationLevel.valueOf(
                one("--isolation").orElse("read_committed").toUpperCase(Locale.ROOT)),
            options.containsKey("--skip-open"),
            offsets[0].isEmpty() ? Long.MIN_VALUE : Long.parseLong(offsets[0]),
            offsets[1].isEmpty() ? Long.MAX_VALUE : Long.parseLong(offsets[1]),
            Long.MIN_VALUE,
            Long.MAX_VALUE,
            List.of(),
            options.containsKey("--latest"),
            List.of(),
            all("--producer").stream().mapToLong(Long::parseLong).findFirst(),
            options.containsKey("--with-deleted"),
            GivenConfig.NONE,
            BrokerNames.STORED);
    try (Export export =
        Export.open(EvidenceView.shared(), request, Progress.NONE, new ArrayList<>())
            .orElse(null)) {
      if (export != null) {
        export.run(sink(export.partition().orElseThrow().toString()), 1);
      }
    }
  }

  private RecordSink sink(String partition) {
    return (batch, record) -> {
      Value.of(partition, record.record()).forEach(written::add);
      return null;
    };
  }

  private List<String> all(String option) {
    return options.getOrDefault(option, List.of());
  }

  private Optional<String> one(String option) {
    return all(option).stream().findFirst();
  }
}
