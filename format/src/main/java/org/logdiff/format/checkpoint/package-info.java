/**
 * Reads the small text files of a log dir or a partition, such as the checkpoints and {@code
 * meta.properties}.
 */
package org.logdiff.format.checkpoint;
