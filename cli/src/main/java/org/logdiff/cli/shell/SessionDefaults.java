package org.logdiff.cli.shell;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.logdiff.analysis.command.compare.HeldReplicas.HeldReplica;
import org.logdiff.analysis.evidence.replica.select.Glob;
import org.logdiff.analysis.inspect.KeyFilter;
import org.logdiff.analysis.inspect.LogSteps;
import org.logdiff.cli.clean.CleanedDirectories;
import org.logdiff.cli.console.ColorMode;
import org.logdiff.cli.console.PauseProgress;
import org.logdiff.cli.console.Prompt;
import org.logdiff.cli.file.EvidenceGuard;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.cli.inspect.Decoder;
import org.logdiff.cli.option.FormOptions;
import org.logdiff.cli.option.SchemaOptions;
import org.logdiff.cli.output.key.KeyArgument;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.DirectoryEntry;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** Adds to a command of the command line what it leaves to the session. */
final class SessionDefaults {
  private static final String PARTITION = "--partition";

  private final ShellSession session;
  private final ShellTree tree;

  SessionDefaults(ShellSession session, ShellTree tree) {
    this.session = session;
    this.tree = tree;
  }

  /**
   * The words with directories, partition and settings where they name none.
   *
   * @throws NotHere if it takes one replica and the position means none or several, or if it would
   *     write into the evidence
   */
  List<String> complete(List<String> words) throws NotHere {
    ParseResult parsed = parse(words);
    if (parsed.isUsageHelpRequested() || parsed.isVersionHelpRequested()) {
      return words;
    }
    refuseToWriteIntoEvidence(parsed);
    List<String> whole = new ArrayList<>(List.of(words.get(0)));
    // --beside takes all the words after it, so the broker comes first.
    boolean isAboutBroker =
        List.of("start", "usage").contains(words.get(0)) && parsed.matchedPositionals().isEmpty();
    if (isAboutBroker) {
      whole.add(session.holdings().argument(broker()));
    }
    whole.addAll(settings(words.get(0), parsed));
    whole.addAll(partition(words.get(0), parsed));
    List<String> paths = new ArrayList<>();
    if (List.of("inspect", "check").contains(words.get(0))
        && !parsed.hasMatchedOption("--bootstrap-server")
        && parsed.hasMatchedPositional(0)) {
      paths.addAll(parsed.matchedPositional(0).originalStringValues());
    }
    for (String word : words.subList(1, words.size())) {
      whole.addAll(paths.contains(word) ? pathsOf(word) : List.of(word));
    }
    int given = parsed.matchedPositionals().size();
    whole.addAll(
        parsed.hasMatchedOption("--bootstrap-server") && words.get(0).equals("txns")
            ? List.of()
            : given == 0 && parsed.hasMatchedOption("--transactional-id")
                ? session.holdings().arguments()
                : directories(words.get(0), given));
    if (isAboutBroker && words.get(0).equals("start")) {
      whole.addAll(otherBrokers(parsed));
    }
    if (words.equals(List.of("explain"))) {
      session.finding().ifPresent(finding -> whole.add(finding.kind().id()));
    }
    return whole;
  }

  /** Spells the hints of a command, so that they can be typed at the present position. */
  Prompt prompt(List<String> words, Collection<String> commands) {
    Holdings holdings = session.holdings();
    Set<String> directories = new HashSet<>(holdings.arguments());
    holdings.brokers().forEach(broker -> directories.add(holdings.argument(broker)));
    return new Prompt(
        commands,
        words,
        option -> tree.command(words.get(0)).getCommandSpec().findOption(option) != null,
        directories,
        this::takesAllDirectories);
  }

  /** Without directories, a command takes the current partition unless it names others. */
  private boolean takesAllDirectories(String command, boolean namesPartitions) {
    Position position = session.position();
    boolean keepsPartitions = namesPartitions || position.partition().isEmpty();
    return switch (command) {
      case "diff", "risk" -> keepsPartitions && session.holdings().brokers().size() > 1;
      case "txns", "clean", "check" ->
          position.broker().isEmpty()
              && (command.equals("check") ? position.partition().isEmpty() : keepsPartitions);
      case "key" -> true;
      default -> false;
    };
  }

