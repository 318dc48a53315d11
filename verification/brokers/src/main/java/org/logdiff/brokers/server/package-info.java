/** Starts and stops the Kafka nodes and ZooKeeper servers of all captures, drills and trials. */
package org.logdiff.brokers.server;
