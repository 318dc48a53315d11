package org.logdiff.live;

import java.io.IOException;
import java.net.ConnectException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeProducersResponseData;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchSnapshotRequestData;
import org.apache.kafka.common.message.FetchSnapshotResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.network.ChannelBuilder;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.UnalignedMemoryRecords;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.DescribeConfigsRequest;
import org.apache.kafka.common.requests.DescribeConfigsResponse;
import org.apache.kafka.common.requests.DescribeLogDirsRequest;
import org.apache.kafka.common.requests.DescribeProducersRequest;
import org.apache.kafka.common.requests.DescribeTopicPartitionsRequest;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchSnapshotRequest;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.LogContext;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.analysis.evidence.fetched.FetchedReplica;
import org.logdiff.format.TopicPartition;

/**
 * With {@link KafkaBulkWire} and {@link KafkaConnection}, the only class that uses kafka-clients,
 * whose network layer is internal and changes between releases. It sends the requests of {@link
 * AllowedRequest}, and no replica id but the two of clients: a broker counts 0 and above as a
 * follower's progress ({@code Partition.fetchRecords}).
 */
final class KafkaWire implements Brokers {
  /** From this version on followers serve consumers (KIP-392); before it leaders never redirect. */
  private static final int FETCH_FROM_FOLLOWER = 11;

  private static final int FETCH_WITH_DIVERGING_EPOCH = 12;
  private static final int FETCH_BY_TOPIC_ID = 13;
  private static final int FETCH_LATEST = 17;
  private static final int LIST_OFFSETS_WITH_LOCAL_START = 8;
  static final String UNUSABLE = "the client's settings are unusable: ";
  private static final long LONGEST_THROTTLE_MS = 600_000;
  private static final long LEAST_RECONNECT_PAUSE_MS = 2_000;
  private static final TopicPartition METADATA_LOG = new TopicPartition("__cluster_metadata", 0);
  private static final Set<Errors> NOT_SERVED =
      EnumSet.of(
          Errors.NOT_LEADER_OR_FOLLOWER,
          Errors.REPLICA_NOT_AVAILABLE,
          Errors.UNKNOWN_TOPIC_OR_PARTITION,
          Errors.UNKNOWN_TOPIC_ID,
          Errors.INCONSISTENT_TOPIC_ID,
          Errors.OFFSET_NOT_AVAILABLE,
          Errors.FENCED_LEADER_EPOCH,
          Errors.UNKNOWN_LEADER_EPOCH);

  private final ClassLoader plugins;
  private final Map<Integer, String> racks = new ConcurrentHashMap<>();
  private final AdminClientConfig config;
  private final Secrets secrets;
  private final int timeoutMs;
  private final List<Peer> bootstrap = new ArrayList<>();
  private final Map<String, Peer> peers = new ConcurrentHashMap<>();
  private volatile Map<Integer, Peer> brokers = Map.of();
  private volatile Peer answeredLast;
  private int controllerEpoch;

  /** Keeps the login alive while connections come and go. */
  private final ChannelBuilder login;

  /** One address, with its idle connections. */
  private static final class Peer {
    final Node node;
    final Queue<KafkaConnection> idle = new ConcurrentLinkedQueue<>();
    volatile long throttledUntilMs;
    volatile long downUntilMs;
    volatile Refusal whyDown;

    Peer(String host, int port) {
      node = new Node(0, host, port);
    }

    String address() {
      return Utils.formatAddress(node.host(), node.port());
    }
  }

  /**
   * Logs in, but does not connect yet.
   *
   * @throws IOException if the settings are unusable
   */
  KafkaWire(ClientSettings settings) throws IOException {
    for (String address : settings.addresses()) {
      String host = Utils.getHost(address);
      if (host == null || host.isEmpty() || !address.matches(".*:[0-9]{1,5}")) {
        throw new IOException("'" + address + "' is not of the form HOST:PORT");
      }
      bootstrap.add(peer(host, Utils.getPort(address)));
    }
    plugins = settings.plugins();
    Map<String, Object> properties = new HashMap<>(settings.properties());
    Certificates.trustFiles(properties);
    properties.putIfAbsent(AdminClientConfig.CLIENT_ID_CONFIG, "logdiff");
    properties.put(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, settings.toString());
    ClassLoader before = Thread.currentThread().getContextClassLoader();
    Thread.currentThread().setContextClassLoader(plugins);
    try {
      config = parse(properties);
      secrets = new Secrets(config.originals());
      login = logIn(config, secrets);
    } finally {
      Thread.currentThread().setContextClassLoader(before);
    }
    timeoutMs = config.getInt(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG);
  }

