/** Records the reads that the file system has failed, so that a report can list them. */
package org.logdiff.format.failure;
