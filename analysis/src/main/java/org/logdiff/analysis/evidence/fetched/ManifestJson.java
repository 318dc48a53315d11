package org.logdiff.analysis.evidence.fetched;

import java.io.IOException;
import java.nio.file.Path;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.privacy.Shown;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/**
 * The manifests as JSON. People keep evidence, so the components of the records keep their names.
 */
final class ManifestJson {
  private static final int LONGEST_FILE_BYTES = 1 << 30;
  private static final ObjectMapper MAPPER =
      JsonMapper.builderWithJackson2Defaults()
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
          .build();

  private ManifestJson() {}

  static byte[] write(Object manifest) throws IOException {
    return MAPPER.writerWithDefaultPrettyPrinter().writeValueAsBytes(manifest);
  }

  static <T> T read(EvidenceView view, Path file, Class<T> type) throws IOException {
    try {
      JsonNode tree = MAPPER.readTree(view.readAll(file, LONGEST_FILE_BYTES));
      int version = tree.path("version").asInt(0);
      if (version > FetchManifest.VERSION) {
        throw new IOException(
            Shown.path(file) + " has version " + version + "; read it with a later logdiff");
      }
      if (version < 1) {
        throw damaged(file, null);
      }
      return MAPPER.treeToValue(tree, type);
    } catch (JacksonException e) {
      throw damaged(file, e);
    }
  }

  private static IOException damaged(Path file, Exception cause) {
    return new IOException(
        Shown.path(file) + " is damaged; copy the evidence again, or run logdiff collect again",
        cause);
  }
}