  private static AdminClientConfig parse(Map<String, Object> properties) throws IOException {
    try {
      return new AdminClientConfig(properties);
    } catch (RuntimeException | LinkageError e) {
      throw new IOException(UNUSABLE + explain(e, new Secrets(properties)));
    }
  }

  private static ChannelBuilder logIn(AdminClientConfig config, Secrets secrets)
      throws IOException {
    Optional<String> mistake = LoginProblems.ofSettings(config);
    if (mistake.isPresent()) {
      throw new IOException(mistake.get());
    }
    try {
      return ClientUtils.createChannelBuilder(config, Time.SYSTEM, new LogContext());
    } catch (RuntimeException | LinkageError e) {
      throw new IOException(
          LoginProblems.ofTokenEndpoint(config, e, secrets)
              .orElseGet(() -> UNUSABLE + explain(e, secrets)));
    }
  }

  private Peer peer(String host, int port) {
    return peers.computeIfAbsent(host + ":" + port, address -> new Peer(host, port));
  }

  static String explain(Throwable problem, Secrets secrets) {
    List<String> messages = new ArrayList<>();
    for (Throwable each = problem; each != null && messages.size() < 5; each = each.getCause()) {
      // Its parser quotes the word at which it stops, which may be part of a password.
      if (Stream.of(each.getStackTrace())
          .anyMatch(at -> at.getClassName().endsWith("JaasConfig"))) {
        return "sasl.jaas.config cannot be parsed, and is not shown because it holds secrets; its form is: CLASS required NAME=\"VALUE\" ...;";
      }
      String message =
          each.getMessage() == null || each instanceof LinkageError
              ? each.toString()
              : withoutStackFrames(each.getMessage());
      if (messages.stream().noneMatch(earlier -> earlier.contains(message))) {
        messages.add(message);
      }
    }
    String text = secrets.removedFrom(String.join(": ", messages));
    if (text.matches("(?s).*(could not be found|No LoginModule found|NoClassDefFoundError).*")) {
      return text
          + "; "
          + LoginProblems.ofMissingClass(
              text, module -> ModuleLayer.boot().findModule(module).isPresent());
    }
    return text.contains("system property") ? text + "; set it with -D in LOGDIFF_OPTS" : text;
  }

  /** The JDK's LoginContext puts the whole stack trace of a plug-in's failure into its message. */
  private static String withoutStackFrames(String message) {
    return message
        .lines()
        .filter(line -> !line.matches("\\s+(at |\\.\\.\\. \\d+ more).*"))
        .map(line -> line.replaceAll("^Caused by: |([a-z]\\w*\\.)+\\w+Exception: ", ""))
        .distinct()
        .collect(Collectors.joining(": "));
  }

  /** For {@link KafkaBulkWire}. */
  ApiMessage send(
      int node, ApiKeys api, int oldest, int latest, Function<Short, AbstractRequest> request)
      throws Refusal {
    return send(broker(node), api, oldest, latest, request);
  }

