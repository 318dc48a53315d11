package org.logdiff.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.logdiff.cli.command.Build;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.cli.manual.Documents;
import org.logdiff.cli.shell.ShellCommands;
import org.logdiff.cli.verify.PublishedSchema;

/** The build's way to the manual pages, completion scripts and self-contained schemas. */
public final class WriteDocuments {
  private WriteDocuments() {}

  /**
   * Writes them.
   *
   * @param arguments the directory, as {@code repair/target/documents}
   */
  public static void main(String[] arguments) throws IOException {
    for (Map.Entry<String, String> document : documents().entrySet()) {
      Path file = Path.of(arguments[0]).resolve(document.getKey());
      Files.createDirectories(file.getParent());
      OutputFile.at(file.toString()).write(out -> out.write(document.getValue()), false);
    }
  }

  static Map<String, String> documents() {
    Map<String, String> documents =
        new TreeMap<>(
            Documents.of(
                CommandTree.of(Console.ofProcess(), "help"),
                Build.current().version(),
                Map.of("shell", ShellCommands.own())));
    for (PublishedSchema schema : PublishedSchema.values()) {
      documents.put("docs/schema/" + schema.fileName(), schema.text());
    }
    return documents;
  }
}
