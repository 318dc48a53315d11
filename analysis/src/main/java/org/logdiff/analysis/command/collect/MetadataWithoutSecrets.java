package org.logdiff.analysis.command.collect;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Optional;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.layout.LogFileName;

/** Writes the files of a metadata log as a slim copy has them. Snapshots must come first. */
public final class MetadataWithoutSecrets {
  private final EvidenceView view;
  private final Treatment treatment;

  public MetadataWithoutSecrets(EvidenceView view, PartitionSelection selection) {
    this.view = view;
    treatment = new Treatments(selection, new Hashes(Optional.empty())).of(Treatments.METADATA);
  }

  public void write(Path file, OutputStream out) throws IOException {
    LogFileName name = LogFileName.parse(file.getFileName().toString());
    long baseOffset = name.kind() == LogFileName.Kind.LOG ? name.offset().orElseThrow() : 0;
    try (ReadOnlyFile original = view.open(file)) {
      new SegmentSlimming().write(original, baseOffset, treatment, out, bytes -> {});
    }
  }
}
