/** Fetches the replicas of a running cluster into directories that the offline commands read. */
package org.logdiff.live;
