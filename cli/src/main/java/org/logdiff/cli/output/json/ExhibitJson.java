package org.logdiff.cli.output.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.transaction.RecentAnswers;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.ExhibitContent;
import org.logdiff.cli.output.key.KeyDisclosure;

/**
 * A place in the evidence.
 *
 * @param sha256 of the bytes there; null if they could not be read, or are private
 * @param header of the batch there; null if it is none, or damaged
 * @param bytes base64, if values are shown; else left out
 */
public record ExhibitJson(
    @BrokerName String replica,
    String file,
    long position,
    long length,
    Long offset,
    String shows,
    String sha256,
    HeaderJson header,
    @JsonInclude(JsonInclude.Include.NON_NULL) String bytes,
    String dumpCommand) {
  /** The findings of a large loss cite the same few segments. */
  private static final RecentAnswers<Path, Optional<String>> DUMP_COMMANDS =
      new RecentAnswers<>(DumpCommand::of);

  public static ExhibitJson of(Exhibit exhibit, KeyDisclosure keys) {
    boolean showsHash = keys.showsHashOf(exhibit);
    Optional<ExhibitContent> content = Optional.ofNullable(exhibit.content());
    return new ExhibitJson(
        exhibit.replica(),
        /* file= */ exhibit.file().toString(),
        exhibit.position(),
        exhibit.length(),
        exhibit.offset(),
        exhibit.shows(),
        /* sha256= */ content.filter(any -> showsHash).map(ExhibitContent::sha256).orElse(null),
        /* header= */ content
            .flatMap(ExhibitContent::header)
            .map(each -> HeaderJson.of(each, showsHash))
            .orElse(null),
        /* bytes= */ content
            .flatMap(ExhibitContent::bytes)
            .map(bytes -> Base64.getEncoder().encodeToString(bytes.toArray()))
            .orElse(null),
        /* dumpCommand= */ DUMP_COMMANDS.to(exhibit.file()).orElse(null));
  }
}
