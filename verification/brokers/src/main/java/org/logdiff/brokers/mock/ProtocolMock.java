package org.logdiff.brokers.mock;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigSource;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.requests.ResponseHeader;

/**
 * Brokers on the loopback interface that speak as much of Kafka's protocol as logdiff uses, and
 * answer from a state that a test sets. They are no evidence of how real brokers behave.
 */
public final class ProtocolMock implements AutoCloseable {
  private static final Map<ApiKeys, Integer> LATEST_VERSIONS =
      Map.of(
          ApiKeys.API_VERSIONS, 4,
          ApiKeys.METADATA, 12,
          ApiKeys.DESCRIBE_CONFIGS, 4,
          ApiKeys.DESCRIBE_LOG_DIRS, 4,
          ApiKeys.DESCRIBE_PRODUCERS, 0,
          ApiKeys.LIST_OFFSETS, 9,
          ApiKeys.FETCH, 11);
  private static final Map<String, String> DEFAULTS =
      Map.of("cleanup.policy", "delete", "delete.retention.ms", "86400000");

  private final String clusterId;
  private final Map<Integer, ServerSocket> listeners = new TreeMap<>();
  private final Set<Socket> connections = ConcurrentHashMap.newKeySet();
  private final Set<Integer> stopped = ConcurrentHashMap.newKeySet();
  private final Map<String, Topic> topics = new ConcurrentSkipListMap<>();
  private final Map<ApiKeys, AtomicLong> requests = new ConcurrentHashMap<>();
  private final AtomicLong sentBytes = new AtomicLong();
  private final Set<String> hidden = ConcurrentHashMap.newKeySet();
  private final Map<Integer, Map<String, String>> ofBrokers = new ConcurrentHashMap<>();
  private volatile boolean reportsSizes = true;
  private volatile boolean isOnZooKeeper;

  /**
   * @param settings the topic's own, which a test may change
   */
  public record Topic(Uuid id, Map<String, String> settings, List<Partition> partitions) {}

  /** One partition, with a log for each replica. */
  public static final class Partition {
    private final Map<Integer, Map<Long, MemoryRecords>> logs = new ConcurrentHashMap<>();
    private final Map<Integer, Long> openSince = new ConcurrentHashMap<>();
    private final Map<Long, Integer> sequences = new ConcurrentHashMap<>();
    private volatile List<Integer> replicas;
    private volatile List<Integer> isr;
    private volatile int leader;
    private volatile int leaderEpoch;
    private volatile long endOffset;

    /**
     * By node id, the log end offset of the logs that stopped brokers have kept at a reassignment.
     */
    private final Map<Integer, Long> leftLogs = new ConcurrentHashMap<>();

    /** By node id, the offset from which a replica outside the ISR has yet to fetch. */
    private final Map<Integer, Long> fetchOffsets = new ConcurrentHashMap<>();

    private final Map<Integer, Long> logStartOffsets = new ConcurrentHashMap<>();
    private final Map<Integer, Long> servedBytes = new ConcurrentHashMap<>();
    private final Set<Integer> stopped;

    private Partition(List<Integer> replicas, Set<Integer> stopped) {
      this.stopped = stopped;
      this.replicas = replicas;
      isr = replicas;
      leader = replicas.get(0);
    }

    /** The leader stays. */
    public void setIsr(Integer... nodes) {
      isr = List.of(nodes);
    }

    /** As a follower's own retention does. A new replica on that broker starts at 0 again. */
    public synchronized void deleteBelow(int node, long offset) {
      logs.get(node).keySet().removeIf(each -> each < offset);
      logStartOffsets.put(node, offset);
    }

    public List<Integer> replicas() {
      return replicas;
    }

    public int leader() {
      return leader;
    }

    public synchronized void elect(int node) {
      leaderEpoch = leaderEpoch + (node == leader ? 0 : 1);
      leader = node;
    }

