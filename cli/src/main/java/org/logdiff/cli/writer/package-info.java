/**
 * The only code that writes records to a cluster. No command of logdiff runs it: a script carries
 * these classes, and runs them with the class path of Kafka's tools. They may therefore use only
 * the JDK and what kafka-clients 3.2 has.
 */
package org.logdiff.cli.writer;
