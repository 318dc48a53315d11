package org.logdiff.analysis.diagnosis.assess;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.Severity;
import org.logdiff.format.Bytes;

/**
 * The findings that one finding is the example of. They have its kind, its replica and its causes,
 * and are about other keys, or about the markers of other transactions (see {@link EachMarker}).
 * They are kept in scratch space, and the lists of this class read them from there.
 */
public final class FurtherKeys {
  public static final FurtherKeys NONE = new FurtherKeys(List.of());

  private final List<Member> members;
  private final boolean isEachChecked;
  private final Map<List<?>, String> groupFingerprints = new ConcurrentHashMap<>();

  /**
   * One such finding.
   *
   * @param key null for a marker
   * @param valueOffset of the value that is wrongly there or wrongly gone, or of a transaction's
   *     first record
   * @param earlierFingerprint see {@link EarlierFingerprints}
   * @param stored null unless the whole finding was stored, as that of a marker always is
   */
  public record Member(
      Bytes key,
      long valueOffset,
      Supplier<String> fingerprint,
      Supplier<String> earlierFingerprint,
      Stored stored) {
    /** One whose fingerprint has never been another. */
    public Member(Bytes key, long valueOffset, Supplier<String> fingerprint, Stored stored) {
      this(key, valueOffset, fingerprint, fingerprint, stored);
    }
  }

  /**
   * @param offset as {@link Finding#offset}, by which findings are sorted
   */
  public record Stored(Long offset, Supplier<Finding> finding) {}

  public FurtherKeys(List<Member> members) {
    this(members, false);
  }

  /**
   * @param isEachChecked whether each key was diagnosed by itself
   */
  public FurtherKeys(List<Member> members, boolean isEachChecked) {
    this.members = LazyList.copyOf(members);
    this.isEachChecked = isEachChecked;
  }

  /** Whether a finding stands for no key that has only the diagnosis of its neighbours. */
  public static boolean isEachChecked(Finding example) {
    return of(example).isEmpty() || example.detail().further().isEachChecked;
  }

  /** By their values' offsets. */
  public static List<Member> of(Finding example) {
    return example.detail().further().members;
  }

  /** Whether some findings stand for further keys, of which none has a stored finding. */
  public static boolean lackFindings(List<Finding> findings) {
    List<Finding> examples =
        findings.stream().filter(each -> each.key() != null && !of(each).isEmpty()).toList();
    return !examples.isEmpty()
        && examples.stream()
            .flatMap(each -> of(each).stream())
            .allMatch(member -> member.stored == null);
  }

  /** How many findings one stands for, itself included. */
  public static int count(Finding finding) {
    return 1 + of(finding).size();
  }

  public static long count(Collection<Finding> findings) {
    return findings.stream().mapToLong(FurtherKeys::count).sum();
  }

  public static long count(Collection<Finding> findings, Severity severity) {
    return findings.stream()
        .filter(each -> each.severity() == severity)
        .mapToLong(FurtherKeys::count)
        .sum();
  }

  /** Of some findings and of all that they stand for. */
  public static List<String> fingerprints(List<Finding> findings) {
    return each(findings, Finding::fingerprint, (example, member) -> member.fingerprint.get());
  }

  /** Of some findings and of all that they stand for, once each. */
  public static List<Bytes> keys(List<Finding> findings) {
    // The findings of one key on several replicas are examples of the same further keys.
    Set<Bytes> seen = new HashSet<>();
    return each(
        findings.stream()
            .filter(finding -> finding.key() != null && seen.add(finding.key().bytes()))
            .toList(),
        finding -> finding.key().bytes(),
        (example, member) -> member.key);
  }

  /** Something of each of some findings, and then of all that they stand for. */
  public static <T> List<T> each(
      List<Finding> findings,
      Function<Finding, T> ofFinding,
      BiFunction<Finding, Member, T> ofMember) {
    List<List<T>> parts = new ArrayList<>(List.of(LazyList.map(findings, ofFinding)));
    for (Finding example : findings) {
      if (!of(example).isEmpty()) {
        parts.add(LazyList.map(of(example), member -> ofMember.apply(example, member)));
      }
    }
    return LazyList.concat(parts);
  }