    /**
     * A new replica copies the leader, and the first replica leads if the leader is removed. A
     * stopped broker keeps its log, and goes on with that log if it is assigned again.
     */
    public synchronized void reassign(List<Integer> nodes) {
      logStartOffsets.keySet().retainAll(nodes);
      for (int node : nodes) {
        if (!replicas.contains(node)) {
          long fromOffset = leftLogs.containsKey(node) ? leftLogs.remove(node) : 0;
          logs.computeIfAbsent(node, any -> new ConcurrentSkipListMap<>())
              .putAll(new TreeMap<>(log(leader)).tailMap(fromOffset));
        }
      }
      for (int node : replicas) {
        if (!nodes.contains(node) && stopped.contains(node)) {
          leftLogs.put(node, endOffset);
        }
      }
      leaderEpoch = leaderEpoch + (nodes.containsAll(replicas) ? 0 : 1);
      leader = nodes.contains(leader) ? leader : nodes.get(0);
      replicas = List.copyOf(nodes);
      isr = replicas.stream().filter(node -> !stopped.contains(node)).toList();
      deleteUnassignedLogs();
    }

    /**
     * Takes the state from a test that has its own controller. A replica outside the ISR gets no
     * records until {@link #replicate}. If such a replica leads, the log ends where its copy ends.
     */
    public synchronized void setState(int newLeader, List<Integer> nodes, List<Integer> inSync) {
      for (int node : nodes) {
        if (!replicas.contains(node) && !logs.containsKey(node)) {
          fetchOffsets.put(node, 0L);
        }
      }
      for (int node : replicas) {
        if (!inSync.contains(node)) {
          fetchOffsets.putIfAbsent(node, endOffset);
        }
      }
      if (fetchOffsets.containsKey(newLeader)) {
        endOffset = fetchOffsets.remove(newLeader);
        fetchOffsets.replaceAll((_, offset) -> Math.min(offset, endOffset));
      }
      elect(newLeader);
      replicas = List.copyOf(nodes);
      isr = List.copyOf(inSync);
      logs.keySet().removeIf(node -> !replicas.contains(node) && !stopped.contains(node));
    }

    /**
     * A follower that is behind truncates what the leader never had, and fetches up to an offset.
     */
    public synchronized void replicate(int node, long toOffset) {
      long fromOffset = fetchOffsets.getOrDefault(node, Long.MAX_VALUE);
      if (fromOffset > toOffset) {
        return;
      }
      Map<Long, MemoryRecords> log = logs.computeIfAbsent(node, _ -> new ConcurrentSkipListMap<>());
      log.keySet().removeIf(offset -> offset >= fromOffset);
      log.putAll(new TreeMap<>(log(leader)).subMap(fromOffset, toOffset));
      fetchOffsets.compute(node, (_, _) -> toOffset == endOffset ? null : toOffset);
    }

    /** In the order of their offsets. */
    public List<RecordBatch> batches(int node) {
      return log(node).values().stream().map(MemoryRecords::firstBatch).toList();
    }

    /** By node id, the bytes of all batches that clients have fetched so far. */
    public Map<Integer, Long> servedBytes() {
      return Map.copyOf(servedBytes);
    }

    private void deleteUnassignedLogs() {
      logs.keySet().removeIf(node -> !replicas.contains(node) && !leftLogs.containsKey(node));
    }

    public long endOffset() {
      return endOffset;
    }

    public boolean has(int node, long offset) {
      return log(node).containsKey(offset)
          && log(node).get(offset).sizeInBytes() > DefaultRecordBatch.RECORD_BATCH_OVERHEAD;
    }

    /** Takes the next offset, at which only some replicas have a record; all if none is named. */
    public void append(String key, String value, Integer... holders) {
      MemoryRecords batch =
          MemoryRecords.withRecords(endOffset, Compression.NONE, 0, record(key, value));
      add(batch, holders);
    }

