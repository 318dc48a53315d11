package org.logdiff.live;

import java.io.IOException;
import java.util.List;
import org.logdiff.analysis.evidence.config.FetchFit;

/**
 * Fetches a replica as a new follower would. No request lists the sizes of segments, but a response
 * never goes beyond one segment.
 */
public final class FetchSizes {
  private FetchSizes() {}

  /** Whether a new follower of that broker would get a response that it cannot append. */
  public static boolean hasUnfitFetch(
      ClientSettings settings, int node, String topic, int partition, FetchFit fit)
      throws IOException {
    try (Brokers brokers = new KafkaWire(settings)) {
      for (Brokers.Partition each : brokers.describe(List.of(topic)).partitions()) {
        if (each.name().partition() == partition) {
          return hasUnfitFetch(brokers, node, each, fit);
        }
      }
      throw new IOException("the cluster has no such partition");
    } catch (Refusal e) {
      throw new IOException("broker " + node + " " + e.getMessage(), e);
    }
  }

  private static boolean hasUnfitFetch(
      Brokers brokers, int node, Brokers.Partition partition, FetchFit fit) throws Refusal {
    int maxBytes = Math.clamp(fit.fetchMaxBytes(), 1, Integer.MAX_VALUE);
    long offset = brokers.localStartOffset(node, partition);
    long endOffset = brokers.logEndOffset(node, partition);
    while (offset < endOffset) {
      Brokers.Records response = brokers.fetch(node, partition, offset, false, maxBytes);
      WholeBatches batches =
          new WholeBatches(response.batches(), offset, true, response.highWatermark());
      if (!batches.next()) {
        break; // the rest is above the high watermark
      }
      do {
        offset = batches.lastOffset() + 1;
      } while (batches.next());
      if (fit.failsOn(batches.endAt())) {
        return true;
      }
    }
    return false;
  }
}
