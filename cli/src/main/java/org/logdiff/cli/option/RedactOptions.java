package org.logdiff.cli.option;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.TransactionsRequest;
import org.logdiff.analysis.replica.request.BrokerNames;
import org.logdiff.analysis.replica.select.PartitionSelection;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.transaction.health.LostMarker;
import org.logdiff.analysis.transaction.listing.ListedReplica;
import org.logdiff.analysis.transaction.listing.TransactionsReport;
import org.logdiff.analysis.transaction.listing.WholeTransaction;
import org.logdiff.analysis.transaction.listing.WholeTransactionsReport;
import org.logdiff.analysis.transaction.survey.SurveyReport;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.cli.output.key.Salt;
import org.logdiff.cli.output.redact.HiddenNames;
import org.logdiff.cli.output.redact.Redaction;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** For a report that goes to somebody who must not learn keys and names. */
public final class RedactOptions {
  @Option(
      names = "--redact",
      paramLabel = "FILE",
      description =
          "Leave out paths and host names, and hash keys with the secret in FILE (at least 16"
              + " bytes), so that nobody can test a guess without it.")
  private Path secretFile;

  @Option(names = "--redact-topics", description = "With --redact: replace topic names too.")
  private boolean redactsTopics;

  public boolean redacts() {
    return secretFile != null;
  }

  /**
   * Reads the secret.
   *
   * @throws ParameterException if it cannot be read, or another option shows what this one hides
   */
  public Privacy given(CommandLine command, Console console) {
    if (secretFile == null) {
      if (redactsTopics) {
        throw new ParameterException(command, "--redact-topics needs --redact FILE");
      }
      return new Privacy(Optional.empty(), false, console.brokerNames());
    }
    for (String name :
        List.of(
            "--show-values",
            "--show-keys",
            "--remedy-script",
            "--keys",
            "--plan-script",
            "--disputed-keys")) {
      if (command.getParseResult().hasMatchedOption(name)) {
        throw new ParameterException(command, "--redact hides what " + name + " shows");
      }
    }
    try {
      return new Privacy(
          Optional.of(Salt.read(secretFile, console::complain)),
          redactsTopics,
          console.brokerNames());
    } catch (IOException e) {
      throw new ParameterException(command, "--redact " + secretFile + ": " + OutputFile.reason(e));
    }
  }

  /** What the options say, with the secret read. */
  public record Privacy(Optional<Salt> salt, boolean redactsTopics, BrokerNames brokerNames) {
    /**
     * The request, in which the findings with these fingerprints are apart from the others of their
     * loss.
     */
    public ComparisonRequest settingApart(
        Collection<String> fingerprints, ComparisonRequest request) {
      return request.withLosses(
          request
              .losses()
              .settingApart(
                  Set.copyOf(fingerprints),
                  plain -> salt.map(secret -> Redaction.fingerprint(secret, plain)).orElse(plain)));
    }

    /** For a report on these directories. */
    public Redaction redaction(
        EvidenceView view, List<List<Path>> directories, PartitionSelection selection) {
      return salt.isEmpty()
          ? Redaction.NONE
          : new Redaction(
              salt.get(),
              HiddenNames.of(view, directories, selection, salt.get(), redactsTopics, brokerNames));
    }

    /** A listing of transactions has the brokers' own names, so these are hidden too. */
    public Redaction redaction(
        EvidenceView view, TransactionsRequest request, TransactionsReport report) {
      return redaction(
          view,
          List.of(request.directories()),
          new PartitionSelection(request.partition().stream().toList(), List.of()),
          Stream.concat(
              report.replica().stream().map(ListedReplica::name), brokers(report.notExamined())),
          Optional.empty());
    }

    /** Likewise, across partitions. */
    public Redaction redaction(
        EvidenceView view,
        List<List<Path>> directories,
        Optional<String> transactionalId,
        WholeTransactionsReport report) {
      return redaction(
          view,
          directories,
          PartitionSelection.ALL,
          Stream.concat(
              report.transactions().stream()
                  .flatMap(each -> each.parts().stream())
                  .map(WholeTransaction.Part::replica),
              brokers(report.notExamined(), report.fates().lostMarkers())),
          transactionalId);
    }

    /** Likewise, of a broker or a cluster. Its notes can name partitions that have no directory. */
    public Redaction redaction(
        EvidenceView view,
        List<List<Path>> directories,
        PartitionSelection selection,
        SurveyReport report) {
      List<String> partitions = new ArrayList<>(selection.partitions());
      report.notExamined().stream()
          .map(NotExamined::what)
          .filter(what -> TopicPartition.parse(what).isPresent())
          .forEach(partitions::add);
      return redaction(
          view,
          directories,
          new PartitionSelection(partitions, selection.topicGlobs()),
          brokers(report.notExamined(), report.lostMarkers()),
          Optional.empty());
    }

    private Redaction redaction(
        EvidenceView view,
        List<List<Path>> directories,
        PartitionSelection selection,
        Stream<String> brokers,
        Optional<String> transactionalId) {
      if (salt.isEmpty()) {
        return Redaction.NONE;
      }
      HiddenNames names =
          HiddenNames.of(view, directories, selection, salt.get(), redactsTopics, brokerNames)
              .withBrokers(directories, brokers);
      transactionalId.ifPresent(names::withTransactionalId);
      return new Redaction(salt.get(), names);
    }

    private static Stream<String> brokers(List<NotExamined> notes, List<LostMarker> lost) {
      return Stream.concat(brokers(notes), lost.stream().map(LostMarker::replica));
    }

    private static Stream<String> brokers(List<NotExamined> notes) {
      return notes.stream().map(NotExamined::replica).filter(Objects::nonNull);
    }
  }
}
