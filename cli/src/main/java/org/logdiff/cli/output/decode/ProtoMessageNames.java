package org.logdiff.cli.output.decode;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The message types that the text of a {@code .proto} file declares. A record names its type by
 * indexes into these declarations: see Confluent's {@code ProtobufSchema.toMessageName} (8.x).
 */
final class ProtoMessageNames {
  /** A comment, a string, a name, or one other character. Possessive, so that none recurses. */
  private static final Pattern TOKEN =
      Pattern.compile(
          "//[^\n]*+|/\\*(?:[^*]++|\\*(?!/))*+(?:\\*/)?"
              + "|\"(?:[^\"\\\\]++|\\\\.)*+\"?|'(?:[^'\\\\]++|\\\\.)*+'?|[\\w.]++|\\S");

  private record Message(String name, List<Message> nested) {}

  private final List<Message> messages = new ArrayList<>();
  private String packageName = "";

  ProtoMessageNames(String text) {
    Deque<List<Message>> open = new ArrayDeque<>(List.of(messages));
    String beforeLast = "";
    String last = "";
    for (Matcher tokens = TOKEN.matcher(text); tokens.find(); ) {
      String token = tokens.group();
      if (token.startsWith("//") || token.startsWith("/*")) {
        continue;
      }
      if (token.equals("{")) {
        List<Message> nested = new ArrayList<>();
        if (beforeLast.equals("message")) {
          open.peek().add(new Message(last, nested));
        }
        open.push(nested);
      } else if (token.equals("}") && open.size() > 1) {
        open.pop();
      } else if (token.equals(";") && beforeLast.equals("package") && open.size() == 1) {
        packageName = last;
      }
      beforeLast = last;
      last = token;
    }
  }

  /** The full name; empty if the file has no message at these indexes. */
  Optional<String> at(List<Integer> indexes) {
    String name = packageName;
    List<Message> level = messages;
    for (int index : indexes) {
      if (index >= level.size()) {
        return Optional.empty();
      }
      name += (name.isEmpty() ? "" : ".") + level.get(index).name();
      level = level.get(index).nested();
    }
    return Optional.of(name);
  }
}
