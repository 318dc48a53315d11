package org.logdiff.cli.option;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.logdiff.analysis.advice.plan.words.OutputArguments;
import org.logdiff.cli.console.ColorMode;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.console.Paint;
import org.logdiff.cli.console.TallText;
import org.logdiff.cli.console.Utf8Writer;
import org.logdiff.cli.file.EvidenceGuard;
import org.logdiff.cli.file.OutputFile;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** Where results go and in which form: the same for every command. */
public class FormOptions {
  public static final String STANDARD_OUTPUT = "-";

  /** All options that name a file to write, whichever of them a command has. */
  public static final List<String> OUTPUTS = OutputArguments.FILES;

  /** The options that name a command's own product: records, an archive or a directory. */
  private static final List<String> MAIN_OUTPUTS = List.of("--out", "--to", "--write");

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  /** Something that writes the results in one form. */
  @FunctionalInterface
  public interface Rendering {
    void to(Writer out) throws IOException;
  }

  @Option(
      names = {"-j", "--json"},
      paramLabel = "FILE",
      description = "Also write the results as JSON. With -, write only that, to standard output.")
  private String json;

  @Option(
      names = "--color",
      paramLabel = "WHEN",
      defaultValue = "auto",
      converter = ColorWord.class,
      description = "Colour text: auto, always or never. Default: on a terminal.")
  private ColorMode color;

  private boolean hasOnlyFailures;

  /**
   * Reports failures that the text also lists, so that a person reads each of them once. A text
   * that is stored keeps them, and standard error then has them too.
   *
   * @param isAllThereIs whether nothing was examined; {@link #write} then prints no text
   */
  public void reportFailures(Console console, List<String> failures, boolean isAllThereIs) {
    hasOnlyFailures = isAllThereIs && !failures.isEmpty();
    boolean areInText =
        !hasOnlyFailures
            && console.hasOneScreen()
            && !outputs(command).containsValue(STANDARD_OUTPUT)
            && !command.commandLine().getParseResult().hasMatchedOption("--redact");
    failures.stream().distinct().forEach(areInText ? console.log()::complained : console::complain);
  }

  public boolean wantsJson() {
    return json != null;
  }

  public Paint paint(Console console) {
    return console.paint(color);
  }

  /** Says why a result cannot go where it should, before any work is done; null if all can. */
  public String objection(List<List<Path>> examined) {
    return objection(command, examined);
  }

  /** The same for a command that has no {@code --json}. */
  public static String objection(CommandSpec command, List<List<Path>> examined) {
    Map<String, String> earlier = new LinkedHashMap<>();
    for (String name : MAIN_OUTPUTS) {
      OptionSpec option = command.findOption(name);
      if (option != null && option.<Object>getValue() != null) {
        earlier.put(name, option.<Object>getValue().toString());
      }
    }
    for (Map.Entry<String, String> output : outputs(command).entrySet()) {
      String file = output.getValue();
      boolean isFile = !file.equals(STANDARD_OUTPUT);
      for (Map.Entry<String, String> other : earlier.entrySet()) {
        if (isSame(file, other.getValue())) {
          return "will not write both %s and %s to %s"
              .formatted(other.getKey(), output.getKey(), isFile ? file : "standard output");
        }
      }
      earlier.put(output.getKey(), file);
      String objection = isFile ? OutputFile.at(file).objection(EvidenceGuard.of(examined)) : null;
      if (objection != null) {
        return output.getKey().equals("--json") && objection.endsWith(OutputFile.IS_DIRECTORY)
            ? objection + "; --json takes a file, and --json - prints to standard output"
            : objection;
      }
    }
    return earlier.entrySet().stream()
        .flatMap(
            output -> InputOptions.objection(command, output.getKey(), output.getValue()).stream())
        .findFirst()
        .orElse(null);
  }

  private static boolean isSame(String one, String other) {
    return one.equals(STANDARD_OUTPUT) || other.equals(STANDARD_OUTPUT)
        ? one.equals(other)
        : OutputFile.at(one).isSameAs(OutputFile.at(other));
  }

  /** Turns each other name of standard output, such as {@code /dev/stdout}, into {@code -}. */
  public static void recogniseStandardOutput(ParseResult command) {
    for (OptionSpec option : command.matchedOptions()) {
      if ((OUTPUTS.contains(option.longestName()) || MAIN_OUTPUTS.contains(option.longestName()))
          && option.<Object>getValue() instanceof String file
          && OutputFile.at(file).isStandardOutput()) {
        option.setValue(STANDARD_OUTPUT);
      }
    }
  }

  /** The files that were named, by option. */
  public static Map<String, String> outputs(CommandSpec command) {
    Map<String, String> files = new LinkedHashMap<>();
    for (String name : OUTPUTS) {
      OptionSpec option = command.findOption(name);
      if (option != null && option.<Object>getValue() instanceof String file) {
        files.put(name, file);
      }
    }
    return files;
  }

