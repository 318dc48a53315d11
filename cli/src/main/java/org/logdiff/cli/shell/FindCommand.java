package org.logdiff.cli.shell;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.logdiff.analysis.command.compare.HeldReplicas.HeldReplica;
import org.logdiff.analysis.inspect.Item;
import org.logdiff.analysis.inspect.KeyFilter;
import org.logdiff.analysis.inspect.LogEntry;
import org.logdiff.analysis.inspect.LogExtent;
import org.logdiff.analysis.inspect.LogSteps;
import org.logdiff.analysis.inspect.RecordFilter;
import org.logdiff.analysis.inspect.RecordKind;
import org.logdiff.analysis.inspect.ValueDecoder;
import org.logdiff.cli.inspect.Decoder;
import org.logdiff.cli.inspect.HeaderFilter;
import org.logdiff.cli.option.NearMiss;
import org.logdiff.cli.output.key.KeyArgument;
import org.logdiff.format.Bytes;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Goes to the next of a kind. */
@Command(
    name = "find",
    sortOptions = false,
    description = "Goes to the next key, value, header, tombstone, marker, gap or damage.",
    synopsisHeading = "Usage: ",
    customSynopsis = {
      "find KEY | tombstone | marker | gap | damage [--back]",
      "       find key KEY | value REGEX | header NAME[=VALUE] [--back]"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  find order-17          searches both ways; outside a partition, runs 'key'",
      "  find marker --back",
      "  find key order-17      also 0x and hex, a report's sha256:..., or /REGEX/",
      "  find value '\"status\": *\"failed\"'      searches the decoded value",
      "  find header trace-id=4bf92f35",
    })
final class FindCommand extends ShowingCommand {
  private static final int MOST_LONGER_KEYS = 10;
  private static final List<String> WITH_TEXT = List.of("key", "value", "header");

