package org.logdiff.live;

import java.io.IOException;
import java.net.ConnectException;
import java.util.Map;
import org.apache.kafka.clients.ApiVersions;
import org.apache.kafka.clients.BootstrapConfiguration;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.ManualMetadataUpdater;
import org.apache.kafka.clients.MetadataRecoveryStrategy;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.clients.NetworkClientUtils;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.Selectable;
import org.apache.kafka.common.network.Selector;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;

/**
 * A connection to one broker, with the login of the client's settings. Within logdiff only {@link
 * KafkaWire} uses it, and sends only an {@link AllowedRequest}.
 */
public final class KafkaConnection implements AutoCloseable {
  /** A TLS alert, read as the length of a response, is more than this. */
  private static final int LARGEST_RESPONSE_BYTES = 256 << 20;

  private final Metrics metrics = new Metrics();
  private final ClassLoader plugins = Thread.currentThread().getContextClassLoader();
  private final Node node;
  private final int timeoutMs;
  private final NetworkClient client;

  /** Connects with the first request. The thread's class loader must have the login's plug-ins. */
  public KafkaConnection(AdminClientConfig config, Node node) {
    this.node = node;
    timeoutMs = config.getInt(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG);
    LogContext log = new LogContext();
    Selector selector =
        new Selector(
            LARGEST_RESPONSE_BYTES,
            Selector.NO_IDLE_TIMEOUT_MS,
            metrics,
            Time.SYSTEM,
            "logdiff",
            Map.of(),
            false,
            ClientUtils.createChannelBuilder(config, Time.SYSTEM, log),
            log);
    client =
        new NetworkClient(
            selector,
            new ManualMetadataUpdater(),
            config.getString(AdminClientConfig.CLIENT_ID_CONFIG),
            1,
            config.getLong(AdminClientConfig.RECONNECT_BACKOFF_MS_CONFIG),
            config.getLong(AdminClientConfig.RECONNECT_BACKOFF_MAX_MS_CONFIG),
            Selectable.USE_DEFAULT_BUFFER_SIZE,
            Selectable.USE_DEFAULT_BUFFER_SIZE,
            timeoutMs,
            timeoutMs,
            timeoutMs,
            Time.SYSTEM,
            true,
            new ApiVersions(),
            log,
            MetadataRecoveryStrategy.NONE,
            BootstrapConfiguration.DISABLED,
            false);
  }

  /**
   * Sends a request once, and waits for the response.
   *
   * @throws ConnectException if the request was not sent
   */
  public AbstractResponse exchange(AbstractRequest.Builder<?> request) throws IOException {
    ClassLoader before = Thread.currentThread().getContextClassLoader();
    Thread.currentThread().setContextClassLoader(plugins);
    try {
      awaitReady();
      return NetworkClientUtils.sendAndReceive(
              client,
              client.newClientRequest(node.idString(), request, System.currentTimeMillis(), true),
              Time.SYSTEM)
          .responseBody();
    } finally {
      Thread.currentThread().setContextClassLoader(before);
    }
  }

  private void awaitReady() throws ConnectException {
    try {
      if (!NetworkClientUtils.awaitReady(client, node, Time.SYSTEM, timeoutMs)) {
        throw new IOException("not ready");
      }
    } catch (IOException e) {
      throw (ConnectException) new ConnectException(e.getMessage()).initCause(e);
    }
  }

  boolean isReady() {
    return client.isReady(node, System.currentTimeMillis());
  }

  @Override
  public void close() {
    client.close();
    metrics.close();
  }
}