  /** Sends one request, in the highest version of a range that the broker knows. */
  private ApiMessage send(
      Peer peer, ApiKeys api, int oldest, int latest, Function<Short, AbstractRequest> request)
      throws Refusal {
    AllowedRequest.valueOf(api.name());
    AbstractRequest.Builder<AbstractRequest> builder =
        new AbstractRequest.Builder<>(api, (short) oldest, (short) latest) {
          @Override
          public AbstractRequest build(short version) {
            return request.apply(version);
          }
        };
    if (System.currentTimeMillis() < peer.downUntilMs) {
      throw peer.whyDown;
    }
    Utils.sleep(Math.max(0, peer.throttledUntilMs - System.currentTimeMillis()));
    long startMs = System.currentTimeMillis();
    ClassLoader before = Thread.currentThread().getContextClassLoader();
    Thread.currentThread().setContextClassLoader(plugins);
    try {
      AbstractResponse response = exchange(peer, builder);
      if (response.throttleTimeMs() > 0) {
        peer.throttledUntilMs =
            System.currentTimeMillis() + Math.min(response.throttleTimeMs(), LONGEST_THROTTLE_MS);
      }
      return response.data();
    } catch (UnsupportedVersionException e) {
      throw new Refusal(
          Refusal.Kind.UNSUPPORTED,
          "does not support version "
              + oldest
              + " of the "
              + api.name
              + " request, so it is not Apache Kafka 2.4 or later");
    } catch (AuthenticationException e) {
      throw down(
          peer,
          startMs,
          Refusal.Kind.LOGIN_REFUSED,
          LoginProblems.ofBroker(config, e)
              .orElseGet(() ->
                  "could not be authenticated with: "
                      + explain(e, secrets)
                      + invalidCertificate()));
    } catch (IOException e) {
      boolean hasTimedOut = System.currentTimeMillis() - startMs >= timeoutMs;
      // FileRecords.writeTo fails for a segment that was cut under the broker (Kafka 3.9.1). The
      // broker then closes the connection, but serves its other partitions.
      if (api == ApiKeys.FETCH && !hasTimedOut && !(e instanceof ConnectException)) {
        throw new Refusal(
            Refusal.Kind.UNREACHABLE,
            "at "
                + peer.address()
                + " closed the connection during the fetch. Unless it has stopped, a segment file may be cut, so run logdiff check on its log dir");
      }
      throw down(
          peer,
          startMs,
          Refusal.Kind.UNREACHABLE,
          hasTimedOut
              ? "did not answer within " + timeoutMs + " ms (request.timeout.ms)"
              : "cannot be reached, or closed the connection" + invalidCertificate());
    } catch (RuntimeException | LinkageError e) {
      throw down(
          peer,
          startMs,
          Refusal.Kind.UNREACHABLE,
          "could not be talked to: " + explain(e, secrets));
    } finally {
      Thread.currentThread().setContextClassLoader(before);
    }
  }

  private String invalidCertificate() {
    return Certificates.whyInvalid(config, Instant.now()).map(why -> "; " + why).orElse("");
  }

  /** Each further partition would wait as long, so a broker is left alone for a while. */
  private static Refusal down(Peer peer, long startMs, Refusal.Kind kind, String clause) {
    long nowMs = System.currentTimeMillis();
    Refusal refusal = new Refusal(kind, "at " + peer.address() + " " + clause);
    peer.whyDown = refusal;
    peer.downUntilMs = nowMs + Math.max(LEAST_RECONNECT_PAUSE_MS, 10 * (nowMs - startMs));
    return refusal;
  }

  private AbstractResponse exchange(Peer peer, AbstractRequest.Builder<?> builder)
      throws IOException {
    KafkaConnection used = peer.idle.poll();
    if (used != null) {
      long startMs = System.currentTimeMillis();
      try {
        return exchange(peer, used, builder);
      } catch (IOException e) {
        // Unless it has timed out, the broker has closed it while it was idle.
        if (System.currentTimeMillis() - startMs >= timeoutMs) {
          throw e;
        }
      }
    }
    return exchange(peer, new KafkaConnection(config, peer.node), builder);
  }

  private AbstractResponse exchange(
      Peer peer, KafkaConnection connection, AbstractRequest.Builder<?> builder)
      throws IOException {
    boolean isUsable = false;
    try {
      AbstractResponse response = connection.exchange(builder);
      isUsable = true;
      return response;
    } catch (UnsupportedVersionException e) {
      isUsable = connection.isReady();
      throw e;
    } finally {
      if (isUsable) {
        peer.idle.add(connection);
      } else {
        connection.close();
      }
    }
  }

  private interface Question<T> {
    T put(Peer peer) throws Refusal;
  }

  /** Asks one address after the other until one answers. */
  private <T> T askAny(Question<T> question) throws Refusal {
    List<String> reasons = new ArrayList<>();
    Refusal.Kind kind = Refusal.Kind.UNREACHABLE;
    Refusal refusedLogin = null;
    for (Peer peer :
        Stream.of(Stream.ofNullable(answeredLast), bootstrap.stream(), brokers.values().stream())
            .flatMap(Function.identity())
            .distinct()
            .toList()) {
      try {
        T answer = question.put(peer);
        answeredLast = peer;
        return answer;
      } catch (Refusal e) {
        if (e.kind() == Refusal.Kind.NOT_AUTHORIZED || e.kind() == Refusal.Kind.UNSUPPORTED) {
          throw new Refusal(e.kind(), "at " + peer.address() + " " + e.getMessage());
        }
        if (e.kind() == Refusal.Kind.LOGIN_REFUSED) {
          refusedLogin = e;
        }
        kind = e.kind();
        reasons.add(
            (kind == Refusal.Kind.UNREACHABLE ? "" : "at " + peer.address() + " ")
                + e.getMessage());
      }
    }
    if (refusedLogin != null) {
      throw refusedLogin;
    }
    throw new Refusal(kind, String.join("; the one ", reasons));
  }

