/** Real clusters on the loopback interface, with their settings, their files and Kafka's tools. */
package org.logdiff.brokers.cluster;
