package org.logdiff.cli.shell;

import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.command.compare.HeldReplicas.HeldReplica;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.inspect.LogEntry;
import org.logdiff.analysis.inspect.LogSteps;
import org.logdiff.analysis.inspect.Neighbourhood;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Finding;
import org.logdiff.cli.compare.ReportRecipe;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.console.GivenInputs;
import org.logdiff.cli.console.Paint;
import org.logdiff.cli.console.Printable;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;

/** What the shell remembers between commands. */
final class ShellSession {
  private static final int MOST_LINES = 2000;

  private final EvidenceView view;
  private Console console;
  private final Holdings holdings;
  private final GivenInputs ownInputs;
  private Settings settings;
  private final Places places;
  private final SessionRecord record;
  private final Instant startTime = Instant.now();
  private final List<String> lines = new ArrayList<>();
  private final Set<String> unread = new HashSet<>();
  private Supplier<List<String>> history = () -> List.copyOf(lines);
  private IntSupplier columns = () -> console.printable().lineColumns();
  private IntSupplier rows = () -> 0;

  /** Returns the user's answer to a question; empty if nobody can be asked. */
  private Optional<UnaryOperator<String>> asker = Optional.empty();

  private Runnable clearer = () -> {};
  private Position position;
  private Optional<ShownPage> page = Optional.empty();
  private Optional<Result<ComparisonReport>> result = Optional.empty();
  private Optional<ReportRecipe> recipe = Optional.empty();
  private GivenInputs comparedInputs = GivenInputs.UNKNOWN;
  private Optional<Finding> finding = Optional.empty();
  private Position placeOfFinding;
  private List<Comparisons.Numbered> numbered;
  private boolean wereValuesAskedFor;
  private boolean isOver;
  private boolean isRedirected;
  private boolean showsFindings;
  private boolean followsFindings;
  private boolean isComparisonImplied;
  private final Optional<TopicPartition> openedOn;
  private Optional<Comparisons.Compared> aside = Optional.empty();

  ShellSession(Console console, Holdings holdings, Settings settings, Position start) {
    view = console.view();
    this.console = console;
    this.holdings = holdings;
    ownInputs = console.printable().inputs().ofBrokers(holdings.brokers().size());
    this.settings = settings;
    this.places = new Places(view, holdings);
    this.record = new SessionRecord(holdings);
    this.position = start;
    openedOn = start.partition();
  }

  Console console() {
    return console;
  }

  EvidenceView view() {
    return view;
  }

  Holdings holdings() {
    return holdings;
  }

  Settings settings() {
    return settings;
  }

  Places places() {
    return places;
  }

  /** What the user has seen and noted. */
  SessionRecord record() {
    return record;
  }

  Instant start() {
    return startTime;
  }

  /** The lines that were typed, the last ones at the end. */
  List<String> history() {
    return history.get();
  }

  /** Somebody else keeps what is typed. */
  void keepHistory(Supplier<List<String>> keeper) {
    history = keeper;
  }

  /** How wide the terminal is now; more than any line needs if the output goes to a file. */
  int columns() {
    return columns.getAsInt();
  }

  /** How many rows the terminal has now; 0 if that is not known. */
  int rows() {
    return rows.getAsInt();
  }

  /** Somebody knows the size of the terminal. */
  void measureBy(IntSupplier width, IntSupplier height) {
    columns = width;
    rows = height;
  }

  /** The session has a terminal whose screen can be cleared. */
  void clearScreenWith(Runnable ofTerminal) {
    clearer = ofTerminal;
  }

  void clearScreen() {
    console.out().flush();
    clearer.run();
  }

  /** A line that is run. */
  void typed(String line) {
    if (lines.size() == MOST_LINES) {
      lines.remove(0);
    }
    lines.add(line);
  }

  /** Before a command. */
  void begin() {
    unread.clear();
    followsFindings = showsFindings;
    showsFindings = false;
  }

  /** The present command leaves the user with the numbers of the findings. */
  void showFindings() {
    showsFindings = true;
  }

  /** Whether the previous command did, so that a bare number means a finding. */
  boolean followsFindings() {
    return followsFindings;
  }

  /** Says what could not be read, once for each command: steps look at the same log repeatedly. */
  void complainOfUnread(List<String> failures) {
    failures.stream().filter(unread::add).forEach(console::complain);
  }

