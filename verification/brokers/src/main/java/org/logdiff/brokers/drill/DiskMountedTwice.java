package org.logdiff.brokers.drill;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** One volume appears under the paths of two log dirs, and another one is not mounted. */
final class DiskMountedTwice implements Mishap {
  @Override
  public void whileStopped(Scene scene) throws Exception {
    List<Path> disks = scene.cluster.broker.logDirs();
    Path last = disks.get(disks.size() - 1);
    Path unmounted = Files.move(last, scene.cluster.directory.resolve("unmounted"));
    Files.createSymbolicLink(last, scene.any(disks.subList(0, disks.size() - 1)));
    scene.byHand.put(
        "find-wrong-file",
        () -> {
          Files.delete(last);
          Files.move(unmounted, last);
        });
  }
}
