package org.logdiff.repair.cluster;

/** A request has failed. The message is a whole sentence that follows "Stopped:". */
public final class ClusterFailure extends RuntimeException {
  private final boolean isRefusal;

  /**
   * @param isRefusal whether the cluster would refuse the request again, unlike after a timeout
   */
  public ClusterFailure(String message, boolean isRefusal) {
    super(message);
    this.isRefusal = isRefusal;
  }

  public boolean isRefusal() {
    return isRefusal;
  }
}
