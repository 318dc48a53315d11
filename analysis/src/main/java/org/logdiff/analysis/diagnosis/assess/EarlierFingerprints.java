package org.logdiff.analysis.diagnosis.assess;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import org.logdiff.analysis.report.Finding;

/**
 * Up to 0.9.0, the fingerprint of a finding about a key was made from that key. Stored reports,
 * lists and state files have such fingerprints, so they are still recognised. No report may show
 * them, because they let a reader test a guessed key.
 */
public final class EarlierFingerprints {
  private EarlierFingerprints() {}

  /** The present one if it has not changed. */
  public static String of(Finding finding) {
    return Objects.requireNonNullElse(finding.detail().earlierFingerprint(), finding.fingerprint());
  }

  /** In the order of {@link FurtherKeys#fingerprints}. */
  public static List<String> of(List<Finding> findings) {
    return FurtherKeys.each(
        findings, EarlierFingerprints::of, (example, member) -> member.earlierFingerprint().get());
  }

  public static String of(FindingGroup group) {
    return existFor(group) ? Fingerprint.ofGroup(of(group.findings())) : group.fingerprint();
  }

  public static boolean existFor(FindingGroup group) {
    return group.findings().stream().anyMatch(each -> each.detail().earlierFingerprint() != null);
  }

  /** Whether the group has one of these fingerprints, now or earlier. */
  public static boolean isAmong(FindingGroup group, Set<String> given) {
    return given.contains(group.fingerprint())
        || ((group.count() == 1 || given.stream().anyMatch(Fingerprint::mayBeOfGroup))
            && given.contains(of(group)));
  }

  /** Whether a finding and each that it stands for has one of them, now or earlier. */
  public static boolean isEachAmong(Finding example, Set<String> given) {
    return (given.contains(example.fingerprint()) || given.contains(of(example)))
        && FurtherKeys.of(example).stream()
            .allMatch(member ->
                given.contains(member.fingerprint().get())
                    || given.contains(member.earlierFingerprint().get()));
  }

  /** Gives the earlier and the present fingerprint of each finding and group that has both. */
  public static void forEach(List<Finding> findings, BiConsumer<String, String> action) {
    for (FindingGroup group : FindingGroup.of(findings)) {
      if (existFor(group)) {
        action.accept(of(group), group.fingerprint());
        for (Finding example : group.findings()) {
          action.accept(of(example), example.fingerprint());
          FurtherKeys.of(example)
              .forEach(
                  each -> action.accept(each.earlierFingerprint().get(), each.fingerprint().get()));
        }
      }
    }
  }
}