    /** The same for a key of any bytes. */
    public void append(byte[] key, String value, Integer... holders) {
      append(
          new SimpleRecord(
              record("", value).timestamp(), key, value.getBytes(StandardCharsets.UTF_8)),
          holders);
    }

    /** The same for any record. */
    public void append(SimpleRecord record, Integer... holders) {
      add(MemoryRecords.withRecords(endOffset, Compression.NONE, 0, record), holders);
    }

    /** The same for a record of a producer's transaction. */
    public void appendInTransaction(long producerId, String key, String value, Integer... holders) {
      int sequence = sequences.merge(producerId, 1, Integer::sum) - 1;
      add(
          MemoryRecords.withTransactionalRecords(
              endOffset, Compression.NONE, producerId, (short) 0, sequence, 0, record(key, value)),
          holders);
    }

    /** The same for the marker that ends a producer's transaction. */
    public void appendMarker(long producerId, boolean isCommit, Integer... holders) {
      EndTransactionMarker marker =
          new EndTransactionMarker(
              isCommit ? ControlRecordType.COMMIT : ControlRecordType.ABORT, 0);
      add(
          MemoryRecords.withEndTransactionMarker(
              endOffset, 1_000, 0, producerId, (short) 0, marker),
          holders);
    }

    /** Takes two offsets for a batch whose second record has been compacted away. */
    public void appendWithGap(String key, String value, Integer... holders) {
      MemoryRecordsBuilder batch =
          MemoryRecords.builder(
              ByteBuffer.allocate(1024),
              (byte) 2,
              Compression.NONE,
              TimestampType.CREATE_TIME,
              endOffset,
              -1,
              0);
      batch.append(record(key, value));
      batch.overrideLastOffset(endOffset + 1);
      add(batch.build(), holders);
      skipOffset();
    }

    /** What a cleaner leaves of the last marker of a producer that its broker remembers. */
    public void replaceByEmptyControlBatch(int node, long offset, long producerId) {
      ByteBuffer header = ByteBuffer.allocate(DefaultRecordBatch.RECORD_BATCH_OVERHEAD);
      DefaultRecordBatch.writeEmptyHeader(
          header,
          (byte) 2,
          producerId,
          (short) 0,
          -1,
          offset,
          offset,
          0,
          TimestampType.CREATE_TIME,
          1_000,
          true,
          true);
      log(node).put(offset, MemoryRecords.readableRecords(header.flip()));
    }

    private static SimpleRecord record(String key, String value) {
      return new SimpleRecord(
          1_000,
          key.getBytes(StandardCharsets.UTF_8),
          value == null ? null : value.getBytes(StandardCharsets.UTF_8));
    }

    private void add(MemoryRecords batch, Integer... holders) {
      for (int node : holders.length == 0 ? replicas : List.of(holders)) {
        if (!fetchOffsets.containsKey(node)) {
          logs.computeIfAbsent(node, any -> new ConcurrentSkipListMap<>()).put(endOffset, batch);
        }
      }
      skipOffset();
    }

    /** Takes the next offset, at which compaction has left no record. */
    public synchronized void skipOffset() {
      endOffset = endOffset + 1;
    }

    /**
     * Gives the replicas that lack a batch its header without records, for every third batch of a
     * range. The cleaner leaves that of a producer's last batch, and no lost segment would.
     */
    public void leaveEmptyBatches(int holder, long fromOffset, long untilOffset, Integer... nodes) {
      List<Long> offsets =
          log(holder).keySet().stream()
              .filter(each -> fromOffset <= each && each < untilOffset)
              .toList();
      for (int i = 2; i < offsets.size(); i += 3) {
        long offset = offsets.get(i);
        RecordBatch whole = log(holder).get(offset).batches().iterator().next();
        ByteBuffer empty = ByteBuffer.allocate(DefaultRecordBatch.RECORD_BATCH_OVERHEAD);
        DefaultRecordBatch.writeEmptyHeader(
            empty,
            whole.magic(),
            whole.producerId(),
            whole.producerEpoch(),
            whole.baseSequence(),
            offset,
            offset,
            whole.partitionLeaderEpoch(),
            whole.timestampType(),
            whole.maxTimestamp(),
            false,
            false);
        for (int node : nodes) {
          logs.computeIfAbsent(node, _ -> new ConcurrentSkipListMap<>())
              .put(offset, MemoryRecords.readableRecords(ByteBuffer.wrap(empty.array())));
        }
      }
    }

