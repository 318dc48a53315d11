/**
 * Plays scenarios on real clusters, and stores the log dirs as samples, together with the output of
 * Kafka's own tools and consumers. {@code tools/capture-samples} runs it.
 */
package org.logdiff.brokers.capture;
