package org.logdiff.fuzz;

import static org.logdiff.fuzz.Laws.require;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.config.InvalidConfigException;

/** The input is a file of settings, and an argument of {@code --config}. A refusal says why. */
public final class Settings {
  private Settings() {}

  public static void fuzzerTestOneInput(byte[] input) {
    List<String> text = List.of(new String(input, StandardCharsets.UTF_8));
    read(List.of(), text);
    read(text, List.of());
  }

  private static void read(List<String> pairs, List<String> texts) {
    try {
      GivenConfig.of(pairs, texts);
    } catch (InvalidConfigException e) {
      require(!e.getMessage().isBlank(), "a refusal says why");
    }
  }
}
