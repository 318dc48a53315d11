package org.logdiff.cli.output.text;

import java.util.HashSet;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;

/**
 * Completes the names of brokers in sentences: a name that begins a sentence gets a capital, and
 * the first mention of a broker gets its directory, as in "Broker 2 (kafka2)".
 */
public final class BrokerMentions {
  private static final Pattern NODE_ID =
      Pattern.compile("(?<![\\w./-])(brokers?|node) \\d+(?![\\w/-])");

  private final Set<String> introduced = new HashSet<>();
  private final BrokerNames names;

  public BrokerMentions(BrokerNames names) {
    this.names = names;
  }

  /** The text with its names completed. */
  public String inProse(String text) {
    return completed(text, true);
  }

  /** The same for a text that follows a label such as "Wrong:", and so begins no sentence. */
  public String afterLabel(String text) {
    return completed(text, false);
  }

  private String completed(String text, boolean isSentence) {
    if (!text.contains("broker") && !text.contains("node")) {
      return text; // the pattern is slow, and each line of a long listing comes here
    }
    return NODE_ID
        .matcher(text)
        .replaceAll(name -> Matcher.quoteReplacement(completed(text, name, isSentence)));
  }

  private String completed(String text, MatchResult name, boolean isSentence) {
    String before = text.substring(0, name.start());
    if (before.indexOf('"') >= 0) {
      return name.group(); // keys, groups and directories are quoted, and must stay as they are
    }
    String plain = name.group();
    String shown =
        (isSentence && before.isEmpty()) || before.endsWith(". ")
            ? Character.toUpperCase(plain.charAt(0)) + plain.substring(1)
            : plain;
    boolean hasRoom =
        !text.startsWith("'", name.end())
            && !text.startsWith(" (", name.end())
            && before.lastIndexOf('(') <= before.lastIndexOf(')');
    return hasRoom && introduced.add(name.group())
        ? shown + names.directories(name.group()).map(" (%s)"::formatted).orElse("")
        : shown;
  }
}
