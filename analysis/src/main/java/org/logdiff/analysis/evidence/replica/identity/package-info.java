/** The ids by which other evidence is recognised as belonging to the given replicas. */
package org.logdiff.analysis.evidence.replica.identity;
