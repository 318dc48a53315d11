package org.logdiff.cli.output.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonRawValue;
import java.util.Base64;
import java.util.Optional;
import org.logdiff.cli.output.key.KeyDigest;
import org.logdiff.cli.output.key.ListingDigest;
import org.logdiff.cli.output.key.WellFormedText;
import org.logdiff.format.Bytes;

/**
 * A key or a value of a record.
 *
 * @param size bytes
 * @param hash of the bytes
 * @param text if shown and well-formed UTF-8; else left out
 * @param base64 if shown and not well-formed UTF-8; else left out
 * @param decoded what the decoder made of it; left out if it made nothing, or nothing else than
 *     text
 * @param decodingNote why it was not decoded with its schema, or what the decoding assumed
 * @param message what it says in an internal topic; else left out
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record BytesJson(
    @JsonInclude(JsonInclude.Include.ALWAYS) int size,
    @JsonInclude(JsonInclude.Include.ALWAYS) String hash,
    String text,
    String base64,
    @JsonRawValue String decoded,
    String decodingNote,
    MessageJson message) {
  /**
   * @param decoded a JSON text, or null
   */
  public static BytesJson of(
      Optional<Bytes> bytes, boolean shown, String decoded, MessageJson message) {
    return of(bytes, shown, decoded, null, message);
  }

  public static BytesJson of(
      Optional<Bytes> bytes,
      boolean shown,
      String decoded,
      String decodingNote,
      MessageJson message) {
    if (bytes.isEmpty()) {
      return null;
    }
    Bytes content = bytes.get();
    Optional<String> text = shown ? WellFormedText.of(content) : Optional.empty();
    return new BytesJson(
        /* size= */ content.length(),
        /* hash= */ shown ? KeyDigest.of(content) : ListingDigest.of(content),
        /* text= */ text.orElse(null),
        /* base64= */ shown && text.isEmpty()
            ? Base64.getEncoder().encodeToString(content.toArray())
            : null,
        decoded,
        decodingNote,
        message);
  }
}
