/** How much of the coordinators' logs the given copies are known to cover. */
package org.logdiff.analysis.evidence.witness.coverage;
