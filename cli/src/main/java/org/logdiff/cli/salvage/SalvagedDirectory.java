package org.logdiff.cli.salvage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.logdiff.analysis.command.salvage.SalvageOutput;
import org.logdiff.analysis.diagnosis.cleaner.CleanedOutput;
import org.logdiff.cli.file.CleanedFiles;
import org.logdiff.cli.file.EvidenceGuard;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.cli.file.TemporaryFiles;
import org.logdiff.format.TopicPartition;
import org.logdiff.live.file.DurableFiles;

/**
 * A new partition directory. It is written in a hidden folder beside its place, and gets its name
 * only when it is complete, on disk and checked.
 */
public final class SalvagedDirectory implements SalvageOutput, AutoCloseable {
  private final Path target;
  private Path folder;
  private Path files;

  public SalvagedDirectory(Path target) {
    this.target = target.toAbsolutePath();
  }

  /** Why it must not or cannot be written; null if nothing speaks against it. */
  public String objection(EvidenceGuard guard) {
    if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
      return "will not write " + target + ": it exists already; name a new directory";
    }
    Path existing = target.getParent();
    while (!Files.exists(existing)) {
      existing = existing.getParent();
    }
    try {
      Path real = existing.toRealPath();
      String reason =
          guard.reasonForPartition(real.resolve(existing.relativize(target)).normalize());
      if (reason != null) {
        return "will not write " + target + ": " + reason;
      }
      return Files.isDirectory(real) && Files.isWritable(real)
          ? null
          : "cannot write "
              + target
              + ": "
              + existing
              + " is not a directory that you may write to";
    } catch (IOException e) {
      return "cannot write " + target + ": " + OutputFile.reason(e);
    }
  }

  @Override
  public CleanedOutput segments() throws IOException {
    Path parent = DurableFiles.createDirectories(target.getParent());
    folder = TemporaryFiles.hiddenDirectory(parent);
    files = Files.createDirectory(folder.resolve("incomplete"));
    return new CleanedFiles(files);
  }

  @Override
  public void write(String fileName, byte[] content) throws IOException {
    Files.write(files.resolve(fileName), content, StandardOpenOption.CREATE_NEW);
  }

  @Override
  public Path complete(TopicPartition partition) throws IOException {
    files = Files.move(files, folder.resolve(partition.toString()));
    return files;
  }

  /** Gives it its name. */
  public void publish() throws IOException {
    DurableFiles.publish(files, target, true);
  }

  @Override
  public void close() {
    if (folder != null) {
      TemporaryFiles.remove(folder);
    }
  }
}
