package org.logdiff.analysis.evidence.replica.walk;

import java.io.IOException;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.RecordCursor;

/** Reads the keys that one producer has written within some offsets. */
public final class ProducerKeys {
  private ProducerKeys() {}

  /**
   * @param wantsMore is asked before each batch
   */
  public static void read(
      Replica replica,
      long producerId,
      OffsetRange offsets,
      Consumer<Bytes> keys,
      BooleanSupplier wantsMore)
      throws IOException {
    BatchLocator locator = new BatchLocator();
    RecordCursor records = new RecordCursor();
    Optional<BatchLocator.Located> next = locator.firstEndingAtOrAbove(replica, offsets.first());
    while (next.isPresent()
        && next.get().header().baseOffset() <= offsets.last()
        && wantsMore.getAsBoolean()) {
      BatchLocator.Located batch = next.get();
      if (batch.header().producerId() == producerId && !batch.header().isControl()) {
        byte[] bytes = new byte[batch.header().sizeBytes()];
        batch.segment().log().readFully(bytes, 0, bytes.length, batch.position());
        for (boolean isOpen = records.open(bytes, 0); isOpen && records.next(); ) {
          records.key().ifPresent(keys);
        }
      }
      next = locator.after(replica, batch);
    }
  }
}
