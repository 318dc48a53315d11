package org.logdiff.analysis.compare.coverage;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.logdiff.analysis.config.OperatorStatement;
import org.logdiff.analysis.config.OperatorStatement.Outage;
import org.logdiff.analysis.replica.ReplicaSource;
import org.logdiff.analysis.replica.request.BrokerNames;
import org.logdiff.analysis.replica.request.RequestResolver;
import org.logdiff.analysis.report.NotExamined;

/**
 * Holds the brokers in the operator's list of outages against those that were given. A mistyped
 * name would say that the broker it stands for was never away.
 */
public final class NamedBrokers {
  private final OperatorStatement statement;
  private final Set<String> names = new TreeSet<>();
  private final Set<Integer> nodeIds;
  private final BrokerNames brokerNames;

  public NamedBrokers(
      OperatorStatement statement,
      RequestResolver resolver,
      Collection<List<ReplicaSource>> sources) {
    nodeIds = resolver.given().nodeIds();
    brokerNames = resolver.brokerNames();
    sources.forEach(some -> some.forEach(source -> names.add(source.name())));
    if (resolver.scope().hasOtherResults()) {
      names.addAll(resolver.logDirs().values()); // their replicas may be in other parts of the run
    }
    this.statement =
        new OperatorStatement(
            statement.hadNoUncleanElection(),
            statement.outages().map(all -> all.stream().map(this::withNameInReport).toList()),
            statement.cannotAnswer(),
            statement.commandLine());
  }

  /** The operator may use a broker's stored name, as the JSON and the metrics give it. */
  private Outage withNameInReport(Outage outage) {
    return names.stream()
        .filter(name -> !outage.isByNodeId() && brokerNames.stored(name).equals(outage.broker()))
        .findFirst()
        .map(name -> new Outage(name, outage.fromMs(), outage.untilMs()))
        .orElse(outage);
  }

  /** Without the list, if it has a name that is nobody's. */
  public OperatorStatement usable() {
    return failures().isEmpty() ? statement : statement.withoutOutages();
  }

  public List<String> failures() {
    return brokers(false).stream()
        .filter(name -> !names.contains(name))
        .map(
            name ->
                "--away "
                    + name
                    + ": no broker has this name, so --away was ignored; use a node id, or one of "
                    + String.join(", ", names.stream().map(brokerNames::stored).toList()))
        .toList();
  }

  /** A node id may be that of a broker which has left the cluster. */
  public List<NotExamined> notes() {
    return brokers(true).stream()
        .filter(id -> !nodeIds.contains(Integer.valueOf(id)))
        .map(
            id ->
                new NotExamined(
                    null,
                    "--away " + id,
                    "none of the given meta.properties has this node id; for a directory without that"
                        + " file, use its name in this report",
                    false,
                    true))
        .toList();
  }

  private List<String> brokers(boolean areNodeIds) {
    return statement.outages().orElse(List.of()).stream()
        .filter(outage -> outage.isByNodeId() == areNodeIds)
        .map(Outage::broker)
        .distinct()
        .toList();
  }
}
