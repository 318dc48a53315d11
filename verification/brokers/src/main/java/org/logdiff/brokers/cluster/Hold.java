package org.logdiff.brokers.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/**
 * Holds one run of logdiff-repair at an exact point, where a trial can kill it or change the
 * cluster. The program is too quick to be stopped from outside, so a Java agent does that.
 */
public final class Hold {
  /** A part of the line that the program prints when it is held. */
  public static final String HELD = HoldAgent.HELD;

  private final String point;
  private final Path agent;
  private final Path marker;

  /**
   * @param point {@code stepN} for the beginning of the run's Nth step, {@code beforeN} or {@code
   *     afterN} for its Nth request that changes settings, replicas or leaders, {@code taken-outN}
   *     for the moment between the two reassignments of its Nth batch, or {@code savedN} for the
   *     Nth note in the writer's journal. A regular expression holds the program at each point that
   *     it matches.
   */
  public Hold(Path work, String point) throws IOException {
    this.point = point;
    Path directory = Files.createTempDirectory(work, "hold.");
    agent = directory.resolve("agent.jar");
    marker = directory.resolve("held");
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().putValue("Premain-Class", HoldAgent.class.getName());
    String file = HoldAgent.class.getName().replace('.', '/') + ".class";
    try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(agent), manifest);
        InputStream bytes = HoldAgent.class.getResourceAsStream("/" + file)) {
      jar.putNextEntry(new JarEntry(file));
      bytes.transferTo(jar);
    }
  }

  /** The assignment that goes before {@code bash FILE} in a command. */
  public String variable() {
    return "LOGDIFF_OPTS=\"${LOGDIFF_OPTS:-} -javaagent:%s=%s,%s\" "
        .formatted(agent, point, marker);
  }

  public boolean isReached() {
    return Files.exists(marker);
  }

  /** Follows the script up to the point, at which it must arrive without a question. */
  public void await(Running script) throws IOException {
    if (!isReachedBy(script)) {
      script.kill();
      throw new IllegalStateException("the program has not come to " + point);
    }
  }

  /** Follows the script up to the point, or up to its next question. */
  public boolean isReachedBy(Running script) throws IOException {
    script.until(HELD, "Type ");
    return isReached();
  }

  public void release() throws IOException {
    Files.delete(marker);
  }

  /** Sends SIGKILL, and returns when the process is gone. */
  public void kill() throws Exception {
    ProcessHandle program = program();
    program.destroyForcibly();
    Waiting.until("the program has ended", 60_000, () -> !program.isAlive());
  }

  /** Sends SIGTERM, and lets the program's steps go on beside its shutdown. */
  public void terminate() throws IOException {
    program().destroy();
    release();
  }

  private ProcessHandle program() throws IOException {
    return ProcessHandle.of(Long.parseLong(Files.readString(marker))).orElseThrow();
  }
}
