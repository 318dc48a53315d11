package org.logdiff.cli.compare;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.cli.option.FormOptions;

/**
 * The file of {@code --disputed-keys} that an earlier run has written. After a rebuild, it can have
 * values that no replica has any more. It is renamed before the new file is written, so that no
 * failure can lose it.
 */
record EarlierSave(Path aside) {
  /** Empty if there is no such file, or it has no key. */
  static Optional<EarlierSave> setAside(String name) throws IOException {
    OutputFile file = OutputFile.at(name);
    return !name.equals(FormOptions.STANDARD_OUTPUT)
            && file.isStored()
            && Files.size(Path.of(name)) > 0
        ? Optional.of(new EarlierSave(file.setAside()))
        : Optional.empty();
  }

  /**
   * Deletes it if the new file has all of its lines, so that deleted values do not pile up.
   *
   * @return whether it is gone
   */
  boolean deleteIfWithin(Path fresh) {
    try {
      return isWithin(fresh) && Files.deleteIfExists(aside);
    } catch (IOException e) {
      return false; // it stays, and the user is told so
    }
  }

  /** Runs write the same keys in the same order, so one pass over both files is enough. */
  private boolean isWithin(Path fresh) throws IOException {
    try (BufferedReader earlier = Files.newBufferedReader(aside, ISO_8859_1);
        BufferedReader later = Files.newBufferedReader(fresh, ISO_8859_1)) {
      String sought = earlier.readLine();
      for (String line = later.readLine(); line != null; line = later.readLine()) {
        if (line.equals(sought)) {
          sought = earlier.readLine();
        }
      }
      return sought == null;
    }
  }
}
