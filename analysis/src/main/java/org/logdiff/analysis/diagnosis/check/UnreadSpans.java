package org.logdiff.analysis.diagnosis.check;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.check.core.ReplicaCheck;
import org.logdiff.analysis.diagnosis.check.core.WalkedBatch;
import org.logdiff.analysis.diagnosis.check.core.WalkedSpan;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.FormatLimits;
import org.logdiff.format.batch.Compression;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.privacy.Shown;

/** Notes the parts of a log that are intact but were not decoded. */
final class UnreadSpans implements ReplicaCheck {
  private static final int LISTED = 20;

  private final String replica;
  private final List<NotExamined> unread = new ArrayList<>();
  private long notListed;

  UnreadSpans(String replica) {
    this.replica = replica;
  }

  @Override
  public void span(WalkedSpan span) {
    if (span.kind() == SpanKind.OVERSIZED) {
      note(span.file(), span.position(), span.length(), "too large to load into memory");
    } else if (span.kind() == SpanKind.UNRECOGNISED) {
      note(span.file(), span.position(), span.length(), "an unknown magic byte");
    }
  }

  @Override
  public void undecodable(WalkedBatch batch, String trouble) {
    Optional<String> excess = FormatLimits.excess(trouble);
    if (excess.isPresent() || Compression.of(batch.header().compressionId()).isEmpty()) {
      note(batch.file(), batch.position(), batch.header().sizeBytes(), excess.orElse(trouble));
    }
  }

  private void note(Path file, long position, long length, String why) {
    if (unread.size() == LISTED) {
      notListed++;
      return;
    }
    unread.add(
        new NotExamined(
            replica,
            Shown.fileName(file) + ", position " + position + ", " + length + " bytes",
            why,
            true));
  }

  List<NotExamined> notes() {
    List<NotExamined> notes = new ArrayList<>(unread);
    if (notListed > 0) {
      notes.add(new NotExamined(replica, notListed + " more such batches", "not decoded", true));
    }
    return notes;
  }
}
