package org.logdiff.analysis.diagnosis.compare.diagnosis;

import java.io.IOException;
import java.util.List;

/** A cause that only several keys together can show. The search calls these methods in order. */
public interface CauseAcrossKeys extends Cause {
  /** Takes the explanations that one sample of a group of keys has by itself. */
  void noteSample(int key, List<PossibleCauses> explanations) throws IOException;

  /** Looks at the keys together, once. */
  default void survey(CauseSearch.Keys keys) throws IOException {}

  /** The explanations of one key in view of all keys. */
  List<PossibleCauses> revise(int key, List<PossibleCauses> explanations, CauseSearch search)
      throws IOException;
}
