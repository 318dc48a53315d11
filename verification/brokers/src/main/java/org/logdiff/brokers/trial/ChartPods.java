package org.logdiff.brokers.trial;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.brokers.cluster.KafkaTools;
import org.logdiff.brokers.cluster.Running;
import org.logdiff.brokers.server.KafkaRelease;
import org.logdiff.brokers.server.Server;
import org.logdiff.brokers.stage.Stage;

/**
 * Runs the containers of the rendered chart without Kubernetes. Each is a mount namespace with a
 * read-only root, the host's {@code /usr}, and the chart's user, variables and volumes. The
 * stand-in for {@code helm} only renders, and that for {@code kubectl} knows only the commands that
 * logdiff and its manual print. Neither contacts a cluster.
 */
final class ChartPods {
  private static final String HELM =
      """
      set -eu
      release=$2
      [[ $* == *--reuse-values* ]] || : >helm-options
      printf '%s\\n' "${@:4}" | grep -vx -- --reuse-values >>helm-options
      mapfile -t options <helm-options
      PATH=${PATH#*:} helm template "$release" "$CHART" --set image.repository=logdiff "${options[@]}" >rendered.yaml
      """;

  private static final String KUBECTL =
      """
      set -eu
      [[ $* != 'get pod BROKER_POD '* ]] || exec echo kafka
      [ "$1 $2" = '-n kafka' ]
      shift 2
      case $* in
        'exec '*)
          [[ $2 != -* ]] || shift
          [ -e "pods/$2/running" ]
          exec "pods/$2/$4" "${@:6}" ;;
        'scale statefulset/'*' --replicas=1')
          pod=pods/${2#*/}-0
          [ ! -e "$pod/running" ] || exit 0
          "$pod/copy-logdiff"
          setsid "$pod/repair" </dev/null >"$pod/out" 2>&1 &
          echo $! >"$pod/running" ;;
        'scale statefulset/'*' --replicas=0')
          pod=pods/${2#*/}-0
          [ ! -e "$pod/running" ] || kill -- "-$(<"$pod/running")"
          rm -rf "$pod/running" "$pod"/scratch.volume/* ;;
        'rollout status statefulset/'*) [ -e "pods/${3#*/}-0/running" ] ;;
        'get kafkatopics '*) cat kafkatopics ;;
        'annotate --overwrite kafkatopic '*)
          grep -q "^$4 " kafkatopics
          if [[ $5 == *- ]]; then rm -f "paused/$4"; else : >"paused/$4"; fi
          echo "$4" ;;
        'wait '*) for name in "${@:4}"; do [ -e "paused/$name" ]; done ;;
        *) echo "kubectl: unexpected command: $*" >&2; exit 2 ;;
      esac
      """;

  private static final String ROOT =
      """
      set -eu
      [ -n "${UNSHARED:-}" ] || UNSHARED=yes exec unshare --mount "$0" "$@"
      mount -t tmpfs -o mode=755 root root
      attach() { mkdir -p "root$2"; mount --bind -o "${3:-ro}" "$1" "root$2"; }
      for each in /usr /bin /lib /lib64 /etc/alternatives /etc/ssl/certs /etc/java* "$JDK"; do
        [ ! -d "$each" ] || attach "$each" "$each"
      done
      mkdir -p root/{dev,proc,etc}
      cp -a /dev/{null,zero,random,urandom,fd,stdin,stdout,stderr} root/dev
      mount -t proc proc root/proc
      echo "127.0.0.1 localhost $HOSTNAME $KAFKA_HOSTS" >root/etc/hosts
      """;

  private final Path work;
  private final String address = Server.freeAddress();
  private final KafkaTools host;

  /** The Secrets are in the folder {@code secrets} of the directory. */
  ChartPods(Path work, Path checkout, Stage stage) throws Exception {
    this.work = work;
    List<String> jars = new ArrayList<>();
    Path libs = Files.createDirectories(work.resolve("kafka/libs"));
    for (String jar : stage.release().jars().split(File.pathSeparator, -1)) {
      jars.add(Files.copy(Path.of(jar), libs.resolve(Path.of(jar).getFileName())).toString());
    }
    KafkaRelease copied =
        new KafkaRelease(stage.release().version(), String.join(File.pathSeparator, jars), false);
    new KafkaTools(work.resolve("kafka/bin"), copied, stage.bootstrapServers()).archiveClasses();
    // The Java of Kafka's image is too old for logdiff. The tools here name their Java themselves.
    KafkaTools.writeScript(work.resolve("kafka/bin/java"), "echo 'java.version = 21' >&2");

    // Without an address, so that no command for a pod can succeed on the host.
    host = new KafkaTools(work.resolve("bin"), copied, "");
    KafkaTools.writeScript(host.directory().resolve("helm"), HELM);
    KafkaTools.writeScript(host.directory().resolve("kubectl"), KUBECTL);
    host.set("CHECKOUT", checkout.toString());
    host.set("CHART", checkout.resolve("deploy").toString());
    host.set("JDK", System.getProperty("java.home"));
    host.set("KAFKA_HOSTS", StrimziListener.BOOTSTRAP_HOST + " " + StrimziListener.BROKER_HOST);
    host.run(
        """
        mkdir -p root paused logdiff/{bin,lib}
        "$CHECKOUT/bin/logdiff-repair" --version
        cp "$CHECKOUT"/bin/logdiff{,-repair} logdiff/bin
        cp -R "$CHECKOUT"/cli/target/lib/{*.jar,native} logdiff/lib
        chmod -R a+rX logdiff kafka
        """);
  }

