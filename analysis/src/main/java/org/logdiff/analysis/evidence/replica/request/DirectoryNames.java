package org.logdiff.analysis.evidence.replica.request;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.replica.slim.SlimCopies;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.privacy.Shown;

/** Names for directories: the shortest tails by which they differ. */
public final class DirectoryNames {
  private DirectoryNames() {}

  /**
   * @param namesNodes whether brokers are called by their node ids: a directory's name may tell a
   *     host's
   */
  public static List<String> ofBrokers(
      EvidenceView view, List<List<Path>> brokers, boolean namesNodes, BrokerNames names) {
    return names.of(
        view,
        brokers,
        namesNodes
            ? NodeNames.of(view, brokers.stream().map(own -> own.get(0)).toList())
            : afterDirectories(view, brokers).stream().map(Shown::broker).toList());
  }

  /**
   * One name per broker. One with several log dirs is called by the folder that holds them and no
   * other broker's, else by its node id.
   */
  private static List<String> afterDirectories(EvidenceView view, List<List<Path>> brokers) {
    List<Optional<Path>> folders = brokers.stream().map(own -> ownFolder(own, brokers)).toList();
    List<String> names =
        new ArrayList<>(
            of(
                IntStream.range(0, brokers.size())
                    .mapToObj(i -> folders.get(i).orElse(brokers.get(i).get(0)))
                    .toList()));
    for (int i = 0; i < names.size(); i++) {
      if (folders.get(i).isEmpty()) {
        names.set(i, NodeNames.of(view, brokers.get(i).get(0)).orElse(names.get(i)));
      }
    }
    List<String> shorter =
        names.stream()
            .map(name -> name.replaceFirst("\\.tar\\.zst(/.*)?$", ""))
            .distinct()
            .toList();
    boolean areSlim =
        brokers.stream().allMatch(own -> SlimCopies.of(view).holding(own.get(0)).isPresent());
    return areSlim && shorter.size() == names.size() ? shorter : names;
  }

  private static Optional<Path> ownFolder(List<Path> own, List<List<Path>> brokers) {
    if (own.size() == 1) {
      return Optional.of(own.get(0));
    }
    return Stream.iterate(absolute(own.get(0)), Objects::nonNull, Path::getParent)
        .filter(folder -> own.stream().allMatch(path -> absolute(path).startsWith(folder)))
        .findFirst()
        .filter(folder ->
            brokers.size() > 1
                && brokers.stream()
                    .flatMap(List::stream)
                    .allMatch(path -> own.contains(path) || !absolute(path).startsWith(folder)));
  }

  static Path absolute(Path path) {
    return path.toAbsolutePath().normalize();
  }

  /** One name per directory, all of as many path elements. */
  static List<String> of(List<Path> directories) {
    List<Path> absolute = directories.stream().map(DirectoryNames::absolute).toList();
    int deepest = absolute.stream().mapToInt(Path::getNameCount).max().orElse(1);
    List<String> names = List.of();
    for (int elements = 1; elements <= Math.max(1, deepest); elements++) {
      names = tails(absolute, elements);
      if (new HashSet<>(names).size() == names.size()) {
        return names;
      }
    }
    return names;
  }

  private static List<String> tails(List<Path> paths, int elements) {
    List<String> tails = new ArrayList<>();
    for (Path path : paths) {
      int count = path.getNameCount();
      tails.add(
          count == 0
              ? path.toString()
              : path.subpath(Math.max(0, count - elements), count).toString());
    }
    return tails;
  }
}
