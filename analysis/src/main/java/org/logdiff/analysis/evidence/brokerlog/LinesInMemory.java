package org.logdiff.analysis.evidence.brokerlog;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** A store for small logs. */
public final class LinesInMemory implements BrokerLogs.Store {
  private final Map<String, List<BrokerLogs.Stored>> lines = new HashMap<>();

  @Override
  public void add(String subject, BrokerLogs.Stored line) {
    lines.computeIfAbsent(subject, any -> new ArrayList<>()).add(line);
  }

  @Override
  public void forEach(String subject, Consumer<BrokerLogs.Stored> action) {
    lines.getOrDefault(subject, List.of()).forEach(action);
  }

  @Override
  public Set<String> subjects() {
    return lines.keySet();
  }
}
