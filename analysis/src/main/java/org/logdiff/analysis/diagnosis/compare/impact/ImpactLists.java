package org.logdiff.analysis.diagnosis.compare.impact;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import org.logdiff.analysis.diagnosis.assess.CitedFindings;
import org.logdiff.analysis.evidence.bulk.Block;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.analysis.evidence.bulk.ListWriter;
import org.logdiff.analysis.evidence.bulk.Scratch;
import org.logdiff.analysis.report.Impact;
import org.logdiff.analysis.report.NamedText;

/**
 * Collects the impacts of one replica's losses in scratch space, since each lost key can have one.
 */
final class ImpactLists {
  private static final long NO_OFFSET = -1;

  private final Scratch scratch;
  private final ReplicaLoss loss;
  private final Map<Impact.Kind, List<List<Ranked>>> ofRounds = new EnumMap<>(Impact.Kind.class);
  private final Map<Impact.Kind, ListWriter<Ranked>> ofRound = new EnumMap<>(Impact.Kind.class);

  private record Ranked(long rank, Impact impact) {}

  ImpactLists(Scratch scratch, ReplicaLoss loss) {
    this.scratch = scratch;
    this.loss = loss;
  }

  /**
   * @param rank not lower than that of the round's last impact
   */
  void add(long rank, Impact impact) {
    ofRound.computeIfAbsent(impact.kind(), this::writer).add(new Ranked(rank, impact));
  }

  void endRound() {
    ofRound.forEach((kind, list) ->
        ofRounds.computeIfAbsent(kind, any -> new ArrayList<>()).add(list.toList()));
    ofRound.clear();
  }

  /** By kind and rank, so that the order does not depend on the number of rounds. */
  List<Impact> toList() {
    return LazyList.map(
        LazyList.concat(ofRounds.keySet().stream().map(this::merged).toList()), Ranked::impact);
  }

  private List<Ranked> merged(Impact.Kind kind) {
    if (ofRounds.get(kind).size() == 1) {
      return ofRounds.get(kind).get(0);
    }
    Queue<Map.Entry<Ranked, Iterator<Ranked>>> next =
        new PriorityQueue<>(Map.Entry.comparingByKey(Comparator.comparingLong(Ranked::rank)));
    ofRounds.get(kind).stream()
        .map(List::iterator)
        .forEach(rest -> next.add(Map.entry(rest.next(), rest)));
    ListWriter<Ranked> all = writer(kind);
    while (!next.isEmpty()) {
      all.add(next.element().getKey());
      Iterator<Ranked> rest = next.remove().getValue();
      if (rest.hasNext()) {
        next.add(Map.entry(rest.next(), rest));
      }
    }
    return all.toList();
  }

  private ListWriter<Ranked> writer(Impact.Kind kind) {
    Impact model = loss.impact(kind, NamedText.of());
    return new ListWriter<>(scratch, ImpactLists::write, in -> read(in, model));
  }

  private static void write(Ranked ranked, Block out) {
    Impact impact = ranked.impact;
    out.putLong(ranked.rank)
        .putList(impact.fingerprints(), out::putText)
        .putList(CitedFindings.listed(impact.fingerprints()), out::putText)
        .putText(impact.statement().template())
        .putList(
            impact.statement().names(),
            name -> out.putText(name.role().name()).putText(name.value()))
        .putLong(Objects.requireNonNullElse(impact.offset(), NO_OFFSET))
        .putLong(Objects.requireNonNullElse(impact.expectedOffset(), NO_OFFSET));
  }

  private static Ranked read(Block in, Impact model) {
    long rank = in.getLong();
    List<String> examples = in.getList(in::getText);
    List<String> listed = in.getList(in::getText);
    NamedText statement =
        new NamedText(
            readTemplate(in),
            in.getList(
                () -> new NamedText.Name(NamedText.Role.valueOf(in.getText()), in.getText())));
    return new Ranked(
        rank,
        new Impact(
            model.kind(),
            model.replica(),
            model.isLeader(),
            new CitedFindings(examples, () -> listed),
            statement,
            readOffset(in),
            readOffset(in),
            model.leadership()));
  }

  private static Long readOffset(Block in) {
    long offset = in.getLong();
    return offset == NO_OFFSET ? null : offset;
  }

  private static String readTemplate(Block in) {
    return in.getText();
  }
}
