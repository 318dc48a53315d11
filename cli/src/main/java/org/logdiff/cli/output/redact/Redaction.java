package org.logdiff.cli.output.redact;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.cli.output.json.RunJson;
import org.logdiff.cli.output.key.Salt;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.privacy.Shown;

/**
 * Takes out of a report what would tell a stranger keys, values, places, people and, if wanted,
 * topics: every hash by which a guess could be checked is replaced by one that needs the salt.
 * Sizes, offsets and times stay. {@link Pseudonyms} hides the names in sentences while those are
 * made, and {@link RedactedCopy} hides the fields of the finished report.
 */
public final class Redaction {
  /** Takes out nothing. */
  public static final Redaction NONE = new Redaction(null, null, null);

  private static final int FINGERPRINT_DIGITS = 24;

  /** Node ids and times are in the report anyway, and verify-evidence needs them. */
  private static final Pattern OUTAGES = Pattern.compile("--away=(none|[0-9][0-9TZ:.,=+-]*)");

  /** Stands for the value of an option. */
  public static final String HIDDEN = "*";

  private final Salt salt;
  private final Pseudonyms names;
  private final BrokerNames brokers;

  private Redaction(Salt salt, Pseudonyms names, BrokerNames brokers) {
    this.salt = salt;
    this.names = names;
    this.brokers = brokers;
  }

  /**
   * Hides the names in all sentences that the command makes from now on, so it must be called
   * before the evidence is examined.
   */
  public static Redaction begin(Salt salt, boolean hidesTopics, BrokerNames brokers) {
    Redaction redaction = new Redaction(salt, new Pseudonyms(salt, hidesTopics), brokers);
    Shown.use(redaction.names);
    return redaction;
  }

  /** Calls these directories by their numbers from now on. */
  public Redaction numbering(EvidenceView view, List<List<Path>> directories) {
    if (salt != null) {
      names.directories().add(view, directories);
    }
    return this;
  }

  /** A copy of a report without the hidden names. */
  public <R extends Record> R of(R report, Class<R> type) {
    return salt == null ? report : type.cast(new RedactedCopy(salt, names, brokers).of(report));
  }

  /** The options alone, without what they were given. */
  public List<String> ofArguments(List<String> arguments) {
    if (salt == null) {
      return arguments;
    }
    List<String> shown = new ArrayList<>();
    String before = "";
    for (String argument : arguments) {
      boolean isOutage =
          OUTAGES.matcher(argument).matches() || OUTAGES.matcher(before + "=" + argument).matches();
      shown.add(isOutage ? argument : ofArgument(argument));
      before = argument;
    }
    return shown;
  }

  /**
   * An option with its value, as in {@code --away=2}; the value is hidden unless it is harmless.
   */
  public String ofOption(String option) {
    return salt == null
            || OUTAGES.matcher(option).matches()
            || option.matches(
                "--max-keys=\\d+|--finding=[a-z0-9,-]+|--reveal=hmac-sha256:[0-9a-f.]+")
        ? option
        : option.matches("--(partition|topic|exclude-topic)=.*") && !names.hidesTopics()
            ? option
            : ofArgument(option);
  }

  private static String ofArgument(String argument) {
    if (argument.matches("--[a-z-]+(=.*)?")) {
      return argument.replaceFirst("=.*", "=" + HIDDEN);
    }
    return argument.matches("-[a-zA-Z]") ? argument : HIDDEN;
  }

  /** When it was made, not by whom. */
  public RunJson of(RunJson run) {
    return salt == null
        ? run
        : new RunJson(
            run.startedAt(),
            run.finishedAt(),
            /* user= */ null,
            /* host= */ null,
            run.java(),
            run.system());
  }

  /** The fingerprint that a redacted report shows. */
  public static String fingerprint(Salt salt, String plain) {
    return salt.digest(plain).substring(0, FINGERPRINT_DIGITS);
  }
}
