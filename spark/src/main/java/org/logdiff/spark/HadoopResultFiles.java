package org.logdiff.spark;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;
import java.util.UUID;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.logdiff.cli.fleet.LocalResultFiles;
import org.logdiff.cli.fleet.ResultFiles;

/** Results on one of Hadoop's file systems. */
record HadoopResultFiles(FileSystem files, Path folder) implements ResultFiles {
  static ResultFiles at(String place, Configuration configuration) throws IOException {
    Path folder = new Path(place);
    return folder.toUri().getScheme().equals("file")
        ? new LocalResultFiles(java.nio.file.Path.of(folder.toUri().getPath()))
        : new HadoopResultFiles(folder.getFileSystem(configuration), folder);
  }

  @Override
  public Optional<byte[]> read(String name) throws IOException {
    try (InputStream in = files.open(new Path(folder, name))) {
      return Optional.of(in.readAllBytes());
    } catch (FileNotFoundException e) {
      return Optional.empty();
    }
  }

  @Override
  public void write(String name, byte[] content) throws IOException {
    Path target = new Path(folder, name);
    Path part = new Path(target.getParent(), "." + UUID.randomUUID());
    try {
      try (OutputStream out = files.create(part)) {
        out.write(content);
      }
      files.delete(target, false);
      if (!files.rename(part, target)) {
        throw new IOException("cannot write " + target);
      }
    } finally {
      files.delete(part, false);
    }
  }

  @Override
  public void delete(String name) throws IOException {
    files.delete(new Path(folder, name), false);
  }
}
