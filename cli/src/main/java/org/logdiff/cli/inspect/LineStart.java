package org.logdiff.cli.inspect;

import java.nio.file.Path;
import org.logdiff.cli.output.record.ByteBuilder;
import tools.jackson.core.io.JsonStringEncoder;

/** How JSON lines begin that say what stands at a position of a file: made once for each file. */
final class LineStart {
  private final String type;
  private final String position;
  private Path file;
  private byte[] text;

  /**
   * @param type of the lines
   * @param position what they call it
   */
  LineStart(String type, String position) {
    this.type = type;
    this.position = position;
  }

  /** Up to the position; null if the file's name has characters that are not ASCII. */
  byte[] of(Path path) {
    if (path != file) {
      file = path;
      text = text(path.toString());
    }
    return text;
  }

  private byte[] text(String name) {
    return name.chars().allMatch(c -> c >= ' ' && c < 0x7f)
        ? ByteBuilder.ascii(
            "{\"type\":\"%s\",\"file\":\"%s\",\"%s\":".formatted(type, quoted(name), position))
        : null;
  }

  private static String quoted(String ascii) {
    return new String(JsonStringEncoder.getInstance().quoteAsCharArray(ascii));
  }
}
