package org.logdiff.cli.output.redact;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.collect.TransactionalIds;
import org.logdiff.analysis.fetched.FetchManifest;
import org.logdiff.analysis.invariant.MisplacedGroups;
import org.logdiff.analysis.replica.intake.Intake;
import org.logdiff.analysis.replica.intake.PartitionNames;
import org.logdiff.analysis.replica.request.BrokerNames;
import org.logdiff.analysis.replica.request.RequestResolver;
import org.logdiff.analysis.replica.select.PartitionSelection;
import org.logdiff.analysis.replica.slim.SlimCopies;
import org.logdiff.cli.output.key.Salt;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.PartitionDirectoryName;
import org.logdiff.format.message.InternalTopic;

/**
 * What strangers are not to learn of names: where files are, what applications call their
 * transactions and, if wanted, topics. Something else stands in their place, the same for the same
 * name.
 */
public final class HiddenNames {
  private static final int NAME_DIGITS = 8;

  /** Directories of an absolute path, up to its last element. */
  private static final Pattern DIRECTORIES =
      Pattern.compile("(?<![A-Za-z0-9._/-])/(?:[^\\s/,;:'\"()]+/)+(?=[^\\s/])");

  /** Of what a topic's name can consist, with what may follow it in a directory's name. */
  /** As a fetch tells why it has not read a broker. */
  private static final Pattern ADDRESS =
      Pattern.compile(
          "\\S+:\\d{1,5}(?= (?:cannot be reached|did not answer|could not be|answered|does not support)|, so its own)");

  private static final Pattern WORD = Pattern.compile("[A-Za-z0-9._-]+");

  private final EvidenceView view;
  private final Salt salt;
  private final BrokerNames brokerNames;
  private final Map<Pattern, String> directories = new LinkedHashMap<>();
  private final Map<String, String> topics = new TreeMap<>();
  private final Map<String, String> globs = new LinkedHashMap<>();
  private final Map<Pattern, String> brokers = new LinkedHashMap<>();

  /** A sentence about two files that disagree names each from its log dir on. */
  private final Map<String, String> logDirNames = new LinkedHashMap<>();

  private final boolean hidesTopics;
  private Pattern foreign;

  private HiddenNames(EvidenceView view, Salt salt, boolean hidesTopics, BrokerNames brokerNames) {
    this.view = view;
    this.brokerNames = brokerNames;
    this.salt = salt;
    this.hidesTopics = hidesTopics;
  }

  /**
   * Those that a report on these directories may speak of.
   *
   * @param hidesTopics whether the names of topics are among them; those of Kafka's own never are
   */
  public static HiddenNames of(
      EvidenceView view,
      List<List<Path>> directories,
      PartitionSelection selection,
      Salt salt,
      boolean hidesTopics,
      BrokerNames brokerNames) {
    HiddenNames names = new HiddenNames(view, salt, hidesTopics, brokerNames);
    Set<Path> all = new LinkedHashSet<>();
    directories.forEach(all::addAll);
    Intake intake = Intake.of(view, directories);
    intake.brokers().forEach(all::addAll);
    List<Path> given = List.copyOf(all);
    Map<String, String> paths =
        new TreeMap<>(
            Comparator.comparing(String::length)
                .reversed()
                .thenComparing(Comparator.naturalOrder()));
    for (int i = 0; i < given.size(); i++) {
      for (Path path :
          List.of(
              given.get(i),
              given.get(i).toAbsolutePath().normalize(),
              SlimCopies.of(view).originalOf(given.get(i)))) {
        paths.putIfAbsent(logDir(view, path).toString(), "directory-" + (i + 1));
        Path name = logDir(view, path).getFileName();
        if (name != null && !name.toString().matches("\\.*")) {
          names.logDirNames.putIfAbsent(name.toString(), "directory-" + (i + 1));
        }
      }
    }
    paths.forEach((path, name) -> names.hideDirectory(path, name));
    if (hidesTopics) {
      given.forEach(path -> names.hideTopicsIn(logDir(view, path.toAbsolutePath().normalize())));
      given.forEach(names::hideTopicsOfFetch);
      names.hide(selection);
      given.forEach(
          path ->
              SlimCopies.of(view)
                  .holding(path)
                  .ifPresent(copy -> names.hide(copy.manifest().selection())));
      names.hideForeign(ForeignNames.of(view, intake, given));
    }
    return names;
  }

