package org.logdiff.analysis.diagnosis.assess;

import java.util.List;
import java.util.stream.Stream;
import org.logdiff.analysis.report.Finding;

/** The assumptions that most findings share, and that the first screen sums up. */
public final class CommonAssumptions {
  public static final String CLEANERS_KEEP_TOMBSTONES =
      "the cleaners that ran on these replicas follow Kafka's rules for tombstones";
  public static final String CLEANERS_KEEP_MARKERS =
      "the cleaners keep a marker while data of its transaction is left: KAFKA-8351, KAFKA-13727 and KAFKA-14055 are fixed in the brokers that ran";
  public static final String INDEXES_WERE_INTACT =
      "the replicas' .txnindex files were intact at every pass of their cleaners";

  public static final String DISKS_KEEP_SEGMENTS =
      "no replica has lost segments that each had only one or two live keys";

  /**
   * Each assumption that only suggests the missing record's offset is written with one of these.
   */
  public static final String WENT_OFFLINE_AT = " went offline with log end offset ";

  public static final String MARKER_WAS_THE_ONE = "the marker was the one ";
  public static final String MISSED_IN_LOGGED_OUTAGE =
      " missed the tombstone in an outage that the brokers' logs show";

  private static final List<String> WORDS_ABOUT_OFFSET =
      List.of(WENT_OFFLINE_AT, MARKER_WAS_THE_ONE, MISSED_IN_LOGGED_OUTAGE);

  private CommonAssumptions() {}

  /**
   * Those on which a finding rests, without those that only suggest the missing record's offset.
   */
  public static Stream<String> behind(Finding finding) {
    return finding.assumptions().stream()
        .filter(each -> WORDS_ABOUT_OFFSET.stream().noneMatch(each::contains));
  }
}
