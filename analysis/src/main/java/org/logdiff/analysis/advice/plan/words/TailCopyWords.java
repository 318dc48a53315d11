package org.logdiff.analysis.advice.plan.words;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.Nodes;
import org.logdiff.analysis.advice.plan.Operation;
import org.logdiff.analysis.advice.plan.SafeElection;
import org.logdiff.analysis.advice.plan.TailCopies;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.diagnosis.assess.MissingTail;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.PosixShell;

/**
 * The words and commands that give a stopped broker the ends of other replicas' logs.
 *
 * <p>The batches become new segments. A broker recovers each segment without an offset index, even
 * after a clean shutdown, and so rebuilds its other indexes and the producers' state ({@code
 * LogLoader.loadSegmentFiles}, Kafka 4.4.0).
 */
record TailCopyWords(Subject subject) {
  Advice advice() {
    Broker recipient = subject.action().broker();
    Map<String, MissingTail> tails = new LinkedHashMap<>();
    Map<Integer, List<String>> rowsBySource = new TreeMap<>();
    for (Assessment partition : subject.action().assessments()) {
      MissingTail tail = TailCopies.tailFor(recipient.nodeId(), partition).orElseThrow();
      tails.put(partition.partition(), tail);
      rowsBySource
          .computeIfAbsent(tail.source(), any -> new ArrayList<>())
          .addAll(rowsToExtract(partition.partition(), tail));
    }

    AdviceBuilder advice =
        new AdviceBuilder(
            Title.of(
                    "Copy the missing end of %s to %s"
                        .formatted(
                            subject.partitions(),
                            Subject.together(
                                subject.alike().stream().map(Action::broker).toList())))
                .tail(", ", "", "then run logdiff again"));
    if (TailCopies.stopsRecipient(subject.action())) {
      advice
          .say(
              "Stop "
                  + recipient.name()
                  + " with a clean shutdown. Start no broker during this step.")
          .asking(Operation.Type.STOP);
    } else {
      advice.say(
          "Check that Kafka is down on "
              + recipient.name()
              + ". If Kafka runs there, this plan ends: leave the broker running, and compare with --bootstrap-server. Start no broker during this step.");
    }
    rowsBySource.forEach((node, rows) -> {
      Broker source = SafeElection.broker(node, subject.action().assessments());
      advice
          .say(
              "On %s, save the batches that %s lacks, from each log dir."
                  .formatted(source.name(), recipient.name()),
              extract(rows))
          .on(Nodes.of(source));
    });
    List<String> cleanedBeyondEnd =
        tails.keySet().stream().filter(each -> tails.get(each).mayBeTakenForCleaned()).toList();
    if (!cleanedBeyondEnd.isEmpty()) {
      advice
          .say(
              "On %s, reset the cleaner's checkpoint in each log dir. Otherwise the cleaner can take the copied batches for compacted, and bring deleted keys back."
                  .formatted(recipient.name()),
              CheckpointEntries.resetCleaner(cleanedBeyondEnd))
          .on(Nodes.of(recipient));
    }
    return advice
        .say(
            "Copy the contents of each folder %s into that folder of the backup directory on %s (%s in all). There, add the batches to each log dir, as the user that runs Kafka, who must own those files (chown -R). The command keeps every intact batch, and skips a log that has changed since logdiff read it."
                .formatted(
                    folder(),
                    recipient.name(),
                    Figures.bytes(tails.values().stream().mapToLong(MissingTail::bytes).sum())),
            append(tails).changing(true))
        .on(Nodes.of(recipient))
        .say(
            "After this step, repeat your logdiff command on the changed files, even if a command has failed. If no broker runs, repeat it with --brokers-were down. That run checks the new segments, and plans the starts and the other repairs.")
        .build();
  }

  private String folder() {
    return "tails-for-" + subject.action().broker().nodeId();
  }

