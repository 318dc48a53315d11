/**
 * Reads replicas in offset order. {@code Alignment} reads several side by side, and {@code
 * ParallelWalk} gives the chunks of a {@code ChunkPlan} to several threads.
 */
package org.logdiff.analysis.evidence.replica.walk;
