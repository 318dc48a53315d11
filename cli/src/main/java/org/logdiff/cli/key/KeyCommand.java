package org.logdiff.cli.key;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.logdiff.analysis.command.key.KeyDiagnosis;
import org.logdiff.analysis.command.key.KeyInquiry;
import org.logdiff.analysis.command.key.TopicFacts;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.replica.UnreadFiles;
import org.logdiff.analysis.evidence.replica.Unreadable;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.analysis.inspect.KeyFilter;
import org.logdiff.cli.command.ConsoleCommand;
import org.logdiff.cli.command.ExitStatus;
import org.logdiff.cli.compare.script.MisdirectedScript;
import org.logdiff.cli.compare.script.ScriptFile;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.console.PauseProgress;
import org.logdiff.cli.console.TextLength;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.cli.input.cluster.FetchedEvidence;
import org.logdiff.cli.key.cause.Answer;
import org.logdiff.cli.key.cause.AnswerWords;
import org.logdiff.cli.key.cause.KeyForms;
import org.logdiff.cli.key.cause.MisdirectionWords;
import org.logdiff.cli.key.cause.MissingReplicaWords;
import org.logdiff.cli.key.cause.TopicWords;
import org.logdiff.cli.key.history.KeySearch;
import org.logdiff.cli.option.ClusterOptions;
import org.logdiff.cli.option.ConfigOption;
import org.logdiff.cli.option.DetailOptions;
import org.logdiff.cli.option.FormOptions.Rendering;
import org.logdiff.cli.option.OutputOptions;
import org.logdiff.cli.option.PartitionOptions;
import org.logdiff.cli.option.ReadingOptions;
import org.logdiff.cli.option.SchemaOptions;
import org.logdiff.cli.output.decode.RecordDecoder;
import org.logdiff.cli.output.json.JsonDocument;
import org.logdiff.cli.output.key.KeyArgument;
import org.logdiff.cli.output.key.KeyDisclosure;
import org.logdiff.cli.output.key.Salt;
import org.logdiff.cli.output.redact.Redaction;
import org.logdiff.live.ClusterStream;
import org.logdiff.live.FetchSchedule;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Says what consumers get for a key and why, and shows its history on all replicas. */
@Command(
    name = "key",
    sortOptions = false,
    description = {
      "Says what consumers get for a key and why, as when a deleted key is back.",
      "Its history on all replicas follows. '-' is a replica without a record at that offset. 'latest' is the last record that is neither aborted nor in an open transaction."
    },
    synopsisHeading = "Usage: ",
    customSynopsis = {
      "logdiff key KEY DIR... [OPTION...]",
      "       logdiff key --misdirected DIR... -t TOPIC [OPTION...]"
    },
    parameterListHeading = "%nArguments:%n",
    optionListHeading = "%nOptions:%n",
    exitCodeListHeading = "%nExit status:%n",
    exitCodeList = {
      "0:The replicas were searched, and no fault of theirs decides the key.",
      "1:An error of the comparison decides the key, or it comes back when its tombstone expires.",
      "2:Something that was asked for could not be done.",
      "3:Some records could not be read, the comparison is undetermined, or a deleted key may come back."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  logdiff key order-17 /mnt/kafka1 /mnt/kafka2 /mnt/kafka3 -t orders",
      "  logdiff key sha256:9da2aeb24657b466 /mnt/kafka* -p foo-0 --show-keys",
      "  logdiff key order-17 --bootstrap-server HOST:9092 -t orders",
      "  logdiff key --misdirected /mnt/kafka* -t orders --remedy-script remedy.sh"
    })
