package org.logdiff.repair.step;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.analysis.advice.repair.BadInput;
import org.logdiff.analysis.advice.repair.Copies;
import org.logdiff.analysis.advice.repair.RepairProof;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.PosixShell;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.cli.output.key.KeyArgument;
import org.logdiff.format.batch.Record;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.message.InternalTopic;
import org.logdiff.repair.cluster.TopicState;
import org.logdiff.repair.gate.FreshCopies;
import org.logdiff.repair.run.Lists;
import org.logdiff.repair.run.Notes;
import org.logdiff.repair.run.Run;

/**
 * Proves that every replica serves what the source served in the backup. What is to be proven is
 * noted before a replica is dropped or a key is written, so a later run or round proves it too.
 */
final class Proof {
  private static final int MOST_NAMED = 5;
  private static final String PAUSED = "paused";
  private static final String LIFTED = "lifted";

  private final Run run;
  private final Set<TopicPartition> proven = new LinkedHashSet<>();
  private long keys;
  private long records;
  private long expired;

  /** A row of the state's file {@code unproven}. */
  private record Claim(
      TopicPartition partition, List<Integer> sources, boolean wasLifted, Path backup) {
    static Claim parse(Notes.Line line) {
      return new Claim(
          line.partition(),
          line.ids(2),
          line.field(3).equals(LIFTED),
          Path.of(line.from(4).text()));
    }

    Notes.Line line() {
      return Notes.Line.of(partition, Lists.ids(sources), wasLifted ? LIFTED : PAUSED, backup);
    }
  }

  /**
   * @param lines say what has failed, and where
   * @param ways say how to put the records back
   */
  record Failure(List<String> lines, List<String> ways) {}

  Proof(Run run) {
    this.run = run;
  }

  /**
   * @param sources by partition, the brokers that have what all replicas are to serve
   */
  void expect(Map<TopicPartition, List<Integer>> sources, Look look) throws IOException {
    run.rememberRepair();
    List<Claim> claims = new ArrayList<>(claims());
    sources.forEach((partition, ids) -> {
      Path backup = look.of(partition).backup();
      if (claims.stream()
          .noneMatch(each -> each.partition().equals(partition) && each.backup().equals(backup))) {
        claims.add(new Claim(partition, ids, false, backup));
      }
    });
    replace(claims.stream());
  }

  /** A later plan can have good reasons to rebuild the source of an earlier one. */
  void discardSource(int broker, Set<TopicPartition> partitions) throws IOException {
    replace(
        claims().stream()
            .map(each ->
                partitions.contains(each.partition())
                    ? new Claim(
                        each.partition(),
                        Lists.except(each.sources(), List.of(broker)),
                        each.wasLifted(),
                        each.backup())
                    : each)
            .filter(each -> !each.sources().isEmpty()));
  }

  /** A cleaner may have run, so a gap behind the backup no longer shows a loss. */
  void noteLiftedPause(String topic) throws IOException {
    replace(
        claims().stream()
            .map(each ->
                each.partition().topic().equals(topic)
                    ? new Claim(each.partition(), each.sources(), true, each.backup())
                    : each));
  }

  private List<Claim> claims() {
    return run.state().unproven.lines().stream().map(Claim::parse).toList();
  }

  private void replace(Stream<Claim> claims) throws IOException {
    run.state().unproven.replace(claims.map(Claim::line).toList());
  }

  /** Those of the partitions that await a proof. */
  List<TopicPartition> awaitedOf(List<TopicPartition> partitions) {
    return Lists.those(partitions, Set.copyOf(run.state().unproven.partitions())::contains);
  }

  /**
   * @param present whole copies of all replicas, as they are now
   */
  Optional<Failure> prove(List<TopicPartition> partitions, Path present) throws IOException {
    Failure failure = new Failure(new ArrayList<>(), new ArrayList<>());
    Set<TopicPartition> failed = new HashSet<>();
    Map<TopicPartition, RepairProof.Result> results = new LinkedHashMap<>();
    try (EvidenceView view = run.console.view().newRun()) {
      Copies now = FreshCopies.in(view, present);
      Map<Path, Copies> backups = new HashMap<>();
      for (Claim claim : Lists.those(claims(), each -> partitions.contains(each.partition()))) {
        if (!backups.containsKey(claim.backup())) {
          backups.put(claim.backup(), FreshCopies.in(view, claim.backup()));
        }
        prove(claim, backups.get(claim.backup()), now, failure)
            .ifPresentOrElse(
                result -> results.put(claim.partition(), result),
                () -> failed.add(claim.partition()));
      }
    }
    results.keySet().removeAll(failed);
    results.forEach(this::count);
    run.state().unproven.forget(line -> results.containsKey(line.partition()));
    failure.lines().forEach(line -> run.log.add("proof", line.strip()));
    return failed.isEmpty() ? Optional.empty() : Optional.of(failure);
  }

