package org.logdiff.cli.fleet;

import java.io.Serializable;
import java.util.List;

/**
 * Partitions of one cluster that are compared, and stored, together.
 *
 * @param cluster the name of its folder
 * @param id changes with the cluster's files and with the settings, so that no old result passes
 *     for a new one
 * @param partitions empty for all, where they are known only once archives are unpacked
 * @param weight its bytes, and some for each file
 */
public record Bundle(String cluster, String id, List<String> partitions, long weight)
    implements Serializable {}
