package org.logdiff.oracle;

import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Fetches from a log with the broker's own code, and drops what a consumer's CompletedFetch drops.
 */
final class CommittedRecords {
  private CommittedRecords() {}

  static List<Long> of(Object log) throws ReflectiveOperationException {
    Method read =
        Arrays.stream(log.getClass().getMethods())
            .filter(each -> each.getName().equals("read") && each.getParameterCount() == 4)
            .findFirst()
            .orElseThrow();
    Object isolation = read.getParameterTypes()[2].getField("TXN_COMMITTED").get(null);
    List<Long> offsets = new ArrayList<>();
    long next = (long) get(log, "logStartOffset");
    for (long asked = -1; asked < next; ) {
      asked = next;
      Object fetch = read.invoke(log, asked, 1 << 20, isolation, true);
      Optional<?> listed =
          (Optional<?>) fetch.getClass().getField("abortedTransactions").get(fetch);
      List<Object> ahead = new ArrayList<>(listed.isPresent() ? (List<?>) listed.get() : List.of());
      Set<Object> aborted = new HashSet<>();
      for (Object batch :
          (Iterable<?>) get(fetch.getClass().getField("records").get(fetch), "batches")) {
        get(batch, "ensureValid");
        for (Object transaction : List.copyOf(ahead)) {
          if ((long) get(transaction, "firstOffset") <= (long) get(batch, "lastOffset")) {
            aborted.add(get(transaction, "producerId"));
            ahead.remove(transaction);
          }
        }
        for (Object record : (Iterable<?>) batch) {
          if ((boolean) get(batch, "isControlBatch")) {
            if (((ByteBuffer) get(record, "key")).getShort(2) == 0) {
              aborted.remove(get(batch, "producerId"));
            }
          } else if (!aborted.contains(get(batch, "producerId"))
              && (long) get(record, "offset") >= asked) {
            offsets.add((long) get(record, "offset"));
          }
        }
        next = (long) get(batch, "nextOffset");
      }
    }
    return offsets;
  }

  private static Object get(Object target, String name) throws ReflectiveOperationException {
    Method method = target.getClass().getMethod(name);
    method.setAccessible(true);
    return method.invoke(target);
  }
}