  private Peer broker(int node) throws Refusal {
    Peer peer = brokers.get(node);
    if (peer == null) {
      throw new Refusal(Refusal.Kind.UNREACHABLE, "is down or fenced");
    }
    return peer;
  }

  private static void check(short errorCode) throws Refusal {
    if (errorCode != Errors.NONE.code()) {
      throw refusal(errorCode);
    }
  }

  static Refusal refusal(short errorCode) {
    Errors error = Errors.forCode(errorCode);
    Refusal.Kind kind =
        switch (error) {
          case TOPIC_AUTHORIZATION_FAILED, CLUSTER_AUTHORIZATION_FAILED ->
              Refusal.Kind.NOT_AUTHORIZED;
          case OFFSET_OUT_OF_RANGE -> Refusal.Kind.LOG_CHANGED;
          case UNSUPPORTED_VERSION -> Refusal.Kind.UNSUPPORTED;
          default -> NOT_SERVED.contains(error) ? Refusal.Kind.NOT_SERVED : Refusal.Kind.OTHER;
        };
    return new Refusal(
        kind,
        error == Errors.INCONSISTENT_CLUSTER_ID
            ? "belongs to another cluster than the brokers"
            : "answered "
                + error.name()
                + (error == Errors.CORRUPT_MESSAGE ? ", so run logdiff check on its log dir" : ""));
  }

  private static <T> T only(Collection<T> answers) throws Refusal {
    if (answers.size() != 1) {
      throw new Refusal(Refusal.Kind.OTHER, "does not answer as Apache Kafka does");
    }
    return answers.iterator().next();
  }

  private static <T> Optional<T> unlessUnsupported(Peer peer, Question<Optional<T>> question)
      throws Refusal {
    try {
      return question.put(peer);
    } catch (Refusal e) {
      if (e.kind() == Refusal.Kind.UNSUPPORTED) {
        return Optional.empty();
      }
      throw e;
    }
  }

  @Override
  public Cluster describeAll() throws Refusal {
    return metadata(null);
  }

  @Override
  public Cluster describe(Collection<String> topics) throws Refusal {
    return metadata(
        topics.stream()
            .map(topic -> new MetadataRequestData.MetadataRequestTopic().setName(topic))
            .toList());
  }

  private Cluster metadata(List<MetadataRequestData.MetadataRequestTopic> topics) throws Refusal {
    MetadataRequestData request =
        new MetadataRequestData().setTopics(topics).setAllowAutoTopicCreation(false);
    MetadataResponseData response =
        (MetadataResponseData)
            askAny(
                peer -> send(peer, ApiKeys.METADATA, 7, 12, v -> new MetadataRequest(request, v)));
    Map<Integer, Peer> running = new TreeMap<>();
    Map<Integer, String> addresses = new TreeMap<>();
    for (MetadataResponseData.MetadataResponseBroker broker : response.brokers()) {
      running.put(broker.nodeId(), peer(broker.host(), broker.port()));
      racks.put(broker.nodeId(), Objects.requireNonNullElse(broker.rack(), ""));
      addresses.put(broker.nodeId(), running.get(broker.nodeId()).address());
    }
    brokers = running;
    return cluster(response, addresses);
  }

  @Override
  public Optional<String> rack(int node) {
    return Optional.ofNullable(racks.get(node));
  }

  /** As one broker knows the cluster. The addresses of the brokers are not taken from it. */
  Cluster describeAllOn(int node) throws Refusal {
    MetadataRequestData request =
        new MetadataRequestData().setTopics(null).setAllowAutoTopicCreation(false);
    return cluster(
        (MetadataResponseData)
            send(node, ApiKeys.METADATA, 7, 12, v -> new MetadataRequest(request, v)),
        Map.of());
  }

