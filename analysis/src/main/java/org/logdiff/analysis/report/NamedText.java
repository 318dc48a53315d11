package org.logdiff.analysis.report;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Words with names in them that were read from keys. Renderers decide how much of a name is shown.
 *
 * @param template has {@code {}} in the place of each name, and nothing that users have written
 */
public record NamedText(String template, List<Name> names) {
  private static final String PLACE = "{}";

  /** What a name is of. */
  public enum Role {
    GROUP,
    MEMBER,
    TRANSACTIONAL_ID,
    CONNECTOR,
    /** As in {@code foo-0}, or a topic id and a number as in {@code TOPIC_ID:0}. */
    PARTITION,
    /** Of a Schema Registry. */
    SUBJECT
  }

  /** A name as the key has it. */
  public record Name(Role role, String value) {}

  public NamedText {
    names = List.copyOf(names);
  }

  /** Joins names, other such texts, and words or numbers. */
  public static NamedText of(Object... parts) {
    StringBuilder template = new StringBuilder();
    List<Name> names = new ArrayList<>();
    for (Object part : parts) {
      if (part instanceof Name name) {
        template.append(PLACE);
        names.add(name);
      } else if (part instanceof NamedText text) {
        template.append(text.template);
        names.addAll(text.names);
      } else {
        template.append(part);
      }
    }
    return new NamedText(template.toString(), names);
  }

  /** The words, with each name as it is to be shown. */
  public String text(Function<Name, String> shown) {
    StringBuilder text = new StringBuilder();
    int from = 0;
    for (Name name : names) {
      int at = template.indexOf(PLACE, from);
      text.append(template, from, at).append(shown.apply(name));
      from = at + PLACE.length();
    }
    return text.append(template, from, template.length()).toString();
  }
}