  /** A line of results. */
  void say(String text) {
    console.out().println(console.printable().text(text));
  }

  /** For text about the session's own replicas. */
  Printable printableForReplicas() {
    return console.printable().with(holdings.names());
  }

  /** For text about the last comparison, which 'diff' may have made of other directories. */
  Printable printableForFindings() {
    return console.printable().with(comparedNames()).with(comparedInputs);
  }

  /** The names of the brokers in the last comparison, which must exist. */
  BrokerNames comparedNames() {
    return recipe.orElseThrow().request().brokerNames();
  }

  /** The names of the brokers in the findings of a partition. */
  BrokerNames comparedNames(String partition) {
    return numbers(partition) ? comparedNames() : holdings.names();
  }

  Paint paint() {
    return console.paint(settings.color());
  }

  Position position() {
    return position;
  }

  void move(Position to) {
    position = to;
    page = Optional.empty();
  }

  /** The last page of a list; empty if the user has moved since. */
  Optional<ShownPage> page() {
    return page;
  }

  void turnTo(ShownPage shown) {
    page = Optional.of(shown);
  }

  /** Goes to an entry and remembers that it was seen. */
  void see(HeldReplica replica, LogEntry entry) {
    move(position.at(entry.offset()));
    record.see(replica, entry);
  }

  /** The last comparison's; empty before the first. */
  Optional<ComparisonReport> report() {
    return result.map(Result::report);
  }

  /** The result of the last comparison; empty before the first. */
  Optional<Result<ComparisonReport>> result() {
    return result;
  }

  /** How the last comparison was made; empty before the first. */
  Optional<ReportRecipe> recipe() {
    return recipe;
  }

  void remember(ReportRecipe made, Result<ComparisonReport> compared) {
    recipe = Optional.of(made);
    comparedInputs = console.printable().inputs();
    numbered = null;
    aside = Optional.empty();
    isComparisonImplied = false;
    wereValuesAskedFor = made.request().exhibitBytes() && !settings.showsValues();
    result = Optional.of(compared);
  }

  /** The same for a comparison that the shell has made without being asked. */
  void rememberImplied(Comparisons.Compared compared) {
    remember(compared.recipe(), compared.result());
    isComparisonImplied = true;
    comparedInputs = ownInputs;
  }

  /** The partition in which the shell was started. */
  Optional<TopicPartition> openedOn() {
    return openedOn;
  }

  /** Keeps a comparison that serves only for browsing. It does not count as the last comparison. */
  void keepAside(Comparisons.Compared compared) {
    aside = Optional.of(compared);
  }

  /** Whether the last comparison has the partition, so that its findings have numbers. */
  boolean numbers(String partition) {
    return last().flatMap(compared -> compared.reportOf(partition)).isPresent();
  }

  /** The last comparison if it has the partition, or else the one aside if that has it. */
  Optional<Comparisons.Compared> comparisonOf(String partition) {
    return numbers(partition)
        ? last()
        : aside.filter(compared -> compared.reportOf(partition).isPresent());
  }

  private Optional<Comparisons.Compared> last() {
    return result.map(compared -> new Comparisons.Compared(recipe.orElseThrow(), compared));
  }

  boolean isComparisonImplied() {
    return isComparisonImplied;
  }

  /** Whether the last comparison was given {@code --show-values} itself, and not by {@code set}. */
  boolean wereValuesAskedFor() {
    return wereValuesAskedFor;
  }

  /** The findings of the last comparison with their numbers; none before the first. */
  List<Comparisons.Numbered> numbered() {
    if (numbered == null) {
      numbered = result.map(Comparisons::numbered).orElse(List.of());
    }
    return numbered;
  }

  /** The finding that was last looked at; empty before the first. */
  Optional<Finding> finding() {
    return finding;
  }

  /** Goes to a finding. */
  void choose(Finding chosen, Position place) {
    finding = Optional.of(chosen);
    placeOfFinding = place;
    move(place);
  }

  /** That finding, as long as the user has not gone to another partition or offset. */
  Optional<Finding> findingHere() {
    return finding.filter(any ->
        placeOfFinding.partition().equals(position.partition())
            && placeOfFinding.offset().equals(position.offset()));
  }

