package org.logdiff.repair.writer;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import kafka.tools.StorageTool;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Time;
import org.logdiff.brokers.server.Server;

/** A real broker in this JVM, whose topics are compacted by default. */
public final class OneBroker implements AutoCloseable {
  public final String address;
  private final KafkaRaftServer broker;

  public OneBroker(Path home) throws IOException {
    address = Server.freeAddress();
    String controller = Server.freeAddress();
    Map<String, String> settings = new HashMap<>();
    settings.put("node.id", "1");
    settings.put("process.roles", "broker,controller");
    settings.put("log.dirs", home.resolve("kafka").toString());
    settings.put("controller.quorum.voters", "1@" + controller);
    settings.put("controller.listener.names", "CONTROLLER");
    settings.put("listeners", "PLAINTEXT://" + address + ",CONTROLLER://" + controller);
    settings.put("log.cleaner.dedupe.buffer.size", "2097152");
    settings.put("log.cleanup.policy", "compact");
    settings.put("transaction.state.log.num.partitions", "1");
    settings.put("transaction.state.log.replication.factor", "1");
    settings.put("transaction.state.log.min.isr", "1");
    settings.put("broker.session.timeout.ms", "60000");
    settings.put("initial.broker.registration.timeout.ms", "300000");
    String file = Server.writeSettings(home.resolve("properties"), settings).toString();
    String[] format = {"format", "--config", file, "--cluster-id", Uuid.randomUuid().toString()};
    StorageTool.execute(format, new PrintStream(OutputStream.nullOutputStream(), false, UTF_8));
    broker = new KafkaRaftServer(new KafkaConfig(settings), Time.SYSTEM);
    broker.startup();
  }

  @Override
  public void close() {
    broker.shutdown();
    broker.awaitShutdown();
  }
}
