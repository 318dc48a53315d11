package org.logdiff.cli;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Locale;
import java.util.function.ToIntFunction;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.file.TemporaryFiles;
import org.logdiff.cli.input.unpack.Unpacker;
import org.logdiff.format.disk.EvidenceView;

/** Where the JVM enters. */
public final class Main {
  private static final int NOT_DONE = 2;

  /** Encoded beforehand, because nothing can be allocated when this message is needed. */
  private static final byte[] OUT_OF_MEMORY =
      "logdiff: out of memory: allow more with LOGDIFF_OPTS=-Xmx"
          .concat(Long.toString(largerHeapGib(Runtime.getRuntime().maxMemory())))
          .concat("g\n")
          .getBytes(StandardCharsets.UTF_8);

  private Main() {}

  /** Twice the heap that was too small, and at least 2 GiB. */
  static long largerHeapGib(long heapBytes) {
    return Math.max(2, (long) Math.ceil(heapBytes / (double) (1 << 29)));
  }

  public static void main(String[] arguments) throws Exception {
    enter(console -> {
      FailedRun.reportOnSignals(console, arguments);
      return Program.run(console, arguments);
    });
  }

  /** Prepares this JVM and its console for a program, and ends with that program's exit status. */
  public static void enter(ToIntFunction<Console> program) throws Exception {
    // Else an Arabic user would get other digits, in names of segments and in JSON too.
    Locale.setDefault(Locale.ROOT);
    // Else picocli opens all jars in search of Groovy, and loads converters that no option needs.
    System.setProperty("picocli.disable.closures", "true");
    System.setProperty("picocli.converters.excludes", "java.sql.*,java.time.*");
    // Its fallback in Java prints a stack trace, and is not the decoder that the broker uses.
    System.getProperties().putIfAbsent("org.xerial.snappy.purejava", "false");
    int status = NOT_DONE;
    FileOutputStream err = new FileOutputStream(FileDescriptor.err);
    // Left to the JVM, these errors would give status 1, which says that logdiff found an error.
    try {
      status = run(program);
    } catch (LinkageError e) {
      err.write(("logdiff: incomplete installation: " + e + "\n").getBytes(StandardCharsets.UTF_8));
    } catch (OutOfMemoryError e) {
      err.write(OUT_OF_MEMORY);
    }
    System.exit(status);
  }

  private static int run(ToIntFunction<Console> program) throws Exception {
    Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
    TemporaryFiles.removeAbandoned(temporary);
    Console console = Console.ofProcess();
    console.use(new EvidenceView(new Unpacker(temporary)));
    HeapGuard.watch(console.interruption());
    return program.applyAsInt(console);
  }
}
