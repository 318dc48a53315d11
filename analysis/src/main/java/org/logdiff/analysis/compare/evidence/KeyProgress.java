package org.logdiff.analysis.compare.evidence;

import java.util.function.LongConsumer;
import org.logdiff.analysis.replica.Replica;

/** Reports a step that goes through keys as a share of the replicas' bytes, as the passes do. */
public final class KeyProgress {
  private static final int KEYS_PER_REPORT = 256;

  private final ScanRequest request;
  private final LongConsumer bytes;
  private final long totalBytes;
  private final long totalKeys;
  private long keys;
  private long reportedKeys;

  public KeyProgress(ScanRequest request, String step, long totalKeys) {
    bytes = request.progress().apply(step);
    totalBytes = request.replicas().stream().mapToLong(Replica::sizeBytes).sum();
    this.request = request;
    this.totalKeys = totalKeys;
  }

  /** For another step of the same comparison. */
  public KeyProgress ofStep(String step, long total) {
    return new KeyProgress(request, step, total);
  }

  public void advance(int furtherKeys) {
    keys += furtherKeys;
    if (keys - reportedKeys >= KEYS_PER_REPORT || (keys == totalKeys && reportedKeys > 0)) {
      bytes.accept(bytesOf(keys) - bytesOf(reportedKeys));
      reportedKeys = keys;
    }
  }

  private long bytesOf(long someKeys) {
    return (long) ((double) someKeys / totalKeys * totalBytes);
  }
}
