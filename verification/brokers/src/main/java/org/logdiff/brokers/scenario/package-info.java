/**
 * The history behind each captured sample. {@link org.logdiff.brokers.scenario.Scenarios} lists
 * them.
 */
package org.logdiff.brokers.scenario;
