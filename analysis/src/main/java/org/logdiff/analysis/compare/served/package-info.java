/** Compares what the replicas serve to consumers, from their contents alone. */
package org.logdiff.analysis.compare.served;
