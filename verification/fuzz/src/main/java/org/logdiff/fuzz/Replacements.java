package org.logdiff.fuzz;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * Sound files in the scratch directory. The first byte of an input chooses one, and the rest takes
 * its place, with the checksums set right.
 */
final class Replacements {
  private final Map<String, byte[]> files;
  private final List<String> choices;
  private String replaced;

  /**
   * @param files by their path below the scratch directory
   * @param choices the paths of those that are replaced
   */
  Replacements(Map<String, byte[]> files, List<String> choices) {
    this.files = files;
    this.choices = choices;
  }

  /** The sound content of each choice, in their order. */
  List<byte[]> originals() {
    return choices.stream().map(files::get).toList();
  }

  void write(byte[] input) throws IOException {
    for (String name : replaced == null ? files.keySet() : List.of(replaced)) {
      Scratch.write(name, files.get(name));
    }
    if (input.length > 0) {
      replaced = choices.get(Math.floorMod(input[0], choices.size()));
      Scratch.write(replaced, sealed(Arrays.copyOfRange(input, 1, input.length)));
    }
  }

  private byte[] sealed(byte[] content) {
    if (replaced.endsWith(".log") || replaced.endsWith(".checkpoint")) {
      return Checksums.ofBatches(content);
    }
    return replaced.endsWith(".snapshot") ? Checksums.ofSnapshot(content) : content;
  }
}
