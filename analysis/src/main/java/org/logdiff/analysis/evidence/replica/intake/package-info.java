/**
 * Finds the log dirs and partition directories in whatever was given, also under changed names.
 * {@code Intake} accounts for every path as used or not used, and {@code SameNode} decides which
 * log dirs belong to one broker.
 */
package org.logdiff.analysis.evidence.replica.intake;
