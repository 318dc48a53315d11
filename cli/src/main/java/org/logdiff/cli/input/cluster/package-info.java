/** Gives commands the replicas of a running cluster as directories. */
package org.logdiff.cli.input.cluster;
