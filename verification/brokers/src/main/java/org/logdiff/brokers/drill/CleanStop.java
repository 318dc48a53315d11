package org.logdiff.brokers.drill;

/** Nothing has gone wrong, so logdiff must not raise an alarm. */
final class CleanStop implements Mishap {
  @Override
  public void respond(Scene scene, Operator operator) throws Exception {
    scene.expect(
        operator.askStart(scene.cluster.broker).status() == 0,
        "start raises an alarm about a healthy broker");
  }
}
