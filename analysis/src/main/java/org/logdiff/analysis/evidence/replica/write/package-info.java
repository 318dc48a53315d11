/** Writes what a partition directory holds, as bytes for somebody who may write files. */
package org.logdiff.analysis.evidence.replica.write;
