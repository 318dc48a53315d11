/**
 * Finds out why replicas differ. Begin with {@code cause.KnownCauses}, which lists what can happen
 * to a key. This package has the search through that list, the evidence that several causes share,
 * and the outcomes of transactions. See docs/internals/semantics.md, section 5.
 */
package org.logdiff.analysis.diagnosis.compare.diagnosis;