  /**
   * Hides the names of these directories' brokers too, which are often their hosts'. Only for a
   * report whose request could not ask for node ids in their place.
   *
   * @param further names that the report has for brokers, as for that of a partition directory
   */
  public HiddenNames withBrokers(List<List<Path>> directories, Stream<String> further) {
    RequestResolver resolver = new RequestResolver(view, directories, brokerNames);
    Map<String, String> names = new TreeMap<>(Comparator.reverseOrder()); // the longer one first
    resolver.held();
    // A partition directory that is given by itself stands for its broker, but is hidden as a
    // topic.
    Stream.concat(
            further,
            resolver.logDirs().values().stream()
                .filter(
                    name ->
                        directories.stream()
                            .flatMap(List::stream)
                            .noneMatch(
                                path -> path.endsWith(name) && !logDir(view, path).equals(path))))
        .forEach(name -> names.put(name, "broker-" + salt.digest(name).substring(0, NAME_DIGITS)));
    resolver.namesByNodeId().forEach((id, name) -> names.put(name, "node-" + id));
    names.keySet().removeIf(brokerNames::isByNodeId);
    names.forEach(
        (name, hidden) ->
            brokers.put(
                Pattern.compile("(?<![\\w.-])" + Pattern.quote(name) + "(?![\\w-])"), hidden));
    return this;
  }

  /** Hides a transactional id where a message quotes it. */
  public HiddenNames withTransactionalId(String id) {
    globs.put("'" + id + "'", "'" + transactionalId(id) + "'");
    return this;
  }

  String transactionalId(String id) {
    return Salt.PREFIX + salt.digest(id).substring(0, NAME_DIGITS);
  }

  /** Also of a topic that has no directory here. */
  TopicPartition of(TopicPartition partition) {
    return hidesTopics && InternalTopic.of(partition.topic()).isEmpty()
        ? new TopicPartition(topic(partition.topic()), partition.partition())
        : partition;
  }

  /** A partition directory's parent. */
  private static Path logDir(EvidenceView view, Path path) {
    boolean isPartition =
        path.getFileName() != null
            && path.getParent() != null
            && PartitionDirectoryName.parse(path.getFileName().toString()).isPresent()
            && !isOfBroker(view, path);
    return isPartition ? path.getParent() : path;
  }

  /** Pods are often called kafka-0, and their log dirs after them. */
  private static boolean isOfBroker(EvidenceView view, Path path) {
    try {
      return LogDirectory.list(view, path).filter(LogDirectory::hasMetaProperties).isPresent();
    } catch (IOException e) {
      return false;
    }
  }

  /** A name that may be a word too is one only where a path or a complaint goes on. */
  private void hideDirectory(String path, String name) {
    if (!path.isEmpty() && !path.matches("[./]+")) {
      String behind =
          path.contains("/") || path.contains("\\") ? "(?![A-Za-z0-9_-])" : "(?=[/\\\\:])";
      directories.put(Pattern.compile("(?<![A-Za-z0-9._/-])" + Pattern.quote(path) + behind), name);
    }
  }

  private void hide(PartitionSelection selection) {
    for (String partition : selection.partitions()) {
      TopicPartition.parse(partition).ifPresent(named -> hideTopic(named.topic()));
    }
    selection.topicGlobs().forEach(glob -> globs.put(glob, topic(glob)));
  }

  /** A fetch also names topics of which it has got no directory. */
  private void hideTopicsOfFetch(Path logDir) {
    try {
      for (FetchManifest manifest : FetchManifest.in(view, logDir).stream().toList()) {
        manifest.topicsInNotes().forEach(this::hideTopic);
        manifest.partitions().keySet().stream()
            .flatMap(name -> TopicPartition.parse(name).stream())
            .forEach(partition -> hideTopic(partition.topic()));
      }
    } catch (IOException e) {
      return; // nothing of such a manifest is in a report
    }
  }

  private void hideTopicsIn(Path logDir) {
    try {
      LogDirectory.list(view, logDir).stream()
          .flatMap(listed -> listed.partitions().stream())
          .forEach(directory -> hideTopic(directory.partition().topic()));
    } catch (IOException e) {
      return; // then nothing was read of it
    }
  }

  /** Of a partition's name the topic is replaced, any other name as a whole. */
  private void hideForeign(Set<String> names) {
    List<String> whole = new ArrayList<>();
    for (String name : names) {
      Optional<String> topic =
          PartitionDirectoryName.parse(name)
              .map(parsed -> parsed.partition().topic())
              .filter(TopicPartition::isLegalTopic);
      topic.ifPresentOrElse(this::hideTopic, () -> whole.add(name));
      if (topic.isEmpty()) { // it may be told as which partition it is read
        PartitionNames.in(name).forEach(partition -> hideTopic(partition.topic()));
      }
    }
    if (!whole.isEmpty()) {
      foreign =
          Pattern.compile(
              whole.stream()
                  .sorted(Comparator.comparing(String::length).reversed())
                  .map(Pattern::quote)
                  .collect(Collectors.joining("|", "(?<![\\w.-])(?:", ")(?![\\w-])")));
    }
  }

