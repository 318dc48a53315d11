package org.logdiff.repair;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.evidence.config.FetchFit;
import org.logdiff.brokers.mock.ProtocolMock;
import org.logdiff.live.ClientSettings;
import org.logdiff.live.FetchSizes;

class FetchSizesTest {
  @Test
  void aLargeResponseIsFoundBehindSmallOnes() throws IOException {
    try (ProtocolMock brokers = new ProtocolMock(ModelCluster.ID, 3)) {
      ProtocolMock.Partition log = brokers.createTopic("foo", 1).partitions().getFirst();
      log.append("small", "value");
      ClientSettings settings = new ClientSettings(List.of(brokers.address()), Map.of(), List.of());
      FetchFit fit = new FetchFit(1_000, 2_000);
      assertFalse(FetchSizes.hasUnfitFetch(settings, 1, "foo", 0, fit));

      log.append("large", "x".repeat(3_000));
      assertTrue(FetchSizes.hasUnfitFetch(settings, 1, "foo", 0, fit));
    }
  }
}
