package org.logdiff.cli.output.text;

import java.util.HashSet;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import org.logdiff.analysis.replica.request.BrokerNames;

/**
 * Completes the names of brokers in sentences: a name that begins a sentence gets a capital, and
 * the first mention of a broker gets its directory, as in "Broker 2 (kafka2)".
 */
public final class BrokerMentions {
  private final Set<String> introduced = new HashSet<>();
  private final BrokerNames names;

  public BrokerMentions(BrokerNames names) {
    this.names = names;
  }

  /** The text with its names completed. */
  public String inProse(String text) {
    return BrokerNames.NAME
        .matcher(text)
        .replaceAll(name -> Matcher.quoteReplacement(completed(text, name)));
  }

  private String completed(String text, MatchResult name) {
    String before = text.substring(0, name.start());
    if (before.indexOf('"') >= 0) {
      return name.group(); // keys and names of groups are quoted, and must stay as they are
    }
    // A broker that only the metadata log names has the stored name "node 2".
    String plain =
        names.isByNodeId(name.group()) ? name.group() : name.group().replace("node", "broker");
    String shown =
        before.isEmpty() || before.endsWith(". ")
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
