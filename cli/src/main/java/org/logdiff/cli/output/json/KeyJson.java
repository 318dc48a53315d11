package org.logdiff.cli.output.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonRawValue;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.KeyEvidence;
import org.logdiff.cli.output.decode.JsonOutput;
import org.logdiff.cli.output.key.KeyDisclosure;
import org.logdiff.cli.output.key.WellFormedText;

/**
 * A key.
 *
 * @param size bytes
 * @param hash of the bytes; null if the key is hidden
 * @param text the key, if shown and well-formed UTF-8; else left out
 * @param base64 the key, if shown and not well-formed UTF-8; else left out
 * @param decoded what a key of a coordinator's topic stands for; else left out
 * @param json the key, if it is shown and its schema is known; else left out
 */
public record KeyJson(
    int size,
    String hash,
    @JsonInclude(JsonInclude.Include.NON_NULL) String text,
    @JsonInclude(JsonInclude.Include.NON_NULL) String base64,
    @JsonInclude(JsonInclude.Include.NON_NULL) String decoded,
    @JsonInclude(JsonInclude.Include.NON_NULL) @JsonRawValue String json) {
  public static KeyJson of(KeyEvidence key, KeyDisclosure disclosure) {
    return of(key, disclosure, "", List.of());
  }

  /** The same with what may name the key's schema: its partition, and records that have it. */
  public static KeyJson of(
      KeyEvidence key, KeyDisclosure disclosure, String partition, List<Exhibit> exhibits) {
    if (key == null) {
      return null;
    }
    boolean shown = disclosure.shows(key.bytes());
    Optional<String> text = WellFormedText.of(key.bytes());
    return new KeyJson(
        /* size= */ key.bytes().length(),
        /* hash= */ disclosure.digestOrNull(key.bytes()),
        /* text= */ shown ? text.orElse(null) : null,
        /* base64= */ shown && text.isEmpty()
            ? Base64.getEncoder().encodeToString(key.bytes().toArray())
            : null,
        /* decoded= */ key.decoded() == null
            ? null
            : disclosure.decoded(key, UnaryOperator.identity()),
        /* json= */ disclosure
            .bySchema(key, partition, exhibits)
            .translation()
            .map(JsonOutput::ascii)
            .orElse(null));
  }
}
