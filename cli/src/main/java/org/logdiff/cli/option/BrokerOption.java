package org.logdiff.cli.option;

import java.util.OptionalInt;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Whose replica a command that shows one replica fetches. */
public final class BrokerOption {
  @Option(
      names = "--broker",
      paramLabel = "ID",
      description = "With --bootstrap-server: whose replica to fetch. Default: the leader's.")
  private Integer nodeId;

  /**
   * Empty for the leader.
   *
   * @throws ParameterException if there is no cluster to fetch from
   */
  public OptionalInt given(CommandLine command, ClusterOptions cluster) {
    if (nodeId != null && (nodeId < 0 || !cluster.isGiven(command))) {
      throw new ParameterException(
          command, "--broker takes a node id, and needs --bootstrap-server");
    }
    return nodeId == null ? OptionalInt.empty() : OptionalInt.of(nodeId);
  }
}
