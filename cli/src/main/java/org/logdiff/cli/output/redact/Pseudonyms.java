package org.logdiff.cli.output.redact;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.analysis.evidence.replica.slim.SlimCopy;
import org.logdiff.cli.output.key.Salt;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.PartitionDirectoryName;
import org.logdiff.format.message.InternalTopic;
import org.logdiff.format.privacy.KafkaFileNames;
import org.logdiff.format.privacy.Naming;
import org.logdiff.format.privacy.Shown;

/**
 * What a redacted report has in place of each private name. A pseudonym stands for itself, because
 * the renderers make sentences of names that are hidden already.
 */
public final class Pseudonyms implements Naming, Salt.Holder {
  private static final int NAME_DIGITS = 8;
  private static final Pattern TOPIC = Pattern.compile("topic-[0-9a-f]{" + NAME_DIGITS + "}");
  private static final Set<String> OWN_FILES =
      Set.of(SlimCopy.DIRECTORY, SlimCopy.GUARD, FetchManifest.FILE_NAME);

  private final Salt salt;
  private final boolean hidesTopics;
  private final NumberedDirectories directories = new NumberedDirectories();
  private final Map<List<String>, String> hashed = new ConcurrentHashMap<>();
  private final Set<String> hiddenPaths = ConcurrentHashMap.newKeySet();

  /**
   * @param hidesTopics whether the names of topics are private; those of Kafka's own never are
   */
  Pseudonyms(Salt salt, boolean hidesTopics) {
    this.salt = salt;
    this.hidesTopics = hidesTopics;
  }

  NumberedDirectories directories() {
    return directories;
  }

  @Override
  public Salt salt() {
    return salt;
  }

  boolean hidesTopics() {
    return hidesTopics;
  }

  @Override
  public String of(Kind kind, String name) {
    try {
      return switch (kind) {
        case TOPIC -> topic(name);
        case GROUP -> hash("group-", name);
        case TRANSACTIONAL_ID -> hash(Salt.PREFIX, name);
        case BROKER -> hash("broker-", name);
        case PATH -> hiddenPaths.contains(name) ? name : kept(path(Path.of(name)));
        case END_OF_PATH ->
            hiddenPaths.contains(name)
                ? PLAIN.of(kind, name)
                : endOf(NumberedDirectories.absolute(Path.of(name)));
        case FILE_NAME -> entry(name, hidesTopics);
        case FOREIGN_TEXT -> Shown.LEFT_OUT;
      };
    } catch (InvalidPathException e) {
      return hash("name-", name); // it is from a file that was written on another system
    }
  }

  private String hash(String prefix, String name) {
    String pseudonym =
        hashed.computeIfAbsent(
            List.of(prefix, name), any -> prefix + salt.digest(name).substring(0, NAME_DIGITS));
    hashed.putIfAbsent(List.of(prefix, pseudonym), pseudonym);
    return pseudonym;
  }

  private String kept(String hiddenPath) {
    hiddenPaths.add(Path.of(hiddenPath).toString());
    return hiddenPath;
  }

  private String topic(String name) {
    return hidesTopics && InternalTopic.of(name).isEmpty() ? hash("topic-", name) : name;
  }

  /** From the given directory on. Of a path elsewhere, only the end is left. */
  private String path(Path given) {
    Path path = NumberedDirectories.absolute(given);
    return directories
        .nameOf(path)
        .orElseGet(() ->
            (directories.holds(path) || isInPartition(path) ? path(path.getParent()) + "/" : "")
                + endOf(path));
  }

  /**
   * People name backups in a log dir after topics, and the folders around a log dir after hosts.
   */
  private String endOf(Path path) {
    String name = String.valueOf(path.getFileName());
    return directories
        .nameOf(path)
        .orElseGet(() -> {
          if (directories.isAboveOne(path)) {
            return "folder";
          }
          return directories.holds(path)
                  && !directories.isInLogDir(path)
                  && !KafkaFileNames.has(name)
              ? hash("name-", name)
              : entry(name, hidesTopics || !directories.holds(path));
        });
  }

  private String entry(String name, boolean hidesUnknown) {
    if (!hidesUnknown || KafkaFileNames.has(name) || OWN_FILES.contains(name)) {
      return name;
    }
    return PartitionDirectoryName.parse(name)
        .filter(parsed ->
            TopicPartition.isLegalTopic(parsed.partition().topic())
                && !hashed.containsKey(List.of("name-", name)))
        .map(parsed ->
            topic(parsed.partition().topic())
                + "-"
                + parsed.partition().partition()
                + parsed
                    .uniqueId()
                    .map(id -> "." + (id.matches("[0-9a-f]{32}") ? id : hash("", id)))
                    .orElse("")
                + parsed.state().suffix())
        .orElseGet(() -> hash("name-", name));
  }

  /** Pods are often called kafka-0, and their log dirs after them. */
  private boolean isInPartition(Path path) {
    Path parent = path.getParent();
    return parent != null
        && directories.nameOf(parent).isEmpty()
        && !directories.isAboveOne(parent)
        && PartitionDirectoryName.parse(String.valueOf(parent.getFileName())).isPresent();
  }

  /**
   * A file or directory of a replica: only what its broker calls it is left.
   *
   * @param broker null if it is not known
   */
  Path ofReplica(String broker, Path given) {
    Path path = NumberedDirectories.absolute(given);
    return Path.of(
        kept(
            directories
                .nameOf(path)
                .orElseGet(() ->
                    (broker == null ? "" : broker + "/")
                        + (isInPartition(path)
                            ? entry(path.getParent().getFileName().toString(), hidesTopics) + "/"
                            : "")
                        + entry(String.valueOf(path.getFileName()), hidesTopics))));
  }

  /** Gives a partition or a path of a redacted report the name of its topic back. */
  public static UnaryOperator<String> revealing(
      EvidenceView view, List<Path> directories, Salt salt) {
    Pseudonyms names = new Pseudonyms(salt, true);
    Map<String, String> plain = new HashMap<>();
    for (Path directory : directories) {
      NumberedDirectories.listing(view, NumberedDirectories.logDir(view, directory)).stream()
          .flatMap(listed -> listed.partitions().stream())
          .map(name -> name.partition().topic())
          .forEach(topic -> plain.put(names.topic(topic), topic));
    }
    return text ->
        TOPIC
            .matcher(text)
            .replaceAll(found ->
                Matcher.quoteReplacement(plain.getOrDefault(found.group(), found.group())));
  }
}