  private static Cluster cluster(MetadataResponseData response, Map<Integer, String> addresses) {
    List<Partition> partitions = new ArrayList<>();
    for (MetadataResponseData.MetadataResponseTopic topic : response.topics()) {
      // The name becomes that of a directory.
      if (topic.name() != null && TopicPartition.isLegalTopic(topic.name())) {
        for (MetadataResponseData.MetadataResponsePartition each : topic.partitions()) {
          partitions.add(
              new Partition(
                  new TopicPartition(topic.name(), each.partitionIndex()),
                  topic.topicId().equals(Uuid.ZERO_UUID) ? null : topic.topicId().toString(),
                  each.leaderId(),
                  each.leaderEpoch(),
                  each.replicaNodes(),
                  each.isrNodes()));
        }
      }
    }
    return new Cluster(response.clusterId(), addresses, partitions);
  }

  /**
   * Before version 3 a refusal has no error code, and is an answer without log dirs ({@code
   * KafkaApis.handleDescribeLogDirsRequest}, Kafka 3.9.1).
   */
  @Override
  public Map<TopicPartition, Long> sizes(int node, Collection<TopicPartition> partitions)
      throws Refusal {
    return sizes(logDirs(node, partitions));
  }

  DescribeLogDirsResponseData logDirs(int node, Collection<TopicPartition> partitions)
      throws Refusal {
    DescribeLogDirsRequestData request = new DescribeLogDirsRequestData();
    partitions.stream()
        .collect(
            Collectors.groupingBy(
                TopicPartition::topic,
                Collectors.mapping(TopicPartition::partition, Collectors.toList())))
        .forEach((topic, numbers) ->
            request
                .topics()
                .add(
                    new DescribeLogDirsRequestData.DescribableLogDirTopic()
                        .setTopic(topic)
                        .setPartitions(numbers)));
    DescribeLogDirsResponseData response =
        (DescribeLogDirsResponseData)
            send(
                broker(node),
                ApiKeys.DESCRIBE_LOG_DIRS,
                1,
                4,
                v -> new DescribeLogDirsRequest(request, v));
    check(
        response.results().isEmpty() && response.errorCode() == Errors.NONE.code()
            ? Errors.CLUSTER_AUTHORIZATION_FAILED.code()
            : response.errorCode());
    return response;
  }

  static Map<TopicPartition, Long> sizes(DescribeLogDirsResponseData response) {
    Map<TopicPartition, Long> sizes = new HashMap<>();
    for (DescribeLogDirsResponseData.DescribeLogDirsResult logDir : response.results()) {
      for (DescribeLogDirsResponseData.DescribeLogDirsTopic topic : logDir.topics()) {
        topic.partitions().stream()
            .filter(each -> !each.isFutureKey() && each.partitionSize() >= 0)
            .filter(each -> TopicPartition.isLegalTopic(topic.name()))
            .forEach(each ->
                sizes.put(
                    new TopicPartition(topic.name(), each.partitionIndex()), each.partitionSize()));
      }
    }
    return sizes;
  }

  @Override
  public Map<String, Integer> features() throws Refusal {
    ApiVersionsResponseData response =
        (ApiVersionsResponseData)
            askAny(peer ->
                send(
                    peer,
                    ApiKeys.API_VERSIONS,
                    0,
                    4,
                    v -> new ApiVersionsRequest.Builder().build(v)));
    Map<String, Integer> levels = new TreeMap<>();
    response
        .finalizedFeatures()
        .forEach(each -> levels.put(each.name(), (int) each.maxVersionLevel()));
    return levels;
  }

  @Override
  public Optional<List<Integer>> eligibleLeaders(Partition partition) throws Refusal {
    String topic = partition.name().topic();
    DescribeTopicPartitionsRequestData request =
        new DescribeTopicPartitionsRequestData()
            .setTopics(
                List.of(new DescribeTopicPartitionsRequestData.TopicRequest().setName(topic)))
            .setResponsePartitionLimit(1)
            .setCursor(
                new DescribeTopicPartitionsRequestData.Cursor()
                    .setTopicName(topic)
                    .setPartitionIndex(partition.name().partition()));
    return unlessUnsupported(
        answeredLast,
        peer ->
            ((DescribeTopicPartitionsResponseData)
                    send(
                        peer,
                        ApiKeys.DESCRIBE_TOPIC_PARTITIONS,
                        0,
                        0,
                        v -> new DescribeTopicPartitionsRequest(request, v)))
                .topics().stream()
                    .flatMap(each -> each.partitions().stream())
                    .filter(each -> each.partitionIndex() == partition.name().partition())
                    .findFirst()
                    .map(each -> each.eligibleLeaderReplicas()));
  }

  @Override
  public Map<String, FetchManifest.Settings> settings(int node, Collection<String> topics)
      throws Refusal {
    return settings(node, topics, null);
  }

