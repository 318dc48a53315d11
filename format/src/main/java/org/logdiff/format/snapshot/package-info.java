/** Reads producer snapshots. */
package org.logdiff.format.snapshot;