public final class KeyCommand extends ConsoleCommand {
  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "KEY",
      description =
          "Its text, number or decoded JSON, 0x and its bytes in hex, the sha256:... that a report printed, or /REGEX/.")
  private String key;

  @Parameters(
      index = "1..*",
      arity = "0..*",
      paramLabel = "DIR",
      description =
          "A broker's log dir, several of one broker joined by commas, or a partition directory.")
  private List<String> directories = new ArrayList<>();

  @Mixin private PartitionOptions partitions;

  @Mixin private ClusterOptions cluster;

  @Option(
      names = "--misdirected",
      description =
          "In place of KEY: list the values whose tombstone went to another partition or has other key bytes.")
  private boolean listsMisdirected;

  @Option(
      names = "--remedy-script",
      paramLabel = "FILE",
      description =
          "Write a script that deletes the values that misdirected tombstones have left behind, once their owner has confirmed each in a list. It holds the keys.")
  private String remedyScript;

  @Mixin private ConfigOption config;

  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "Show the key's last N offsets, or N values with --misdirected. Default: 20.")
  private int limit = 20;

  @Option(names = "--show-values", description = "Show the values too.")
  private boolean showsValues;

  @Option(
      names = "--redact",
      paramLabel = "FILE",
      description =
          "Leave out paths and names, and hash keys with the secret in FILE. KEY may then be a hash from a report that was redacted with it, and --show-keys reveals that key.")
  private Path redactingSecret;

  @Option(
      names = "--secret",
      paramLabel = "FILE",
      description =
          "Find a key by its hash as with --redact FILE, but hide nothing. Slim copies with hashed keys need their secret.")
  private Path secret;

  @Mixin private SchemaOptions schemas;

  @Mixin private DetailOptions details;

  @Mixin private OutputOptions output;

  @Mixin private ReadingOptions reading;

  private RecordDecoder decoder;
  private TextLength detail;
  private UnreadFiles unread;
  private Optional<Salt> salt = Optional.empty();

  /** Of --secret, or else of --redact. */
  private Optional<Salt> keySecret = Optional.empty();

  private Redaction redaction = Redaction.NONE;

  public KeyCommand(Console console) {
    super(console);
  }

  @Override
  public Integer call() {
    unread = UnreadFiles.fromNowOn(console.view());
    if (limit < 1) {
      throw problem("--limit must be at least 1");
    }
    List<String> given = new ArrayList<>(directories);
    if (key == null && !listsMisdirected) {
      throw problem("name the key, and then the brokers' log dirs");
    } else if (key != null && listsMisdirected) {
      given.add(0, key);
    }
    if (given.isEmpty() && !cluster.isGiven(spec.commandLine())) {
      throw problem("name the brokers' log dirs after the key, or --bootstrap-server HOST:PORT");
    }
    PartitionSelection selection = partitions.given(spec.commandLine());
    if (listsMisdirected && (selection.takesAll() || !selection.partitions().isEmpty())) {
      throw problem(
          "--misdirected needs --topic and no --partition, because a tombstone may be in any partition of the topic");
    }
    List<List<Path>> brokers = brokers(given);
    detail = details.given(spec.commandLine(), console);
    if (redactingSecret != null) {
      redact(brokers);
    }
    decoder = schemas.decoder(console, brokers);
    KeyFilter filter = listsMisdirected ? null : filter();
    String objection = output.objection(brokers);
    if (objection != null) {
      return refuse(objection);
    }
    KeyForms forms = new KeyForms(decoder);
    GivenConfig settings = config.given(spec.commandLine(), console.view(), brokers);
    KeyInquiry inquiry =
        new KeyInquiry(
            console.view(), console.brokerNames(), settings, forms, System.currentTimeMillis());
    try (PauseProgress progress = new PauseProgress(console)) {
      if (!cluster.isGiven(spec.commandLine())) {
        inquiry.showProgressTo(progress::read); // a fetch shows its own
      }
      return listsMisdirected
          ? listMisdirected(brokers, selection, inquiry)
          : trace(
              brokers,
              selection,
              filter,
              settings,
              new KeyQuestion(inquiry, forms, KeyArgument.text(key), selection),
              progress);
    } catch (IOException e) {
      return refuse(Unreadable.why(e));
    }
  }

  private void redact(List<List<Path>> brokers) {
    if (showsValues || remedyScript != null) {
      throw problem(
          (showsValues ? "--show-values" : "--remedy-script")
              + " needs the real names and keys, so it cannot be combined with --redact");
    }
    salt = Optional.of(read("--redact", redactingSecret));
    redaction =
        Redaction.begin(salt.get(), false, console.brokerNames())
            .numbering(console.view(), brokers);
  }

  private Salt read(String option, Path file) {
    try {
      return Salt.read(file, console::complain);
    } catch (IOException e) {
      throw problem(option + " " + file + ": " + OutputFile.reason(e));
    }
  }

  private int trace(
      List<List<Path>> brokers,
      PartitionSelection selection,
      KeyFilter filter,
      GivenConfig settings,
      KeyQuestion question,
      PauseProgress progress)
      throws IOException {
    if (!cluster.isGiven(spec.commandLine())) {
      HashedKeys hashed =
          HashedKeys.in(console.view(), brokers, selection, console.brokerNames(), key, keySecret);
      KeySearch found =
          KeySearch.run(
              console.view(),
              brokers,
              selection,
              hashed.addedTo(filter),
              limit,
              console.brokerNames(),
              progress::read);
      Optional<String> refusal = hashed.refusalFor(found);
      if (refusal.isPresent()) {
        return refuse(refusal.get());
      }
      question.followInFiles(brokers, found);
      KeyDiagnosis diagnosis = question.diagnosis();
      question.compare(console, brokers, found, diagnosis);
      question.check(console, brokers, found, settings);
      return tell(found, question, diagnosis);
    }
    try (FetchedEvidence fetched = connect(selection, brokers)) {
      ClusterStream stream = fetched.stream(FetchSchedule.ALL);
      if (cluster.wantsEstimate()) {
        return fetched.print(stream.estimate());
      }
      if (selection.takesAll()) {
        console.advise(
            "Only the compacted topics of the cluster are searched; name others with --topic.");
      } else if (!selection.partitions().isEmpty()) {
        console.advise(
            "Only the named partitions are searched; to find a tombstone in another one, give --topic instead.");
      }
      KeySearch found =
          fetched.showing(() ->
              ClusterKeySearch.run(
                  console.view(),
                  stream,
                  brokers,
                  selection,
                  filter,
                  limit,
                  console.brokerNames(),
                  question));
      return tell(found, question, withGroups(question));
    }
  }

  /** Fetches __consumer_offsets only if the answer has groups to name. */
  private KeyDiagnosis withGroups(KeyQuestion question) {
    KeyDiagnosis without = question.diagnosis();
    if (without.mayHaveLostTombstones().isEmpty() || !cluster.wantsCoordinators()) {
      return without;
    }
    PartitionSelection groups = new PartitionSelection(List.of(), List.of("__consumer_offsets"));
    try (FetchedEvidence fetched =
        FetchedEvidence.of(
            console,
            spec.commandLine(),
            cluster,
            FetchedEvidence.planOne(console.view(), groups, OptionalInt.empty(), false))) {
      fetched.fetchAll();
      question.readGroupsIn(fetched.fetch().directories());
      return question.diagnosis();
    } catch (IOException e) {
      console.advise("logdiff: the groups' offsets could not be read: " + Unreadable.why(e));
      return without;
    }
  }

  /** The passes go over all partitions of a topic, so those of a cluster are fetched at once. */
  private int listMisdirected(
      List<List<Path>> given, PartitionSelection selection, KeyInquiry inquiry) throws IOException {
    List<List<Path>> brokers = new ArrayList<>(given);
    List<KeySearch> limits = new ArrayList<>();
    try (FetchedEvidence fetched =
        cluster.isGiven(spec.commandLine()) ? connect(selection, given) : null) {
      if (fetched != null) {
        if (cluster.wantsEstimate()) {
          return fetched.print(fetched.fetch().estimate());
        }
        fetched.fetchAll();
        fetched.fetch().directories().forEach(directory -> brokers.add(List.of(directory)));
        limits.add(ClusterKeySearch.omissions(fetched.fetch(), selection));
      }
      limits.add(KeySearch.withoutKey(console.view(), brokers, selection, console.brokerNames()));
      inquiry.findMisdirected(brokers, selection::takes);
      KeyDiagnosis diagnosis = inquiry.diagnosis();
      for (TopicFacts topic : diagnosis.topics()) {
        limits.add(new KeySearch(List.of(), 0, List.of(), topic.unread()));
      }
      KeySearch search = withUnreadFiles(KeySearch.joined(limits));
      Answer total = TopicWords.of(diagnosis, remedyScript != null);
      // Only the JSON has an answer for each key, and there may be millions.
      Supplier<List<Answer>> answers =
          () ->
              Stream.concat(
                      Stream.of(total),
                      diagnosis.answers().stream()
                          .map(facts -> AnswerWords.of(diagnosis, facts, Optional.empty())))
                  .toList();
      return write(
              answers,
              diagnosis,
              search,
              text -> renderer().render(total, diagnosis, search, limit, text))
          .code();
    }
  }

  private FetchedEvidence connect(PartitionSelection selection, List<List<Path>> brokers)
      throws IOException {
    return FetchedEvidence.of(
        console,
        spec.commandLine(),
        cluster,
        FetchedEvidence.planRecords(console.view(), selection, brokers));
  }

  private KeySearch withUnreadFiles(KeySearch search) {
    List<String> named = Stream.concat(search.failures().stream(), search.gaps().stream()).toList();
    return KeySearch.joined(
        List.of(search, new KeySearch(List.of(), 0, unread.beyond(named, List.of()), List.of())));
  }

  private int tell(KeySearch found, KeyQuestion question, KeyDiagnosis diagnosis) {
    KeySearch ofGiven =
        withUnreadFiles(
            found.histories().isEmpty()
                ? KeySearch.joined(
                    List.of(found, new KeySearch(List.of(), 0, List.of(), decoder.undecodedKeys())))
                : found);
    List<Answer> answers = question.answers(diagnosis, ofGiven, keys());
    List<String> unseen =
        answers.stream()
            .flatMap(each -> MissingReplicaWords.addTo(each, diagnosis).stream())
            .toList();
    KeySearch search =
        KeySearch.joined(
            List.of(
                ofGiven,
                new KeySearch(
                    List.of(),
                    0,
                    List.of(),
                    unseen.isEmpty() ? question.doubts(ofGiven) : unseen)));
    return write(
            () -> answers,
            diagnosis,
            search,
            text -> renderer().render(answers, search, limit, text))
        .and(question.status(answers, search))
        .and(
            found.histories().isEmpty()
                    && diagnosis.topics().stream().anyMatch(each -> !each.unread().isEmpty())
                ? ExitStatus.UNDETERMINED
                : ExitStatus.CLEAN)
        .code();
  }

  private ExitStatus write(
      Supplier<List<Answer>> answers, KeyDiagnosis diagnosis, KeySearch search, Rendering asText) {
    search.failures().forEach(console::complain);
    boolean written =
        output.write(
            console,
            json ->
                JsonDocument.write(
                    KeyHistoryJson.of(
                        answers.get(), diagnosis, search, tool(redaction), keys(), showsValues),
                    console.brokerNames(),
                    json),
            asText);
    written &=
        ScriptFile.write(
            "--remedy-script",
            remedyScript,
            console,
            () -> new MisdirectedScript(tool(), MisdirectionWords::of).of(diagnosis.answers()));
    return (written && search.failures().isEmpty() ? ExitStatus.CLEAN : ExitStatus.NOT_DONE)
        .and(statusOfReturningKeys(diagnosis))
        .and(search.gaps().isEmpty() ? ExitStatus.CLEAN : ExitStatus.UNDETERMINED);
  }

  private static ExitStatus statusOfReturningKeys(KeyDiagnosis diagnosis) {
    return diagnosis.answers().stream()
        .flatMap(answer -> answer.subject().returns().stream())
        .map(each -> each.isError() ? ExitStatus.ERROR_FOUND : ExitStatus.UNDETERMINED)
        .reduce(ExitStatus.CLEAN, ExitStatus::and);
  }

  private KeyDisclosure keys() {
    return new KeyDisclosure(output.showsKeys(), Optional.empty(), salt).decodedBy(decoder);
  }

  private KeyHistoryRenderer renderer() {
    return new KeyHistoryRenderer(
        output.paint(console), console.printable(), keys(), showsValues, detail);
  }

  private KeyFilter filter() {
    keySecret = secret == null ? salt : Optional.of(read("--secret", secret));
    try {
      return KeyArgument.parse(key, keySecret, decoder);
    } catch (IllegalArgumentException e) {
      throw problem(e.getMessage());
    }
  }
}