  /**
   * @param names of the settings; null for all
   */
  Map<String, FetchManifest.Settings> settings(
      int node, Collection<String> topics, List<String> names) throws Refusal {
    DescribeConfigsRequestData request = new DescribeConfigsRequestData();
    for (String topic : topics) {
      request
          .resources()
          .add(
              new DescribeConfigsRequestData.DescribeConfigsResource()
                  .setResourceType(ConfigResource.Type.TOPIC.id())
                  .setResourceName(topic)
                  .setConfigurationKeys(names));
    }
    DescribeConfigsResponseData response =
        (DescribeConfigsResponseData)
            send(
                broker(node),
                ApiKeys.DESCRIBE_CONFIGS,
                1,
                4,
                v -> new DescribeConfigsRequest(request, v));
    Map<String, FetchManifest.Settings> settings = new TreeMap<>();
    for (DescribeConfigsResponseData.DescribeConfigsResult result : response.results()) {
      Map<String, String> own = new TreeMap<>();
      Map<String, String> inherited = new TreeMap<>();
      for (DescribeConfigsResponseData.DescribeConfigsResourceResult each : result.configs()) {
        if (!each.isSensitive() && each.value() != null) {
          boolean isOwn =
              each.configSource() == DescribeConfigsResponse.ConfigSource.TOPIC_CONFIG.id();
          (isOwn ? own : inherited).put(each.name(), each.value());
        }
      }
      if (result.errorCode() == Errors.NONE.code()) {
        settings.put(result.resourceName(), new FetchManifest.Settings(own, inherited));
      }
    }
    return settings;
  }

  @Override
  public boolean answersAsLeader(int node, Partition partition) throws Refusal {
    return listOffsets(
                node,
                partition,
                ListOffsetsRequest.CONSUMER_REPLICA_ID,
                v -> ListOffsetsRequest.LATEST_TIMESTAMP)
            .errorCode()
        == Errors.NONE.code();
  }

  @Override
  public long localStartOffset(int node, Partition partition) throws Refusal {
    return offsetOfReplica(
        node,
        partition,
        v ->
            v >= LIST_OFFSETS_WITH_LOCAL_START
                ? ListOffsetsRequest.EARLIEST_LOCAL_TIMESTAMP
                : ListOffsetsRequest.EARLIEST_TIMESTAMP);
  }

  @Override
  public long logEndOffset(int node, Partition partition) throws Refusal {
    return offsetOfReplica(node, partition, v -> ListOffsetsRequest.LATEST_TIMESTAMP);
  }

  @Override
  public Map<TopicPartition, Long> highWatermarks(int leader, Collection<TopicPartition> partitions)
      throws Refusal {
    return new KafkaBulkWire(this).highWatermarks(leader, partitions).values();
  }

  private long offsetOfReplica(int node, Partition partition, Function<Short, Long> timestamp)
      throws Refusal {
    ListOffsetsResponseData.ListOffsetsPartitionResponse answer =
        listOffsets(node, partition, ListOffsetsRequest.DEBUGGING_REPLICA_ID, timestamp);
    check(answer.errorCode());
    if (answer.offset() < 0) {
      throw new Refusal(Refusal.Kind.NOT_SERVED, "reported no offset");
    }
    return answer.offset();
  }

  private ListOffsetsResponseData.ListOffsetsPartitionResponse listOffsets(
      int node, Partition partition, int replicaId, Function<Short, Long> timestamp)
      throws Refusal {
    int epoch = replicaId == ListOffsetsRequest.CONSUMER_REPLICA_ID ? partition.leaderEpoch() : -1;
    Function<Short, AbstractRequest> request =
        v ->
            ListOffsetsRequest.Builder.forReplica(v, replicaId)
                .setTargetTimes(
                    List.of(
                        new ListOffsetsRequestData.ListOffsetsTopic()
                            .setName(partition.name().topic())
                            .setPartitions(
                                List.of(
                                    new ListOffsetsRequestData.ListOffsetsPartition()
                                        .setPartitionIndex(partition.name().partition())
                                        .setCurrentLeaderEpoch(epoch)
                                        .setTimestamp(timestamp.apply(v))))))
                .build(v);
    ListOffsetsResponseData response =
        (ListOffsetsResponseData) send(broker(node), ApiKeys.LIST_OFFSETS, 4, 9, request);
    return only(only(response.topics()).partitions());
  }

