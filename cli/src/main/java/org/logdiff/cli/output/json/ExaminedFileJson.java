package org.logdiff.cli.output.json;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import org.logdiff.analysis.report.ExaminedFile;

/**
 * A file that the comparison had before it.
 *
 * @param sha256 null without {@code --manifest}
 */
record ExaminedFileJson(
    String path,
    long size,
    String lastModified,
    Long firstOffset,
    Long lastOffset,
    @JsonProperty("hasChanged") boolean hasChanged,
    String sha256) {
  static ExaminedFileJson of(ExaminedFile file) {
    return new ExaminedFileJson(
        /* path= */ file.path().toString(),
        /* size= */ file.sizeBytes(),
        /* lastModified= */ Instant.ofEpochMilli(file.lastModifiedMs()).toString(),
        file.firstOffset(),
        file.lastOffset(),
        file.hasChanged(),
        file.sha256());
  }
}
