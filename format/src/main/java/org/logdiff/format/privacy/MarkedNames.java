package org.logdiff.format.privacy;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.logdiff.format.privacy.Naming.Kind;

/**
 * The form of a sentence that is stored for a later run, which may have to hide its names. Each
 * name is marked with its kind, as in <code>{{TOPIC:orders}}</code>. No report has this form.
 */
public final class MarkedNames {
  private static final Pattern MARK = Pattern.compile("\\{\\{([A-Z_]+):([^{}]*)}}");

  private MarkedNames() {}

  /** Serves as a {@link Naming} too. */
  public static String mark(Kind kind, String name) {
    return "{{"
        + kind
        + ":"
        + name.replace("%", "%25").replace("{", "%7B").replace("}", "%7D")
        + "}}";
  }

  public static String topic(String topic) {
    return mark(Kind.TOPIC, topic);
  }

  public static String foreign(String text) {
    return mark(Kind.FOREIGN_TEXT, String.valueOf(text));
  }

  public static String plain(String marked) {
    return resolved(marked, Naming.PLAIN);
  }

  /** With the names as the current command shows them. */
  public static String shown(String marked) {
    return resolved(marked, Shown.naming());
  }

  private static String resolved(String marked, Naming naming) {
    return MARK.matcher(marked)
        .replaceAll(mark ->
            Matcher.quoteReplacement(
                naming.of(
                    kindOf(mark.group(1)),
                    mark.group(2).replace("%7D", "}").replace("%7B", "{").replace("%25", "%"))));
  }

  /** A later release may know more kinds. */
  private static Kind kindOf(String name) {
    return Stream.of(Kind.values())
        .filter(kind -> kind.name().equals(name))
        .findAny()
        .orElse(Kind.FOREIGN_TEXT);
  }
}
