package org.logdiff.analysis.diagnosis.transaction.health;

import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import org.logdiff.analysis.diagnosis.transaction.leaderless.InterruptedData;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LeaderHistory;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LostOnAll;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.NotExamined;

/** Has {@link OutlookJudge} judge a transaction that is open on several replicas of a partition. */
public interface OutlookSource {
  /**
   * @param exhibits the coordinator's entries
   * @param lacksCompletedMarker see {@link OutlookJudge#lacksCompletedMarker}
   */
  record Answer(Outlook outlook, List<Exhibit> exhibits, boolean lacksCompletedMarker) {}

  /**
   * @param holders the replicas that have it open; the data is that of the first
   * @param lastMarkerMs the time of the last marker in the first one's log; -1 without one
   */
  Answer of(List<Replica> holders, long lastMarkerMs, OpenData data, List<LostOnAll> lostOnAll);

  /** Finds the data that may have lost its marker in a history. */
  interface Interruptions {
    List<InterruptedData> find(LeaderHistory history) throws IOException;
  }

  /** Finds the markers that all replicas lack. */
  interface Losses {
    List<LostOnAll> among(Interruptions interrupted, Consumer<NotExamined> questions)
        throws IOException;
  }
}
