package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.logdiff.cli.WatchedCluster.expect;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.brokers.mock.ProtocolMock;
import org.logdiff.samples.Effort;

/**
 * A muted lost marker stays muted while the cluster forgets the marker's type, whether its own
 * fingerprint or that of its group was given. A further loss is not muted.
 */
@Tag(Effort.SLOW)
class MuteLawTest {
  @TempDir Path folder;

  private record Marker(long producerId, long offset) {}

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4, 5})
  void aMuteOutlastsTheKnowledgeOfTheMarkersType(int seed) throws IOException {
    Random random = new Random(seed * 7919L);
    try (WatchedCluster cluster = new WatchedCluster(folder, 1)) {
      ProtocolMock.Partition log = cluster.orders.partitions().get(0);
      List<Marker> markers = new ArrayList<>();
      for (int producerId = 0; producerId <= seed; producerId++) {
        markers.add(lose(log, producerId, random.nextBoolean()));
      }
      List<String> single =
          expect(1, cluster.compare())
              .json()
              .at("/partitions/0/findings")
              .findValuesAsString("fingerprint");
      List<String> groups = expect(1, cluster.watch()).json().findValuesAsString("fingerprint");
      String known =
          "--known=" + Files.write(folder.resolve("known"), seed % 2 == 0 ? single : groups);
      Collections.shuffle(markers, random);
      for (Marker each : markers) {
        forgetType(log, each);
        expect(0, cluster.run(Stream.of(known)));
        assertEquals(
            0,
            expect(0, cluster.compare(known), "1 with errors that --known mutes")
                .gauge("logdiff_exit_status"));
        assertEquals(0, cluster.watch(known).gauge("logdiff_risk_findings"));
      }
      assertEquals(
          markers.size(), cluster.run(Stream.of()).gauge("logdiff_findings.*lost-end-marker"));
      lose(log, 99, true);
      assertEquals(1, expect(1, cluster.compare(known)).gauge("logdiff_findings.*error"));
    }
  }

  /** The page's fingerprints are those of the state file, and need that file. */
  @ParameterizedTest
  @CsvSource({"text, 12", "text, 400", "incident, 40", "incident, 400", "page, 14", "page, 400"})
  void aMuteOfManyMarkersThatWasTakenBetweenTwoExpiriesLasts(String source, int count)
      throws IOException {
    Random random = new Random(count);
    try (WatchedCluster cluster = new WatchedCluster(folder, 1)) {
      ProtocolMock.Partition log = cluster.orders.partitions().get(0);
      List<Marker> markers = new ArrayList<>();
      for (int producerId = 0; producerId < count; producerId++) {
        markers.add(lose(log, producerId, random.nextBoolean()));
      }
      Collections.shuffle(markers, random);
      markers.subList(0, count / 3).forEach(each -> forgetType(log, each));
      Path file = folder.resolve("known");
      String text = expect(1, cluster.compare("--verbose", "--incident=" + file)).out();
      if (source.equals("text")) {
        Files.writeString(file, text);
      } else if (source.equals("page")) {
        Files.write(file, cluster.watch().json().findValuesAsString("fingerprint"));
      }
      String known = "--known=" + file;
      for (int third = 1; third < 3; third++) {
        markers
            .subList(third * count / 3, (third + 1) * count / 3)
            .forEach(each -> forgetType(log, each));
        if (!source.equals("page")) {
          assertEquals(
              1, expect(0, cluster.run(Stream.of(known))).gauge("logdiff_muted_partitions"));
        }
        assertEquals(1, expect(0, cluster.compare(known)).gauge("logdiff_state_muted_partitions"));
        expect(1, cluster.compare());
        assertEquals(0, cluster.watch(known).gauge("logdiff_risk_findings"));
      }
      forgetType(log, lose(log, count, true));
      assertEquals(1, expect(1, cluster.compare(known)).gauge("logdiff_findings.*error"));
    }
  }

  /** As the cleaners of the correct replicas do. */
  private static void forgetType(ProtocolMock.Partition log, Marker marker) {
    for (int node : List.of(1, 3)) {
      log.remove(node, marker.offset() - 1);
      log.replaceByEmptyControlBatch(node, marker.offset(), marker.producerId());
    }
  }

  private static Marker lose(ProtocolMock.Partition log, long producerId, boolean isCommit) {
    log.appendInTransaction(producerId, "key-" + producerId, "v");
    Marker marker = new Marker(producerId, log.endOffset());
    log.appendMarker(producerId, isCommit, 1, 3);
    log.append("key-" + producerId, "later");
    return marker;
  }
}
