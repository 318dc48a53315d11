package org.logdiff.cli.output.json;

import org.logdiff.analysis.diagnosis.assess.MarkerCertainty;

/** How certain each statement about a lost marker is, as data for programs. */
public record MarkerCertaintyJson(String replica, String type, String offset) {
  public static MarkerCertaintyJson of(MarkerCertainty certainty) {
    return new MarkerCertaintyJson(
        /* replica= */ Names.of(certainty.replica()),
        /* type= */ Names.of(certainty.type()),
        /* offset= */ Names.of(certainty.offset()));
  }
}
