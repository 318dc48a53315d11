/**
 * The records that programs read: reports, findings and their parts. They belong to the layer
 * {@code diagnosis}, except for a few that {@code evidence} fills in too, such as {@code Exhibit}
 * and {@code NotExamined}.
 *
 * <p>A {@code ComparisonReport} has a {@code PartitionReport} for each partition, and that has a
 * {@code Verdict}, findings and notes. A {@code Finding} is one fault. It has the steps of its
 * proof, each with a {@code Confidence} that says how the step is known, and the places in the
 * files that show it. A {@code NotExamined} note says what could not be examined. {@code
 * Finding.certainty} says whether a finding is proven, probable or undecided. A report holds no
 * steps of the plan.
 *
 * <ul>
 *   <li>The id of a {@code FindingKind} never changes, and each kind has one severity.
 *   <li>A finding's fingerprint does not depend on the order or the location of the directories.
 *   <li>A finding's causes are about the brokers. If the copy may be at fault instead, the finding
 *       has a {@code CopyDoubt}, which {@code readings()} lists before those causes.
 *   <li>A partition is consistent only if no finding and no note leaves that open ({@code
 *       VerdictRule}).
 *   <li>Records name a broker by its {@code BrokerId}. The renderers decide how it is printed, and
 *       how much of a key is shown.
 * </ul>
 *
 * <p>In samples/captured/lost-tombstone, foo-0 is inconsistent. Its finding has the kind {@code
 * lost-tombstone}, names broker 2, and lists the offsets at which the tombstone can have been.
 */
package org.logdiff.analysis.report;
