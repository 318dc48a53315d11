package org.logdiff.analysis.advice.plan;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.Disputes;
import org.logdiff.analysis.diagnosis.assess.KeyLists;
import org.logdiff.analysis.diagnosis.assess.KeyRepair;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.analysis.report.KeyEvidence;
import org.logdiff.analysis.report.NamedText;

/**
 * The groups and transactional ids whose entries a rebuild would take out of an internal topic. An
 * entry needs no question if it has expired and the current coordinator lacks it, because no client
 * can then notice the rebuild.
 */
public final class AskedEntries {
  private AskedEntries() {}

  /** Each name once. For a question about an application, these are its connectors or subjects. */
  public static Stream<NamedText> of(Action action) {
    if (action.type() == ClusterAction.ASK_ABOUT_APPLICATIONS) {
      return action.assessments().stream()
          .flatMap(each -> each.disputes().downstream().entries().stream())
          .distinct();
    }
    return action.type() != ClusterAction.ASK_ABOUT_ENTRIES
        ? Stream.empty()
        : action.assessments().stream()
            .flatMap(each -> in(each).stream())
            .map(AskedEntries::owner)
            .distinct();
  }

  /** The keys of the entries in a partition that has a {@link KeyRepair}. */
  public static List<KeyEvidence> in(Assessment partition) {
    KeyRepair repair = partition.keyRepair().orElseThrow();

    List<Disputes.Key> keys = partition.disputes().keys();
    List<Disputes.Key> unexpired = partition.disputes().unexpired();
    int leader =
        IntStream.range(0, partition.replicas().size())
            .filter(r -> partition.placement().isLeader(partition.replicas().get(r).broker()))
            .findAny()
            .orElse(-1);
    List<Disputes.Key> loaded = LazyList.filter(keys, key -> leader < 0 || key.hasValueOn(leader));
    List<Disputes.Key> asked =
        LazyList.concat(
            List.of(
                unexpired,
                KeyLists.without(
                    loaded, Disputes.Key::bytes, LazyList.map(unexpired, Disputes.Key::bytes))));
    List<Integer> rebuilt = repair.rebuilt().stream().map(partition.replicas()::indexOf).toList();
    return LazyList.map(
        LazyList.filter(asked, key -> rebuilt.stream().anyMatch(key::hasValueOn)),
        Disputes.Key::key);
  }

  private static NamedText owner(KeyEvidence key) {
    return Stream.ofNullable(key.decoded())
        .flatMap(text -> text.names().stream())
        .filter(name ->
            name.role() == NamedText.Role.GROUP || name.role() == NamedText.Role.TRANSACTIONAL_ID)
        .map(name ->
            NamedText.of(
                name.role() == NamedText.Role.GROUP ? "group " : "transactional id ", name))
        .findFirst()
        .orElse(NamedText.of("the entries of an unknown type in the saved file"));
  }
}
