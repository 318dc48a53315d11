package org.logdiff.brokers.drill;

/** A corrupt batch, and then the disk is full when the salvaged directory is copied to it. */
final class DiskFillsDuringSwap extends CorruptBatch {
  @Override
  public void whileStopped(Scene scene) throws Exception {
    super.whileStopped(scene);
    scene.isNextCopyCut = true;
  }

  @Override
  public void verify(Scene scene) {
    scene.expect(!scene.isNextCopyCut, "no command has copied a directory into the log dir");
  }
}
