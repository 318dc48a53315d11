package org.logdiff.cli.compare.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.logdiff.analysis.diagnosis.assess.CitedFindings;
import org.logdiff.analysis.report.GroupStanding;
import org.logdiff.cli.output.json.BrokerName;
import org.logdiff.cli.output.json.ExhibitJson;
import org.logdiff.cli.output.json.Names;
import org.logdiff.cli.output.key.KeyDisclosure;

/** Where a group stands to some findings. */
record ReaderJson(
    String group,
    String groupType,
    String standing,
    @BrokerName String replica,
    List<String> fingerprints,
    long position,
    Long lagToLastStableOffset,
    Long lagToHighWatermark,
    String statement,
    List<ExhibitJson> exhibits,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<JoinJson> joins) {
  static ReaderJson of(GroupStanding reader, KeyDisclosure keys) {
    GroupStanding.Lag lag = reader.lag();
    return new ReaderJson(
        reader.group(),
        /* groupType= */ reader.isShareGroup() ? "share" : "consumer",
        /* standing= */ Names.of(reader.standing()).replace('_', '-'),
        reader.replica(),
        /* fingerprints= */ CitedFindings.listed(reader.fingerprints()),
        reader.position(),
        /* lagToLastStableOffset= */ lag == null ? null : lag.toLastStableOffset(),
        /* lagToHighWatermark= */ lag == null ? null : lag.toHighWatermark(),
        reader.statement(),
        /* exhibits= */ reader.exhibits().stream().map(each -> ExhibitJson.of(each, keys)).toList(),
        /* joins= */ reader.joins().stream().map(JoinJson::of).toList());
  }
}
