/**
 * The state file, in which runs on one cluster remember what they saw
 * (docs/reference/monitoring.md). {@code StateSchedule} decides in which order a run takes the
 * partitions, and {@code OutageForecast} gives the warning of {@code risk --metadata-only}. {@code
 * StoredMarkers} keeps the type of a lost marker that the cluster has forgotten, and {@code
 * ErrorHistory} the time at which each error was first found.
 */
package org.logdiff.live.state;
