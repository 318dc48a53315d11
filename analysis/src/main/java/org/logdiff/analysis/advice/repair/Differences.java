package org.logdiff.analysis.advice.repair;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.LongPredicate;
import java.util.function.ObjLongConsumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.Disputes;
import org.logdiff.analysis.diagnosis.assess.FindingCertainty;
import org.logdiff.analysis.evidence.replica.key.KeyHash;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.Severity;

/**
 * How the replicas of one partition differ, without any diagnosis. A plan's diagnosis holds only
 * for the differences that its comparison saw, so its script carries these. A backup shows less of
 * the past than the plan's evidence, and may get another diagnosis, but it has the same
 * differences. Brokers are node ids.
 *
 * <pre>
 * compared 1,2,3
 * finding 2 lost-tombstone
 * lacking 1,3 5-9 14     these brokers do not serve the values that another has at these offsets
 * </pre>
 */
public final class Differences {
  private static final int LINE_CHARACTERS = 80;

  private final Set<Integer> compared = new TreeSet<>();
  private final Map<Integer, Set<String>> findings = new TreeMap<>();

  /** By the brokers that lack the values, as in {@code 1,3}. */
  private final Map<String, OffsetRuns> lacking = new TreeMap<>();

  /** What a later comparison shows beyond these differences, about one broker. */
  public sealed interface News {
    /** The broker does not serve values that another broker serves. */
    record LackedValues(int broker, long count, long firstOffset) implements News {}

    record Fault(int broker, String kind) implements News {}

    /** The broker serves values that it lacked, as after it has copied another replica. */
    record GainedValues(int broker, long count, long firstOffset) implements News {}
  }

  public static Differences of(Assessment partition) {
    Differences seen = new Differences();
    List<Integer> ids = idsOf(partition);
    ids.stream().filter(Objects::nonNull).forEach(seen.compared::add);
    errors(partition, (broker, finding) -> seen.addFinding(broker, finding.kind().id()));
    Map<List<Integer>, LongStream.Builder> offsets = new HashMap<>();
    lackedValues(
        partition,
        true,
        (brokers, offset) ->
            offsets.computeIfAbsent(brokers, _ -> LongStream.builder()).add(offset));
    offsets.forEach((brokers, values) -> {
      OffsetRuns runs = seen.lackedBy(joined(brokers));
      values.build().sorted().distinct().forEach(offset -> runs.add(offset, offset));
    });
    return seen;
  }

  private void addFinding(int broker, String kind) {
    findings.computeIfAbsent(broker, _ -> new TreeSet<>()).add(kind);
  }

