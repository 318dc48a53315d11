package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.IndentedCodeBlock;
import org.commonmark.parser.Parser;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.logdiff.samples.Effort;

/** A real API server gets the manual's manifests and commands, in a restricted namespace. */
@Tag(Effort.EXTERNAL)
@Execution(ExecutionMode.SAME_THREAD)
class KubernetesTest {
  /**
   * The server only warns of a workload whose pods it will refuse, so a warning is an error here.
   * The commands that need a running pod are left out.
   */
  private static final String SHELL =
      """
      kubectl() {
        case " $* " in
          *' wait '* | *' exec '* | *' logs '* | *' rollout '* | *' port-forward '*) ;;
          *) command kubectl --warnings-as-errors "$@" ;;
        esac
      }
      helm() { command helm "${@/logdiff-VERSION.tgz/./deploy}" --set image.repository=logdiff; }
      """;

  private static final String NAMESPACE_WITH_BROKER =
      """
      kubectl create namespace kafka
      kubectl label namespace kafka pod-security.kubernetes.io/{enforce,warn}=restricted
      kubectl apply -f - <<END
      apiVersion: v1
      kind: Pod
      metadata: {name: my-cluster-kafka-0}
      spec:
        securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
        containers:
        - {name: kafka, image: kafka, securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}}
        volumes: [{name: data-0, emptyDir: {}}]
      END
      """;

  /** The operators' own schemas are not at hand, so these take any field. */
  private static final String CUSTOM_RESOURCES =
      """
      for each in KafkaUser.kafka.strimzi.io {PodMonitor,PrometheusRule}.monitoring.coreos.com; do
        kind=${each%%.*} group=${each#*.}
        plural=$(tr A-Z a-z <<<"$kind")s
        cat <<END
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: $plural.$group}
      spec:
        group: $group
        scope: Namespaced
        names: {kind: $kind, plural: $plural}
        versions:
        - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
      END
      done | kubectl apply -f -
      command kubectl wait crd --all --for=condition=established --timeout=3m
      """;

  private static final String SCALE = "kubectl scale statefulset/orders-logdiff-repair --replicas=";
  private static final String UPGRADE = "helm upgrade orders ./deploy --reuse-values --set ";

  @TempDir static Path folder;
  private static ApiServer server;

  @BeforeAll
  static void start() throws Exception {
    server = new ApiServer(folder);
    List.of("etcd", "kube-apiserver", "kubectl", "helm").forEach(InstalledTool::assume);
    InstalledTool.run(0, new ProcessBuilder("cp", "-R", "deploy", folder.toString()));
    Files.createFile(folder.resolve("client.properties"));
    server.start();
    run(NAMESPACE_WITH_BROKER + CUSTOM_RESOURCES);
  }

  @AfterAll
  static void stop() throws InterruptedException {
    server.stop();
  }

  @Test
  void aJobWithoutASecurityContextFailsTheseTests() throws Exception {
    String printed = server.run(1, SHELL + "kubectl create job bare --image=kafka");
    assertTrue(printed.contains("violate PodSecurity"), printed);
  }

  @Test
  void everyManifestOfTheManualIsAdmitted() throws Exception {
    for (String block : blocksWith("apiVersion:")) {
      run(
          block.startsWith("apiVersion:")
              ? "kubectl apply -f - <<'END'\n" + block + "END"
              : blockWith("volume=data-0") + block);
    }
  }

  @Test
  void theEphemeralContainerIsAdmittedAndOnlyReadsTheVolume() throws Exception {
    run(blockWith("volume=data-0") + blockWith("kubectl debug"));
    assertEquals(
        "true",
        field("pod/my-cluster-kafka-0", ".spec.ephemeralContainers[0].volumeMounts[0].readOnly"));
  }

  @Test
  void thePlainManifestsAreAdmitted() throws Exception {
    run(blockWith("kubectl apply -k").replace("NAMESPACE", "kafka"));
    assertEquals("1", field("deployment/logdiff", ".spec.replicas"));
  }

  @Test
  void theChartIsAdmittedAndCanBeUpgradedDuringARepair() throws Exception {
    run(blockWith("helm install"));
    run(blockWith("repair.image=").replace("BROKER_POD", "my-cluster-kafka-0"));
    run("command helm get manifest orders | kubectl replace --dry-run=server -f -");
    assertRepairPods(0);

    run(blockWith("repair.replicas=1"));
    run(UPGRADE + "budget=1G");
    assertRepairPods(1);
    run(UPGRADE + "repair.replicas=0");
    assertRepairPods(0);

    // As the status page does.
    run(SCALE + 1);
    String notes = run(UPGRADE + "'known[0]=2df81bbd3c2c4a8ba42d37fe until 2027-01-31'");
    assertRepairPods(1);
    assertTrue(notes.contains(SCALE + 0), notes);
    run(SCALE + 0);
    run(UPGRADE + "budget=2G");
    assertRepairPods(0);
    run(UPGRADE + "repair.replicas=1");
    assertRepairPods(1);
  }

  private static void assertRepairPods(int count) throws Exception {
    assertEquals(
        String.valueOf(count), field("statefulset/orders-logdiff-repair", ".spec.replicas"));
  }

  private static String field(String resource, String path) throws Exception {
    return run("kubectl get %s -o 'jsonpath={%s}' 2>/dev/null".formatted(resource, path));
  }

  private static String run(String script) throws Exception {
    return server.run(0, SHELL + script);
  }

  private static String blockWith(String words) throws IOException {
    List<String> blocks = blocksWith(words);
    assertEquals(1, blocks.size(), words);
    return blocks.get(0);
  }

  private static List<String> blocksWith(String words) throws IOException {
    List<String> blocks = new ArrayList<>();
    for (Path page : DocumentLinksTest.documents()) {
      Parser.builder()
          .build()
          .parse(Files.readString(page))
          .accept(
              new AbstractVisitor() {
                @Override
                public void visit(FencedCodeBlock block) {
                  blocks.add(block.getLiteral());
                }

                @Override
                public void visit(IndentedCodeBlock block) {
                  blocks.add(block.getLiteral());
                }
              });
    }
    blocks.removeIf(block -> !block.contains(words));
    assertFalse(blocks.isEmpty(), words);
    return blocks;
  }
}
