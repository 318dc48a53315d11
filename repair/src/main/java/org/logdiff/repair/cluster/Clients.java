package org.logdiff.repair.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.logdiff.live.ClientSettings;

/** Creates Kafka's clients with the login that logdiff itself would use. */
public final class Clients implements AutoCloseable {
  /** The file may be an application's, whose group, transactions and plug-ins must stay unused. */
  private static final Pattern OF_APPLICATION =
      Pattern.compile("(group|transactional|transaction|interceptor|partitioner|key|value)\\..*");

  private final ClientSettings given;
  private Admin admin;

  public Clients(ClientSettings given) {
    this.given = given;
  }

  /**
   * @param client may change the properties that it gets
   * @throws ClusterFailure if the settings cannot be used
   */
  public <T> T create(Function<Map<String, Object>, T> client) {
    try {
      return given.create(properties -> {
        properties.keySet().removeIf(OF_APPLICATION.asMatchPredicate());
        properties.putIfAbsent("client.id", "logdiff-repair");
        return client.apply(properties);
      });
    } catch (IOException e) {
      throw new ClusterFailure(e.getMessage() + ".", false);
    }
  }

  /** A setting of the client's properties. */
  public Optional<String> setting(String name) {
    return Optional.ofNullable(given.properties().get(name)).map(String::strip);
  }

  public Admin admin() {
    if (admin == null) {
      admin = create(Admin::create);
    }
    return admin;
  }

  ClientSettings settings() {
    return given;
  }

  String address() {
    return given.toString();
  }

  /** For a message, and without the credentials. */
  String explain(Throwable problem) {
    return given.explain(problem);
  }

  /** It does not wait for a broker that has not answered. */
  @Override
  public void close() {
    if (admin != null) {
      admin.close(Duration.ZERO);
    }
  }
}