  private String withoutForeign(String text) {
    return foreign == null
        ? text
        : foreign
            .matcher(text)
            .replaceAll(name -> "name-" + salt.digest(name.group()).substring(0, NAME_DIGITS));
  }

  private void hideTopic(String topic) {
    if (InternalTopic.of(topic).isEmpty()) {
      topics.computeIfAbsent(topic, this::topic);
    }
  }

  private String topic(String name) {
    return "topic-" + salt.digest(name).substring(0, NAME_DIGITS);
  }

  boolean hidesTopics() {
    return hidesTopics;
  }

  /** A sentence. */
  String in(String text) {
    String hidden = TransactionalIds.replaced(text, this::transactionalId);
    for (Map.Entry<Pattern, String> directory : directories.entrySet()) {
      hidden = directory.getKey().matcher(hidden).replaceAll(directory.getValue());
    }
    hidden = ADDRESS.matcher(hidden).replaceAll("HOST:PORT");
    hidden = DIRECTORIES.matcher(withoutForeign(hidden)).replaceAll("");
    for (Map.Entry<String, String> glob : globs.entrySet()) {
      hidden = hidden.replace(glob.getKey(), glob.getValue());
    }
    for (Map.Entry<Pattern, String> broker : brokers.entrySet()) {
      hidden = broker.getKey().matcher(hidden).replaceAll(broker.getValue());
    }
    for (Map.Entry<String, String> logDir : logDirNames.entrySet()) {
      if (hidden.contains(logDir.getKey() + "/")) {
        hidden =
            hidden.replaceAll(
                "(?<![\\w./-])" + Pattern.quote(logDir.getKey()) + "(?=/)", logDir.getValue());
      }
    }
    // A group's commits can name topics that none of the given brokers has.
    hidden =
        MisplacedGroups.withPartitions(
            hidden, partition -> topics.containsKey(partition.topic()) ? partition : of(partition));
    return WORD.matcher(hidden).replaceAll(word -> Matcher.quoteReplacement(inWord(word.group())));
  }

  /** The topic's name may end at any dot or hyphen that no further name follows. */
  private String inWord(String word) {
    for (int end = word.length(); end > 0; end--) {
      String rest = word.substring(end);
      if (rest.isEmpty() || rest.matches("[.-]([^A-Za-z_].*)?")) {
        String name = topics.get(word.substring(0, end));
        if (name != null) {
          return name + rest;
        }
      }
    }
    return word;
  }

  /** A file or directory of a replica: only what its broker calls it is left. */
  Path in(String replica, Path path) {
    Path hidden = in(path);
    if (hidden.toString().matches("directory-\\d+")) {
      return hidden; // a log dir may be called after its host
    }
    List<String> left = new ArrayList<>();
    if (replica != null) {
      left.add(brokerNames.stored(replica));
    }
    Path parent = path.getParent() == null ? null : path.getParent().getFileName();
    if (parent != null && PartitionDirectoryName.parse(parent.toString()).isPresent()) {
      left.add(inWord(parent.toString()));
    }
    left.add(inWord(withoutForeign(String.valueOf(path.getFileName()))));
    return Path.of(String.join("/", left));
  }

  /** A path that is not known to be of one replica. */
  Path in(Path path) {
    return Path.of(in(path + "/"));
  }

  String group(String name) {
    return "group-" + salt.digest(name).substring(0, NAME_DIGITS);
  }

  /** Puts the topics of some directories back into a text. */
  public static UnaryOperator<String> revealing(
      EvidenceView view, List<Path> directories, Salt salt) {
    HiddenNames names = new HiddenNames(view, salt, true, BrokerNames.STORED);
    directories.forEach(
        path -> names.hideTopicsIn(logDir(view, path.toAbsolutePath().normalize())));
    Map<String, String> plain = new HashMap<>();
    names.topics.forEach((topic, hidden) -> plain.put(hidden, topic));
    Pattern hidden = Pattern.compile("topic-[0-9a-f]{" + NAME_DIGITS + "}");
    return text ->
        hidden
            .matcher(text)
            .replaceAll(
                found ->
                    Matcher.quoteReplacement(plain.getOrDefault(found.group(), found.group())));
  }
}