  /** The directories under examination: nothing may be written there, whatever command it is. */
  List<List<Path>> examined() {
    return holdings.paths();
  }

  /** Whether the user wants to leave. */
  boolean isOver() {
    return isOver;
  }

  /** Somebody sits there who can answer questions. */
  void askWith(UnaryOperator<String> user) {
    asker = Optional.of(user);
  }

  /** Ends the session, unless that would lose notes and the user prefers to stay. */
  void leave() {
    int unsaved = record.unsavedNotes();
    String loss = Figures.count(unsaved, "note is", "notes are") + " not saved";
    if (unsaved > 0 && asker.isPresent()) {
      console.out().flush();
      String answer = asker.get().apply(loss + " ('export FILE' saves notes). Leave? [y/N] ");
      isOver = answer.strip().matches("(?i)y|yes");
      return;
    }
    if (unsaved > 0) {
      console.advise(
          "logdiff: "
              + loss
              + ". A note takes the rest of its line, so put 'export FILE' on a line of its own.");
    }
    isOver = true;
  }

  /**
   * Whether the user has sent the output to a program or a file, which gets every row of a list.
   */
  boolean isRedirected() {
    return isRedirected;
  }

  /** Runs commands whose output does not go to the screen, and so is not cut to its width. */
  int redirected(IntSupplier commands) {
    boolean was = isRedirected;
    IntSupplier usualColumns = columns;
    isRedirected = true;
    columns = () -> Printable.UNWRAPPED;
    try {
      return commands.getAsInt();
    } finally {
      isRedirected = was;
      columns = usualColumns;
    }
  }

  /** Runs a command whose output goes to a file. */
  int writingTo(OutputStream file, String name, IntSupplier command) {
    Console usual = console;
    console = usual.into(file, name);

    try {
      return redirected(command);
    } finally {
      console.out().flush();
      console = usual;
    }
  }

  /**
   * The replicas meant by the position.
   *
   * @throws NotHere if there is none
   */
  List<HeldReplica> replicas() throws NotHere {
    List<HeldReplica> meant = holdings.at(position);
    if (meant.isEmpty()) {
      throw new NotHere("no partition is selected; cd to one, for example: cd " + anyPartition());
    }
    return meant;
  }

  /**
   * The one replica meant by the position.
   *
   * @throws NotHere if there is none, or several
   */
  HeldReplica replica() throws NotHere {
    List<HeldReplica> meant = replicas();
    if (meant.size() > 1) {
      throw new NotHere(
          "this is %s on all brokers; cd to one of them, for example: cd %s"
              .formatted(meant.get(0).partition(), holdings.placeOf(meant.get(0))));
    }
    return meant.get(0);
  }

  private String anyPartition() {
    return holdings.held().replicas().stream()
        .filter(replica -> !replica.partition().topic().startsWith("__"))
        .findFirst()
        .map(replica -> holdings.placeOf(replica) + "/" + replica.partition())
        .orElse("BROKER/PARTITION");
  }

  /**
   * The offset given, else that of the position.
   *
   * @throws NotHere if there is neither
   */
  long offset(Long given) throws NotHere {
    if (given != null) {
      return given;
    }
    OptionalLong here = position.offset();
    return here.orElseThrow(
        () -> new NotHere("no offset is selected; give one, or go to one, for example: goto 0"));
  }

  /** What is read of a replica: the file that was entered, if there is one, else its directory. */
  Path place(HeldReplica replica) {
    return position.file().map(replica.directory()::resolve).orElse(replica.directory());
  }

  LogSteps steps(HeldReplica replica) {
    return new LogSteps(view, place(replica), console::wantsResults);
  }

  /** All replicas of the partition, also if the user has gone to one of them. */
  List<HeldReplica> allReplicas() throws NotHere {
    return holdings.ofPartition(replicas().get(0).partition());
  }

  /** All replicas of the partition, around an offset. */
  Neighbourhood around(long offset, int before, int after) throws NotHere {
    List<Neighbourhood.Place> all = new ArrayList<>();
    for (HeldReplica replica : allReplicas()) {
      all.add(
          new Neighbourhood.Place(replica.broker(), replica.directory(), replica.storedLogStart()));
    }
    return Neighbourhood.of(view, offset, all, before, after, console::wantsResults);
  }

  void use(Settings other) {
    settings = other;
  }
}
