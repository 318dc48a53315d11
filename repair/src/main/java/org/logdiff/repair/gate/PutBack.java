package org.logdiff.repair.gate;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.repair.BadInput;
import org.logdiff.analysis.advice.repair.Decision;
import org.logdiff.analysis.advice.repair.Decisions;
import org.logdiff.analysis.advice.repair.SavedKey;
import org.logdiff.cli.output.decode.ReadableKeys;
import org.logdiff.cli.output.key.KeyArgument;

/** Finds the saved value that the operator names: a key or its id, and perhaps {@code @OFFSET}. */
record PutBack(SavedKey key, Decision decision) {
  private static final Pattern WITH_OFFSET = Pattern.compile("(?s)(.*)@(\\d+[b-z]?)");

  static PutBack of(String typed, Decisions decisions) throws IOException {
    List<SavedKey> keys = named(typed, decisions);
    String words = Decision.KEEP_WORD;
    Matcher withOffset = WITH_OFFSET.matcher(typed);
    if (keys.isEmpty() && withOffset.matches()) {
      keys = named(withOffset.group(1), decisions);
      words += " " + withOffset.group(2);
    }
    if (keys.isEmpty()) {
      throw new BadInput(
          "%s has no value of an application's topic with the key or the id %s."
              .formatted(decisions.saved().path(), typed));
    }
    Optional<Decision> decision = Decision.named(words, keys.get(0));
    if (keys.size() > 1 || decision.isEmpty()) {
      throw new BadInput(
          typed
              + " does not name one saved value. Give one of these: "
              + keys.stream().flatMap(PutBack::choices).collect(Collectors.joining("; "))
              + ".");
    }
    return new PutBack(keys.get(0), decision.get());
  }

  private static List<SavedKey> named(String name, Decisions decisions) throws IOException {
    List<SavedKey> keys = new ArrayList<>();
    decisions.forEach(key -> {
      if (List.of(
                  key.id(),
                  key.readable(),
                  KeyArgument.of(key.key()),
                  ReadableKeys.text(key.key()).orElse(key.id()))
              .contains(name)
          && !key.values().isEmpty()) {
        keys.add(key);
      }
    });
    return keys;
  }

  private static Stream<String> choices(SavedKey key) {
    return Decision.allFor(key).stream()
        .filter(each -> !each.equals(Decision.DELETE))
        .map(each ->
            "%s%s (%s on %s)"
                .formatted(
                    key.id(),
                    each.words(key).replace(Decision.KEEP_WORD + " ", "@"),
                    key.partitionName(),
                    each.kept(key).orElseThrow().replica()));
  }
}
