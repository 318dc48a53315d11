package org.logdiff.analysis.diagnosis.check;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import org.logdiff.analysis.check.CheckLevel;
import org.logdiff.analysis.diagnosis.check.core.ReplicaCheck;
import org.logdiff.analysis.diagnosis.check.core.ReplicaFindings;
import org.logdiff.analysis.diagnosis.check.core.WalkedLog;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.format.Damage;
import org.logdiff.format.batch.ControlRecord;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.layout.LogFile;
import org.logdiff.format.message.InternalTopic;
import org.logdiff.format.privacy.Shown;

/**
 * The snapshots of {@code __cluster_metadata} ({@code .checkpoint}). One finding for each file, the
 * first that applies.
 *
 * <table>
 * <caption>Rows</caption>
 * <tr><td>each batch is intact, and can be decompressed</td></tr>
 * <tr><td>the first record is a snapshot header</td></tr>
 * <tr><td>the last record is a snapshot footer</td></tr>
 * <tr><td>in a deep check: each record follows its schema</td></tr>
 * </table>
 *
 * <p>Source: {@code org.apache.kafka.snapshot.RecordsSnapshotWriter} and {@code
 * RecordsSnapshotReader}, Kafka 4.4.0: a node stops if it loads a snapshot with a damaged batch or
 * without a header. It does not look for the footer, but a snapshot gets its name only once the
 * footer is written.
 */
final class KraftSnapshotCheck implements ReplicaCheck {
  private static final String EFFECT =
      "a controller or broker that loads it does not start, unless there is a later one";

  private final EvidenceView view;
  private final ReplicaFindings findings;
  private final Iterable<LogFile> snapshots;
  private final CheckLevel level;
  private final SegmentCursor spans;
  private final RecordCursor records = new RecordCursor();

  private Path file;
  private boolean isTold;
  private boolean hasStarted;
  private ControlRecord.Type last;

  KraftSnapshotCheck(
      EvidenceView view, ReplicaFindings findings, Iterable<LogFile> snapshots, CheckLevel level) {
    this.view = view;
    this.findings = findings;
    this.snapshots = snapshots;
    this.level = level;
    spans = level == CheckLevel.QUICK ? SegmentCursor.ofHeaders() : new SegmentCursor();
  }

  @Override
  public void end(WalkedLog state) throws IOException {
    for (LogFile snapshot : snapshots) {
      try (ReadOnlyFile opened = view.open(snapshot.path())) {
        check(opened);
      } catch (NoSuchFileException e) {
        continue; // removed since the directory was listed
      }
    }
  }

  private void check(ReadOnlyFile opened) throws IOException {
    file = opened.path();
    isTold = false;
    hasStarted = false;
    last = null;
    spans.openUnnamed(opened);
    for (SpanKind kind = spans.next(); kind != null; kind = spans.next()) {
      if (kind == SpanKind.BATCH) {
        batch();
      } else if (kind != SpanKind.OVERSIZED) {
        damaged(
            spans.damage() == null ? spans.length() + " bytes of zeros" : spans.damage().toString(),
            spans.position(),
            spans.length());
      }
    }
    if (last != ControlRecord.Type.SNAPSHOT_FOOTER) {
      damaged("it does not end with a snapshot footer", 0, opened.sizeBytes());
    }
  }

  private void batch() {
    if (!spans.isInMemory()) {
      startsWith(null);
      last = null;
      return;
    }
    boolean isControl = spans.isControl();
    records.open(spans.array(), spans.at());
    while (records.next()) {
      last =
          isControl
              ? ControlRecord.of(records.record()).map(ControlRecord::type).orElse(null)
              : null;
      startsWith(last);
      if (level == CheckLevel.DEEP) {
        Optional<Damage> damage =
            InternalPayload.damage(InternalTopic.CLUSTER_METADATA, isControl, records);
        damage.ifPresent(this::undecodable);
      }
    }
    if (records.trouble() != null) {
      damaged(records.trouble(), spans.position(), spans.length());
    }
  }

  private void startsWith(ControlRecord.Type first) {
    if (!hasStarted && first != ControlRecord.Type.SNAPSHOT_HEADER) {
      damaged("it does not begin with a snapshot header", 0, RecordBatchHeader.SIZE_BYTES);
    }
    hasStarted = true;
  }

  private void damaged(String what, long position, long length) {
    if (isTold) {
      return; // one finding for each file: what follows from one fault need not be listed
    }
    isTold = true;
    String name = file.getFileName().toString();
    findings.add(
        findings
            .draft(
                FindingKind.DAMAGED_METADATA_SNAPSHOT,
                "the snapshot " + Shown.fileName(name) + " is damaged")
            .about(name.hashCode())
            .observed(what)
            .effect(EFFECT)
            .exhibit(file, position, length, null, "in the snapshot"));
  }

  private void undecodable(Damage damage) {
    if (isTold) {
      return;
    }
    isTold = true;
    findings.add(
        InternalPayloadCheck.draft(findings, records.offset(), damage)
            .effect(EFFECT)
            .exhibit(
                file,
                spans.position(),
                spans.length(),
                records.offset(),
                "the batch that holds it"));
  }
}
