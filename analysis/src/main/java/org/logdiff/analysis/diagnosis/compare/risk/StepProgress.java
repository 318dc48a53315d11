package org.logdiff.analysis.diagnosis.compare.risk;

/** Told how many bytes of how many are done in a step. */
public interface StepProgress {
  void advanced(String step, long bytesDone, long bytesTotal);
}
