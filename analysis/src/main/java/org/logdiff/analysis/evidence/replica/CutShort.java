package org.logdiff.analysis.evidence.replica;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.logdiff.analysis.evidence.replica.slim.SlimCopies;
import org.logdiff.format.Damage;
import org.logdiff.format.DamageKind;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;

/**
 * A log that ends too early: in the middle of a batch, or before an offset that its indexes name.
 * On a broker's own disk that is damage. In a copy it mostly means that the copying was
 * interrupted, so nothing may be done to the replica until that is ruled out.
 *
 * @param file that may not have been copied whole
 * @param sizeBytes what there is of it, to be compared with the original
 */
public record CutShort(Path file, long sizeBytes) {
  /**
   * A broker goes by the size that the file had when it was opened. A read that finds no whole
   * batch there goes on in the next segment ({@code LocalLog.read}, Kafka 4.4.0).
   */
  public static String effectOf(DamageKind kind, long lengthBytes) {
    return kind == DamageKind.TRUNCATED || lengthBytes == 0
        ? "reads that reach the cut fail, or after a restart skip the lost records without an error"
        : "reads that reach the damage fail, and followers cannot copy it";
  }

  /**
   * Whether damage can be the end of a file that was not copied whole.
   *
   * @param position where the damage begins
   * @param length in bytes; 0 if the log ends between two batches, before what its index names
   */
  public static Optional<CutShort> of(
      EvidenceView view, Path file, Damage damage, long position, long length) {
    boolean isOfLength =
        switch (damage.kind()) {
          case TRUNCATED, LENGTH -> true;
          default -> length == 0;
        };
    try {
      DirectoryEntry entry = isOfLength ? view.describe(file) : null;
      return entry != null && position + length == entry.sizeBytes()
          ? Optional.of(
              new CutShort(file, SlimCopies.of(view).originalBytes(file, entry.sizeBytes())))
          : Optional.empty();
    } catch (IOException e) {
      return Optional.empty(); // it was read just now; there is nothing to compare any more
    }
  }
}
