package org.logdiff.analysis.diagnosis.assess;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.analysis.evidence.replica.key.KeyHash;
import org.logdiff.analysis.evidence.replica.key.KeyIndex;
import org.logdiff.analysis.evidence.replica.key.PagePool;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.KeyEvidence;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.format.Bytes;

/** Operations on lists of keys that may be too long for the heap. */
public final class KeyLists {
  private static final int MOST_ON_HEAP = 10_000;

  private KeyLists() {}

  /** The elements of a list whose keys are not among some others. */
  public static <T> List<T> without(List<T> list, Function<T, Bytes> keyOf, List<Bytes> others) {
    return list.isEmpty() || others.isEmpty() ? list : filter(list, keyOf, others, false);
  }

  /** The elements of a list whose keys are among some others. */
  public static <T> List<T> within(List<T> list, Function<T, Bytes> keyOf, List<Bytes> others) {
    return filter(list, keyOf, others, true);
  }

  private static <T> List<T> filter(
      List<T> list, Function<T, Bytes> keyOf, List<Bytes> others, boolean isAmong) {
    if (others.size() <= MOST_ON_HEAP) {
      Set<Bytes> set = new HashSet<>(others);
      return LazyList.filter(list, each -> set.contains(keyOf.apply(each)) == isAmong);
    }
    try (KeyIndex index = new KeyIndex(PagePool.unlimited(), others.size())) {
      others.forEach(key -> index.add(KeyHash.of(key)));
      return LazyList.filter(
          list, each -> (index.numberOf(KeyHash.of(keyOf.apply(each))) >= 0) == isAmong);
    }
  }

  /**
   * The keys on which consumers of the replicas disagree, and then any other that a finding names.
   */
  public static List<Bytes> affected(PartitionReport partition) {
    List<Bytes> differing =
        LazyList.map(partition.background().differingKeys().listed(), each -> each.key().bytes());
    List<Bytes> named =
        LazyList.concat(
            List.of(
                differing, without(FurtherKeys.keys(partition.findings()), key -> key, differing)));
    return LazyList.concat(
        List.of(named, without(ofMarkersLostOnAll(partition), key -> key, named)));
  }

  private static List<Bytes> ofMarkersLostOnAll(PartitionReport partition) {
    List<Bytes> written =
        LazyList.concat(
            partition.findings().stream()
                .flatMap(each -> Stream.ofNullable(each.detail().loss().keys()))
                .map(keys -> LazyList.map(keys.writtenKeys(), KeyEvidence::bytes))
                .toList());
    try (KeyIndex seen = new KeyIndex(PagePool.unlimited(), written.size())) {
      return LazyList.filter(written, key -> seen.add(KeyHash.of(key)));
    }
  }

  /** The findings that earlier ones lack, or that are the example of a finding which those lack. */
  public static List<Finding> withNews(List<Finding> findings, List<Finding> earlier) {
    if (earlier.isEmpty()) {
      return findings;
    }
    Map<String, Finding> byFingerprint = new HashMap<>();
    earlier.forEach(each -> byFingerprint.put(each.fingerprint(), each));
    List<Map.Entry<Finding, String>> all =
        FurtherKeys.each(
            findings.stream()
                .filter(each -> !hasSameKeys(each, byFingerprint.get(each.fingerprint())))
                .toList(),
            each -> Map.entry(each, each.fingerprint()),
            (example, member) -> Map.entry(example, member.fingerprint().get()));
    Set<String> examples =
        without(
                all,
                each -> Bytes.ofUtf8(each.getValue()),
                LazyList.map(FurtherKeys.fingerprints(earlier), Bytes::ofUtf8))
            .stream()
            .map(each -> each.getKey().fingerprint())
            .collect(Collectors.toSet());
    return findings.stream().filter(each -> examples.contains(each.fingerprint())).toList();
  }

  /**
   * The fingerprint of a further key differs from that of its example only by the key and the
   * value's offset, and to compare those is far cheaper than to compute the fingerprints.
   *
   * @param earlier with the same fingerprint; null if there is none
   */
  private static boolean hasSameKeys(Finding finding, Finding earlier) {
    return earlier != null
        && finding.key() != null
        && finding.detail().further().equals(earlier.detail().further());
  }
}
