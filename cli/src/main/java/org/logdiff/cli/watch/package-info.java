/**
 * The command {@code watch}, which schedules observations and comparisons, serves their results,
 * and judges nothing itself. {@code FollowUps} picks the partitions that do not wait for the
 * scheduled comparison. The page and the metrics are made from one {@code WatchStatus}; {@code
 * Concerns} has the page's words, and {@code PageCommands} its commands.
 */
package org.logdiff.cli.watch;