  /**
   * Writes the results in the forms asked for.
   *
   * @return false if a file could not be written; this has then been complained about
   */
  public boolean write(Console console, Rendering asJson, Rendering asText) {
    boolean written = writeJson(console, asJson);
    writeText(console, asText);
    return written;
  }

  /**
   * Writes the JSON, if it is wanted.
   *
   * @return false if it could not be written; this has then been complained about
   */
  public boolean writeJson(Console console, Rendering asJson) {
    return writeTo(json, console, asJson);
  }

  /** For a text that begins with its verdict, which a terminal must still show at the end. */
  public static Rendering endingWithVerdict(Console console, Rendering text) {
    return out -> {
      TallText tall = new TallText(console, out);
      text.to(tall);
      tall.end();
    };
  }

  /** Prints the text at once, unless another form takes standard output. */
  public void writeText(Console console, Rendering asText) {
    if (!hasOnlyFailures && !outputs(command).containsValue(STANDARD_OUTPUT)) {
      toConsole(console, asText);
      console.out().flush();
    }
  }

  /** Whether the JSON is printed on the terminal, where no progress may be drawn over it. */
  public boolean showsJson(Console console) {
    return STANDARD_OUTPUT.equals(json) && console.outIsTerminal();
  }

  /** Results that come one by one. */
  @FunctionalInterface
  public interface Streaming {
    /**
     * Writes them.
     *
     * @param json null if they are not wanted so
     * @param text null if they are not wanted so
     */
    void to(Utf8Writer json, Writer text) throws IOException;
  }

  /**
   * Writes results as they come, in the forms asked for.
   *
   * @return false if a file could not be written; this has then been complained about
   */
  public boolean stream(Console console, Streaming streaming) {
    try {
      if (STANDARD_OUTPUT.equals(json)) {
        streaming.to(console.lines(), null);
      } else if (wantsFile()) {
        OutputFile.at(json)
            .write(file -> streaming.to(file, console.out()), console.areReportsPrivate());
        console.written(json);
      } else {
        streaming.to(null, console.out());
      }
      return true;
    } catch (IOException | UncheckedIOException e) {
      IOException cause = e instanceof IOException io ? io : ((UncheckedIOException) e).getCause();
      reportFailure(json, console, cause, true);
      return false;
    }
  }

  private boolean wantsFile() {
    return json != null && !json.equals(STANDARD_OUTPUT);
  }

  /**
   * Writes one form of the results.
   *
   * @param file as an option names it; null if this form is not wanted
   * @return false if it could not be written; this has then been complained about
   */
  public static boolean writeTo(String file, Console console, Rendering rendering) {
    return writeTo(file, console.areReportsPrivate(), console, rendering);
  }

  /**
   * @param isPrivate whether it holds keys or values, so that only its owner may read it
   */
  public static boolean writeTo(
      String file, boolean isPrivate, Console console, Rendering rendering) {
    return writeTo(file, isPrivate, true, console, rendering);
  }

  /**
   * As {@link #writeTo}, but a failure leaves the earlier metrics in place. They carry the time of
   * their run, and without them the alerts on its findings would end.
   */
  public static boolean writeMetricsTo(String file, Console console, Rendering rendering) {
    return writeTo(file, false, false, console, rendering);
  }

  private static boolean writeTo(
      String file, boolean isPrivate, boolean setsAside, Console console, Rendering rendering) {
    try {
      if (STANDARD_OUTPUT.equals(file)) {
        toConsole(console, rendering);
      } else if (file != null) {
        OutputFile.at(file).write(rendering::to, isPrivate);
        console.written(file);
      }
      return true;
    } catch (IOException e) {
      reportFailure(file, console, e, setsAside);
      return false;
    }
  }

  /**
   * A run that finds errors has status 1 even if a file fails, so nothing but the screen tells the
   * user. The file of an earlier run must not pass for this run's.
   */
  private static void reportFailure(
      String file, Console console, IOException failure, boolean setsAside) {
    OutputFile output = OutputFile.at(file);
    String earlier = "";
    if (output.isStored()) {
      earlier = "the file there is of an EARLIER run";
      try {
        if (setsAside) {
          earlier = "the file of an earlier run is now " + output.setAside().getFileName();
        }
      } catch (IOException e) {
        earlier += ", and cannot be renamed";
      }
    }
    console.notWritten(file, OutputFile.reason(failure), earlier);
  }

  private static void toConsole(Console console, Rendering rendering) {
    try {
      rendering.to(console.out());
    } catch (IOException e) {
      throw new UncheckedIOException(e); // the console keeps failures to itself
    }
  }
}
