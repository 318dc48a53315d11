/** Longer runs of logdiff against real clusters, which check or measure more than a drill does. */
package org.logdiff.brokers.trial;
