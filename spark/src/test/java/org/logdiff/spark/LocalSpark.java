package org.logdiff.spark;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.spark.launcher.JavaModuleOptions;

/** Starts the programs of a Spark installation on loopback, as its scripts do, and ends them. */
final class LocalSpark implements AutoCloseable {
  private final Path folder;
  private final Path temporary;
  private final List<Process> processes = new ArrayList<>();

  LocalSpark(Path folder) throws IOException {
    this.folder = folder;
    temporary = Files.createDirectories(folder.resolve("tmp"));
  }

  record Ended(int status, String output) {}

  /** Starts a master and a worker; gives the URL. */
  String standalone() throws IOException {
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    String url = "spark://127.0.0.1:" + port;
    start("master.Master", List.of("--host", "127.0.0.1", "--port", port, "--webui-port", 0));
    start(
        "worker.Worker",
        List.of(
            "--host",
            "127.0.0.1",
            "--webui-port",
            0,
            "--cores",
            2,
            "--memory",
            "1g",
            "--work-dir",
            folder.resolve("worker"),
            url));
    return url;
  }

  Ended submit(String master, Class<?> main, Object... arguments)
      throws IOException, InterruptedException {
    List<Object> words = new ArrayList<>(List.of("--master", master, "--class", main.getName()));
    for (String setting :
        List.of(
            "ui.enabled=false",
            "log.level=WARN",
            "hadoop.fs.flaky.impl=" + FlakyFileSystem.class.getName(),
            "hadoop.flaky.faults=" + folder.resolve("faults"),
            "executor.extraClassPath=" + built("test-classes"),
            "executor.extraJavaOptions=-XX:TieredStopAtLevel=1 -Djava.io.tmpdir=" + temporary)) {
      words.addAll(List.of("--conf", "spark." + setting));
    }
    words.add(built("logdiff-spark.jar"));
    words.addAll(List.of(arguments));
    Process submit = start("SparkSubmit", words);
    return new Ended(
        submit.waitFor(10, TimeUnit.MINUTES) ? submit.exitValue() : -1,
        Files.readString(folder.resolve("SparkSubmit.log")));
  }

  private Process start(String program, List<?> arguments) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                System.getProperty("java.home") + "/bin/java",
                "-Xmx1g",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Dspark.master.rest.enabled=false",
                "-Djava.io.tmpdir=" + temporary));
    command.addAll(List.of(JavaModuleOptions.defaultModuleOptionArray()));
    command.addAll(
        List.of(
            "-cp",
            System.getenv("SPARK_HOME") + "/jars/*:" + built("test-classes"),
            "org.apache.spark.deploy." + program));
    arguments.forEach(argument -> command.add(argument.toString()));
    Process process =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve(program + ".log").toFile())
            .start();
    processes.add(0, process);
    return process;
  }

  private static Path built(String name) {
    return Path.of("target", name).toAbsolutePath();
  }

  @Override
  public void close() {
    for (Process process : processes) {
      process.destroy();
      process.onExit().join();
    }
  }
}
