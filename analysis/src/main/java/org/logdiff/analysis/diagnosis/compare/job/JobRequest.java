package org.logdiff.analysis.diagnosis.compare.job;

import java.util.List;
import org.logdiff.analysis.evidence.bulk.LossOptions;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.config.OperatorStatement;

/**
 * The parts of a {@code ComparisonRequest} that apply to each partition. That class documents them.
 */
public record JobRequest(
    List<String> partitions,
    int listedFindings,
    LossOptions losses,
    boolean exhibitBytes,
    boolean manifest,
    boolean itemized,
    GivenConfig config,
    boolean ignoresIds,
    OperatorStatement statement) {}