  /** Empty if the proof fails, which is then added to the failure. */
  private Optional<RepairProof.Result> prove(
      Claim claim, Copies backup, Copies now, Failure failure) throws IOException {
    String name = claim.partition().toString();
    Optional<Integer> source = latestSource(claim, backup);
    if (source.isEmpty()) {
      failure
          .lines()
          .add(
              "The backup of %s in %s is gone or incomplete, so nothing can be proven. Put it back, and run this again."
                  .formatted(name, claim.backup()));
      return Optional.empty();
    }
    TopicState topic = run.picture.topics().get(claim.partition().topic());
    RepairProof.Rules rules =
        new RepairProof.Rules(
            topic.isCompacted(),
            topic.mayExpire(),
            topic.isCompacted() && claim.wasLifted(),
            run.arguments.memoryBytes());
    Path names = run.work("unproven.txt");
    RepairProof.Result result;
    try (Writer out = Files.newBufferedWriter(names)) {
      result =
          new RepairProof(backup, source.get(), now, name, rules)
              .run((record, isInBackup) -> write(out, record, isInBackup, rules));
    } catch (BadInput e) {
      failure.lines().add("Nothing can be proven for %s: %s".formatted(name, e.getMessage()));
      return Optional.empty();
    }
    if (!result.holds()) {
      explain(claim, source.get(), rules, result, names, failure);
    }
    return Optional.of(result).filter(RepairProof.Result::holds);
  }

  /** The sources agree, but the copies of running brokers end at different offsets. */
  private static Optional<Integer> latestSource(Claim claim, Copies backup) throws IOException {
    String name = claim.partition().toString();
    NavigableMap<Long, Integer> byEndOffset = new TreeMap<>();
    for (int source : Lists.those(claim.sources(), backup.wholeCopiesOf(name)::containsKey)) {
      byEndOffset.putIfAbsent(backup.endOffset(name, source), source);
    }
    return Optional.ofNullable(byEndOffset.lastEntry()).map(Map.Entry::getValue);
  }

  private static void write(
      Writer out, Record record, boolean isInBackup, RepairProof.Rules rules) {
    try {
      out.write(
          (rules.isCompacted()
                  ? KeyArgument.of(record.key().orElseThrow())
                  : "offset " + record.offset())
              + (isInBackup ? "\n" : " (not in the backup)\n"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void explain(
      Claim claim,
      int source,
      RepairProof.Rules rules,
      RepairProof.Result result,
      Path names,
      Failure failure)
      throws IOException {
    TopicPartition partition = claim.partition();
    Path copy = claim.backup().resolve("broker-" + source);
    failure
        .lines()
        .add("The proof has failed for %s, whose backup is %s.".formatted(partition, copy));
    result
        .failures()
        .forEach((broker, count) ->
            failure
                .lines()
                .add(
                    "  Broker %s does not serve %s as broker %s did in the backup."
                        .formatted(
                            broker,
                            Figures.count(count, rules.isCompacted() ? "key" : "offset"),
                            source)));
    result
        .newGaps()
        .forEach((broker, count) ->
            failure
                .lines()
                .add(
                    "  Broker %s lacks %s written since the backup%s."
                        .formatted(
                            broker,
                            Figures.count(count, "record that was", "records that were"),
                            rules.isCompacted() ? ", although compaction was paused" : "")));
    if (result.failures().isEmpty()) {
      return;
    }
    String stem = claim.backup() + "." + partition + ".unproven";
    Path file = Path.of(stem + ".txt");
    Files.copy(names, file, StandardCopyOption.REPLACE_EXISTING);
    try (Stream<String> lines = Files.lines(file)) {
      failure
          .lines()
          .add(
              "  The first are %s. All are listed in %s."
                  .formatted(lines.limit(MOST_NAMED).collect(Collectors.joining(", ")), file));
    }
    if (rules.mayHaveNewGaps()) {
      failure
          .lines()
          .add(
              "  The pause was lifted for a while, so producers may have deleted some of these keys.");
    }
    if (InternalTopic.of(partition.topic()).isEmpty()) {
      addWayBack(partition, copy, rules, PosixShell.word(stem + ".jsonl"), failure);
    }
  }

  private void addWayBack(
      TopicPartition partition,
      Path copy,
      RepairProof.Rules rules,
      String values,
      Failure failure) {
    failure
        .ways()
        .add(
            "  %s export %s --partition %s%s --skip-open --out %s"
                .formatted(
                    PosixShell.word(run.variables.logdiffProgram()),
                    PosixShell.path(copy),
                    partition,
                    rules.isCompacted() ? " --latest" : "",
                    values));
    failure
        .ways()
        .add(
            "  %s produce %s %s %s"
                .formatted(
                    PosixShell.word(run.variables.logdiffProgram() + "-repair"),
                    PosixShell.word(run.address().server()),
                    PosixShell.word(run.address().propertiesFile().orElse("/dev/null")),
                    values));
  }

  private void count(TopicPartition partition, RepairProof.Result result) {
    boolean isCompacted = run.picture.topics().get(partition.topic()).isCompacted();
    proven.add(partition);
    keys += isCompacted ? result.proven() : 0;
    records += isCompacted ? 0 : result.proven();
    expired += result.expired();
  }

  /** Empty if this run has proven nothing. */
  Optional<String> inWords() {
    List<String> counts = new ArrayList<>();
    if (keys > 0 || records == 0) {
      counts.add(Figures.count(keys, "key"));
    }
    if (records > 0) {
      counts.add(Figures.count(records, "offset"));
    }
    return Optional.of(
            "Proven for %s of %s: every replica serves what the backup's source served, or a newer record.%s"
                .formatted(
                    Words.and(counts),
                    Lists.names(proven),
                    expired == 0
                        ? ""
                        : " The log start has passed %s more.".formatted(Figures.number(expired))))
        .filter(_ -> !proven.isEmpty());
  }
}
