/**
 * Parses Kafka's files, with one class for each structure on disk, and makes no judgements. Damaged
 * content is returned as a {@code Damage}, and each length is checked against {@code FormatLimits}
 * before memory is allocated.
 */
package org.logdiff.format;
