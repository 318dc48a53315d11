/**
 * Finds the tombstones and markers that some replica still needs and that a cleaner may remove
 * (docs/internals/semantics.md, 8). {@code PartitionRiskAssessment} runs after the comparison,
 * while the replicas are still open.
 */
package org.logdiff.analysis.diagnosis.compare.risk;
