package org.logdiff.cli.compare.script;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.option.FormOptions;

/** Writes a script that only its owner may read, and says on the screen which keys it lacks. */
public final class ScriptFile {
  /** Writes the text of a script. */
  @FunctionalInterface
  public interface Rendering {
    ScriptedKeys to(Appendable out) throws IOException;
  }

  private ScriptFile() {}

  /**
   * @param file as the option names it; null if no script is wanted
   * @return false if it could not be written; this has then been complained about
   */
  public static boolean write(String option, String file, Console console, Rendering script) {
    List<String> warnings = new ArrayList<>();
    boolean isWritten =
        FormOptions.writeTo(
            file, true, console, out -> script.to(out).warning().ifPresent(warnings::add));
    if (isWritten) {
      warnings.forEach(warning -> console.complain(option + ": " + warning));
    }
    return isWritten;
  }
}
