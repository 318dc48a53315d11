package org.logdiff.brokers.campaign.markers;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.TopicPartition;

/** Runs the transactions of one transactional id. Each record's value names its transaction. */
final class Application implements Callable<Void> {
  static final int MAX_MESSAGE_BYTES = 2000;

  private static final long PATIENCE_MS = 5000;
  private static final long POLL_MS = 100;

  private final Variety.Habits habits;
  private final Applications all;
  private final SplittableRandom random;
  private int transactions;
  private int usedIds;
  private volatile boolean isIdle;

  Application(Variety.Habits habits, Applications all) {
    this.habits = habits;
    this.all = all;
    random = new SplittableRandom(habits.seed());
  }

  boolean isIdle() {
    return isIdle;
  }

  @Override
  public Void call() throws ReflectiveOperationException, InterruptedException {
    try {
      do {
        runInstance();
      } while (all.phase() != Applications.Phase.FINISHED
          && !(habits.reaction() == Variety.Reaction.NEVER_RETURNS && all.isOutage()));
      return null;
    } finally {
      isIdle = true;
    }
  }

  private void runInstance() throws ReflectiveOperationException, InterruptedException {
    try (Client client = all.connect(habits, transactionalId())) {
      client.init();
      while (awaitWork()) {
        transact(client);
        if (habits.usesIdsOnce()) {
          usedIds++;
          return;
        }
      }
    } catch (ExecutionException | TimeoutException | RuntimeException e) {
      // The two releases share no class of exceptions.
      all.note(habits.id() + " gives up in transaction " + transactions + ": " + e);
      Thread.sleep(1000);
    }
  }

  /** After a failure, the same id is initialized again, which aborts its transaction. */
  private String transactionalId() {
    return habits.usesIdsOnce() ? habits.id() + "-" + usedIds : habits.id();
  }

  private boolean awaitWork() throws InterruptedException {
    while (all.phase() == Applications.Phase.PAUSED) {
      isIdle = true;
      Thread.sleep(POLL_MS);
    }
    isIdle = false;
    return all.phase() != Applications.Phase.FINISHED;
  }

  private void transact(Client client)
      throws ExecutionException, TimeoutException, InterruptedException {
    transactions++;
    String name = transactionalId() + "#" + transactions;
    // Kafka commits nothing unless the producer asks for it.
    all.tell(name, Ending.ABORT);
    client.begin();
    boolean aborts = random.nextInt(100) < habits.abortPercent();
    if (aborts && random.nextInt(4) == 0) {
      registerOnly(client);
    } else {
      write(client, name);
      if (habits.sendsOffsets()) {
        TopicPartition input = Variety.partition(habits.partitions().get(0));
        client.sendOffset(habits.id(), input.topic(), input.partition(), 0);
      }
      holdOpen();
      if (random.nextInt(8) == 0) {
        write(client, name);
      }
    }
    if (aborts) {
      client.abort();
    } else {
      all.tell(name, Ending.UNKNOWN);
      client.commit();
      all.tell(name, Ending.COMMIT);
    }
  }

  /** The leader refuses the record, after the coordinator has registered the partition. */
  private void registerOnly(Client client) throws TimeoutException, InterruptedException {
    try {
      await(send(client, "oversized", "x".repeat(MAX_MESSAGE_BYTES)));
    } catch (ExecutionException e) {
      all.note(habits.id() + " writes nothing in transaction " + transactions);
    }
  }

  private void write(Client client, String name)
      throws ExecutionException, TimeoutException, InterruptedException {
    List<Future<?>> sends = new ArrayList<>();
    for (int left = habits.partitions().size() + random.nextInt(3); left > 0; left--) {
      sends.add(send(client, "k" + random.nextInt(random.nextInt(3) == 0 ? 1_000_000 : 4), name));
    }
    for (Future<?> send : sends) {
      await(send);
    }
  }

  private Future<?> send(Client client, String key, String value) {
    TopicPartition to =
        Variety.partition(habits.partitions().get(random.nextInt(habits.partitions().size())));
    return client.send(
        to.topic(),
        to.partition(),
        System.currentTimeMillis() + habits.timestampsAheadMs(),
        key,
        value);
  }

  private void await(Future<?> send)
      throws ExecutionException, TimeoutException, InterruptedException {
    while (true) {
      try {
        send.get(PATIENCE_MS, TimeUnit.MILLISECONDS);
        return;
      } catch (TimeoutException e) {
        if (all.isOutage() && habits.reaction() != Variety.Reaction.GOES_ON) {
          throw e;
        }
      }
    }
  }

  /** A slow producer's commit falls into the outage, and does not delay the history. */
  private void holdOpen() throws InterruptedException {
    long heldMs = 0;
    do {
      Thread.sleep(POLL_MS);
      heldMs += POLL_MS;
    } while (heldMs < habits.commitIntervalMs()
        && (all.phase() == Applications.Phase.WORKING
            || all.phase() == Applications.Phase.FAILING));
  }
}
