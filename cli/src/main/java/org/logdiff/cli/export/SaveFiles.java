package org.logdiff.cli.export;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import org.logdiff.analysis.command.export.RecordSink;
import org.logdiff.analysis.command.export.SaveFolder;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.cli.output.decode.RecordDecoder;
import org.logdiff.format.TopicPartition;
import org.logdiff.live.file.DurableFiles;

/** The folder of a save. A file gets its name only when it is complete and on the disk. */
final class SaveFiles implements SaveFolder<OutputStream> {
  private final Path folder;

  SaveFiles(Path folder) {
    this.folder = folder;
    try {
      DurableFiles.createPrivateDirectory(folder);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The same folder, for records in the JSON form. */
  SaveFolder<RecordSink> asJson() {
    return (partition, name, content) ->
        write(
            partition,
            name,
            out ->
                content.to(
                    new RecordWriter(
                        () -> new JsonForm(Optional.of(partition), RecordDecoder.NONE),
                        out,
                        () -> true)));
  }

  @Override
  public void write(TopicPartition partition, String name, SaveFolder.Content<OutputStream> content)
      throws IOException {
    Path file = folder.resolve(name);
    boolean[] isReading = {false};
    try {
      DurableFiles.createPrivateDirectory(file.toAbsolutePath().getParent());
      OutputFile.at(file.toString())
          .write(out -> {
            isReading[0] = true;
            content.to(out.bytes());
            isReading[0] = false;
          });
    } catch (IOException e) {
      if (isReading[0]) {
        throw e;
      }
      throw new UncheckedIOException(e);
    }
  }
}
