/**
 * Says what a replica's losses mean to the programs that load a topic as their state: Kafka's
 * coordinators, Kafka Streams, Kafka Connect and a Schema Registry. {@code Impacts} adds that to a
 * partition that has findings. For example, {@code CoordinatorImpacts} loads each replica of {@code
 * __consumer_offsets} as its broker would, and reports the groups that differ.
 */
package org.logdiff.analysis.diagnosis.compare.impact;