  /**
   * A name that {@code ls} lists in a partition means that file, on each replica of the position
   * that has it.
   */
  private List<String> pathsOf(String name) throws NotHere {
    List<String> paths = new ArrayList<>();
    if (session.position().partition().isPresent()) {
      for (HeldReplica replica : session.holdings().at(session.position())) {
        try {
          session.view().list(replica.directory()).stream()
              .map(DirectoryEntry::name)
              .filter(Glob.pattern(name).asMatchPredicate())
              .sorted()
              .forEach(file -> paths.add(replica.directory().resolve(file).toString()));
        } catch (IOException e) {
          throw new NotHere("cannot list " + replica.directory() + ": " + OutputFile.reason(e));
        }
      }
    }
    return paths.isEmpty() ? List.of(name) : paths;
  }

  /** Without them, a start would pass a broker that has missed tombstones or markers. */
  private List<String> otherBrokers(ParseResult parsed) throws NotHere {
    String own = broker();
    List<String> others =
        session.holdings().brokers().stream()
            .filter(each -> !each.equals(own))
            .map(session.holdings()::argument)
            .toList();
    return others.isEmpty()
            || parsed.hasMatchedOption("--beside")
            || parsed.hasMatchedOption("--bootstrap-server")
        ? List.of()
        : Stream.concat(Stream.of("--beside"), others.stream()).toList();
  }

  private ParseResult parse(List<String> words) {
    CommandLine command = tree.command(words.get(0));
    command.getCommandSpec().parser().collectErrors(true);
    return command.parseArgs(words.subList(1, words.size()).toArray(String[]::new));
  }

  /**
   * Whether the words print, in plain text, the transactions of the one replica of the position.
   */
  boolean listsTransactionsHere(List<String> words) {
    if (!words.get(0).equals("txns") || session.position().broker().isEmpty()) {
      return false;
    }
    ParseResult parsed = parse(words);
    for (String option :
        List.of("--json", "--metrics", "--redact", "--bootstrap-server", "--help")) {
      if (parsed.hasMatchedOption(option)) {
        return false;
      }
    }
    return !partition("txns", parsed).isEmpty();
  }

  private void refuseToWriteIntoEvidence(ParseResult parsed) throws NotHere {
    EvidenceGuard guard = EvidenceGuard.of(session.examined());
    Optional<String> write = value(parsed, "--write");
    String objection = write.map(w -> new CleanedDirectories(write).objection(guard)).orElse(null);
    for (String option : FormOptions.OUTPUTS) {
      Optional<String> file = value(parsed, option).filter(f -> !f.equals("-"));
      if (objection == null && file.isPresent()) {
        objection = OutputFile.at(file.get()).objection(guard);
      }
    }
    if (objection != null) {
      throw new NotHere(objection);
    }
  }

  private static Optional<String> value(ParseResult parsed, String option) {
    // A method reference would keep picocli's class out of the archive of classes: see Program.
    OptionSpec matched = parsed.matchedOption(option);
    return matched != null && matched.<Object>getValue() instanceof String text
        ? Optional.of(text)
        : Optional.empty();
  }

  private List<String> settings(String command, ParseResult parsed) {
    List<String> words = new ArrayList<>();
    Settings settings = session.settings();
    if (settings.showsKeys() && isOpen(parsed, "--show-keys")) {
      words.add("--show-keys");
    }
    if (settings.showsValues() && isOpen(parsed, "--show-values")) {
      words.add("--show-values");
    }
    // inspect shows the values if it is given any decoding but these.
    boolean mayDecode =
        settings.showsValues()
            || parsed.hasMatchedOption("--show-values")
            || settings.decoding() == Decoder.NONE;
    if (settings.decoding() != Decoder.AUTO
        && mayDecode
        && command.equals("inspect")
        && isOpen(parsed, "--decode")) {
      words.addAll(List.of("--decode", Phrases.name(settings.decoding())));
    }
    if (isOpen(parsed, SchemaOptions.SCHEMAS) && settings.decoding().isAutomatic()) {
      words.addAll(schemas(command, parsed));
    }
    if (session.isRedirected() && command.equals("key") && isOpen(parsed, "--limit")) {
      words.add("--limit=" + (Integer.MAX_VALUE - 1));
    }
    if (settings.at().isPresent() && isOpen(parsed, "--at")) {
      words.addAll(List.of("--at", settings.at().get().toString()));
    }
    if (settings.color() != ColorMode.AUTO && isOpen(parsed, "--color")) {
      words.addAll(List.of("--color", settings.color().name().toLowerCase(Locale.ROOT)));
    }
    return words;
  }

