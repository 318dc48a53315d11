/**
 * The transactions of one replica, as {@code txns} and the library list them. These types belong to
 * the layer {@code diagnosis}.
 *
 * <p>{@code TransactionWalk} reads the log in offset order. A {@code ListedTransaction} is all data
 * of a producer up to that producer's next COMMIT or ABORT marker, with what consumers get of it. A
 * {@code Standstill} says why the last stable offset is below the log end. A {@code
 * WholeTransaction} joins the parts that one transaction has in several partitions.
 *
 * <p>An outcome here is the one that this replica serves. If the replica has missed a marker, the
 * true outcome can be another, and only other evidence shows that. A {@code Remark} points out
 * where the log itself looks suspicious.
 *
 * <p>For example, broker 2 of samples/captured/lost-abort-marker-tv2-killed has missed the ABORT at
 * offset 5. So its listing has one committed transaction at offsets 2 to 6, with a remark that the
 * producer epoch rises at offset 6 without a marker.
 */
package org.logdiff.analysis.transaction.listing;
