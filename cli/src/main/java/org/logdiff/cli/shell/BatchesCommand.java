package org.logdiff.cli.shell;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.logdiff.cli.option.NearMiss;
import org.logdiff.cli.option.OffsetSpan;
import org.logdiff.cli.option.ProducerArgument;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists batches from the current offset on, without moving. */
abstract class BatchesCommand extends SessionCommand {
  private static final int ROWS_ON_SCREEN = 20;

  @Parameters(
      arity = "0..1",
      paramLabel = "COUNT",
      description = "How many. Default: 20 on the screen, and all in a pipe or a file.")
  private Integer count;

  @Option(
      names = "--differing",
      description = "Only where the replicas have different records. Compaction causes that too.")
  private boolean isOnlyDiffering;

  @Option(
      names = "--producer",
      paramLabel = "ID[/EPOCH]",
      description = "Only this producer id, and optionally only this epoch.")
  private String producer;

  @Option(
      names = "--kind",
      paramLabel = "KIND",
      split = ",",
      description = "Only these: data, marker, commit, abort, empty.")
  private List<String> kinds = new ArrayList<>();

  @Option(
      names = "--offsets",
      paramLabel = "A..B",
      converter = OffsetSpan.Converter.class,
      description = "Only these offsets, both inclusive. Default: from the current offset on.")
  private OffsetSpan offsets;

  @Option(names = "--json", arity = "0..1", paramLabel = "FILE", hidden = true)
  private String json;

  private final LineRunner runner;
  private final String name;
  private final List<String> filter;

  private BatchesCommand(Session session, LineRunner runner, String name, String... filter) {
    super(session);
    this.runner = runner;
    this.name = name;
    this.filter = List.of(filter);
  }

  @Command(
      name = "batches",
      description = {
        "Lists the batches from the current offset on.",
        "On all brokers of a partition, the replicas are side by side. 'inspect --batches' has more filters, and 'next batch' moves."
      },
      synopsisHeading = "Usage: ",
      customSynopsis = "batches [COUNT] [OPTION...]")
  static final class All extends BatchesCommand {
    All(Session session, LineRunner runner) {
      super(session, runner, "batches");
    }

    @Override
    int sideBySide(ReplicaLists lists) throws IOException {
      return lists.batches();
    }
  }

  @Command(
      name = "markers",
      description = {
        "Lists the transaction markers from the current offset on.",
        "It compares the replicas first, and shows a lost marker as MISSING. 'batches' also shows the empty batches that removed markers have left."
      },
      synopsisHeading = "Usage: ",
      customSynopsis = "markers [COUNT] [OPTION...]")
  static final class Markers extends BatchesCommand {
    Markers(Session session, LineRunner runner) {
      super(session, runner, "markers", "--kind=marker,damaged");
    }

    @Override
    int sideBySide(ReplicaLists lists) throws NotHere, IOException {
      return lists.markers();
    }

    @Override
    int ofOneReplica(BatchFilter wanted) throws NotHere {
      new Comparisons(session()).warnOfLostMarkers();
      return super.ofOneReplica(wanted);
    }
  }

  /** Returns the exit status. */
  abstract int sideBySide(ReplicaLists lists) throws NotHere, IOException;

  @Override
  final int run() throws NotHere, IOException {
    OptionalLong here = session().position().offset();
    BatchFilter wanted = wanted(here);
    int status =
        session().replicas().size() == 1 && wanted.takesEveryBatch()
            ? ofOneReplica(wanted)
            : sideBySide(new ReplicaLists(session(), wanted));
    long first = wanted.offsets().first();
    if (wanted.most() < Integer.MAX_VALUE) {
      session()
          .say(
              "Up to %d are listed, from %s. '%s N' lists N."
                  .formatted(wanted.most(), first >= 0 ? "offset " + first : "the start", name));
    }
    if (offsets == null
        && first > 0
        && (wanted.most() == Integer.MAX_VALUE || !wanted.takesEveryBatch())) {
      session()
          .console()
          .advise(
              "The list begins at the current offset, %d. Add '--offsets 0..' for all."
                  .formatted(first));
    }
    return status;
  }

  private BatchFilter wanted(OptionalLong here) {
    if (json != null) {
      throw problem("for JSON, use 'inspect --batches --json -', with '--kind marker' for markers");
    }
    if (count != null && count < 1) {
      throw problem(count + " is not at least 1");
    }
    kinds.replaceAll(
        kind ->
            NearMiss.of(kind, BatchFilter.KINDS)
                .orElseThrow(
                    () ->
                        problem(
                            "--kind: '"
                                + kind
                                + "' is not one of "
                                + String.join(", ", BatchFilter.KINDS)
                                + "; 'inspect' has more")));
    boolean isOnScreen = session().console().outIsTerminal() && !session().isRedirected();
    return new BatchFilter(
        offsets != null ? offsets : new OffsetSpan(here.orElse(Long.MIN_VALUE), Long.MAX_VALUE),
        Optional.ofNullable(producer).map(text -> ProducerArgument.parse(text, commandLine())),
        kinds,
        isOnlyDiffering,
        count != null ? count : isOnScreen ? ROWS_ON_SCREEN : Integer.MAX_VALUE);
  }

  int ofOneReplica(BatchFilter wanted) throws NotHere {
    List<String> words =
        new ArrayList<>(List.of("inspect", "--batches", "--limit=" + wanted.most()));
    words.addAll(filter);
    OffsetSpan span = wanted.offsets();
    String range =
        (span.first() < 0 ? "" : span.first())
            + ".."
            + (span.last() == Long.MAX_VALUE ? "" : span.last());
    if (!range.equals("..")) {
      words.add("--offsets=" + range);
    }
    words.add(session().place(session().replica()).toString());
    return runner.run(words);
  }
}
