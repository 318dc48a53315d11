package org.logdiff.cli;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Locale;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.file.TemporaryFiles;
import org.logdiff.cli.input.unpack.Unpacker;
import org.logdiff.format.disk.StandIns;

/** Where the JVM enters. */
public final class Main {
  private static final int NOT_DONE = 2;

  private Main() {}

  public static void main(String[] arguments) throws Exception {
    // Else an Arabic user would get other digits, in names of segments and in JSON too.
    Locale.setDefault(Locale.ROOT);
    // Else picocli opens all jars in search of Groovy, and loads converters that no option needs.
    System.setProperty("picocli.disable.closures", "true");
    System.setProperty("picocli.converters.excludes", "java.sql.*,java.time.*");
    int status = NOT_DONE;
    Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
    TemporaryFiles.removeAbandoned(temporary);
    StandIns.unpackWith(new Unpacker(temporary));
    try {
      Console console = Console.ofProcess();
      FailedRun.reportOnSignals(console, arguments);
      status = Program.run(console, arguments);
    } catch (LinkageError e) { // left to the JVM, this would be status 1: an error was found
      try (var err = new FileOutputStream(FileDescriptor.err)) {
        err.write(
            ("logdiff: incomplete installation: " + e + "\n").getBytes(StandardCharsets.UTF_8));
      }
    }
    System.exit(status);
  }
}