  @Override
  public Records fetch(
      int node, Partition partition, long offset, boolean isReadCommitted, int maxBytes)
      throws Refusal {
    FetchRequestData request =
        fetchRequest(partition.name(), topicId(partition), offset)
            .setIsolationLevel((byte) (isReadCommitted ? 1 : 0));
    request.setMaxBytes(Math.max(FETCH_BYTES, maxBytes));
    request.topics().get(0).partitions().get(0).setPartitionMaxBytes(maxBytes);
    FetchResponseData.PartitionData answer =
        fetch(broker(node), request, FETCH_FROM_FOLLOWER, latestFetch(partition));
    if (answer.preferredReadReplica() >= 0) {
      answer = fetch(broker(node), request, FETCH_FROM_FOLLOWER - 1, FETCH_FROM_FOLLOWER - 1);
    }
    check(answer.errorCode());
    return new Records(
        bytesOf(answer.records()),
        answer.logStartOffset(),
        answer.lastStableOffset(),
        answer.highWatermark(),
        Stream.ofNullable(answer.abortedTransactions())
            .flatMap(List::stream)
            .map(each -> new Aborted(each.producerId(), each.firstOffset()))
            .toList());
  }

  /**
   * Followers refuse OffsetForLeaderEpoch, but answer a fetch beyond their end with the same
   * ({@code Partition.readRecords}, Kafka 4.2.1).
   */
  @Override
  public Optional<EpochEnd> endOfEpoch(int node, Partition partition, int epoch) throws Refusal {
    FetchRequestData request = fetchRequest(partition.name(), topicId(partition), Long.MAX_VALUE);
    request.topics().get(0).partitions().get(0).setLastFetchedEpoch(epoch);
    return unlessUnsupported(
        broker(node),
        peer -> {
          FetchResponseData.PartitionData answer =
              fetch(peer, request, FETCH_WITH_DIVERGING_EPOCH, latestFetch(partition));
          if (answer.errorCode() != Errors.OFFSET_OUT_OF_RANGE.code()) {
            check(answer.errorCode());
          }
          return Optional.of(answer.divergingEpoch())
              .filter(end -> end.epoch() >= 0)
              .map(end -> new EpochEnd(end.epoch(), end.endOffset()));
        });
  }

  private static Uuid topicId(Partition partition) {
    return partition.topicId() == null ? Uuid.ZERO_UUID : Uuid.fromString(partition.topicId());
  }

  private static int latestFetch(Partition partition) {
    return partition.topicId() == null ? FETCH_BY_TOPIC_ID - 1 : FETCH_LATEST;
  }

  /** By its defaults it has a consumer's replica id, no rack and no fetch session. */
  private static FetchRequestData fetchRequest(TopicPartition name, Uuid topicId, long offset) {
    return new FetchRequestData()
        .setMaxBytes(FETCH_BYTES)
        .setTopics(
            List.of(
                new FetchRequestData.FetchTopic()
                    .setTopic(name.topic())
                    .setTopicId(topicId)
                    .setPartitions(
                        List.of(
                            new FetchRequestData.FetchPartition()
                                .setPartition(name.partition())
                                .setFetchOffset(offset)
                                .setPartitionMaxBytes(FETCH_BYTES)))));
  }

  /** A throttled response has no partition in it. */
  private FetchResponseData.PartitionData fetch(
      Peer peer, FetchRequestData request, int oldest, int latest) throws Refusal {
    long giveUpMs = System.currentTimeMillis() + LONGEST_THROTTLE_MS;
    while (System.currentTimeMillis() < giveUpMs) {
      FetchResponseData response =
          (FetchResponseData)
              send(peer, ApiKeys.FETCH, oldest, latest, v -> new FetchRequest(request, v));
      check(response.errorCode());
      if (!response.responses().isEmpty() || response.throttleTimeMs() == 0) {
        return only(only(response.responses()).partitions());
      }
    }
    throw new Refusal(
        Refusal.Kind.OTHER,
        "throttled one fetch for ten minutes; raise this client's consumer_byte_rate");
  }

  private static ByteBuffer bytesOf(BaseRecords records) {
    if (records instanceof UnalignedMemoryRecords unaligned) {
      return unaligned.buffer().slice();
    }
    return records == null ? ByteBuffer.allocate(0) : ((MemoryRecords) records).buffer().slice();
  }

