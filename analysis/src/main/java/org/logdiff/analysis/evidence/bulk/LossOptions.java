package org.logdiff.analysis.evidence.bulk;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * How a comparison treats a loss of many keys. No verdict, plan or count depends on these options.
 *
 * @param scratch returns the space for the keys of one partition
 * @param storesFindings whether each listed key gets its whole finding. Otherwise only a few
 *     examples of each loss do, which is much faster
 * @param choices each chooses findings by their fingerprints, as {@code --known} does. A chosen
 *     finding is never the example of one that is not chosen, nor the reverse
 * @param fewKeys up to so many suspicious keys, each key of a partition is an example. The same
 *     holds for lost markers
 * @param isFirstRead whether a partition with a fault will be read and compared again. Only its
 *     findings are needed then
 * @param checksEachKey whether each key of a lost tombstone is diagnosed by itself, as it must be
 *     before a script deletes it
 * @param postponed the work that is left to a later comparison, if an output needs it at all
 */
public record LossOptions(
    Supplier<Scratch> scratch,
    boolean storesFindings,
    List<Choice> choices,
    int fewKeys,
    boolean isFirstRead,
    boolean checksEachKey,
    Set<Work> postponed) {
  /** To compare so many bytes of logs takes about as long as to make and store one finding. */
  private static final long LOG_BYTES_PER_FINDING = 64 << 10;

  /** Work that most outputs do not show. */
  public enum Work {
    /** The findings of the keys that are no examples. */
    FINDINGS,

    /** The result of each answer about the past, where the plan asks about keys instead. */
    ANSWERS,
    /** The digest of the keys of each lost marker, which takes a SHA-256 of each key. */
    KEY_DIGESTS
  }

  /** The library's: each listed key has its finding, in direct memory. */
  public static final LossOptions DEFAULT =
      new LossOptions(MemoryScratch::new, true, List.of(), 32, false, false, Set.of());

  /**
   * @param redaction returns the fingerprint that a redacted report shows
   */
  public record Choice(Set<String> fingerprints, UnaryOperator<String> redaction) {
    public boolean has(String fingerprint) {
      return fingerprints.contains(fingerprint)
          || fingerprints.contains(redaction.apply(fingerprint));
    }
  }

  /** Up to so many transactions of unproven outcome, the keys are asked about each. */
  public long fewTransactions() {
    return 8 * (fewKeys + 1L);
  }

  public LossOptions in(Supplier<Scratch> space) {
    return new LossOptions(
        space, storesFindings, choices, fewKeys, isFirstRead, checksEachKey, postponed);
  }

  public LossOptions storingFindings(boolean stores) {
    return new LossOptions(
        scratch, stores, choices, fewKeys, isFirstRead, checksEachKey, postponed);
  }

  public LossOptions checkingEachKey(boolean checks) {
    return new LossOptions(
        scratch, storesFindings, choices, fewKeys, isFirstRead, checks, postponed);
  }

  public LossOptions postponing(Work work) {
    Set<Work> all = EnumSet.of(work);
    all.addAll(postponed);
    return new LossOptions(
        scratch, storesFindings, choices, fewKeys, isFirstRead, checksEachKey, all);
  }

  /**
   * Whether the findings of a partition's keys are stored now. They are postponed only if they are
   * not made anyway, and take longer than a second comparison of the partition.
   */
  public boolean storesFindingsOf(long keys, long logBytes) {
    return storesFindings
        && (checksEachKey
            || !postponed.contains(Work.FINDINGS)
            || keys * LOG_BYTES_PER_FINDING <= logBytes);
  }

  /**
   * Whether a partition's {@link Work#ANSWERS} are left out. The first of two stages leaves them
   * only to a second stage that compares the partition anyway.
   */
  public boolean postponesAnswers(BooleanSupplier lacksFindings) {
    return postponed.contains(Work.ANSWERS)
        && (!postponed.contains(Work.FINDINGS) || lacksFindings.getAsBoolean());
  }

  public LossOptions postponingNothing() {
    return new LossOptions(
        scratch, storesFindings, choices, fewKeys, isFirstRead, checksEachKey, Set.of());
  }

  public LossOptions forFirstRead() {
    return new LossOptions(scratch, false, choices, fewKeys, true, checksEachKey, postponed);
  }

  /** With one more {@link Choice}. */
  public LossOptions settingApart(Set<String> fingerprints, UnaryOperator<String> redaction) {
    if (fingerprints.isEmpty()
        || choices.stream().anyMatch(each -> each.fingerprints.equals(fingerprints))) {
      return this;
    }

    return new LossOptions(
        scratch,
        storesFindings,
        Stream.concat(choices.stream(), Stream.of(new Choice(fingerprints, redaction))).toList(),
        fewKeys,
        isFirstRead,
        checksEachKey,
        postponed);
  }
}
