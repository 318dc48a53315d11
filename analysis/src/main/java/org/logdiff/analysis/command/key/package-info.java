/**
 * The command {@code key}: says what consumers get for a key, and why a deleted key is still there
 * or is back. docs/reference/key.md has the table of causes.
 *
 * <p>{@code KeyInquiry} follows the keys that the search in {@code cli} has found. {@code
 * ReplicaScan} reads their records on each replica, and {@code DeletionJudge} chooses a {@code
 * KeyCause} for each {@code KeyAnswer}.
 *
 * <p>For Kafka, a key is the same bytes in the same partition ({@code StoredKey}). For an
 * application, it is what those bytes mean ({@code KeyForm}). A tombstone deletes only the former,
 * so the inquiry searches all given partitions of the topic, and the other serializations of the
 * key. Whether a replica has missed a record is decided by the comparison, and not here.
 *
 * <p>In samples/captured/lost-tombstone, the key user-17 has the cause {@code replicas-differ}. Had
 * all replicas kept the value because the tombstone went to another partition, the cause would be
 * {@code tombstone-in-other-partition}.
 */
package org.logdiff.analysis.command.key;
