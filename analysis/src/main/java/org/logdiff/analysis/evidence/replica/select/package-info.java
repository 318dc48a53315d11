/** Which partitions somebody means. */
package org.logdiff.analysis.evidence.replica.select;
