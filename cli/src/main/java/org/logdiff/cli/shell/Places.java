package org.logdiff.cli.shell;

import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.logdiff.analysis.command.compare.HeldReplicas.HeldReplica;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;

/** Finds the position that words as {@code kafka2/foo-0}, {@code ..} or {@code 16.log} mean. */
final class Places {
  private static final String UP = "..";

  private final EvidenceView view;
  private final Holdings holdings;

  Places(EvidenceView view, Holdings holdings) {
    this.view = view;
    this.holdings = holdings;
  }

  /**
   * The position; empty if there is none. The offset stays as long as the partition does.
   *
   * @param from where relative words begin; what they do not find there is looked for on all
   *     brokers, then from the top
   */
  Optional<Position> find(Position from, String words) {
    return all(from, words).stream()
        .findFirst()
        .or(() -> ofPath(words))
        .map(position -> keepingOffset(from, position));
  }

  /** What a path means, as {@code ls} and exhibits show it. */
  private Optional<Position> ofPath(String words) {
    Path path;
    try {
      path = Path.of(words).toAbsolutePath().normalize();
    } catch (InvalidPathException e) {
      return Optional.empty();
    }
    for (HeldReplica replica : holdings.held().replicas()) {
      Path directory = replica.directory().toAbsolutePath().normalize();
      Position position =
          new Position(
              Optional.of(holdings.placeOf(replica)),
              Optional.of(replica.partition()),
              Optional.empty(),
              OptionalLong.empty());
      if (path.equals(directory)) {
        return Optional.of(position);
      } else if (directory.equals(path.getParent())) {
        return child(position, path.getFileName().toString());
      } else if (path.equals(replica.logDir().toAbsolutePath().normalize())) {
        return Optional.of(above(position));
      }
    }
    return Optional.empty();
  }

  /** All that the words can mean, the likeliest first. */
  List<Position> all(Position from, String words) {
    Position onAll =
        new Position(Optional.empty(), from.partition(), Optional.empty(), from.offset());
    return Stream.of(words.startsWith("/") ? Position.TOP : from, onAll, Position.TOP)
        .flatMap(start -> follow(start, words).stream())
        .distinct()
        .toList();
  }

  private Optional<Position> follow(Position from, String words) {
    Optional<Position> found = Optional.of(from);
    String rest = words;
    while (found.isPresent() && !rest.isEmpty()) {
      Step step = step(found.get(), rest);
      found = step.to();
      rest = step.rest();
    }
    return found;
  }

  private static Position keepingOffset(Position from, Position to) {
    boolean isKept =
        to.partition().isPresent()
            && to.partition().equals(from.partition())
            && to.file().isEmpty();
    return new Position(
        to.broker(), to.partition(), to.file(), isKept ? from.offset() : OptionalLong.empty());
  }

  private record Step(Optional<Position> to, String rest) {}

  private Step step(Position from, String words) {
    if (words.startsWith("/")) {
      return new Step(Optional.of(from), words.substring(1));
    }
    for (String broker : holdings.brokers()) { // whose names may hold slashes
      boolean isMeant = words.equals(broker) || words.startsWith(broker + "/");
      if (isMeant && from.broker().isEmpty()) {
        return new Step(Optional.of(into(from, broker)), words.substring(broker.length()));
      }
    }
    int slash = words.indexOf('/');
    String word = slash < 0 ? words : words.substring(0, slash);
    return new Step(child(from, word), slash < 0 ? "" : words.substring(slash));
  }

  /** A broker of which nothing but one partition was given is entered with it. */
  private Position into(Position from, String broker) {
    List<HeldReplica> held = holdings.ofBroker(broker);
    boolean isPartition = held.size() == 1 && held.get(0).logDir().equals(held.get(0).directory());
    Optional<TopicPartition> partition =
        isPartition
            ? Optional.of(held.get(0).partition())
            : from.partition().filter(p -> held.stream().anyMatch(r -> r.partition().equals(p)));
    return new Position(Optional.of(broker), partition, Optional.empty(), OptionalLong.empty());
  }

  private Optional<Position> child(Position from, String word) {
    if (word.equals(".")) {
      return Optional.of(from);
    } else if (word.equals(UP)) {
      return Optional.of(above(from));
    }
    Optional<TopicPartition> partition = TopicPartition.parse(word);
    if (from.partition().isEmpty() || partition.isPresent() && from.broker().isEmpty()) {
      return partition
          .map(p ->
              new Position(from.broker(), Optional.of(p), Optional.empty(), OptionalLong.empty()))
          .filter(position -> !holdings.at(position).isEmpty());
    }
    return file(from, word)
        .map(name ->
            new Position(from.broker(), from.partition(), Optional.of(name), OptionalLong.empty()));
  }

  private static Position above(Position from) {
    if (from.file().isPresent()) {
      return new Position(from.broker(), from.partition(), Optional.empty(), OptionalLong.empty());
    } else if (from.partition().isPresent()) {
      return new Position(from.broker(), Optional.empty(), Optional.empty(), OptionalLong.empty());
    }
    return Position.TOP;
  }

  private Optional<String> file(Position from, String word) {
    return files(from).stream()
        .filter(name -> name.equals(word) || Position.shortened(name).equals(word))
        .findFirst();
  }

  /** The files of the one replica that a position means; empty if it is not one. */
  List<String> files(Position position) {
    return holdings.only(position).map(this::files).orElse(List.of());
  }

  List<String> files(HeldReplica replica) {
    try {
      return view.list(replica.directory()).stream()
          .filter(entry -> !entry.isDirectory())
          .map(DirectoryEntry::name)
          .sorted()
          .toList();
    } catch (IOException e) {
      return List.of(); // whoever reads from it is told why
    }
  }
}
