package org.logdiff.cli.export;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.ExportedFile;
import org.logdiff.analysis.command.export.Export;
import org.logdiff.analysis.command.export.ExportReport;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.file.EvidenceGuard;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.format.TopicPartition;
import org.logdiff.live.file.DurableFiles;

/** Where exported records go: standard output, one file, or a file for each partition. */
final class ExportTarget {
  private final Console console;
  private final String out;
  private final String extension;
  private final Function<Optional<TopicPartition>, RecordForm> forms;
  private final int threads;
  private final List<Result> results = new ArrayList<>();
  private boolean isRead = true;

  /** Of one partition. */
  record Result(ExportReport report, ExportedFile file) {}

  /** Writes the records of one partition. */
  interface PartitionWriter {
    void write(Export export) throws IOException;
  }

  /** Hands the partitions to a writer, one after the other. */
  interface Partitions {
    void to(PartitionWriter writer) throws IOException;
  }

  /**
   * @param out "-" for standard output
   * @param extension of the files if {@code out} is a directory; else null
   */
  ExportTarget(
      Console console,
      String out,
      String extension,
      Function<Optional<TopicPartition>, RecordForm> forms,
      int threads) {
    this.console = console;
    this.out = out;
    this.extension = extension;
    this.forms = forms;
    this.threads = threads;
  }

  /** Why it must not or cannot be written; null if nothing speaks against it. */
  String objection(EvidenceGuard guard) {
    if (extension == null) {
      return out.equals("-") ? null : OutputFile.at(out).objection(guard);
    }
    return objectionToFolder(out, guard);
  }

  /** The same for a directory that gets several files. */
  static String objectionToFolder(String out, EvidenceGuard guard) {
    try {
      Path directory = Path.of(out);
      String reason = guard.objection(directory);
      if (reason != null) {
        return "will not write " + reason;
      }
      if (Files.exists(directory)) {
        // The files of an earlier export would be taken for part of this one.
        try (Stream<Path> files =
            Files.isDirectory(directory) ? Files.list(directory) : Stream.of(directory)) {
          return files.findAny().isEmpty()
              ? null
              : "will not write " + out + ": it is not an empty directory; name a new one";
        }
      }
      return null;
    } catch (InvalidPathException e) {
      return "cannot write '" + out + "': not a valid path";
    } catch (IOException e) {
      return "cannot write " + out + ": " + OutputFile.reason(e);
    }
  }

  /** A file gets its name only when it is complete. */
  void write(Partitions partitions) throws IOException {
    if (extension != null) {
      partitions.to(this::writeOwnFile);
    } else if (out.equals("-")) {
      partitions.to(export -> {
        write(export, null, console.lines().bytes(), console::wantsResults);
        isRead = console.wantsResults();
      });
    } else {
      OutputFile.at(out)
          .write(file ->
              partitions.to(export -> write(export, Path.of(out), file.bytes(), () -> true)));
    }
  }

  private void writeOwnFile(Export export) throws IOException {
    Path path =
        Path.of(out, export.partition().map(Object::toString).orElse("records") + extension);
    DurableFiles.createPrivateDirectory(Path.of(out));
    OutputFile.at(path.toString()).write(file -> write(export, path, file.bytes(), () -> true));
  }

  private void write(Export export, Path file, OutputStream to, BooleanSupplier isWanted)
      throws IOException {
    RecordWriter writer = new RecordWriter(() -> forms.apply(export.partition()), to, isWanted);
    ExportReport report = export.run(writer, threads);
    results.add(
        new Result(
            report,
            new ExportedFile(
                file,
                report.partition(),
                report.origin(),
                writer.readerSettings(),
                report.records(),
                writer.largestRecordBytes(),
                report.refused().isEmpty())));
  }

  /** False once the reader of standard output has gone. */
  boolean isRead() {
    return isRead;
  }

  List<Result> results() {
    return results;
  }
}
