package org.logdiff.brokers.trial;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/** The build of logdiff that a launcher starts, in this JVM, for trials that run it very often. */
public final class LoadedLogdiff {
  public record Answer(int status, String text) {}

  private final ClassLoader loader;

  public LoadedLogdiff(Path launcher) throws IOException {
    Path root = launcher.toRealPath().getParent().getParent();
    Path lib = root.resolve(Files.exists(root.resolve("lib")) ? "lib" : "cli/target/lib");
    loader =
        new URLClassLoader(
            new URL[] {lib.resolve("logdiff-cli.jar").toUri().toURL()},
            ClassLoader.getPlatformClassLoader());
  }

  public Answer run(Object... arguments) throws ReflectiveOperationException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Class<?> console = loader.loadClass("org.logdiff.cli.console.Console");
    Object own =
        console
            .getConstructor(
                OutputStream.class,
                OutputStream.class,
                boolean.class,
                boolean.class,
                boolean.class,
                Map.class)
            .newInstance(out, out, false, false, true, Map.of());
    if (Stream.of(arguments).anyMatch(each -> each.toString().endsWith(".tar.zst"))) {
      unpackArchives(own);
    }
    Object status =
        loader
            .loadClass("org.logdiff.cli.Program")
            .getMethod("run", console, String[].class)
            .invoke(null, own, Stream.of(arguments).map(Object::toString).toArray(String[]::new));
    return new Answer((int) status, out.toString(StandardCharsets.UTF_8));
  }

  /** As the program's main class does. */
  private void unpackArchives(Object console) throws ReflectiveOperationException {
    Class<?> unpacker = loader.loadClass("org.logdiff.cli.input.unpack.Unpacker");
    Class<?> view = loader.loadClass("org.logdiff.format.disk.EvidenceView");
    Object archives =
        unpacker
            .getConstructor(Path.class)
            .newInstance(Path.of(System.getProperty("java.io.tmpdir")));
    console
        .getClass()
        .getMethod("use", view)
        .invoke(console, view.getConstructor(unpacker.getInterfaces()).newInstance(archives));
  }
}
