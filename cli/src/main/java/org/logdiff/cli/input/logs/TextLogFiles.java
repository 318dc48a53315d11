package org.logdiff.cli.input.logs;

import java.io.BufferedInputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.logdiff.analysis.evidence.brokerlog.BrokerLogs;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.cli.file.Unicode;
import org.logdiff.cli.input.unpack.PackedFiles;
import org.logdiff.format.privacy.Shown;

/**
 * Streams folders, files and archives of text logs into {@link BrokerLogs}. Nothing is unpacked to
 * disk.
 */
public final class TextLogFiles {
  /** The files of a log dir hold records, which can contain anything. */
  private static final Pattern OF_LOG_DIR =
      Pattern.compile(
          "(.*/)?(\\d{20}[.-][^/]*|[\\w-]+-checkpoint|bootstrap\\.checkpoint|meta\\.properties|partition\\.metadata|quorum-state|\\.lock|\\.kafka_cleanshutdown|\\._[^/]*)");

  private static final int FILES_NAMED = 5;

  private final BrokerLogs logs = new BrokerLogs(new SpilledLines());
  private final boolean hidesNames;
  private final Consumer<String> complaints;
  private final List<String> unrecognised = new ArrayList<>();
  private int files;
  private int ofLogDirs;
  private long lines;

  private TextLogFiles(boolean hidesNames, Consumer<String> complaints) {
    this.complaints = complaints;
    this.hidesNames = hidesNames;
  }

  /**
   * @param hidesNames whether to call the files "log-1", "log-2" and so on
   * @param complaints is told of each file that was not read to its end, and if nothing at all was
   *     recognised
   * @throws IOException if a given path cannot be listed
   */
  public static BrokerLogs read(List<Path> paths, boolean hidesNames, Consumer<String> complaints)
      throws IOException {
    Map<Path, Integer> found = new LinkedHashMap<>();
    for (Path path : paths) {
      find(path, found);
    }
    TextLogFiles reader = new TextLogFiles(hidesNames, complaints);
    names(found).forEach((name, file) -> reader.readFile(name, file));
    if (!reader.unrecognised.isEmpty()) {
      reader.logs.note(
          "--broker-logs " + Words.some(reader.unrecognised, FILES_NAMED),
          "no line was recognised there");
    }
    if (reader.lines == 0) {
      complaints.accept(
          "--broker-logs: "
              + (reader.unrecognised.isEmpty()
                  ? "no text log was found"
                  : "no line was recognised in " + Words.some(reader.unrecognised, FILES_NAMED))
              + (reader.ofLogDirs > 0 ? ", only the files of a log dir" : "")
              + ". Give the brokers' server.log and state-change.log, at level INFO");
    }
    return reader.logs;
  }

  /**
   * @param found takes each file once, with the number of its names below the given path
   */
  private static void find(Path path, Map<Path, Integer> found) throws IOException {
    Path root = path.toAbsolutePath().normalize();
    Files.readAttributes(root, BasicFileAttributes.class);
    Files.walkFileTree(
        root,
        EnumSet.of(FileVisitOption.FOLLOW_LINKS),
        Integer.MAX_VALUE,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            // A pipe is read only if it was named, as by <(kubectl logs POD).
            if (attributes.isRegularFile() || file.equals(root)) {
              found.putIfAbsent(file, Math.max(1, file.getNameCount() - root.getNameCount()));
            }
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
            if (e instanceof FileSystemLoopException) {
              return FileVisitResult.CONTINUE;
            }
            throw e;
          }
        });
  }

  /**
   * A file is named from the given path on, and with more of its folders only if two names are
   * equal. So a citation holds after the logs have moved.
   */
  private static SortedMap<String, Path> names(Map<Path, Integer> found) {
    SortedMap<String, Path> named = new TreeMap<>();
    for (int more = 0; named.size() < found.size(); more++) {
      named.clear();
      for (Map.Entry<Path, Integer> each : found.entrySet()) {
        Path file = each.getKey();
        named.put(
            file.subpath(
                    Math.max(0, file.getNameCount() - each.getValue() - more), file.getNameCount())
                .toString()
                .replace(File.separatorChar, '/'),
            file);
      }
    }
    return named;
  }

  private String numbered(String name) {
    return hidesNames ? "log-" + files : name;
  }

  private void readFile(String name, Path file) {
    PackedFiles.Reader reader =
        new PackedFiles.Reader() {
          @Override
          public boolean wants(String each) {
            boolean isOfLogDir = OF_LOG_DIR.matcher(each).matches();
            ofLogDirs += isOfLogDir ? 1 : 0;
            return !isOfLogDir;
          }

          @Override
          public void read(String each, BufferedInputStream content) throws IOException {
            String folder =
                each.equals(name)
                    ? String.valueOf(file.getParent())
                    : each.substring(0, each.lastIndexOf('/'));
            readText(each, folder, content);
          }
        };
    try {
      new PackedFiles(reader).read(name, file);
    } catch (IOException e) {
      String what = "--broker-logs " + numbered(name);
      logs.note(
          what,
          "it was not read to its end"
              + (hidesNames ? "" : ": " + Shown.foreign(OutputFile.reason(e))));
      complaints.accept(
          what + " was not read to its end" + (hidesNames ? "" : ": " + OutputFile.reason(e)));
    }
  }

  /** The recognised lines are ASCII, so a stray byte changes none of them. */
  private void readText(String name, String folder, BufferedInputStream in) throws IOException {
    in.mark(1);
    boolean isEmpty = in.read() < 0;
    in.reset();
    files++;
    String shown = numbered(name);
    long recognised = logs.read(shown, folder, Unicode.reader(in));
    lines += recognised;
    if (recognised == 0 && !isEmpty) {
      unrecognised.add(shown);
    }
  }
}
