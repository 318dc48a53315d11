/** Compares what the replicas serve to consumers, from their contents alone. */
package org.logdiff.analysis.diagnosis.compare.served;
