package org.logdiff.analysis.diagnosis.assess;

/**
 * @param name of its replicas in a report
 * @param nodeId null if no meta.properties tells
 */
public record Broker(String name, Integer nodeId) {
  /** By their ids where both are known, since each command names directories by itself. */
  public boolean isSame(Broker other) {
    return nodeId != null && other.nodeId != null
        ? nodeId.equals(other.nodeId)
        : name.equals(other.name);
  }
}
