package org.logdiff.cli.watch;

import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.cli.option.MemoryBudget;

/**
 * Divides one budget among the JVMs of {@code watch}: its own, that of each kind of comparison, and
 * that of a command which a person takes from the status page. Kubernetes kills every process of a
 * container that exceeds its limit, so the shares must hold when all of them are full at once.
 *
 * @param budgetBytes for all JVMs together
 * @param ownHeapBytes the heap of {@code watch} itself, which the launcher has fixed
 * @param heapBytes the heap of one comparison
 * @param tableBytes the {@code --memory} of one comparison
 */
public record WatchMemory(long budgetBytes, long ownHeapBytes, long heapBytes, long tableBytes) {
  /** Of one JVM, for its classes, compiled code, thread stacks and network buffers. */
  static final long OVERHEAD_BYTES = 128L << 20;

  private static final int COMPARISONS = ComparisonKind.values().length + 1;
  private static final long LEAST_HEAP_BYTES = 96L << 20;
  private static final long LEAST_TABLE_BYTES = 32L << 20;

  /** As the launcher's limit for other commands. */
  private static final long MOST_HEAP_BYTES = 8L << 30;

  private static final String MEMORY_OPTION = "--memory=";

  /**
   * For this process. A size that the user has given with {@code -Xmx} or {@code --memory} stays.
   *
   * @param arguments of a comparison
   */
  public static WatchMemory of(List<String> arguments) {
    long ownHeapBytes = Runtime.getRuntime().maxMemory();
    return divide(
        new MemoryBudget().ofService(),
        ownHeapBytes,
        isHeapGiven() ? OptionalLong.of(ownHeapBytes) : OptionalLong.empty(),
        arguments.stream()
            .filter(each -> each.startsWith(MEMORY_OPTION))
            .map(each -> each.substring(MEMORY_OPTION.length()))
            .filter(size -> !size.equals(MemoryBudget.AUTO))
            .mapToLong(new MemoryBudget()::convert)
            .findFirst());
  }

  private static boolean isHeapGiven() {
    return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .anyMatch(option -> option.startsWith("-Xmx") || option.startsWith("-XX:MaxHeapSize="));
  }

  /** Each comparison can meet the same large partition, so their shares are equal. */
  static WatchMemory divide(
      long budgetBytes, long ownHeapBytes, OptionalLong givenHeap, OptionalLong givenTables) {
    long share = (budgetBytes - ownHeapBytes - OVERHEAD_BYTES) / COMPARISONS - OVERHEAD_BYTES;
    long wantedHeap = share - givenTables.orElse(Math.max(LEAST_TABLE_BYTES, share / 3));
    long heap = givenHeap.orElse(Math.min(MOST_HEAP_BYTES, Math.max(LEAST_HEAP_BYTES, wantedHeap)));
    long tables = givenTables.orElse(Math.max(LEAST_TABLE_BYTES, share - heap));
    return new WatchMemory(budgetBytes, ownHeapBytes, heap, tables);
  }

  /** The most that all JVMs take together. */
  long totalBytes() {
    return ownHeapBytes + OVERHEAD_BYTES + COMPARISONS * (heapBytes + tableBytes + OVERHEAD_BYTES);
  }

  /** To follow the options that a comparison inherits. */
  public List<String> jvmOptions() {
    return isHeapGiven() ? List.of() : List.of(heapOption());
  }

  String heapOption() {
    return "-Xmx" + (heapBytes >> 20) + "m";
  }

  /** The arguments of a comparison, with its share as {@code --memory}. */
  public List<String> limit(List<String> arguments) {
    return Stream.concat(
            arguments.stream().filter(each -> !each.startsWith(MEMORY_OPTION)),
            Stream.of(MEMORY_OPTION + tableBytes))
        .toList();
  }

  void tell(WatchLog log) {
    log.say(
        "Of %s of memory, watch has a heap of %s, and each of %d comparisons, including one that you start from the status page, has a heap of %s and --memory %s."
            .formatted(
                Figures.bytes(budgetBytes),
                Figures.bytes(ownHeapBytes),
                COMPARISONS,
                Figures.bytes(heapBytes),
                Figures.bytes(tableBytes)));
    if (totalBytes() > budgetBytes) {
      log.complain(
          "watch and its comparisons can take %s together, and may be killed for lack of memory; allow more memory, or give a smaller --memory or -Xmx"
              .formatted(Figures.bytes(totalBytes())));
    }
  }
}
