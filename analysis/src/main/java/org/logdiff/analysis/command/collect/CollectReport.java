package org.logdiff.analysis.command.collect;

import java.util.List;
import org.logdiff.analysis.report.NotExamined;

/**
 * What was collected.
 *
 * @param originalBytes of the files that were read
 * @param verbatimBytes of damage and of batches that cannot be read, copied as they are
 * @param errors that the check has found
 * @param failures what was asked for and is not in the archive
 */
public record CollectReport(
    int partitions,
    long originalBytes,
    long verbatimBytes,
    long errors,
    List<NotExamined> notes,
    List<String> failures) {}
