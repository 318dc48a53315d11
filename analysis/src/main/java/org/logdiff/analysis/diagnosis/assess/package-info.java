/**
 * Decides what the findings of a partition mean for its replicas. The commands describe a partition
 * as {@code PartitionFacts}, and {@code Assessment} gives each replica its {@code ReplicaState}s.
 * The repairs are planned from that assessment.
 *
 * <p>{@code KindTable} says what each kind of finding means, and {@code FindingDetail} has the
 * typed facts of each family of kinds, such as {@code MarkerFacts}. {@code FindingCertainty}
 * decides where a finding is only probable. {@code PartitionImage} has the leader, the ISR and the
 * lag of the followers. {@code Election} is the model of the controller, and {@code
 * ElectionForecast} says what the replicas truncate after the next election.
 *
 * <ul>
 *   <li>A replica is correct only if no finding, no possible cause and no gap in the examination
 *       speaks against it, and its log goes far enough to tell ({@code ReplicaStates}).
 *   <li>Findings that {@code --known} hides still count, and redaction changes only the names.
 *   <li>A plan copies a replica without asking only if it is in {@code Assessment.provenSources},
 *       which is stricter than being correct.
 *   <li>A finding gets a {@code CopyDoubt} if the way in which the files were copied can explain it
 *       ({@code CopyDoubts}).
 * </ul>
 *
 * <p>In samples/captured/lost-tombstone, broker 2 is wrong, and brokers 1 and 3 are correct. If
 * another possible cause cleared broker 2 and blamed broker 1, broker 2 would only be probably
 * wrong, and broker 1 would not be correct.
 */
package org.logdiff.analysis.diagnosis.assess;
