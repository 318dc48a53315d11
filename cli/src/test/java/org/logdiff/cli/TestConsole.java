package org.logdiff.cli;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.input.unpack.Unpacker;
import org.logdiff.cli.output.key.ListingDigest;
import org.logdiff.format.disk.EvidenceView;

/** A console that keeps what is written. */
public final class TestConsole {
  static {
    fixListingSalt();
  }

  /** Unpacks archives, as the program does. */
  private static final EvidenceView UNPACKING =
      new EvidenceView(new Unpacker(Path.of(System.getProperty("java.io.tmpdir"))));

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();
  public final Console console;

  /** One that shows all the proof, wrapped as on a terminal. */
  public TestConsole() {
    this(false, Map.of("LOGDIFF_WIDTH", "80", "LOGDIFF_VERBOSE", "1"));
  }

  /** One that shows what the options ask for and no more, wrapped as on a terminal. */
  public static TestConsole screen() {
    return new TestConsole(false, Map.of("LOGDIFF_WIDTH", "80"));
  }

  /** What a pipe gets. */
  public static TestConsole pipe() {
    return new TestConsole(false, Map.of());
  }

  public TestConsole(boolean terminal, Map<String, String> environment) {
    this.console = new Console(out, err, terminal, terminal, true, environment);
    console.use(UNPACKING);
  }

  /** One whose standard output is another. */
  public TestConsole(OutputStream results) {
    this.console = new Console(results, err, false, false, true, Map.of());
    console.use(UNPACKING);
  }

  public String out() {
    return out.toString(StandardCharsets.UTF_8);
  }

  public String err() {
    return err.toString(StandardCharsets.UTF_8);
  }

  /** The salt of a listing's digests is random in the program, and transcripts need a fixed one. */
  public static void fixListingSalt() {
    try {
      Field salt = ListingDigest.class.getDeclaredField("SALT");
      salt.setAccessible(true);
      Arrays.fill((byte[]) salt.get(null), (byte) 0);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(e.getMessage(), e);
    }
  }
}
