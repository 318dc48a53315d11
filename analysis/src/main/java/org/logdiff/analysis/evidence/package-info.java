/**
 * The first layer: what the files hold. It turns the directories that a user gives into replicas,
 * settings and the cluster's history. It makes no finding, and uses no other layer.
 *
 * <ul>
 *   <li>{@code replica} finds, opens and reads the replicas of a partition.
 *   <li>{@code witness} reads the metadata log and the coordinators' topics.
 *   <li>{@code config} works out a topic's settings, and {@code brokerlog} recognises lines in the
 *       brokers' text logs.
 *   <li>{@code fetched} has what a running cluster reported, and {@code bulk} keeps long lists off
 *       the heap.
 *   <li>{@code words} writes counts, sizes, durations, times and shell words for all layers.
 * </ul>
 *
 * <p>The files may be damaged, incomplete, or copied while a broker wrote them. So this layer keeps
 * "the broker has none" apart from "we did not get it" ({@code Availability}), and only the former
 * may count as proof. Damaged content is returned as a value. A read that fails is recorded in the
 * run's view, and reaches the report even if the reader goes on without the file ({@code
 * UnreadFiles}).
 *
 * <p>In samples/captured/lost-tombstone, this layer shows that only broker 2 has a record at offset
 * 1, that no replica has one at offset 3, and that broker 2 was out of the ISR for longer than
 * {@code delete.retention.ms}. What follows from that is left to {@code diagnosis}.
 */
package org.logdiff.analysis.evidence;
