/**
 * What brokers reported while their replicas were fetched: see docs/reference/running-cluster.md.
 */
package org.logdiff.analysis.evidence.fetched;
