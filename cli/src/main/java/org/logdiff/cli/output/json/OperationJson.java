package org.logdiff.cli.output.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.stream.IntStream;
import org.logdiff.analysis.advice.plan.Nodes;
import org.logdiff.analysis.advice.plan.Operation;
import org.logdiff.analysis.advice.plan.words.Advice;

/**
 * A start, a stop or a wait of a step.
 *
 * @param instruction the index of the instruction whose commands follow it
 */
record OperationJson(String type, NodesJson nodes, int instruction) {
  static List<OperationJson> of(List<Operation> operations, Advice advice) {
    List<Integer> places = advice.placesOf(operations);
    return IntStream.range(0, operations.size())
        .mapToObj(i ->
            new OperationJson(
                /* type= */ Names.hyphenated(operations.get(i).type()),
                /* nodes= */ NodesJson.of(operations.get(i).nodes()),
                /* instruction= */ places.get(i)))
        .toList();
  }

  record NodesJson(
      String scope, @JsonInclude(JsonInclude.Include.NON_EMPTY) List<NodeJson> listed) {
    static NodesJson of(Nodes nodes) {
      return new NodesJson(
          /* scope= */ Names.hyphenated(nodes.scope()),
          /* listed= */ nodes.brokers().stream()
              .map(each -> new NodeJson(each.name(), each.nodeId()))
              .toList());
    }
  }

  record NodeJson(@BrokerName String name, Integer nodeId) {}
}
