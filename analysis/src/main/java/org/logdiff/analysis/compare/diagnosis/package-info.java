/** The stories that explain the evidence: see docs/internals/semantics.md, section 5. */
package org.logdiff.analysis.compare.diagnosis;
