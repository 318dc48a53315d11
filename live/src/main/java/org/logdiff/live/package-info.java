/**
 * Fetches the replicas of a running cluster into directories that the offline commands read. {@code
 * ClusterFetch} writes them, {@code ClusterStream} keeps only one part of the cluster on the disk
 * at a time, and {@code StreamedComparison} compares each part, with {@code Confirmation} to fetch
 * partitions with findings again. {@code ScratchPlan} decides which of the coordinators' topics are
 * postponed, {@code ClusterObserver} reads the ISRs and the open transactions without any record,
 * and {@code ProducerSearch} finds where a producer has a transaction open.
 */
package org.logdiff.live;
