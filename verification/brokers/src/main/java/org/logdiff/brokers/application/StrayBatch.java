package org.logdiff.brokers.application;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.logdiff.brokers.cluster.KraftNode;

/**
 * Writes a transactional batch of which no coordinator knows, as a delayed request of an old client
 * does. The broker must have {@code transaction.partition.verification.enable=false}.
 */
public final class StrayBatch {
  /** The last version that does not add the partition to the transaction by itself. */
  private static final short VERSION = 11;

  private StrayBatch() {}

  /** To partition 0 of a topic, at producer epoch 0. */
  public static void write(
      KraftNode broker, String topic, long producerId, int sequence, long timestampMs)
      throws IOException {
    ProduceRequestData data =
        new ProduceRequestData()
            .setTransactionalId("stray")
            .setAcks((short) -1)
            .setTimeoutMs(60_000);
    MemoryRecords records =
        MemoryRecords.withTransactionalRecords(
            Compression.NONE,
            producerId,
            (short) 0,
            sequence,
            new SimpleRecord(timestampMs, new byte[1]));
    data.topicData()
        .add(
            new ProduceRequestData.TopicProduceData()
                .setName(topic)
                .setPartitionData(
                    List.of(new ProduceRequestData.PartitionProduceData().setRecords(records))));
    RequestHeader header = new RequestHeader(ApiKeys.PRODUCE, VERSION, "stray", 1);
    ByteBuffer request = new ProduceRequest(data, VERSION).serializeWithHeader(header);
    String[] address = broker.address.split(":", -1);
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(address[0], Integer.parseInt(address[1])));
      DataOutputStream out = new DataOutputStream(socket.getOutputStream());
      out.writeInt(request.remaining());
      out.write(request.array(), request.arrayOffset(), request.remaining());
      DataInputStream in = new DataInputStream(socket.getInputStream());
      Map<Errors, Integer> errors =
          AbstractResponse.parseResponse(ByteBuffer.wrap(in.readNBytes(in.readInt())), header)
              .errorCounts();
      if (!errors.keySet().equals(Set.of(Errors.NONE))) {
        throw new IOException("the broker refused the batch: " + errors);
      }
    }
  }
}
