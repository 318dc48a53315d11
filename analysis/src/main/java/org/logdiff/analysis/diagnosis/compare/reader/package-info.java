/** Which groups have read what a replica serves wrongly, by their committed offsets. */
package org.logdiff.analysis.diagnosis.compare.reader;