  @Override
  public Optional<List<FetchedReplica.Producer>> producers(int node, Partition partition)
      throws Refusal {
    DescribeProducersRequestData request = new DescribeProducersRequestData();
    request
        .topics()
        .add(
            new DescribeProducersRequestData.TopicRequest()
                .setName(partition.name().topic())
                .setPartitionIndexes(List.of(partition.name().partition())));
    return unlessUnsupported(
        broker(node),
        peer -> {
          DescribeProducersResponseData response =
              (DescribeProducersResponseData)
                  send(
                      peer,
                      ApiKeys.DESCRIBE_PRODUCERS,
                      0,
                      0,
                      v -> new DescribeProducersRequest.Builder(request).build(v));
          DescribeProducersResponseData.PartitionResponse answer =
              only(only(response.topics()).partitions());
          check(answer.errorCode());
          return Optional.of(answer.activeProducers().stream().map(KafkaWire::producer).toList());
        });
  }

  static FetchedReplica.Producer producer(DescribeProducersResponseData.ProducerState state) {
    return new FetchedReplica.Producer(
        state.producerId(),
        state.producerEpoch(),
        state.lastSequence(),
        state.lastTimestamp(),
        state.coordinatorEpoch(),
        state.currentTxnStartOffset());
  }

  @Override
  public synchronized MetadataRecords fetchMetadata(String clusterId, long offset, int lastEpoch)
      throws Refusal {
    return askAny(peer -> {
      FetchResponseData.PartitionData answer = fetchMetadata(peer, clusterId, offset, lastEpoch);
      if (answer.currentLeader().leaderEpoch() > controllerEpoch) {
        controllerEpoch = answer.currentLeader().leaderEpoch();
        answer = fetchMetadata(peer, clusterId, offset, lastEpoch);
      }
      check(answer.errorCode());
      if (answer.divergingEpoch().epoch() >= 0) {
        throw new Refusal(Refusal.Kind.LOG_CHANGED, "has truncated the log meanwhile");
      }
      return new MetadataRecords(
          answer.currentLeader().leaderId(),
          bytesOf(answer.records()),
          answer.logStartOffset(),
          answer.highWatermark(),
          Optional.of(answer.snapshotId())
              .filter(id -> id.endOffset() >= 0)
              .map(id -> new EpochEnd(id.epoch(), id.endOffset())));
    });
  }

  private FetchResponseData.PartitionData fetchMetadata(
      Peer peer, String clusterId, long offset, int lastEpoch) throws Refusal {
    FetchRequestData request = fetchRequest(METADATA_LOG, Uuid.METADATA_TOPIC_ID, offset);
    // KafkaRaftClient.handleFetchRequest compares it with its own (Kafka 3.9.1).
    request.setClusterId(clusterId);
    request
        .topics()
        .get(0)
        .partitions()
        .get(0)
        .setLastFetchedEpoch(lastEpoch)
        .setCurrentLeaderEpoch(controllerEpoch);
    return fetch(peer, request, FETCH_BY_TOPIC_ID, FETCH_LATEST);
  }

  @Override
  public synchronized SnapshotPart fetchSnapshot(EpochEnd snapshot, long position) throws Refusal {
    FetchSnapshotRequestData request = new FetchSnapshotRequestData().setMaxBytes(FETCH_BYTES);
    request
        .topics()
        .add(
            new FetchSnapshotRequestData.TopicSnapshot()
                .setName(METADATA_LOG.topic())
                .setPartitions(
                    List.of(
                        new FetchSnapshotRequestData.PartitionSnapshot()
                            .setCurrentLeaderEpoch(controllerEpoch)
                            .setPosition(position)
                            .setSnapshotId(
                                new FetchSnapshotRequestData.SnapshotId()
                                    .setEpoch(snapshot.epoch())
                                    .setEndOffset(snapshot.endOffset())))));
    FetchSnapshotResponseData response =
        (FetchSnapshotResponseData)
            send(
                Objects.requireNonNull(answeredLast),
                ApiKeys.FETCH_SNAPSHOT,
                0,
                1,
                v -> new FetchSnapshotRequest(request, v));
    check(response.errorCode());
    FetchSnapshotResponseData.PartitionSnapshot answer = only(only(response.topics()).partitions());
    check(answer.errorCode());
    return new SnapshotPart(bytesOf(answer.unalignedRecords()), answer.size());
  }

  @Override
  public void close() {
    peers.values().forEach(peer -> peer.idle.forEach(KafkaConnection::close));
    login.close();
  }
}