  /**
   * The fingerprints that mute the known findings of a partition; a whole loss of keys needs only
   * one.
   */
  public static List<String> muting(List<Finding> known, List<Finding> others) {
    Set<String> causes = others.stream().map(FindingGroup::cause).collect(Collectors.toSet());
    return LazyList.concat(
        FindingGroup.of(known).stream()
            .map(group ->
                group.count() == group.findings().size()
                        || group.first().key() == null
                        || causes.contains(FindingGroup.cause(group.first()))
                    ? fingerprints(group.findings())
                    : List.of(group.fingerprint()))
            .toList());
  }

  /** Those fingerprints of some findings that other findings have too, or stand for. */
  public static Set<String> alsoIn(List<Finding> findings, List<Finding> others) {
    Set<String> shared =
        others.stream().map(Finding::fingerprint).collect(Collectors.toCollection(HashSet::new));
    Set<Bytes> sought =
        findings.stream()
            .filter(each -> !shared.contains(each.fingerprint()))
            .map(each -> each.key() == null ? null : each.key().bytes())
            .collect(Collectors.toCollection(HashSet::new));
    Set<FindingKind> kinds = findings.stream().map(Finding::kind).collect(Collectors.toSet());
    others.stream()
        .filter(each -> !sought.isEmpty() && kinds.contains(each.kind()))
        .flatMap(each -> of(each).stream())
        .filter(member -> sought.contains(member.key))
        .forEach(member -> shared.add(member.fingerprint.get()));
    shared.retainAll(findings.stream().map(Finding::fingerprint).collect(Collectors.toSet()));
    return shared;
  }

  /** Changes a finding and all that it stands for, in a way that keeps their fingerprints. */
  public static Finding changeAll(Finding example, UnaryOperator<Finding> change) {
    Finding changed = change.apply(example);
    return of(example).isEmpty()
        ? changed
        : changed.withDetail(
            changed.detail().with(example.detail().further().map(same -> same, change)));
  }

  /** The same findings after a change that their example has had, such as redaction. */
  public FurtherKeys map(UnaryOperator<String> ofFingerprint, UnaryOperator<Finding> ofFinding) {
    return members.isEmpty()
        ? this
        : new FurtherKeys(
            LazyList.map(
                members,
                member ->
                    new Member(
                        member.key,
                        member.valueOffset,
                        () -> ofFingerprint.apply(member.fingerprint.get()),
                        () -> ofFingerprint.apply(member.earlierFingerprint.get()),
                        member.stored == null
                            ? null
                            : new Stored(
                                member.stored.offset,
                                () -> ofFinding.apply(member.stored.finding.get())))),
            isEachChecked);
  }

  /** The fingerprint of some findings and of all that they stand for. It is computed once. */
  public static String groupFingerprint(List<Finding> findings) {
    return findings.stream()
        .filter(each -> !of(each).isEmpty())
        .findFirst()
        .map(example ->
            example
                .detail()
                .further()
                .groupFingerprints
                .computeIfAbsent(
                    List.of(count(findings), findings.stream().map(Finding::fingerprint).toList()),
                    any -> Fingerprint.ofGroup(fingerprints(findings))))
        .orElseGet(() -> Fingerprint.ofGroup(fingerprints(findings)));
  }

  @Override
  public boolean equals(Object other) {
    return this == other
        || (other instanceof FurtherKeys that
            && members.size() == that.members.size()
            && IntStream.range(0, members.size())
                .allMatch(i -> isSameValue(members.get(i), that.members.get(i))));
  }

  private static boolean isSameValue(Member one, Member other) {
    return one.valueOffset == other.valueOffset && Objects.equals(one.key, other.key);
  }

  @Override
  public int hashCode() {
    return members.size();
  }

  @Override
  public String toString() {
    return members.size() + " further keys";
  }
}
