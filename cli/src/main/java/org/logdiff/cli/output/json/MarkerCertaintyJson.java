package org.logdiff.cli.output.json;

import org.logdiff.analysis.diagnosis.assess.MarkerCertainty;

/** How certain each statement about a lost marker is, as data for programs. */
public record MarkerCertaintyJson(String replica, String type, String offset) {
  public static MarkerCertaintyJson of(MarkerCertainty certainty) {
    return new MarkerCertaintyJson(
        Names.of(certainty.replica()), Names.of(certainty.type()), Names.of(certainty.offset()));
  }
}