  private OffsetRuns lackedBy(String brokers) {
    return lacking.computeIfAbsent(brokers, _ -> new OffsetRuns());
  }

  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    if (!compared.isEmpty()) {
      lines.add("compared " + joined(compared));
    }
    findings.forEach(
        (broker, kinds) -> lines.add("finding " + broker + " " + String.join(" ", kinds)));
    lacking.forEach((brokers, runs) ->
        runs.lines(LINE_CHARACTERS).forEach(line -> lines.add("lacking " + brokers + " " + line)));
    return lines;
  }

  /**
   * Takes the next of the {@link #lines}.
   *
   * @throws IllegalArgumentException if it is not such a line
   */
  public void add(String line) {
    String[] words = line.strip().split(" ", -1);
    if (words.length < 2) {
      throw new IllegalArgumentException(line);
    }
    Stream<String> rest = Stream.of(words).skip(2);
    switch (words[0]) {
      case "compared" -> compared.addAll(ids(words[1]));
      case "finding" -> rest.forEach(kind -> addFinding(Integer.parseInt(words[1]), kind));
      case "lacking" -> rest.forEach(lackedBy(joined(ids(words[1])))::add);
      default -> throw new IllegalArgumentException(line);
    }
  }

  /** This shows in one replica alone, and so also if all replicas have become equally wrong. */
  public Optional<News> gainedValues(Copies copies, String partition, int broker)
      throws IOException {
    if (lacking.keySet().stream().noneMatch(brokers -> ids(brokers).contains(broker))) {
      return Optional.empty();
    }
    LongPredicate wasLacked = lackedBy(broker);
    Map<KeyHash, Long> served = new HashMap<>();
    copies.read(
        partition,
        broker,
        (found, isCommitted) -> {
          if (isCommitted && wasLacked.test(found.record().offset())) {
            served.put(KeyHash.of(found.record().key().orElseThrow()), found.record().offset());
          } else if (isCommitted && !served.isEmpty()) {
            served.remove(KeyHash.of(found.record().key().orElseThrow()));
          }
        });
    return served.values().stream()
        .min(Long::compare)
        .map(offset -> new News.GainedValues(broker, served.size(), offset));
  }

  /** The offsets of the values that a broker did not serve. */
  private LongPredicate lackedBy(int broker) {
    OffsetRuns[] own =
        lacking.entrySet().stream()
            .filter(each -> ids(each.getKey()).contains(broker))
            .map(Map.Entry::getValue)
            .toArray(OffsetRuns[]::new);
    return offset -> {
      for (OffsetRuns runs : own) {
        if (runs.contains(offset)) {
          return true;
        }
      }
      return false;
    };
  }

  /**
   * @param rebuilt the brokers whose replicas are replaced, whatever faults their files have
   */
  List<News> newsIn(Assessment later, Set<Integer> rebuilt) {
    Set<News> news = new LinkedHashSet<>(newlyLackedValues(later));
    errors(
        later,
        (broker, finding) -> {
          if (!rebuilt.contains(broker) && isNew(broker, finding)) {
            news.add(new News.Fault(broker, finding.kind().id()));
          }
        });
    return List.copyOf(news);
  }

  /** With less evidence, a comparison can suspect another replica for the same difference. */
  private boolean isNew(int broker, Finding finding) {
    String kind = finding.kind().id();
    return FindingCertainty.of(finding) == FindingCertainty.PROVEN
        ? !findings.getOrDefault(broker, Set.of()).contains(kind)
        : finding.key() == null
            && findings.values().stream().noneMatch(kinds -> kinds.contains(kind));
  }

  /** A replica that was not compared may lack what the compared ones lack. */
  private List<News> newlyLackedValues(Assessment later) {
    Map<Integer, LongPredicate> seen = new HashMap<>();
    Map<Integer, LongSummaryStatistics> unseen = new TreeMap<>();
    lackedValues(
        later,
        false,
        (brokers, offset) -> {
          for (int broker : brokers) {
            if ((compared.isEmpty() || compared.contains(broker))
                && !seen.computeIfAbsent(broker, this::lackedBy).test(offset)) {
              unseen.computeIfAbsent(broker, _ -> new LongSummaryStatistics()).accept(offset);
            }
          }
        });
    return unseen.entrySet().stream()
        .<News>map(each ->
            new News.LackedValues(
                each.getKey(), each.getValue().getCount(), each.getValue().getMin()))
        .toList();
  }

  private static void errors(Assessment partition, BiConsumer<Integer, Finding> into) {
    for (Finding finding : partition.findings()) {
      if (finding.severity() == Severity.ERROR) {
        partition
            .replica(finding.replica())
            .map(replica -> replica.broker().nodeId())
            .ifPresent(broker -> into.accept(broker, finding));
      }
    }
  }

  /**
   * Hands on each value of a disputed key, with the brokers that do not serve it.
   *
   * @param foresees whether to add what the next marker can make of a transaction that is open on
   *     only some replicas: those then serve its records in place of the committed ones
   */
  private static void lackedValues(
      Assessment partition, boolean foresees, ObjLongConsumer<List<Integer>> into) {
    List<Integer> ids = idsOf(partition);
    for (Disputes.Key key : partition.disputes().keys()) {
      Set<Long> offsets = new HashSet<>();
      for (int r = 0; r < ids.size(); r++) {
        offsets.add(key.committed().get(r).valueOffset());
        offsets.add(foresees ? key.open().get(r).valueOffset() : -1);
      }
      offsets.remove(-1L);
      for (long offset : offsets) {
        List<Integer> brokers = new ArrayList<>();
        for (int r = 0; r < ids.size(); r++) {
          boolean mayBeReplaced = foresees && key.open().get(r).offset() > offset;
          if (ids.get(r) != null
              && (key.committed().get(r).valueOffset() != offset || mayBeReplaced)) {
            brokers.add(ids.get(r));
          }
        }
        if (!brokers.isEmpty()) {
          into.accept(brokers, offset);
        }
      }
    }
  }

  /** In the order of the replicas, with null where the evidence lacks the id. */
  private static List<Integer> idsOf(Assessment partition) {
    return partition.replicas().stream().map(each -> each.broker().nodeId()).toList();
  }

  private static String joined(Collection<Integer> brokers) {
    return brokers.stream().sorted().map(Object::toString).collect(Collectors.joining(","));
  }

  private static List<Integer> ids(String joined) {
    return Stream.of(joined.split(",", -1)).map(Integer::valueOf).toList();
  }
}
