package org.logdiff.benchmark.loops;

import java.util.concurrent.TimeUnit;
import org.logdiff.analysis.evidence.replica.key.KeyHash;
import org.logdiff.analysis.evidence.replica.key.KeyState;
import org.logdiff.analysis.evidence.replica.key.KeyTable;
import org.logdiff.analysis.evidence.replica.key.KeyUpdates;
import org.logdiff.analysis.evidence.replica.key.PagePool;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** The table of touched keys, in nanoseconds per key. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(1)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
public class KeyTableLoops {
  private static final int RAISED = 1_000_000;
  private static final long BUDGET_BYTES = 512L << 20;
  private static final long GOLDEN = 0x9e3779b97f4a7c15L;

  /** Keys in the table; half of those that are raised are among them. */
  @Param({"1", "1000000", "5000000"})
  int keys;

  private KeyTable table;
  private KeyUpdates updates;

  /** Fills the table. */
  @Setup(Level.Trial)
  public void fill() {
    table = new KeyTable(new PagePool(BUDGET_BYTES));
    updates = new KeyUpdates(table);
    for (int i = 0; i < keys; i++) {
      updates.add(key(i));
    }
    updates.flush();
    table.giveStates(2);
    updates = new KeyUpdates(table);
  }

  /** Raises the state of keys. */
  @Benchmark
  @OperationsPerInvocation(RAISED)
  public void raise() {
    for (int i = 0; i < RAISED; i++) {
      updates.raise(key((int) ((i * 2654435761L >>> 8) % (2L * keys))), 3, KeyState.value(i));
    }
    updates.flush();
  }

  private static KeyHash key(int number) {
    long high = mixed(number * GOLDEN);
    return new KeyHash(high, mixed(high + GOLDEN));
  }

  private static long mixed(long number) {
    long z = (number ^ (number >>> 30)) * 0xbf58476d1ce4e5b9L;
    z = (z ^ (z >>> 27)) * 0x94d049bb133111ebL;
    return z ^ (z >>> 31);
  }
}
