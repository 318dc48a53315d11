/**
 * Applications that use a cluster during a scenario or a trial, such as Kafka Streams and Connect.
 */
package org.logdiff.brokers.application;
