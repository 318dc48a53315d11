/** Reads the records of the disputed keys, which a repair saves before it changes a replica. */
package org.logdiff.analysis.repair;