    /** Changes a byte of the last value in one replica's batch, so that its checksum is wrong. */
    public void damage(int node, long offset) {
      ByteBuffer sound = log(node).get(offset).buffer();
      ByteBuffer copy = ByteBuffer.allocate(sound.remaining()).put(sound).flip();
      copy.array()[copy.limit() - 2] ^= 1;
      log(node).put(offset, MemoryRecords.readableRecords(copy));
    }

    public void remove(int node, long offset) {
      if (has(node, offset)) {
        log(node).remove(offset);
      }
    }

    /** Lets replicas report a transaction as open, whose last record has the timestamp 1000. */
    public void openTransaction(long firstOffset, Integer... nodes) {
      openSince.clear();
      List.of(nodes).forEach(node -> openSince.put(node, firstOffset));
    }

    /** By producer id, the first offsets of the transactions that a replica has open. */
    private Map<Long, Long> open(int node) {
      Map<Long, Long> open = new TreeMap<>();
      for (MemoryRecords each : log(node).values()) {
        RecordBatch batch = each.firstBatch();
        if (batch.isControlBatch()) {
          // An empty control batch ends nothing (ProducerAppendInfo.append, Kafka 4.4.0).
          if (batch.iterator().hasNext()) {
            open.remove(batch.producerId());
          }
        } else if (batch.isTransactional()) {
          open.putIfAbsent(batch.producerId(), batch.baseOffset());
        }
      }
      if (openSince.containsKey(node)) {
        open.put(7L, openSince.get(node));
      }
      return open;
    }

    private boolean hasLog(int node) {
      return replicas.contains(node) || leftLogs.containsKey(node);
    }

    private Map<Long, MemoryRecords> log(int node) {
      return logs.getOrDefault(node, Map.of());
    }
  }

