package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/**
 * The API server of Kubernetes and its etcd, on the loopback interface. It validates and admits
 * resources. There is no controller and no node, so no pod runs.
 */
final class ApiServer {
  private static final Duration PATIENCE = Duration.ofMinutes(3);
  private static final String CONFIG =
      """
      apiVersion: v1
      kind: Config
      current-context: test
      clusters: [{name: test, cluster: {server: "https://127.0.0.1:%s", certificate-authority: apiserver.crt}}]
      users: [{name: test, user: {token: "%s"}}]
      contexts: [{name: test, context: {cluster: test, user: test, namespace: kafka}}]
      """;

  private final Path folder;
  private final List<Process> processes = new ArrayList<>();

  ApiServer(Path folder) {
    this.folder = folder;
  }

  /** Call {@link #stop} also if this fails. */
  void start() throws Exception {
    String token = UUID.randomUUID().toString();
    Files.writeString(folder.resolve("tokens"), token + ",admin,1,system:masters\n");
    Files.writeString(folder.resolve("accounts.key"), privateKey());
    // Sockets in the folder need no free port. etcd wants their names in the form of an address.
    serve(
        "etcd",
        "--data-dir=etcd",
        "--listen-peer-urls=unix://peers:0",
        "--listen-client-urls=unix://clients:0",
        "--advertise-client-urls=unix://clients:0");
    int port = freePort();
    Files.writeString(folder.resolve("config"), CONFIG.formatted(port, token));
    serve(
        "kube-apiserver",
        "--etcd-servers=unix://clients:0",
        "--bind-address=127.0.0.1",
        "--advertise-address=127.0.0.1",
        "--endpoint-reconciler-type=none",
        "--secure-port=" + port,
        "--cert-dir=.",
        "--token-auth-file=tokens",
        "--service-account-key-file=accounts.key",
        "--service-account-signing-key-file=accounts.key",
        "--service-account-issuer=test",
        "--service-cluster-ip-range=10.0.0.0/24",
        // A controller would create the account that this plug-in looks for.
        "--disable-admission-plugins=ServiceAccount");
    awaitReady();
  }

  /** Runs the script in the server's folder, and returns its standard output and standard error. */
  String run(int status, String script) throws IOException, InterruptedException {
    return InstalledTool.run(status, command("bash", "-euo", "pipefail", "-c", script));
  }

  void stop() throws InterruptedException {
    for (Process process : processes) {
      process.destroyForcibly().waitFor();
    }
  }

  private void serve(String... words) throws IOException {
    processes.add(
        command(words)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(folder.resolve("log").toFile()))
            .start());
  }

  private void awaitReady() throws IOException, InterruptedException {
    Instant deadline = Instant.now().plus(PATIENCE);
    while (!run(0, "kubectl get --raw /readyz --request-timeout=10s 2>/dev/null || true")
        .equals("ok")) {
      assertTrue(
          processes.stream().allMatch(Process::isAlive) && Instant.now().isBefore(deadline),
          Files.readString(folder.resolve("log")));
      Thread.sleep(250);
    }
  }

  /** Without the developer's variables and home, so that no command reaches a real cluster. */
  private ProcessBuilder command(String... words) {
    ProcessBuilder command = new ProcessBuilder(words).directory(folder.toFile());
    command.environment().keySet().retainAll(Set.of("PATH"));
    command.environment().put("HOME", folder.toString());
    command.environment().put("KUBECONFIG", folder.resolve("config").toString());
    return command;
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  private static String privateKey() throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
    generator.initialize(2048);
    return "-----BEGIN PRIVATE KEY-----\n%s\n-----END PRIVATE KEY-----\n"
        .formatted(
            Base64.getMimeEncoder()
                .encodeToString(generator.generateKeyPair().getPrivate().getEncoded()));
  }
}
