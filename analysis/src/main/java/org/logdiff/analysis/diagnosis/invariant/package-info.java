/**
 * Checks whether Kafka's files agree with each other. The table {@code assess.Invariant} lists what
 * holds between the files of a healthy cluster, and this package has the rules that test it.
 * docs/reference/invariants.md describes them for users.
 *
 * <p>{@code LogWitnesses} checks one log against the files beside it, and {@code ClusterWitnesses}
 * and {@code LinkedFiles} check the directories of several nodes. {@code LogBounds} decides which
 * files prove that a log has lost its beginning or its end. {@code StoppedBrokers} applies the
 * rules for the commands that simulate no start. It takes only brokers that have shut down cleanly,
 * because the files of a running broker are from different moments.
 *
 * <p>A violation is a {@code Contradiction}, which names the two files that disagree and guesses no
 * cause. For example, a log may have a leader epoch that the metadata log lacks. Either the
 * metadata log has lost that election or it was copied too early, and the two files do not show
 * which.
 */
package org.logdiff.analysis.diagnosis.invariant;
