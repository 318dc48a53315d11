/**
 * The only code that writes records to a cluster. It also sends the replica lists that Kafka's tool
 * refuses while a broker is down. No command of logdiff runs it: a script runs these classes with
 * the class path of Kafka's tools, so they may use only the JDK and what kafka-clients 3.2 has.
 */
package org.logdiff.cli.writer;
