/**
 * Drills on real brokers. A {@link org.logdiff.brokers.drill.Drill} copies a prepared cluster with
 * known records, lets mishaps happen, has an operator carry out what logdiff prints, and then
 * consumes every topic. Nothing here depends on logdiff's own classes.
 */
package org.logdiff.brokers.drill;
