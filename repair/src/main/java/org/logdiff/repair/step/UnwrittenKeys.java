package org.logdiff.repair.step;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.live.file.DurableFiles;
import org.logdiff.repair.run.Lists;
import org.logdiff.repair.run.Notes;
import org.logdiff.repair.run.Run;
import org.logdiff.repair.run.Stop;

/**
 * The partitions in which a replica was dropped while decided keys still await their records. The
 * rebuild can make the replicas equal in such a key, so no later comparison shows it. Only the
 * script that has the decisions can write them, and no round ends before it has.
 */
record UnwrittenKeys(Run run) {

  /** The folder gets a copy of the script, because the next plan may overwrite that file. */
  void note(Collection<TopicPartition> partitions, ValuesFile saved) throws IOException {
    if (partitions.isEmpty()) {
      return;
    }
    Path copy = Path.of(saved.journal().toString().replaceFirst("journal$", "sh"));
    if (!Files.exists(copy)) {
      DurableFiles.publish(
          Files.copy(run.file.path(), Path.of(copy + ".new"), StandardCopyOption.REPLACE_EXISTING),
          copy,
          true);
    }
    run.state()
        .unwritten
        .remember(
            3,
            partitions.stream()
                .map(each -> Notes.Line.of(each, saved.id(), run.plan.origin().planId(), copy))
                .toList());
  }

  void forget(Collection<TopicPartition> partitions, ValuesFile saved) throws IOException {
    run.state()
        .unwritten
        .forget(line -> partitions.contains(line.partition()) && line.field(2).equals(saved.id()));
  }

  /** A new round asks its own questions only after that, unless no key can be written yet. */
  void checkEarlierRounds() {
    check(line ->
        !line.field(3).equals(run.plan.origin().planId())
            && run.plan.origin().topicIds().containsKey(line.topic())
            && run.picture.areAllInSync(List.of(line.partition())));
  }

  void check(Collection<TopicPartition> partitions) {
    // A dry run has only shown the writes of its own plan.
    check(line ->
        partitions.contains(line.partition())
            && (run.acts() || !line.field(3).equals(run.plan.origin().planId())));
  }

  private void check(Predicate<Notes.Line> isDue) {
    List<Notes.Line> due = Lists.those(run.state().unwritten.lines(), isDue);
    if (due.isEmpty()) {
      return;
    }
    List<String> lines = new ArrayList<>();
    lines.add(
        "An earlier run has rebuilt a replica, and stopped before it wrote the keys that were decided. No comparison shows those keys any more. This writes them; if an answer has changed since, add the corrected table with --decisions:");
    due.stream()
        .collect(
            Collectors.groupingBy(line -> line.from(3), LinkedHashMap::new, Collectors.toList()))
        .values()
        .forEach(ofScript -> lines.add("  " + command(ofScript)));
    throw new Stop(
        "decided keys of %s are not written yet. Write them with the command above, and run this again. To go without them, run this with --restore."
            .formatted(Lists.names(due.stream().map(Notes.Line::partition).distinct().toList())),
        lines);
  }

  private String command(List<Notes.Line> ofScript) {
    Notes.Line first = ofScript.getFirst();
    List<String> options = new ArrayList<>(List.of("--write-keys"));
    options.add(SavedValues.fileOf(run, first.field(3)).orElseThrow().path().toString());
    ofScript.forEach(line -> options.addAll(List.of("--only", line.partition().toString())));
    return run.command(first.from(4).text(), options);
  }
}