  /** The operator's terminal. */
  KafkaTools host() {
    return host;
  }

  /** Of the status page. It replaces the chart's address, which is not on loopback. */
  String address() {
    return address;
  }

  /** The resources of one kind, as the last {@code helm} command has rendered them. */
  List<JsonNode> rendered(String kind) throws IOException {
    return new YAMLMapper()
            .readerFor(JsonNode.class)
            .<JsonNode>readValues(Files.readString(work.resolve("rendered.yaml")))
            .readAll()
            .stream()
            .filter(each -> each.path("kind").asText().equals(kind))
            .toList();
  }

  /** Starts the pod of {@code watch}, and prepares the repair pod. */
  Running start() throws IOException {
    writePod(rendered("StatefulSet").get(0));
    Path pod = writePod(rendered("Deployment").get(0));
    Files.createFile(pod.resolve("running"));
    return host.start("exec " + quoted(pod.resolve("logdiff")) + " >watch.out 2>&1");
  }

  void stopRepairPod() throws Exception {
    host.run(
        "kubectl -n kafka scale statefulset/"
            + nameOf(rendered("StatefulSet").get(0))
            + " --replicas=0");
  }

  /** Each container becomes a script, which runs its arguments or else the container's command. */
  private Path writePod(JsonNode workload) throws IOException {
    Path pod = work.resolve("pods").resolve(nameOf(workload) + "-0");
    JsonNode spec = workload.at("/spec/template/spec");
    String user =
        spec.at("/securityContext/runAsUser") + ":" + spec.at("/securityContext/runAsGroup");
    for (JsonNode container :
        Stream.of("initContainers", "containers")
            .flatMap(each -> spec.path(each).valueStream())
            .toList()) {
      List<String> lines = new ArrayList<>(List.of(ROOT));
      lines.add(
          hasKafkasImage(container) ? "attach kafka /opt/kafka" : "attach logdiff /opt/logdiff");
      for (JsonNode mount : container.get("volumeMounts")) {
        String volume = quoted(volume(pod, spec, mount.get("name").asText()));
        lines.add("chown " + user + " " + volume);
        lines.add(
            "attach %s %s %s"
                .formatted(
                    volume,
                    mount.get("mountPath"),
                    mount.path("readOnly").asBoolean() ? "ro" : "rw"));
      }
      lines.add(
          "[ ! -d root/opt/kafka ] || attach kafka \"$PWD/kafka\" # as the tools name their jars");
      lines.add("mount -o remount,ro root");
      lines.add("[ $# -gt 0 ] || set -- " + command(container));
      lines.add(
          "exec chroot --userspec=%s root /usr/bin/env -i -C %s %s \"$@\""
              .formatted(
                  user, container.path("workingDir").asText("/"), variables(pod, container)));
      KafkaTools.writeScript(pod.resolve(container.get("name").asText()), String.join("\n", lines));
    }
    return pod;
  }

  private String command(JsonNode container) {
    return Stream.of("command", "args")
        .flatMap(each -> container.path(each).valueStream())
        .map(word -> quoted(word.asText().replaceFirst("(?<=^--listen=).*", address)))
        .collect(Collectors.joining(" ", container.has("command") ? "" : "logdiff ", ""));
  }

  /** Those of the image, and then those of the chart. */
  private static String variables(Path pod, JsonNode container) {
    Map<String, String> fields =
        Map.of("metadata.namespace", "kafka", "metadata.name", pod.getFileName().toString());
    return (hasKafkasImage(container) ? "JAVA_HOME=/opt/kafka" : "JAVA_HOME=\"$JDK\"")
        + " PATH=/opt/logdiff/bin:/usr/bin:/bin HOME=/ LOGDIFF_ARCHIVE=off "
        + container
            .path("env")
            .valueStream()
            .map(each ->
                quoted(
                    each.get("name").asText()
                        + "="
                        + each.path("value")
                            .asText(fields.get(each.at("/valueFrom/fieldRef/fieldPath").asText()))))
            .collect(Collectors.joining(" "));
  }

  private Path volume(Path pod, JsonNode spec, String name) throws IOException {
    JsonNode source =
        spec.get("volumes")
            .valueStream()
            .filter(each -> each.get("name").asText().equals(name))
            .findAny()
            .orElse(MissingNode.getInstance());
    if (source.has("secret")) {
      return work.resolve("secrets").resolve(source.at("/secret/secretName").asText());
    }
    Path folder = Files.createDirectories(pod.resolve(name + ".volume"));
    for (JsonNode map : rendered("ConfigMap")) {
      if (nameOf(map).equals(source.at("/configMap/name").asText())) {
        for (Map.Entry<String, JsonNode> file : map.get("data").properties()) {
          Files.writeString(folder.resolve(file.getKey()), file.getValue().asText());
        }
      }
    }
    return folder;
  }

  private static boolean hasKafkasImage(JsonNode container) {
    return container.get("image").asText().equals("kafka");
  }

  private static String nameOf(JsonNode resource) {
    return resource.at("/metadata/name").asText();
  }

  private static String quoted(Object word) {
    return "'" + word.toString().replace("'", "'\\''") + "'";
  }
}
