package org.logdiff.analysis.advice.repair;

import java.util.Set;

/**
 * The least that gives every replica of a partition the decided keys. Brokers are node ids.
 *
 * @param sources one of these must lead during the rebuild
 * @param writes whether the decided keys are produced, which comes before any rebuild
 * @param isBlocked whether nothing may be done, because only a write to a framework's topic would
 *     help
 */
public record Route(
    Set<Integer> sources, Set<Integer> rebuilt, boolean writes, boolean isBlocked) {}
