/**
 * Takes keys, tombstones and rebuilds to the {@code Gate}, and shows its change as text and files.
 */
package org.logdiff.repair.gate;
