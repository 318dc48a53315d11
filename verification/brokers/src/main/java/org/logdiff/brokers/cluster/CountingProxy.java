package org.logdiff.brokers.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Gives each broker a second listener behind a proxy, which counts the bytes in both directions.
 */
public final class CountingProxy implements AutoCloseable {
  private static final String LOOPBACK = "127.0.0.1";

  private final List<ServerSocket> fronts = new ArrayList<>();
  private final AtomicLong bytes = new AtomicLong();

  /** Before the cluster is started. */
  public CountingProxy(Cluster cluster) throws IOException {
    String[] open = cluster.bootstrapServers().split(",", -1);
    for (int i = 0; i < open.length; i++) {
      ServerSocket front = new ServerSocket(0, 50, InetAddress.getByName(LOOPBACK));
      fronts.add(front);
      int port;
      try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getByName(LOOPBACK))) {
        port = free.getLocalPort();
      }
      String listeners = "PLAINTEXT://" + open[i] + ",COUNTED://" + LOOPBACK + ":";
      cluster
          .brokers()
          .get(i)
          .settings
          .putAll(
              Map.of(
                  "listeners",
                  listeners + port,
                  "advertised.listeners",
                  listeners + front.getLocalPort(),
                  "listener.security.protocol.map",
                  "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,COUNTED:PLAINTEXT"));
      inBackground(() -> serve(front, port));
    }
  }

  public String bootstrapServer() {
    return LOOPBACK + ":" + fronts.get(0).getLocalPort();
  }

  /** The bytes since the last call. */
  public long takeBytes() {
    return bytes.getAndSet(0);
  }

  private void serve(ServerSocket front, int port) throws IOException {
    while (!front.isClosed()) {
      Socket client = front.accept();
      Socket broker = new Socket(LOOPBACK, port);
      inBackground(() -> copy(client, broker));
      inBackground(() -> copy(broker, client));
    }
  }

  private void copy(Socket from, Socket to) throws IOException {
    to.setTcpNoDelay(true);
    try (InputStream in = from.getInputStream();
        OutputStream out = to.getOutputStream()) {
      byte[] buffer = new byte[64 << 10];
      for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
        bytes.addAndGet(count);
        out.write(buffer, 0, count);
      }
    }
  }

  private interface Work {
    void run() throws IOException;
  }

  private static void inBackground(Work work) {
    Thread thread =
        new Thread(() -> {
          try {
            work.run();
          } catch (IOException e) {
            // one side has closed its socket
          }
        });
    thread.setDaemon(true);
    thread.start();
  }

  @Override
  public void close() throws IOException {
    for (ServerSocket front : fronts) {
      front.close();
    }
  }
}
