package org.logdiff.analysis.diagnosis.compare.coverage;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.logdiff.analysis.evidence.config.OperatorStatement;
import org.logdiff.analysis.evidence.config.OperatorStatement.Outage;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.replica.request.RequestResolver;
import org.logdiff.analysis.report.NotExamined;

/**
 * Holds the brokers in the operator's list of outages against those that were given. A mistyped
 * name would say that the broker it stands for was never away.
 */
public final class NamedBrokers {
  private final OperatorStatement statement;
  private final Set<String> names = new TreeSet<>();
  private final Set<String> failures = new LinkedHashSet<>();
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

  private Outage withNameInReport(Outage outage) {
    List<String> meant = outage.isByNodeId() ? List.of() : meantBy(outage.broker());
    if (meant.size() == 1) {
      return new Outage(meant.get(0), outage.fromMs(), outage.untilMs());
    }
    if (!outage.isByNodeId()) {
      failures.add(refusal(outage.broker(), meant));
    }
    return outage;
  }

  /** The operator may use the name in the text, or the stored name in the JSON and the metrics. */
  private List<String> meantBy(String given) {
    return names.stream()
        .filter(name -> name.equals(given) || brokerNames.stored(name).equals(given))
        .toList();
  }

  private String refusal(String given, List<String> meant) {
    return "--away "
        + given
        + (meant.isEmpty()
            ? ": no broker has this name"
            : ": this is the name of one broker, and of another broker's directory")
        + ", so --away was ignored; use a node id, or one of "
        + String.join(", ", names.stream().map(brokerNames::asOption).toList());
  }

  /** Drops the {@code --away} list unless each of its names matches exactly one broker. */
  public OperatorStatement usable() {
    return failures().isEmpty() ? statement : statement.withoutOutages();
  }

  public List<String> failures() {
    return List.copyOf(failures);
  }

  /** A node id may be that of a broker which has left the cluster. */
  public List<NotExamined> notes() {
    return statedNodeIds().stream()
        .filter(id -> !nodeIds.contains(Integer.valueOf(id)))
        .map(id ->
            new NotExamined(
                null,
                "--away " + id,
                "none of the given meta.properties has this node id; for a directory without that"
                    + " file, use its name in this report",
                false,
                true))
        .toList();
  }

  private List<String> statedNodeIds() {
    return statement.outages().orElse(List.of()).stream()
        .filter(Outage::isByNodeId)
        .map(Outage::broker)
        .distinct()
        .toList();
  }
}
