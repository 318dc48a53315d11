package org.logdiff.brokers.drill;

import static org.logdiff.brokers.drill.PreparedClusters.ARCHIVE;
import static org.logdiff.brokers.drill.PreparedClusters.EVENTS;
import static org.logdiff.brokers.drill.PreparedClusters.ORDERS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.stream.Stream;
import org.logdiff.brokers.server.KafkaRelease;
import org.logdiff.brokers.server.Server;

/**
 * While the broker is stopped, somebody installs an older release, frees space by moving a segment
 * away, and unpacks old files as another user.
 */
final class CarelessMaintenance implements Mishap {
  private Scene scene;
  private Path logDir;

  @Override
  public void respond(Scene scene, Operator operator) throws Exception {
    this.scene = scene;
    Server broker = scene.cluster.broker;
    logDir = broker.home();

    KafkaRelease last = broker.release();
    broker.install(Setup.named("3.9").kafka());
    scene.byHand.put("use-last-release", () -> broker.install(last));

    scene.byHand.put(
        "find-missing-segments",
        LogFiles.moveAway(
            LogFiles.filesOf(LogFiles.segments(broker, ARCHIVE).get(1)), scene.cluster.directory));
    Files.writeString(logDir.resolve("bootstrap.checkpoint"), "x".repeat(200));
    leaveStray();
    operator.afterNextStart(denyWriting(LogFiles.segments(broker, ORDERS).get(0)));
  }

  /** It has no topic id, so the metadata cannot say that its topic was deleted on purpose. */
  private void leaveStray() throws IOException {
    Path stray = Files.createDirectory(logDir.resolve("retired-0." + "1".repeat(32) + "-stray"));
    for (Path file : LogFiles.filesOf(LogFiles.segments(scene.cluster.broker, EVENTS).get(0))) {
      Files.copy(file, stray.resolve(file.getFileName()));
    }
    scene.byHand.put(
        "check-stray-directories",
        () -> Files.move(stray, scene.cluster.directory.resolve(stray.getFileName())));
  }

  /**
   * No mode keeps root out, and logdiff knows that. So under root, the files belong to another user
   * until the broker starts.
   *
   * @return what gives the files back to their owner
   */
  private Scene.Act denyWriting(Path segment) throws IOException {
    UserPrincipal owner = Files.getOwner(logDir);
    if (owner.getName().equals("root")) {
      giveTo(
          logDir.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody"));
    }
    Files.setPosixFilePermissions(segment, PosixFilePermissions.fromString("r--r--r--"));
    return () -> giveTo(owner);
  }

  private void giveTo(UserPrincipal user) throws IOException {
    try (Stream<Path> all = Files.walk(logDir)) {
      for (Path path : all.toList()) {
        Files.setOwner(path, user);
      }
    }
  }
}
