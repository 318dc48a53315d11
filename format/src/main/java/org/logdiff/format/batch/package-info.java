/**
 * Reads the batches and records of a {@code .log} file, in all message formats and codecs. {@code
 * SegmentCursor} divides the file into spans that cover every byte, and {@code RecordCursor} reads
 * the records of one batch.
 */
package org.logdiff.format.batch;
