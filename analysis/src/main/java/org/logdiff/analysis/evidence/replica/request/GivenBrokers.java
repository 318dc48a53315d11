package org.logdiff.analysis.evidence.replica.request;

import java.util.Set;
import org.logdiff.analysis.evidence.fetched.FetchedCluster;

/**
 * @param nodeIds of the brokers of which a whole log dir was given
 * @param areNamedOneByOne false if they were found in a folder or an archive, which stands for the
 *     whole cluster
 * @param fetched what those of them say that were fetched from running brokers
 * @param areAllRead false if a broker was given that could not be read, as in a damaged archive
 */
public record GivenBrokers(
    Set<Integer> nodeIds, boolean areNamedOneByOne, FetchedCluster fetched, boolean areAllRead) {}
