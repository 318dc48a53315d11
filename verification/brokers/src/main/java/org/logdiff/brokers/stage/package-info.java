/**
 * Writes to a cluster and reads from it, and records the truth about each record. Scenarios and
 * trials are written with these classes.
 */
package org.logdiff.brokers.stage;
