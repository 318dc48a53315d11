/**
 * Compares the replicas of one partition. {@code PartitionComparison} leads it from the scan to the
 * findings. Each package uses only those before it in this list ({@code LayersTest}):
 *
 * <ol>
 *   <li>{@code outline} and {@code scan} read the replicas.
 *   <li>{@code logged}, {@code evidence}, {@code cluster} and {@code served} establish what the
 *       logs and the cluster's history show.
 *   <li>{@code diagnosis} finds the possible causes of each difference.
 *   <li>{@code finding} makes the findings.
 *   <li>This package runs those stages.
 *   <li>{@code coverage}, {@code reader}, {@code impact} and {@code risk} add to the findings.
 *   <li>{@code job} opens the files, and runs all of it.
 * </ol>
 *
 * <p>The comparison goes by what the records mean to a consumer, because the bytes of healthy
 * replicas differ. An outage can cost a million keys but has few causes, so the keys stay off the
 * heap, and those with the same evidence are diagnosed together. The result does not depend on the
 * number of threads.
 *
 * <p>In samples/captured/lost-tombstone, the scan sees that two replicas lack offset 1. The
 * evidence is that they have no later record of its key either. The diagnosis is a missed
 * tombstone, and the finding names broker 2.
 */
package org.logdiff.analysis.diagnosis.compare;
