/** Reads slim copies, which {@code collect} writes: see docs/reference/slim-copies.md. */
package org.logdiff.analysis.evidence.replica.slim;
