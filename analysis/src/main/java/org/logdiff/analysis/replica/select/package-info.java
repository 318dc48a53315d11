/** Which partitions somebody means. */
package org.logdiff.analysis.replica.select;
