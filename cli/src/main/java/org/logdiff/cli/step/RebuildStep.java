package org.logdiff.cli.step;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.advice.plan.PartitionResult;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.advice.repair.AnswerStore;
import org.logdiff.analysis.advice.repair.Copies;
import org.logdiff.analysis.advice.repair.Decisions;
import org.logdiff.analysis.advice.repair.Gate;
import org.logdiff.analysis.advice.repair.Rebuild;
import org.logdiff.analysis.advice.repair.SavedKey;
import org.logdiff.analysis.advice.repair.ScopedPartition;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.evidence.bulk.LossOptions;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.cli.decide.FreshCopies;
import org.logdiff.cli.decide.SavedFile;
import org.logdiff.cli.file.ScratchFile;
import org.logdiff.cli.key.history.DisputedKeysFile;

/**
 * Takes the rebuilds of one broker to the gate, by the files that gate.sh describes. It saves the
 * keys of each partition that no earlier step has taken there.
 */
final class RebuildStep {
  /** What the script does next. */
  enum Way {
    REASSIGN,
    MOVE,
    /** It asks a question, for which the change is only shown. */
    ASK
  }

  private final Path work;
  private final DisputedKeysFile keysFile;
  private final Map<String, String[]> rows;
  private final Map<String, String[]> planned;
  private final Map<String, String[]> today;
  private final Map<String, String> topicIds = new HashMap<>();
  private final Map<String, ScopedPartition> scope = new LinkedHashMap<>();
  private final List<Rebuild> rebuilds = new ArrayList<>();
  private final Set<String> incomplete = new LinkedHashSet<>();

  RebuildStep(Path work, DisputedKeysFile keysFile, Way way, int broker) throws IOException {
    this.work = work;
    this.keysFile = keysFile;
    rows = byPartition("dropping");
    planned = byPartition("evidence");
    today = byPartition("today");
    ScopeFile.rows(work.resolve("topics")).forEach(row -> topicIds.put(row[0], row[1]));
    Set<String> released = byPartition("routes").keySet();
    List<Copies> backups = new ArrayList<>();
    for (String line : Files.readAllLines(work.resolve("backups"))) {
      if (Files.isDirectory(Path.of(line))) {
        backups.add(0, FreshCopies.in(keysFile.view(), Path.of(line)));
      }
    }
    rows.forEach((name, row) -> {
      Set<Integer> sources = ScopeFile.ids(row[2]);
      // A question drops no replica, so any copies with a source show the change.
      int dropped = way == Way.ASK && !sources.isEmpty() ? Collections.min(sources) : broker;
      rebuilds.add(
          Rebuild.of(
              name, dropped, sources, way != Way.REASSIGN, backups, released.contains(name)));
    });
  }

  private Map<String, String[]> byPartition(String file) throws IOException {
    Map<String, String[]> found = new LinkedHashMap<>();
    ScopeFile.rows(work.resolve(file)).forEach(row -> found.put(row[0] + "-" + row[1], row));
    return found;
  }

  List<String> unsavedRows() {
    return rebuilds.stream()
        .filter(Rebuild::needsNewBackup)
        .map(each -> String.join(" ", rows.get(each.partition())))
        .toList();
  }

  RebuildResult run() throws IOException {
    Path file = work.resolve("dropped.jsonl");
    List<Rebuild> examined = new ArrayList<>();
    try (Writer out = Files.newBufferedWriter(file)) {
      for (Rebuild each : rebuilds) {
        examined.add(each.areKeysSaved() ? each : saveKeys(each, out));
      }
    }
    SavedFile saved = new SavedFile(file);
    Decisions decisions = new Decisions(saved, scope, new AnswerStore(saved.size(), new byte[0]));
    Gate gate =
        new Gate(decisions, Optional.empty(), new Gate.Request(false, true, false, key -> true));
    return new RebuildResult(gate, saved, examined, List.copyOf(incomplete));
  }

  private Rebuild saveKeys(Rebuild rebuild, Appendable out) throws IOException {
    String name = rebuild.partition();
    Optional<RebuildRow> plan = Optional.ofNullable(planned.get(name)).map(RebuildRow::parse);
    Optional<Result<ComparisonReport>> result =
        plan.flatMap(each -> rebuild.copiesToCompare(each.evidence()))
            .map(copies -> compare(rebuild, copies));
    Optional<Assessment> compared =
        result.stream()
            .flatMap(each -> each.partitions().stream())
            .map(PartitionResult::assessment)
            .filter(each -> isOf(rebuild, each))
            .findFirst();
    if (compared.isEmpty()) {
      incomplete.add(name);
      return rebuild;
    }
    List<String> gaps = new ArrayList<>();
    keysFile.write(result.orElseThrow(), true, out, gaps);
    if (!gaps.isEmpty()) {
      incomplete.add(name);
    }
    scope.put(
        name,
        new ScopedPartition(
            compared.get().topic(),
            Integer.parseInt(rows.get(name)[1]),
            compared.get().disputes().endOffset(),
            rebuild.sources(),
            Stream.ofNullable(today.get(name))
                .flatMap(row -> ScopeFile.ids(row[2]).stream())
                .findAny()
                .orElse(SavedKey.NONE),
            0,
            Optional.of(plan.orElseThrow().scopeOf(rebuild)),
            Optional.empty(),
            plan.orElseThrow().acceptance()));
    return rebuild.after(compared.get(), gaps.isEmpty());
  }

  /** The log dirs of a backup have the coordinators' logs too. */
  private Result<ComparisonReport> compare(Rebuild rebuild, Map<Integer, Path> copies) {
    ComparisonRequest.Builder request = ComparisonRequest.builder().partition(rebuild.partition());
    boolean isBackup = copies.equals(rebuild.backup());
    copies.values().forEach(each -> request.broker(isBackup ? each.getParent() : each));
    LossOptions losses = ScratchFile.forLosses(false).postponing(LossOptions.Work.ANSWERS);
    return Comparison.result(
        keysFile.view(), request.build().withItemized(false).withLosses(losses), Progress.NONE);
  }

  /** Other copies may have taken the place of those that the plan was made from. */
  private boolean isOf(Rebuild rebuild, Assessment compared) {
    return (compared.topicId() == null || compared.topicId().equals(topicIds.get(compared.topic())))
        && rebuild.showsChange(
            compared.replicas().stream()
                .map(each -> each.broker().nodeId())
                .collect(Collectors.toSet()));
  }
}