  /** Starts brokers with the node ids from 1 on. */
  public ProtocolMock(String clusterId, int brokers) throws IOException {
    this.clusterId = clusterId;
    for (int node = 1; node <= brokers; node++) {
      listeners.put(node, new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1")));
    }
    listeners.forEach((node, listener) -> inBackground(() -> accept(node, listener)));
  }

  /** Of broker 1. */
  public String address() {
    return "127.0.0.1:" + listeners.get(1).getLocalPort();
  }

  /** Creates a compacted topic, or replaces it, with three replicas of each partition. */
  public Topic createTopic(String name, int partitions) {
    return createTopic(name, partitions, Uuid.randomUuid().toString());
  }

  /** What topics inherit on one broker, by the names that the settings have at a topic. */
  public void setDefaults(int node, Map<String, String> settings) {
    ofBrokers.put(node, settings);
  }

  /** The same with a given topic id. */
  public Topic createTopic(String name, int partitions, String id) {
    List<List<Integer>> assignments =
        IntStream.range(0, listeners.size())
            .mapToObj(first ->
                IntStream.range(0, 3).mapToObj(i -> (first + i) % listeners.size() + 1).toList())
            .toList();
    Topic topic =
        new Topic(
            Uuid.fromString(id),
            new ConcurrentHashMap<>(Map.of("cleanup.policy", "compact")),
            IntStream.range(0, partitions)
                .mapToObj(i ->
                    new Partition(
                        assignments.get(listeners.size() == 3 ? 0 : i % listeners.size()), stopped))
                .toList());
    topics.put(name, topic);
    return topic;
  }

  public void deleteTopic(String name) {
    topics.remove(name);
  }

  /** Takes away or gives back every permission on a topic, whether or not it exists. */
  public void setHidden(String topic, boolean isHidden) {
    if (isHidden) {
      hidden.add(topic);
    } else {
      hidden.remove(topic);
    }
  }

  /** As for a client without the Describe permission on the cluster. */
  public void refuseSizes() {
    reportsSizes = false;
  }

  /** From now on, a broker keeps the logs that are not assigned to it when it starts. */
  public void useZooKeeper() {
    isOnZooKeeper = true;
  }

  /** Takes a broker out of the list of brokers, and out of every ISR, and elects other leaders. */
  public void stop(int node) {
    stopped.add(node);
    for (Partition each : partitions()) {
      each.isr = each.isr.stream().filter(other -> other != node).toList();
      if (each.leader == node) {
        each.leader = each.isr.isEmpty() ? -1 : each.isr.get(0);
        each.leaderEpoch = each.leaderEpoch + 1;
      }
    }
  }

  /** Changes only the list of brokers, for a test that uses {@link Partition#setState}. */
  public void setStopped(Set<Integer> nodes) {
    stopped.retainAll(nodes);
    stopped.addAll(nodes);
  }

  /** Every ISR is complete again. */
  public void startAll() {
    stopped.clear();
    for (Partition each : partitions()) {
      if (!isOnZooKeeper) {
        each.leftLogs.clear();
        each.deleteUnassignedLogs();
      }
      each.isr = each.replicas;
      each.elect(each.leader < 0 ? each.replicas.get(0) : each.leader);
    }
  }

  private List<Partition> partitions() {
    return topics.values().stream().flatMap(topic -> topic.partitions().stream()).toList();
  }

  /** How many requests were answered, by name as in {@code FETCH}. */
  public Map<String, Long> requests() {
    Map<String, Long> counts = new TreeMap<>();
    requests.forEach((api, count) -> counts.put(api.name(), count.get()));
    return counts;
  }

  public long sentBytes() {
    return sentBytes.get();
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
            return; // the client or the mock has closed the socket
          }
        });
    thread.setDaemon(true);
    thread.start();
  }

  private void accept(int node, ServerSocket listener) throws IOException {
    while (!listener.isClosed()) {
      Socket socket = listener.accept();
      connections.add(socket);
      inBackground(() -> serve(node, socket));
    }
  }

  private void serve(int node, Socket socket) throws IOException {
    try (socket) {
      socket.setTcpNoDelay(true);
      DataInputStream in = new DataInputStream(socket.getInputStream());
      while (!socket.isClosed()) {
        ByteBuffer bytes = ByteBuffer.wrap(in.readNBytes(in.readInt()));
        RequestHeader header = RequestHeader.parse(bytes);
        ApiMessage request =
            AbstractRequest.parseRequest(
                    header.apiKey(), header.apiVersion(), new ByteBufferAccessor(bytes))
                .request
                .data();
        requests.computeIfAbsent(header.apiKey(), any -> new AtomicLong()).incrementAndGet();
        ResponseHeader answer = header.toResponseHeader();
        ByteBuffer response =
            RequestUtils.serialize(
                answer.data(), answer.headerVersion(), answer(node, request), header.apiVersion());
        sentBytes.addAndGet(response.remaining());
        socket
            .getOutputStream()
            .write(
                ByteBuffer.allocate(4 + response.remaining())
                    .putInt(response.remaining())
                    .put(response)
                    .array());
      }
    } finally {
      connections.remove(socket);
    }
  }

  private ApiMessage answer(int node, ApiMessage request) {
    return switch (ApiKeys.forId(request.apiKey())) {
      case METADATA -> metadata((MetadataRequestData) request);
      case DESCRIBE_CONFIGS -> settings(node, (DescribeConfigsRequestData) request);
      case DESCRIBE_LOG_DIRS -> sizes(node, (DescribeLogDirsRequestData) request);
      case DESCRIBE_PRODUCERS -> producers(node, (DescribeProducersRequestData) request);
      case LIST_OFFSETS -> offsets(node, (ListOffsetsRequestData) request);
      case FETCH -> records(node, (FetchRequestData) request);
      default -> versions();
    };
  }

  private Partition partition(String topic, int number) {
    return topics.get(topic).partitions().get(number);
  }

  private ApiMessage versions() {
    ApiVersionsResponseData response = new ApiVersionsResponseData();
    if (isOnZooKeeper) {
      response
          .apiKeys()
          .add(new ApiVersionsResponseData.ApiVersion().setApiKey(ApiKeys.LEADER_AND_ISR.id));
    }
    LATEST_VERSIONS.forEach((api, latest) ->
        response
            .apiKeys()
            .add(
                new ApiVersionsResponseData.ApiVersion()
                    .setApiKey(api.id)
                    .setMinVersion(api.oldestVersion())
                    .setMaxVersion(latest.shortValue())));
    return response;
  }

  private ApiMessage metadata(MetadataRequestData request) {
    MetadataResponseData response = new MetadataResponseData().setClusterId(clusterId);
    listeners.forEach((node, listener) -> {
      if (!stopped.contains(node)) {
        response
            .brokers()
            .add(
                new MetadataResponseData.MetadataResponseBroker()
                    .setNodeId(node)
                    .setHost("127.0.0.1")
                    .setPort(listener.getLocalPort()));
      }
    });
    if (request.topics() == null) {
      topics.forEach((name, topic) -> {
        if (!hidden.contains(name)) {
          response.topics().add(described(name, topic));
        }
      });
    } else {
      request.topics().forEach(each -> response.topics().add(described(each)));
    }
    return response;
  }

  private MetadataResponseData.MetadataResponseTopic described(
      MetadataRequestData.MetadataRequestTopic asked) {
    String name =
        topics.keySet().stream()
            .filter(each -> topics.get(each).id().equals(asked.topicId()))
            .findFirst()
            .orElse(asked.name());
    Errors error;
    if (name == null) {
      error = Errors.UNKNOWN_TOPIC_ID;
    } else if (hidden.contains(name)) {
      error = Errors.TOPIC_AUTHORIZATION_FAILED;
    } else if (topics.containsKey(name)) {
      return described(name, topics.get(name));
    } else {
      error = Errors.UNKNOWN_TOPIC_OR_PARTITION;
    }
    return new MetadataResponseData.MetadataResponseTopic()
        .setName(asked.name())
        .setTopicId(asked.topicId())
        .setErrorCode(error.code());
  }

  private static MetadataResponseData.MetadataResponseTopic described(String name, Topic topic) {
    List<MetadataResponseData.MetadataResponsePartition> all = new ArrayList<>();
    for (Partition each : topic.partitions()) {
      all.add(
          new MetadataResponseData.MetadataResponsePartition()
              .setPartitionIndex(all.size())
              .setLeaderId(each.leader)
              .setLeaderEpoch(each.leaderEpoch)
              .setReplicaNodes(each.replicas)
              .setIsrNodes(each.isr));
    }
    return new MetadataResponseData.MetadataResponseTopic()
        .setName(name)
        .setTopicId(topic.id())
        .setPartitions(all);
  }

  /** A topic without any settings is one whose settings the client may not read. */
  private ApiMessage settings(int node, DescribeConfigsRequestData request) {
    DescribeConfigsResponseData response = new DescribeConfigsResponseData();
    for (DescribeConfigsRequestData.DescribeConfigsResource each : request.resources()) {
      Map<String, String> own = topics.get(each.resourceName()).settings();
      Map<String, String> all = new TreeMap<>(own.isEmpty() ? Map.of() : DEFAULTS);
      all.putAll(ofBrokers.getOrDefault(node, Map.of()));
      all.putAll(own);
      DescribeConfigsResponseData.DescribeConfigsResult result =
          new DescribeConfigsResponseData.DescribeConfigsResult()
              .setResourceType(each.resourceType())
              .setResourceName(each.resourceName())
              .setErrorCode(
                  (own.isEmpty() ? Errors.TOPIC_AUTHORIZATION_FAILED : Errors.NONE).code());
      all.forEach((name, value) ->
          result
              .configs()
              .add(
                  new DescribeConfigsResponseData.DescribeConfigsResourceResult()
                      .setName(name)
                      .setValue(value)
                      .setConfigSource(
                          (own.containsKey(name)
                                  ? ConfigSource.TOPIC_CONFIG
                                  : ConfigSource.DEFAULT_CONFIG)
                              .id())));
      response.results().add(result);
    }
    return response;
  }

  private ApiMessage sizes(int node, DescribeLogDirsRequestData request) {
    if (!reportsSizes) {
      return new DescribeLogDirsResponseData()
          .setErrorCode(Errors.CLUSTER_AUTHORIZATION_FAILED.code());
    }
    DescribeLogDirsResponseData.DescribeLogDirsResult logDir =
        new DescribeLogDirsResponseData.DescribeLogDirsResult().setLogDir("/data");
    for (DescribeLogDirsRequestData.DescribableLogDirTopic topic : request.topics()) {
      logDir
          .topics()
          .add(
              new DescribeLogDirsResponseData.DescribeLogDirsTopic()
                  .setName(topic.topic())
                  .setPartitions(
                      topic.partitions().stream()
                          .filter(number -> partition(topic.topic(), number).hasLog(node))
                          .map(number ->
                              new DescribeLogDirsResponseData.DescribeLogDirsPartition()
                                  .setPartitionIndex(number)
                                  .setPartitionSize(
                                      from(
                                              0,
                                              partition(topic.topic(), number).log(node),
                                              Integer.MAX_VALUE)
                                          .sizeInBytes()))
                          .toList()));
    }
    return new DescribeLogDirsResponseData().setResults(List.of(logDir));
  }

  private ApiMessage producers(int node, DescribeProducersRequestData request) {
    DescribeProducersResponseData response = new DescribeProducersResponseData();
    for (DescribeProducersRequestData.TopicRequest topic : request.topics()) {
      DescribeProducersResponseData.TopicResponse answer =
          new DescribeProducersResponseData.TopicResponse().setName(topic.name());
      for (int number : topic.partitionIndexes()) {
        answer
            .partitions()
            .add(
                new DescribeProducersResponseData.PartitionResponse()
                    .setPartitionIndex(number)
                    .setActiveProducers(
                        partition(topic.name(), number).open(node).entrySet().stream()
                            .map(open ->
                                new DescribeProducersResponseData.ProducerState()
                                    .setProducerId(open.getKey())
                                    .setLastTimestamp(1_000)
                                    .setCurrentTxnStartOffset(open.getValue()))
                            .toList()));
      }
      response.topics().add(answer);
    }
    return response;
  }

  private ApiMessage offsets(int node, ListOffsetsRequestData request) {
    ListOffsetsResponseData response = new ListOffsetsResponseData();
    for (ListOffsetsRequestData.ListOffsetsTopic topic : request.topics()) {
      ListOffsetsResponseData.ListOffsetsTopicResponse answer =
          new ListOffsetsResponseData.ListOffsetsTopicResponse().setName(topic.name());
      for (ListOffsetsRequestData.ListOffsetsPartition each : topic.partitions()) {
        Partition partition = partition(topic.name(), each.partitionIndex());
        boolean isServed =
            request.replicaId() == ListOffsetsRequest.DEBUGGING_REPLICA_ID
                || partition.leader == node;
        answer
            .partitions()
            .add(
                new ListOffsetsResponseData.ListOffsetsPartitionResponse()
                    .setPartitionIndex(each.partitionIndex())
                    .setErrorCode((isServed ? Errors.NONE : Errors.NOT_LEADER_OR_FOLLOWER).code())
                    .setOffset(
                        each.timestamp() == ListOffsetsRequest.LATEST_TIMESTAMP
                            ? partition.endOffset
                            : partition.logStartOffsets.getOrDefault(node, 0L)));
      }
      response.topics().add(answer);
    }
    return response;
  }

  private ApiMessage records(int node, FetchRequestData request) {
    FetchRequestData.FetchTopic topic = request.topics().get(0);
    FetchRequestData.FetchPartition asked = topic.partitions().get(0);
    Partition partition = partition(topic.topic(), asked.partition());
    MemoryRecords records =
        from(asked.fetchOffset(), partition.log(node), asked.partitionMaxBytes());
    partition.servedBytes.merge(node, (long) records.sizeInBytes(), Long::sum);
    FetchResponseData.PartitionData answer =
        new FetchResponseData.PartitionData()
            .setPartitionIndex(asked.partition())
            .setLogStartOffset(partition.logStartOffsets.getOrDefault(node, 0L))
            .setHighWatermark(partition.endOffset)
            .setLastStableOffset(partition.endOffset)
            .setAbortedTransactions(abortedFrom(asked.fetchOffset(), partition.log(node)))
            .setRecords(records);
    return new FetchResponseData()
        .setResponses(
            List.of(
                new FetchResponseData.FetchableTopicResponse()
                    .setTopic(topic.topic())
                    .setPartitions(List.of(answer))));
  }

  /** The entries of an intact transaction index whose markers are at or above an offset. */
  private static List<FetchResponseData.AbortedTransaction> abortedFrom(
      long offset, Map<Long, MemoryRecords> log) {
    List<FetchResponseData.AbortedTransaction> aborted = new ArrayList<>();
    Map<Long, Long> firstOffsets = new TreeMap<>();
    for (MemoryRecords records : log.values()) {
      RecordBatch batch = records.firstBatch();
      if (batch == null || !batch.isTransactional()) {
        continue;
      }
      if (!batch.isControlBatch()) {
        firstOffsets.putIfAbsent(batch.producerId(), batch.baseOffset());
      } else if (batch.iterator().hasNext()) {
        Long firstOffset = firstOffsets.remove(batch.producerId());
        if (firstOffset != null
            && batch.baseOffset() >= offset
            && ControlRecordType.parse(batch.iterator().next().key()) == ControlRecordType.ABORT) {
          aborted.add(
              new FetchResponseData.AbortedTransaction()
                  .setProducerId(batch.producerId())
                  .setFirstOffset(firstOffset));
        }
      }
    }
    return aborted;
  }

  /** Whole batches, and at least one. */
  private static MemoryRecords from(long offset, Map<Long, MemoryRecords> log, int maxBytes) {
    List<MemoryRecords> batches = new ArrayList<>();
    long totalBytes = 0;
    for (Map.Entry<Long, MemoryRecords> each : log.entrySet()) {
      if (each.getKey() >= offset) {
        totalBytes += each.getValue().sizeInBytes();
        if (batches.isEmpty() || totalBytes <= maxBytes) {
          batches.add(each.getValue());
        }
      }
    }
    ByteBuffer bytes =
        ByteBuffer.allocate(batches.stream().mapToInt(MemoryRecords::sizeInBytes).sum());
    batches.forEach(batch -> bytes.put(batch.buffer()));
    return MemoryRecords.readableRecords(bytes.flip());
  }

  @Override
  public void close() throws IOException {
    for (ServerSocket listener : listeners.values()) {
      listener.close();
    }
    for (Socket socket : connections) {
      socket.close();
    }
  }
}
