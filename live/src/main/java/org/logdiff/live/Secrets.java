package org.logdiff.live;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Takes credentials out of messages that libraries, plug-ins and servers have written. */
final class Secrets {
  private static final Pattern SECRET_NAME =
      Pattern.compile("(?i).*(password|secret|token(?!\\.endpoint)|credential|key$|jaas).*");
  private static final Pattern JAAS_OPTION =
      Pattern.compile("([\\w.-]+)\\s*=\\s*(?:\"((?:[^\"\\\\]|\\\\.)*+)\"|'([^']*)'|([^\\s;]+))");
  private static final Pattern USER_IN_URL = Pattern.compile("://[^/@\\s]+@");

  private final List<String> longestFirst;

  /**
   * @param settings the client's properties, with all placeholders resolved
   */
  Secrets(Map<String, ?> settings) {
    Set<String> secrets = new HashSet<>();
    settings.forEach((name, value) -> {
      if (SECRET_NAME.matcher(name).matches()) {
        secrets.add(value.toString().strip());
        Matcher option = JAAS_OPTION.matcher(value.toString());
        while (option.find()) {
          for (int group = 2; group <= option.groupCount(); group++) {
            if (option.group(group) != null && SECRET_NAME.matcher(option.group(1)).matches()) {
              secrets.add(option.group(group));
            }
          }
        }
      }
    });
    secrets.remove("");
    longestFirst =
        secrets.stream().sorted(Comparator.comparingInt(String::length).reversed()).toList();
  }

  String removedFrom(String message) {
    String text = message;
    for (String secret : longestFirst) {
      text = text.replace(secret, "[hidden]");
    }
    return USER_IN_URL.matcher(text).replaceAll("://[hidden]@");
  }
}
