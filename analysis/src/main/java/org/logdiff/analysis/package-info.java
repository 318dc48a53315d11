/**
 * The entry points of the library, such as {@code Comparison}, with their requests. The work is
 * done in four layers, each of which uses only those before it in this list ({@code LayersTest}):
 *
 * <ol>
 *   <li>{@code evidence} reads what the files hold.
 *   <li>{@code diagnosis} decides what is wrong, and why.
 *   <li>{@code advice} decides what may be done about it.
 *   <li>{@code command} puts those together, for one command at a time.
 * </ol>
 *
 * <p>The types that docs/reference/library.md shows keep their packages, because programs import
 * them. They are here, and in {@code report}, {@code check}, {@code inspect} and {@code
 * transaction.listing}. Each still belongs to a layer; the entry points here belong to {@code
 * command}.
 *
 * <p>This module has no access of its own to files, the network or the console ({@code
 * NoDoorTest}). It reads through an {@code EvidenceView}, and writes to sinks that the caller
 * supplies. The entry points list bad input in the report's failures, and throw no exception for
 * it.
 *
 * <p>For example, {@code Comparison.run} on the three log dirs of samples/captured/lost-tombstone
 * returns a report with a finding against broker 2. {@code Comparison.result} adds the plan that
 * repairs it.
 */
package org.logdiff.analysis;
