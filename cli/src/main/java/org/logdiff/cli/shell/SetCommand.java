package org.logdiff.cli.shell;

import java.util.Arrays;
import java.util.List;
import org.logdiff.cli.inspect.Decoder;
import org.logdiff.cli.option.NearMiss;
import org.logdiff.cli.output.text.Phrases;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Switches what the commands show. */
@Command(
    name = "set",
    description = {
      "Switches keys, values and their decoding on or off.",
      "Keys and values are hidden until you ask for them. Without arguments, shows the settings."
    },
    synopsisHeading = "Usage: ",
    customSynopsis = {
      "set keys | values [on | off]",
      "       set decode auto | none | string | hex | json | int64"
    })
final class SetCommand extends SessionCommand {
  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "SETTING",
      description = "keys, values or decode.")
  private String name;

  @Parameters(index = "1", arity = "0..1", paramLabel = "CHOICE", description = "Default: on.")
  private String choice = "on";

  SetCommand(ShellSession session) {
    super(session);
  }

  @Override
  int run() {
    if (name != null) {
      String[] parts = name.split("=", 2);
      session().use(changed(parts[0], parts.length > 1 ? parts[1] : choice));
    }
    Settings now = session().settings();
    session()
        .say(
            "keys %s, values %s, decode %s"
                .formatted(
                    word(now.showsKeys()), word(now.showsValues()), Phrases.name(now.decoding())));
    return DONE;
  }

  private Settings changed(String setting, String value) {
    Settings now = session().settings();
    return switch (setting) {
      case "keys", "key", "show-keys" -> now.showing(isOn(value), now.showsValues());
      case "values", "value", "show-values" -> now.showing(now.showsKeys(), isOn(value));
      case "decode", "decoding" ->
          now.decodingAs(
              Decoder.of(value.equals("on") ? "auto" : value.equals("off") ? "none" : value)
                  .orElseThrow(() -> notOneOf(value, choices(setting))));
      default -> throw notOneOf(setting, names());
    };
  }

  private boolean isOn(String value) {
    return switch (value) {
      case "on", "true", "yes" -> true;
      case "off", "false", "no" -> false;
      default -> throw notOneOf(value, List.of("on", "off"));
    };
  }

  private ParameterException notOneOf(String word, List<String> words) {
    return problem(NearMiss.refusal(word, words));
  }

  private static String word(boolean isOn) {
    return isOn ? "on" : "off";
  }

  static List<String> names() {
    return List.of("keys", "values", "decode");
  }

  static List<String> choices(String setting) {
    return setting.startsWith("decod")
        ? Arrays.stream(Decoder.values()).map(Phrases::name).toList()
        : List.of("on", "off");
  }
}
