package org.logdiff.analysis.evidence.witness.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.metadata.FenceBrokerRecord;
import org.apache.kafka.common.metadata.NoOpRecord;
import org.apache.kafka.common.metadata.UnfenceBrokerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.analysis.evidence.replica.BrokerCopy.Reason;
import org.logdiff.analysis.evidence.replica.MetadataLogEnd;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.WrittenMetadata;
import org.logdiff.format.disk.EvidenceView;

/** A new controller gives a dead broker a new session, so the time before it proves nothing. */
class HeartbeatsTest {
  private static final long COPIED_MS = 1_700_000_000_000L;

  @TempDir Path temporary;

  @Test
  void anUnfencedBrokerHasRunOnOnlyUnderTheSameController() {
    assertEquals(Reason.NOT_FENCED, reasonAnHourLater(false, false));
    assertEquals(Reason.NO_SIGN, reasonAnHourLater(true, false));
  }

  @Test
  void aLateFencingShowsACrashOnlyUnderANewController() {
    assertEquals(Reason.NO_SIGN, reasonAnHourLater(false, true));
    assertEquals(Reason.FENCED, reasonAnHourLater(true, true));
  }

  private Reason reasonAnHourLater(boolean hasNewController, boolean isFenced) {
    WrittenMetadata metadata =
        new WrittenMetadata("foo", COPIED_MS).registers(1).add(new UnfenceBrokerRecord().setId(1));
    MetadataLogEnd own =
        new MetadataLogEnd(read(metadata, "own").endOffset(), COPIED_MS, COPIED_MS);
    metadata.at(COPIED_MS + 3_600_000);
    if (hasNewController) {
      metadata.electsController(1);
    }
    for (int i = 0; i < 30; i++) {
      metadata.add(new NoOpRecord());
    }
    if (isFenced) {
      metadata.add(new FenceBrokerRecord().setId(1));
    }
    return new Heartbeats(1, own, COPIED_MS, read(metadata, "latest-" + hasNewController), false)
        .copy()
        .reason();
  }

  private ClusterMetadataLog read(WrittenMetadata metadata, String name) {
    Path logDir = temporary.resolve(name);
    metadata.writeTo(logDir);
    return ClusterMetadataLog.read(EvidenceView.shared(), List.of(logDir), Set.of("foo"));
  }
}
