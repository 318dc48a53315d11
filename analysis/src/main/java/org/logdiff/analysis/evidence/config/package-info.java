/**
 * Works out the settings that a broker went by for a topic, and where each value comes from. {@code
 * ConfigKey} lists the settings that matter here, and {@code NodeFile} has those of the node
 * itself.
 *
 * <p>The sources are the metadata log, what a running cluster has reported, and the texts of {@code
 * --config}, which {@code ConfigText} reads into a {@code GivenConfig}. {@code TopicConfiguration}
 * resolves them in a broker's order, for any broker and any time, and lets a value that the user
 * gives for the topic override them.
 *
 * <p>Every key gets a value, if only Kafka's default. But a log dir does not contain the broker's
 * properties file, so a default may be wrong. Each {@code ConfigValue} therefore has its origin,
 * and says whether a source that was not read could override it. A rule that needs proof must ask
 * {@code ConfigValue.isKnown}.
 *
 * <p>In samples/captured/lost-tombstone, the metadata log sets {@code delete.retention.ms} of foo
 * to 1500, so that value is known. Nothing there sets {@code min.compaction.lag.ms}, so it has the
 * default unless the broker's file sets it.
 */
package org.logdiff.analysis.evidence.config;
