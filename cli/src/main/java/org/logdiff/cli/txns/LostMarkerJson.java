package org.logdiff.cli.txns;

import java.util.List;
import org.logdiff.analysis.diagnosis.transaction.health.LostMarker;
import org.logdiff.cli.output.json.BrokerName;
import org.logdiff.cli.output.json.MarkerCertaintyJson;
import org.logdiff.cli.output.json.Names;

/** A marker that a replica lacks, as data for programs. */
record LostMarkerJson(
    String partition,
    @BrokerName String replica,
    String finding,
    boolean certain,
    String type,
    MarkerCertaintyJson certainty,
    Long producerId,
    String transactionalId,
    List<Long> data,
    List<Long> offsets) {
  static List<LostMarkerJson> of(List<LostMarker> lost) {
    return lost.stream()
        .map(each ->
            new LostMarkerJson(
                each.partition(),
                each.replica(),
                /* finding= */ each.kind().id(),
                each.isCertain(),
                /* type= */ each.lack().isKnownMarker() ? Names.of(each.lack()) : null,
                /* certainty= */ MarkerCertaintyJson.of(each.certainty()),
                each.producerId(),
                each.transactionalId(),
                /* data= */ Names.of(each.data()),
                /* offsets= */ Names.of(each.offsets())))
        .toList();
  }
}
