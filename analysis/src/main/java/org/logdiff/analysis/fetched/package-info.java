/** What brokers reported while their replicas were fetched: see docs/running-cluster.md. */
package org.logdiff.analysis.fetched;
