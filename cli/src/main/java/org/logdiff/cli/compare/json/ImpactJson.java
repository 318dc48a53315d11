package org.logdiff.cli.compare.json;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.function.UnaryOperator;
import org.logdiff.analysis.diagnosis.assess.CitedFindings;
import org.logdiff.analysis.report.Impact;
import org.logdiff.cli.output.json.BrokerName;
import org.logdiff.cli.output.json.Names;
import org.logdiff.cli.output.key.KeyDisclosure;

/** What a replica's losses do to a coordinator, to Kafka Streams or to Kafka Connect. */
record ImpactJson(
    String kind,
    @BrokerName String replica,
    @JsonProperty("isLeader") boolean isLeader,
    String statement,
    List<NameJson> names,
    Long offset,
    Long expectedOffset,
    List<String> fingerprints) {
  /** A name as the statement has it. */
  record NameJson(String role, String name) {}

  static ImpactJson of(Impact impact, KeyDisclosure keys) {
    return new ImpactJson(
        /* kind= */ Names.of(impact.kind()).replace('_', '-'),
        impact.replica(),
        impact.isLeader(),
        /* statement= */ impact.statement().text(name -> keys.name(name, UnaryOperator.identity())),
        /* names= */ impact.statement().names().stream()
            .map(name ->
                new NameJson(
                    /* role= */ Names.of(name.role()).replace('_', '-'),
                    /* name= */ keys.name(name, UnaryOperator.identity())))
            .toList(),
        impact.offset(),
        impact.expectedOffset(),
        /* fingerprints= */ CitedFindings.listed(impact.fingerprints()));
  }
}
