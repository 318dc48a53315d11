package org.logdiff.cli.shell;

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
import org.logdiff.analysis.HeldReplicas.HeldReplica;
import org.logdiff.analysis.inspect.LogEntry;
import org.logdiff.analysis.inspect.LogSteps;
import org.logdiff.analysis.inspect.Neighbourhood;
import org.logdiff.analysis.plan.Result;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Finding;
import org.logdiff.cli.compare.ReportRecipe;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.console.Paint;

/** What the shell remembers between commands. */
final class Session {
  private static final int MOST_LINES = 2000;
  private static final int WIDTH = 80;

  private final Console console;
  private final Holdings holdings;
  private Settings settings;
  private final Places places;
  private final SessionRecord record = new SessionRecord();
  private final Instant startTime = Instant.now();
  private final List<String> lines = new ArrayList<>();
  private final Set<String> unread = new HashSet<>();
  private Supplier<List<String>> history = () -> List.copyOf(lines);
  private IntSupplier columns = () -> WIDTH;
  private Position position;
  private Optional<Result<ComparisonReport>> result = Optional.empty();
  private Optional<ReportRecipe> recipe = Optional.empty();
  private Optional<Finding> finding = Optional.empty();
  private boolean isOver;

  Session(Console console, Holdings holdings, Settings settings, Position start) {
    this.console = console;
    this.holdings = holdings;
    this.settings = settings;
    this.places = new Places(holdings);
    this.position = start;
  }

  Console console() {
    return console;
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

  /** How wide the terminal is now. */
  int columns() {
    return columns.getAsInt();
  }

  /** Somebody knows how wide the terminal is. */
  void measureBy(IntSupplier measure) {
    columns = measure;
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
  }

  /** Says what could not be read, once for each command: steps look at the same log repeatedly. */
  void complainOfUnread(List<String> failures) {
    failures.stream().filter(unread::add).forEach(console::complain);
  }

  /** A line of results. */
  void say(String text) {
    console.out().println(console.printable().text(text));
  }

  Paint paint() {
    return console.paint(settings.color());
  }

  Position position() {
    return position;
  }

  void move(Position to) {
    position = to;
  }

  /** Goes to an entry and remembers that it was seen. */
  void see(HeldReplica replica, LogEntry entry) {
    position = position.at(entry.offset());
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
    result = Optional.of(compared);
  }

  /** The finding that was last looked at; empty before the first. */
  Optional<Finding> finding() {
    return finding;
  }

  void choose(Finding chosen) {
    finding = Optional.of(chosen);
  }

  /** The directories under examination: nothing may be written there, whatever command it is. */
  List<List<Path>> examined() {
    return holdings.paths();
  }

  /** Whether the user wants to leave. */
  boolean isOver() {
    return isOver;
  }

  void end() {
    isOver = true;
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
              .formatted(meant.get(0).partition(), meant.get(0).broker()));
    }
    return meant.get(0);
  }

  private String anyPartition() {
    return holdings.held().replicas().stream()
        .filter(replica -> !replica.partition().topic().startsWith("__"))
        .findFirst()
        .map(replica -> replica.broker() + "/" + replica.partition())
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
    return new LogSteps(place(replica), console::wantsResults);
  }

  /** All replicas of the partition, around an offset. */
  Neighbourhood around(long offset, int before, int after) throws NotHere {
    if (position.partition().isEmpty()) {
      replicas();
    }
    List<Neighbourhood.Place> all = new ArrayList<>();
    for (HeldReplica replica : holdings.ofPartition(position.partition().orElseThrow())) {
      all.add(
          new Neighbourhood.Place(replica.broker(), replica.directory(), replica.storedLogStart()));
    }
    return Neighbourhood.of(offset, all, before, after, console::wantsResults);
  }

  void use(Settings other) {
    settings = other;
  }
}
