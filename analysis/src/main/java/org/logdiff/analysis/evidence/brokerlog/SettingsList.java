package org.logdiff.analysis.evidence.brokerlog;

import java.util.Optional;

/**
 * Joins the lines in which a broker lists its settings into one message. The first line has the
 * time, and the settings follow in alphabetical order, so {@code broker.id} precedes the retention.
 * The list can hold secrets, and nothing else of it is kept. For the lines of one file, in order.
 */
final class SettingsList {
  private LogTime time;
  private int node = -1;

  /** The first lines and the ids since the last retention; more than one if lists are mixed. */
  private int beginnings;

  private int ids;

  /** Empty for a line that only adds to a later one. Lines of other kinds pass unchanged. */
  Optional<Layouts.Found> join(Layouts.Found line) {
    LogMessage message = line.message();
    switch (message.pattern()) {
      case SETTINGS_BEGIN -> {
        beginnings++;
        ids = 0;
        time = line.time();
        return Optional.empty();
      }
      case SETTINGS_NODE -> {
        ids++;
        node = message.integer("brokerId").orElseThrow();
        return Optional.empty();
      }
      case BROKER_RETENTION -> {
        boolean isOneList = beginnings == 1 && ids == 1;
        beginnings = 0;
        int known = message.integer("brokerId").orElse(isOneList ? node : -1);
        return Optional.of(
            new Layouts.Found(
                line.number(),
                LogMessage.in(message.text(known)).orElseThrow(),
                isOneList && time != null ? time : line.time(),
                false,
                null));
      }
      default -> {
        return Optional.of(line);
      }
    }
  }
}
