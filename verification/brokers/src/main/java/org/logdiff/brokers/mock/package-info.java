/** A mock of Kafka's protocol, for tests that need no real broker. */
package org.logdiff.brokers.mock;