  private static List<String> rowsToExtract(String partition, MissingTail tail) {
    return tail.parts().stream()
        .map(part ->
            row(
                partition,
                tail,
                part,
                part.position() + 1,
                part.equals(tail.parts().get(0)) ? tail.offsets().first() : part.baseOffset()))
        .toList();
  }

  private static String row(
      String partition, MissingTail tail, MissingTail.Part part, long... more) {
    return PosixShell.quoted(
        LongStream.concat(
                LongStream.of(
                    tail.offsets().first(),
                    tail.offsets().last(),
                    part.baseOffset(),
                    part.fileBytes(),
                    part.bytes()),
                LongStream.of(more))
            .mapToObj(Long::toString)
            .collect(Collectors.joining(" ", partition + " ", "")));
  }

  private Command extract(List<String> rows) {
    return forEach(
        rows,
        "from name",
        "mkdir -p \"$saved\" &&",
        "cp \"$epochs\" \"$saved\" &&",
        "{ tail -c \"+$from\" \"$segment.log\" || :; } |",
        "head -c \"$bytes\"",
        ">\"$saved/$(printf %020d \"$name\").log\"");
  }

  /**
   * The old active segment loses its indexes, because after a crash they are unusable, and log
   * recovery may now begin in a later segment. The leader epochs are written first, because a
   * broker drops those beyond its log end. So an interrupted command leaves a valid, shorter log.
   */
  private Command append(Map<String, MissingTail> tails) {
    return forEach(
        tails.entrySet().stream()
            .map(each ->
                row(
                    each.getKey(),
                    each.getValue(),
                    each.getValue().kept(),
                    each.getValue().bytes()))
            .toList(),
        "added",
        "set -- \"./$p\"/*.log &&",
        "shift $(($# - 1)) &&",
        "[ \"$1\" = \"$segment.log\" ] &&",
        "[ \"$(cat \"$saved\"/*.log | wc -c)\"",
        "-eq \"$added\" ] &&",
        "cp \"$epochs\" \"$saved/old-epochs\" &&",
        "tail -c \"+$((bytes + 1))\" \"$1\"",
        ">\"$saved/torn-bytes\" &&",
        "entries=$(awk",
        "'FNR>2 && $2>=a && $2<z && $1>e {print; e=$1}'",
        "e=-1 a=0 z=\"$first\" \"$epochs\"",
        "a=\"$first\" z=$((last + 1))",
        "\"$saved\"/leader-epoch-checkpoint",
        "a=$((last + 1)) z=1e19 \"$epochs\") &&",
        "printf '0\\n%d\\n%s\\n'",
        "\"$(echo \"$entries\" | wc -l)\" \"$entries\"",
        ">\"$epochs.tmp\" &&",
        "mv \"$epochs.tmp\" \"$epochs\" &&",
        "rm -f \"$segment.index\" \"$segment.timeindex\" \"$segment.txnindex\" &&",
        "truncate -s \"$bytes\" \"$1\" &&",
        "(for log in \"$saved\"/*.log; do",
        "rm -f \"./$p/$(basename \"$log\" .log).index\" &&",
        "cp \"$log\" \"./$p\" || exit; done)");
  }

  /** Runs commands for each row whose partition is in this log dir, if its segment is unchanged. */
  private Command forEach(List<String> rows, String moreColumns, String... commands) {
    return Command.of("(cd " + HostCommands.LOG_DIR + " &&", "printf '%s\\n'")
        .and(rows)
        .and(
            "| { failed=0;",
            "while read -r p first last",
            "base size bytes " + moreColumns + "; do")
        .and("[ -d \"./$p\" ] || continue;")
        .and("saved=${BACKUP_DIR:?}/" + folder() + "/$p.$first-$last;")
        .and("segment=./$p/$(printf %020d \"$base\");", "epochs=./$p/leader-epoch-checkpoint;")
        .and("[ \"$(wc -c <\"$segment.log\")\" -eq \"$size\" ] &&")
        .and(commands)
        .and("|| { echo \"$p is NOT done\"; failed=1; };", "done; sync; exit $failed; })");
  }
}
