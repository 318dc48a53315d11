package org.logdiff.brokers.campaign.markers;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * The truth of a history.
 *
 * @param endings what the producer was told, by the transaction's name
 */
record Told(Variety variety, Map<String, Ending> endings) {
  private static final String FILE = "truth.json";

  static Told read(Path history) throws IOException {
    if (!Files.exists(history.resolve(FILE))) {
      throw new IOException(history + " has no history, or one that broke off");
    }
    return new ObjectMapper().readValue(history.resolve(FILE).toFile(), Told.class);
  }

  void write(Path history) throws IOException {
    new ObjectMapper()
        .writerWithDefaultPrettyPrinter()
        .writeValue(history.resolve(FILE).toFile(), this);
  }
}
