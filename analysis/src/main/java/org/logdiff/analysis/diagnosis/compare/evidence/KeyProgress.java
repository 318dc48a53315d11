package org.logdiff.analysis.diagnosis.compare.evidence;

/** Reports how far a step has come that goes through keys. */
public final class KeyProgress {
  private static final int KEYS_PER_REPORT = 256;

  private final ScanRequest request;
  private final String step;
  private final long totalKeys;
  private final String unit;
  private long keys;
  private long reportedKeys;

  /** Told of the steps of one partition. */
  public interface Listener {
    void counted(String step, long done, long total, String unit);
  }

  public KeyProgress(ScanRequest request, String step, long totalKeys) {
    this(request, step, totalKeys, "keys");
  }

  /** For a step that goes through something else than keys. */
  public KeyProgress(ScanRequest request, String step, long totalKeys, String unit) {
    this.unit = unit;
    this.request = request;
    this.step = step;
    this.totalKeys = totalKeys;
  }

  /** For a step of the same comparison that goes through transactions. */
  public KeyProgress ofStep(String other, long total) {
    return new KeyProgress(request, other, total, "transactions");
  }

  public void advance(int furtherKeys) {
    keys += furtherKeys;
    if (keys - reportedKeys >= KEYS_PER_REPORT || keys == totalKeys) {
      request.keyProgress().counted(step, keys, totalKeys, unit);
      reportedKeys = keys;
    }
  }
}
