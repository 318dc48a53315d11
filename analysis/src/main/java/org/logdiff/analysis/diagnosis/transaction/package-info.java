/**
 * Models transactions. Transactional data opens one, and only a COMMIT or ABORT marker ends it.
 * Neither the empty control batch that compaction leaves of a marker nor a rising log start offset
 * does.
 *
 * <p>There are two views, and a lost marker is a difference between them. {@code ReplicaView} and
 * {@code StableOffset} say what one replica serves, by its own log and indexes. {@code
 * TransactionLedger} joins the batches of all replicas, and says which outcomes are proven. {@code
 * MarkerJudge} finds the markers that a replica lacks, by the rows of {@code MarkerCase}.
 *
 * <p>{@code ProducerReplay} is the one replay of a broker's producer state, and its callers choose
 * the snapshot and the batches. The ledger cannot use it, because there a transaction can be open
 * on one replica and ended on another. The passes of {@code txns} keep statistics of transactions
 * instead of the producers' state, and so do not use it either.
 *
 * <p>In samples/captured/lost-abort-marker-tv2-killed, broker 2 has data of producer epoch 0 at
 * offsets 2 to 4, and the next marker is a COMMIT of epoch 2. So broker 2 serves that data as
 * committed. In the ledger, a COMMIT ends only data of its own epoch or the one before, so the
 * data's own marker is missing.
 */
package org.logdiff.analysis.diagnosis.transaction;
