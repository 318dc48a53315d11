package org.logdiff.analysis.model;

/** Where a replica's log ends, and its high watermark. */
public record LogEnd(long offset, long highWatermark) {}