  /** inspect is given only partition directories, and _schemas may be on another broker. */
  private List<String> schemas(String command, ParseResult parsed) {
    Settings settings = session.settings();
    List<String> words = new ArrayList<>();
    if (!parsed.hasMatchedOption("--key-message") && !parsed.hasMatchedOption("--value-message")) {
      words.addAll(settings.schemas().arguments());
    }
    boolean readsRecords =
        settings.showsKeys()
            || settings.showsValues()
            || hasAny(parsed, "--show-keys", "--show-values", "--grep", "--key");
    if (command.equals("inspect") && readsRecords) {
      for (Path replica : settings.decoder().schemaReplicas()) {
        words.addAll(List.of(SchemaOptions.SCHEMAS_IN_EVIDENCE, replica.toString()));
      }
    }
    return words;
  }

  /** A lambda would keep picocli's class out of the archive of classes: see Program. */
  private static boolean hasAny(ParseResult parsed, String... options) {
    for (String option : options) {
      if (parsed.hasMatchedOption(option)) {
        return true;
      }
    }
    return false;
  }

  /** Whether the command knows the option and was not given it. */
  private static boolean isOpen(ParseResult parsed, String option) {
    return parsed.commandSpec().findOption(option) != null && !parsed.hasMatchedOption(option);
  }

  private List<String> partition(String command, ParseResult parsed) {
    boolean isOpen =
        switch (command) {
          case "compare", "diff", "risk" ->
              parsed.matchedPositionals().isEmpty() && !parsed.hasMatchedOption("--topic");
          case "txns", "clean" ->
              parsed.matchedPositionals().isEmpty()
                  && !parsed.hasMatchedOption("--topic")
                  && !parsed.hasMatchedOption("--transactional-id");
          case "key" -> isKeyHere(parsed);
          default -> false;
        };
    return isOpen && isOpen(parsed, PARTITION)
        ? session
            .position()
            .partition()
            .map(p -> List.of(PARTITION, p.toString()))
            .orElse(List.of())
        : List.of();
  }

  /** A key that the current partition lacks is searched everywhere. */
  private boolean isKeyHere(ParseResult parsed) {
    if (parsed.matchedPositionals().size() != 1
        || session.position().partition().isEmpty()
        || hasAny(
            parsed, PARTITION, "--topic", "--misdirected", "--bootstrap-server", "--redact")) {
      return false;
    }
    TopicPartition here = session.position().partition().get();
    KeyFilter key;
    try {
      key =
          KeyArgument.parse(
              parsed.matchedPositional(0).originalStringValues().get(0),
              Optional.empty(),
              session.settings().decoder());
    } catch (IllegalArgumentException e) {
      return false; // the command says what is wrong with the key
    }
    boolean isHere = hasKey(here, key);
    session.console().out().flush();
    session
        .console()
        .advise(
            isHere
                ? "This answer is for " + here + ". Add -t '*' to search all topics."
                : "The key was not found in " + here + ", so all partitions are searched.");
    return isHere;
  }

  private boolean hasKey(TopicPartition partition, KeyFilter key) {
    try (PauseProgress progress = new PauseProgress(session.console())) {
      return session.holdings().ofPartition(partition).stream()
          .map(replica ->
              new LogSteps(
                  session.view(),
                  replica.directory(),
                  session.console()::wantsResults,
                  (offset, bytes) -> progress.read(bytes)))
          .anyMatch(log -> log.record(-1, false, key).isPresent());
    }
  }

  private List<String> directories(String command, int given) throws NotHere {
    return switch (command) {
      case "compare", "diff", "risk" -> given == 0 ? session.holdings().arguments() : List.of();
      case "verify-evidence", "key" -> given == 1 ? session.holdings().arguments() : List.of();
      case "check", "inspect" -> given == 0 ? here() : List.of();
      case "txns", "clean" ->
          given > 0
              ? List.of()
              : session.position().broker().isEmpty()
                  ? session.holdings().arguments()
                  : List.of(session.holdings().argument(broker()));

      default -> List.of();
    };
  }

  /** The broker of the position, or the only one. */
  private String broker() throws NotHere {
    List<String> all = session.holdings().brokers();
    return session
        .position()
        .broker()
        .or(() -> all.size() == 1 ? Optional.of(all.get(0)) : Optional.empty())
        .orElseThrow(
            () -> new NotHere("no broker is selected; cd to one, for example: cd " + all.get(0)));
  }

  /** The file, partition directories or log dirs of the position. */
  private List<String> here() {
    Position position = session.position();
    if (position.partition().isPresent()) {
      return session.holdings().at(position).stream()
          .map(session::place)
          .map(Path::toString)
          .toList();
    }
    return position
        .broker()
        .map(session.holdings()::ofBroker)
        .orElse(session.holdings().held().replicas())
        .stream()
        .map(HeldReplica::logDir)
        .map(Path::toString)
        .distinct()
        .toList();
  }
}
