package org.logdiff.analysis.request;

import java.util.Set;

/**
 * @param nodeIds of the brokers of which a whole log dir was given
 * @param areNamedOneByOne false if they were found in a folder or an archive, which stands for the
 *     whole cluster
 */
public record GivenBrokers(Set<Integer> nodeIds, boolean areNamedOneByOne) {}
