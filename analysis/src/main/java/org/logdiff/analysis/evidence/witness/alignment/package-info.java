/** Decides to which of its coordinator's transactions a producer's data belongs. */
package org.logdiff.analysis.evidence.witness.alignment;
