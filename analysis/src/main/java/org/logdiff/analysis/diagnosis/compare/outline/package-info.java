/** What replicas hold by offset, for drawing: numbers for a limited number of stretches. */
package org.logdiff.analysis.diagnosis.compare.outline;