  @Parameters(
      index = "0",
      paramLabel = "SOUGHT",
      description =
          "key, value, header, tombstone, marker, gap or damage. Any other word is a key.")
  private String sought;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "TEXT",
      description = "The key, value or header.")
  private String text;

  @Option(
      names = {"-b", "--back"},
      description = "Search towards lower offsets.")
  private boolean back;

  private final LineRunner runner;

  FindCommand(ShellSession session, LineRunner runner) {
    super(session);
    this.runner = runner;
  }

  @Override
  int run() throws NotHere, IOException {
    Optional<String> word = NearMiss.exactly(sought, words());
    if (text == null
        && !words().contains(sought)
        && word.filter(near -> !WITH_TEXT.contains(near)).isEmpty()) {
      return bareKey();
    }
    sought = word.orElse(sought);
    if (!words().contains(sought)) {
      throw problem(NearMiss.refusal(sought, words()));
    }
    if (WITH_TEXT.contains(sought) != (text != null)) {
      throw problem(
          text == null
              ? "find " + sought + " needs a " + sought
              : "unexpected argument '" + text + "'");
    }
    if (sought.equals("key") && session().position().partition().isEmpty()) {
      return runner.run(List.of("key", "--", text));
    }
    long from = from();
    Steps steps = new Steps(session());
    return switch (sought) {
      case "tombstone" -> record(steps, from, RecordKind.TOMBSTONE);
      case "marker" -> record(steps, from, RecordKind.MARKER);
      case "key" -> {
        KeyFilter key = key();
        try {
          yield search(steps, from, (log, beyond, isBack) -> log.record(beyond, isBack, key));
        } catch (NotHere e) {
          if (steps.nearest(false, log -> log.record(-1, false, key)).isPresent()) {
            throw e;
          }
          yield longerKeys(steps, e.getMessage());
        }
      }
      case "value" -> value(steps, from);
      case "header" -> {
        HeaderFilter header = parsed(() -> HeaderFilter.parse(text));
        yield search(steps, from, (log, beyond, isBack) -> log.record(beyond, isBack, header));
      }
      case "gap" -> gap(from);
      default -> damage(from);
    };
  }

  /** Somebody who types only a key wants its records, wherever they are. */
  private int bareKey() throws NotHere, IOException {
    text = sought;
    if (session().position().partition().isEmpty()) {
      return runner.run(List.of("key", "--", text));
    }
    KeyFilter key = key();
    long from = from();
    Steps steps = new Steps(session());
    Optional<Steps.Found> found = steps.nearest(back, log -> log.record(from, back, key));
    if (found.isEmpty() && session().position().offset().isPresent()) {
      // The search in the other direction includes the current offset.
      found = steps.nearest(!back, log -> log.record(back ? from - 1 : from + 1, !back, key));
      found.ifPresent(any ->
          session().say("This is the " + (back ? "first" : "last") + " record with this key."));
    }
    String none = "there is no record with this key here; 'help find' lists the other searches";
    return found.isPresent() ? steps.go(found, none) : longerKeys(steps, none);
  }

  /** People know an id, and not the key's bytes. Shows the first record of a few keys. */
  private int longerKeys(Steps steps, String otherwise) throws NotHere, IOException {
    List<Steps.Found> found = new ArrayList<>();
    if (KeyArgument.text(text).isPresent()) {
      KeyFilter containing =
          KeyArgument.parse(
              "/" + Pattern.quote(text) + "/", Optional.empty(), session().settings().decoder());
      Set<Optional<Bytes>> keys = new HashSet<>();
      RecordFilter isNew =
          (topic, record) -> containing.matches(topic, record) && !keys.contains(record.key());
      while (found.size() < MOST_LONGER_KEYS) {
        long beyond = found.isEmpty() ? -1 : found.getLast().entry().offset();
        Optional<Steps.Found> next = steps.nearest(false, log -> log.record(beyond, false, isNew));
        if (next.isEmpty()) {
          break;
        }
        found.add(next.get());
        keys.add(((Item.LogRecord) next.get().entry().item()).record().key());
      }
    }
    if (!found.isEmpty()) {
      session()
          .say(
              "No key equals this text. "
                  + (found.size() == 1
                      ? "This is the first record of the key that contains it:"
                      : "These are the first records of %s keys that contain it:"
                          .formatted(found.size() == MOST_LONGER_KEYS ? "some" : "the")));
    }
    return steps.go(found, otherwise);
  }

  private interface Search {
    Optional<LogEntry> in(LogSteps log, long beyondOffset, boolean isBackward);
  }

  /** If nothing lies ahead, the answer says whether there is a match at or behind the cursor. */
  private int search(Steps steps, long from, Search search) throws NotHere, IOException {
    Optional<Steps.Found> ahead = steps.nearest(back, log -> search.in(log, from, back));
    if (ahead.isPresent() || session().position().offset().isEmpty()) {
      return steps.go(ahead, none());
    }
    Optional<Steps.Found> behind =
        steps.nearest(!back, log -> search.in(log, back ? from - 1 : from + 1, !back));
    if (text != null && behind.filter(found -> found.entry().offset() == from).isPresent()) {
      session()
          .say(
              "The %s record with this %s is at the current offset, %d."
                  .formatted(back ? "first" : "last", sought, from));
      return steps.go(behind, none());
    }
    return steps.go(
        ahead,
        none()
            + behind
                .map(found ->
                    "; the "
                        + (back ? "first" : "last")
                        + " one is at offset "
                        + found.entry().offset())
                .orElse(", or at any other offset"));
  }

  private KeyFilter key() {
    return parsed(() -> KeyArgument.parse(text, Optional.empty(), session().settings().decoder()));
  }

  /** Without an offset, from the end that is farther. */
  private long from() {
    OptionalLong here = session().position().offset();
    return here.orElse(back ? Long.MAX_VALUE : -1);
  }

  private String none() {
    OptionalLong here = session().position().offset();
    return "there is no "
        + (text == null ? sought : "record with this " + sought)
        + (here.isEmpty() ? " here" : (back ? " before " : " after ") + here.getAsLong());
  }

  private int record(Steps steps, long from, RecordKind kind) throws NotHere, IOException {
    return search(steps, from, (log, beyond, isBack) -> log.record(beyond, isBack, kind));
  }

  private int value(Steps steps, long from) throws NotHere, IOException {
    // find key takes a regular expression between slashes, so people type them here too.
    Pattern pattern = parsed(() -> Pattern.compile(text.replaceFirst("^/(.+)/$", "$1")));
    Settings settings = session().settings();
    ValueDecoder decoder =
        settings.decoding().isAutomatic() ? Decoder.auto(settings.decoder()) : settings.decoding();
    return search(
        steps, from, (log, beyond, isBack) -> log.record(beyond, isBack, pattern, decoder));
  }

  private <T> T parsed(Supplier<T> parser) {
    try {
      return parser.get();
    } catch (PatternSyntaxException e) {
      throw problem("'" + text + "' is not a regular expression: " + e.getDescription());
    } catch (IllegalArgumentException e) {
      throw problem(e.getMessage());
    }
  }

  /** Of one replica: what is a gap on one is none on another. */
  private int gap(long from) throws NotHere, IOException {
    HeldReplica replica = session().replica();
    Optional<LogExtent> extent =
        LogExtent.of(session().view(), replica.directory(), replica.storedLogStart());
    LogSteps steps;
    Optional<LogSteps.Gap> gap;
    try (SearchProgress progress = new SearchProgress(session(), back)) {
      steps = progress.steps(replica, Optional.empty());
      gap = extent.flatMap(bounds -> steps.gap(outOfThisGap(steps, from), back, bounds));
    }
    session().complainOfUnread(steps.failures());
    session().console().interruption().check();
    if (gap.isEmpty() && !steps.failures().isEmpty()) {
      return NOT_DONE;
    }
    LogSteps.Gap found = gap.orElseThrow(() -> new NotHere(none()));
    session().move(session().position().at(back ? found.last() : found.first()));
    session()
        .say(
            replica.broker()
                + " has no record at "
                + (found.first() == found.last()
                    ? found.first()
                    : found.first() + " to " + found.last()));
    new EntryView(session()).around(session().position().offset().getAsLong(), 2, 2);
    return DONE;
  }

  /** Where no record is, the search begins at the next one. */
  private long outOfThisGap(LogSteps steps, long from) {
    if (from < 0
        || from == Long.MAX_VALUE
        || steps.at(from).map(LogEntry::isRecord).orElse(false)) {
      return from;
    }
    return back
        ? steps.below(from, 1).stream().findFirst().map(LogEntry::offset).orElse(from)
        : steps.from(from, 1).stream().findFirst().map(LogEntry::offset).orElse(from);
  }

  private int damage(long from) throws NotHere, IOException {
    HeldReplica replica = session().replica();
    LogSteps steps;
    Optional<Item> damage;
    try (SearchProgress progress = new SearchProgress(session(), back)) {
      steps = progress.steps(replica, Optional.empty());
      damage = steps.damage(from, back);
    }
    session().complainOfUnread(steps.failures());
    session().console().interruption().check();
    if (damage.isEmpty() && !steps.failures().isEmpty()) {
      return NOT_DONE;
    }
    Item found = damage.orElseThrow(() -> new NotHere(none()));
    session().say(found.file().toString());
    new EntryView(session()).show(found);
    if (found instanceof Item.BatchTrouble batch) {
      session().move(session().position().at(batch.header().baseOffset()));
    }
    return DONE;
  }

  /** What can be sought. */
  static List<String> words() {
    return List.of("key", "value", "header", "tombstone", "marker", "gap", "damage");
  }
}
