package org.logdiff.cli.compare.script;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.cli.option.FormOptions;

/** Writes a script that only its owner may read, and says on the screen which keys it lacks. */
public final class ScriptFile {
  /** Ends the name of the file with a script's long lists. */
  public static final String LISTS_ENDING = ".keys";

  private ScriptFile() {}

  /**
   * @param file as the option names it; null if no script is wanted
   * @return false if it could not be written; this has then been complained about
   */
  public static boolean write(String option, String file, Console console, Supplier<Script> made) {
    if (file == null) {
      return true;
    }
    Script script = made.get();
    boolean isApart = script.hasLongLists() && isOrdinary(file);
    Optional<String> listsFile =
        Optional.of(file)
            .filter(any -> isApart)
            .map(name -> Path.of(name).getFileName() + LISTS_ENDING);
    boolean isWritten =
        !isApart
            || FormOptions.writeTo(file + LISTS_ENDING, true, console, script::writeListsApart);
    isWritten &= FormOptions.writeTo(file, true, console, out -> script.writeTo(out, listsFile));
    if (isWritten) {
      script.counts().warning().ifPresent(warning -> console.complain(option + ": " + warning));
    }
    return isWritten;
  }

  /** A pipe has no place beside it, and a name with a line break cannot stand in the script. */
  private static boolean isOrdinary(String file) {
    return !file.equals("-")
        && file.lines().count() == 1
        && (OutputFile.at(file).isStored() || Files.notExists(Path.of(file)));
  }
}
