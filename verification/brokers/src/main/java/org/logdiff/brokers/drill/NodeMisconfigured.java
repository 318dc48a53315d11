package org.logdiff.brokers.drill;

import static org.logdiff.brokers.drill.PreparedClusters.EVENTS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.logdiff.brokers.server.Server;

/**
 * The node's identity and settings go wrong before two of its starts. These steps have no commands,
 * so the operator does what their sentences say.
 */
final class NodeMisconfigured implements Mishap {
  private static final String META = "meta.properties";

  private Scene scene;
  private Server broker;

  @Override
  public void respond(Scene scene, Operator operator) throws Exception {
    this.scene = scene;
    broker = scene.cluster.broker;
    for (Scene.Act mishap : List.<Scene.Act>of(this::confuseLogDirs, this::changeNodeId)) {
      scene.cluster.stop(List.of(broker));
      mishap.run();
      operator.forgetAnswers();
      operator.mayIStart(broker);
    }
  }

  private void confuseLogDirs() throws IOException {
    addDisks();
    damageLogStart();
    damageMetaProperties();
    broker.settings.put("metadata.log.dir", broker.logDirs().get(1).toString());
    scene.byHand.put("correct-properties", () -> broker.settings.remove("metadata.log.dir"));
  }

  /** One new disk is not formatted, and the other has a copy of a meta.properties. */
  private void addDisks() throws IOException {
    Path blank = Files.createDirectory(broker.home().resolve("d3"));
    Path cloned = Files.createDirectory(broker.home().resolve("d4"));
    Path meta = Files.copy(broker.logDirs().get(1).resolve(META), cloned.resolve(META));
    broker.setLogDirs(Stream.concat(broker.logDirs().stream(), Stream.of(blank, cloned)).toList());
    scene.byHand.put("format-new-disk", () -> broker.format(Site.ID));
    scene.byHand.put("remove-directory-id", () -> edit(meta, "(?m)^directory.id=.*\\R", ""));
  }

  private void damageLogStart() throws IOException {
    Path checkpoint =
        LogFiles.directory(broker, EVENTS)
            .orElseThrow()
            .resolveSibling("log-start-offset-checkpoint");
    Files.writeString(checkpoint, "0\n1\nevents 0 5000\n");
    scene.byHand.put("correct-log-start", () -> edit(checkpoint, "5000", "0"));
  }

  private void damageMetaProperties() throws IOException {
    Path meta = broker.logDirs().get(2).resolve(META);
    String whole = Files.readString(meta);
    edit(meta, "(?m)^node.id=.*\\R", "");
    scene.byHand.put("write-meta-properties", () -> Files.writeString(meta, whole));
  }

  private void changeNodeId() throws IOException {
    setNodeId(broker.id + 6);
    scene.byHand.put("restore-node-id", () -> setNodeId(broker.id));
  }

  private void setNodeId(int id) throws IOException {
    broker.settings.put("node.id", Integer.toString(id));
    broker.settings.compute(
        "controller.quorum.voters", (name, voter) -> voter.replaceFirst("^\\d+", "" + id));
    for (Path logDir : broker.logDirs()) {
      edit(logDir.resolve(META), "node.id=\\d+", "node.id=" + id);
    }
  }

  private static void edit(Path file, String pattern, String replacement) throws IOException {
    Files.writeString(file, Files.readString(file).replaceFirst(pattern, replacement));
  }
}
