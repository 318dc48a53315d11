package org.logdiff.cli.console;

import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.format.disk.EvidenceView;

/**
 * What a run has around it: where results and complaints go, and what the environment says. The
 * only class that knows the process's own streams; a test makes one of its own.
 */
public final class Console {
  /** A listing of a log is long: the encoder alone would write every 8 KiB. */
  private static final int WRITE_BYTES = 64 << 10;

  private static final int NARROWEST_COLUMNS = 60;

  private final ResultStream results;
  private final Utf8Writer lines;
  private final PrintWriter out;
  private final Writer err;
  private final boolean outIsTerminal;
  private final boolean errIsTerminal;
  private final Map<String, String> environment;
  private Printable printable;
  private UnaryOperator<String> complaintLayout = UnaryOperator.identity();
  private EvidenceView view;
  private Audience audience = Audience.ANYONE;
  private String resultsName = "standard output";
  private LongSupplier nanoClock = () -> 0;
  private boolean isWithin;
  private final InputStream in;
  private final boolean inIsTerminal;
  private final Interruption interruption;
  private final RunLog log = new RunLog();

  /** The outputs that have failed, each as the last line names it. */
  private final Map<String, String> unwritten = Collections.synchronizedMap(new LinkedHashMap<>());

  private volatile boolean isUnwrittenListed;

  /**
   * @param unicode whether what reads the streams understands UTF-8; else only ASCII is written
   * @param environment variables, as {@code NO_COLOR}
   */
  public Console(
      OutputStream out,
      OutputStream err,
      boolean outIsTerminal,
      boolean errIsTerminal,
      boolean unicode,
      Map<String, String> environment) {
    this(
        InputStream.nullInputStream(),
        out,
        err,
        false,
        outIsTerminal,
        errIsTerminal,
        unicode,
        environment);
  }

  /** One with something to read. */
  public Console(
      InputStream in,
      OutputStream out,
      OutputStream err,
      boolean inIsTerminal,
      boolean outIsTerminal,
      boolean errIsTerminal,
      boolean unicode,
      Map<String, String> environment) {
    this(
        new ResultStream(out),
        new OutputStreamWriter(err, StandardCharsets.UTF_8),
        outIsTerminal,
        errIsTerminal,
        new Printable(
            unicode,
            screenColumns(outIsTerminal, environment),
            lineColumns(outIsTerminal, environment)),
        Map.copyOf(environment),
        in,
        inIsTerminal,
        new Interruption(),
        new EvidenceView());
  }

  private static int screenColumns(boolean outIsTerminal, Map<String, String> environment) {
    return outIsTerminal && environment.getOrDefault("COLUMNS", "").matches("\\d{1,4}")
        ? Integer.parseInt(environment.get("COLUMNS"))
        : 0;
  }

  /** What is piped is not wrapped, so that grep finds whole sentences and paths. */
  private static int lineColumns(boolean outIsTerminal, Map<String, String> environment) {
    String wanted = environment.getOrDefault("LOGDIFF_WIDTH", "");
    if (wanted.matches("\\d{1,4}")) {
      return Math.max(NARROWEST_COLUMNS, Integer.parseInt(wanted));
    }
    int screen = screenColumns(outIsTerminal, environment);
    if (screen > 0) {
      return Math.clamp(screen, NARROWEST_COLUMNS, Printable.USUAL_LINE_COLUMNS);
    }
    return outIsTerminal ? Printable.USUAL_LINE_COLUMNS : Printable.UNWRAPPED;
  }

  private Console(
      ResultStream results,
      Writer err,
      boolean outIsTerminal,
      boolean errIsTerminal,
      Printable printable,
      Map<String, String> environment,
      InputStream in,
      boolean inIsTerminal,
      Interruption interruption,
      EvidenceView view) {
    this.results = results;
    this.lines = new Utf8Writer(new BufferedOutputStream(results, WRITE_BYTES));
    this.out = new PrintWriter(lines);
    this.err = err;
    this.outIsTerminal = outIsTerminal;
    this.errIsTerminal = errIsTerminal;
    this.environment = environment;
    this.printable = printable;
    this.in = in;
    this.inIsTerminal = inIsTerminal;
    this.interruption = interruption;
    this.view = view;
  }

  /**
   * The console of this process. What the JVM cannot tell, {@code bin/logdiff} hands over: {@code
   * logdiff.terminals} lists which of in, out and err are terminals, {@code logdiff.unicode} says
   * whether the locale is UTF-8. Without it, neither is assumed.
   */
  public static Console ofProcess() {
    String terminals = System.getProperty("logdiff.terminals", "");
    return new Console(
            new FileInputStream(FileDescriptor.in),
            new FileOutputStream(FileDescriptor.out),
            new FileOutputStream(FileDescriptor.err),
            terminals.contains("in"),
            terminals.contains("out"),
            terminals.contains("err"),
            Boolean.getBoolean("logdiff.unicode"),
            System.getenv())
        .timedBy(System::nanoTime);
  }

  /**
   * The same surroundings for one command after another: results pass through what is given, and
   * the interruption ends a command and not the program.
   */
  public Console within(UnaryOperator<OutputStream> passage, Interruption ofCommand) {
    Console inner =
        new Console(
                new ResultStream(passage.apply(results)),
                err,
                outIsTerminal,
                errIsTerminal,
                printable,
                environment,
                in,
                inIsTerminal,
                ofCommand,
                view)
            .timedBy(nanoClock);
    inner.isWithin = true;
    return inner;
  }

  /** Whether another program runs the command, and tells the user itself how to go on. */
  public boolean isWithin() {
    return isWithin;
  }

  /**
   * The same surroundings for a command whose results go to a file, so without colour or breaks.
   */
  public Console into(OutputStream file, String name) {
    Console other =
        new Console(
            new ResultStream(file),
            err,
            false,
            errIsTerminal,
            printable.unwrapped(),
            environment,
            in,
            inIsTerminal,
            interruption,
            view);
    other.resultsName = name;
    return other.timedBy(nanoClock);
  }

  /** Sets the clock by which a run counts as long. Without one, no run does. */
  public Console timedBy(LongSupplier clock) {
    nanoClock = clock;
    return this;
  }

  public LongSupplier nanoClock() {
    return nanoClock;
  }

  /** What the user gives, if not by arguments. */
  public InputStream in() {
    return in;
  }

  /** Whether somebody sits there, to type and to read. */
  public boolean isInteractive() {
    return inIsTerminal && outIsTerminal;
  }

  public boolean inIsTerminal() {
    return inIsTerminal;
  }

  public boolean outIsTerminal() {
    return outIsTerminal;
  }

  /** Whether results and complaints appear on the same screen. */
  public boolean hasOneScreen() {
    return outIsTerminal && errIsTerminal;
  }

  /** A variable of the environment; empty if it is not set. */
  public String variable(String name) {
    return environment.getOrDefault(name, "");
  }

  /** For results. Never throws; what goes wrong is told by {@link #finish()}. */
  public PrintWriter out() {
    return out;
  }

  /** The same for what comes by the million. */
  public Utf8Writer lines() {
    return lines;
  }

  /** Whether results still go anywhere; if not, there is no use in more of them. */
  public boolean wantsResults() {
    return results.isOpen() && !interruption.isEnough();
  }

  /** The complaints of this run so far, and the status that its monitoring files have. */
  public RunLog log() {
    return log;
  }

  /** Asks for the running command to end. */
  public Interruption interruption() {
    return interruption;
  }

  /** For complaints that are known to hold nothing but printable text. */
  public Writer err() {
    return err;
  }

  public Printable printable() {
    return printable;
  }

  /** Sets the view in which commands read the evidence. */
  public void use(EvidenceView other) {
    view = other;
  }

  /** The files as the running command sees them. */
  public EvidenceView view() {
    return view;
  }

  /** Sets the names of brokers for the command that is about to run. */
  public void use(BrokerNames names) {
    printable = printable.with(names);
  }

  /** Sets the inputs of the command that is about to run. */
  public void use(GivenInputs inputs) {
    printable = printable.with(inputs);
  }

  /** Sets who may read the reports of the command that is about to run. */
  public void use(Audience ofCommand) {
    audience = ofCommand;
  }

  public boolean areReportsPrivate() {
    return audience == Audience.OWNER;
  }

  /** Has all further hints name the shell's commands. */
  public void use(Prompt prompt) {
    printable = printable.at(prompt);
  }

  /** What the running command calls its brokers, in its requests and in its output. */
  public BrokerNames brokerNames() {
    return printable.brokerNames();
  }

  public Paint paint(ColorMode mode) {
    return new Paint(
        switch (mode) {
          case ALWAYS -> true;
          case NEVER -> false;
          case AUTO -> outIsTerminal && environmentLikesColor();
        });
  }

  private boolean environmentLikesColor() {
    return environment.getOrDefault("NO_COLOR", "").isEmpty()
        && !environment.getOrDefault("TERM", "dumb").equals("dumb");
  }

  /** As the environment says; null if it does not. */
  public String hostName() {
    return environment.get("HOSTNAME");
  }

  /** Draws progress if complaints go to a terminal. */
  public ProgressLine progress() {
    results.announceOutput(); // there is only one line to draw on
    return new ProgressLine(errIsTerminal, err, printable, interruption);
  }

  /** Sets what is done before results or complaints are written. */
  void beforeOutput(Runnable action) {
    results.beforeOutput(action);
  }

  /** Says on one line what went wrong. */
  public void complain(String message) {
    log.complained(message);
    write(complaintLayout.apply("logdiff: " + printable.complaint(message)) + "\n");
  }

  /** Lets the shell, which knows its terminal's width, break long complaints between words. */
  public void layOutComplaintsBy(UnaryOperator<String> layout) {
    complaintLayout = layout;
  }

  /** Tells a person that a file is complete. Scripts and logs get no such line. */
  public void written(String file) {
    if (errIsTerminal) {
      advise("Wrote " + file);
    }
  }

  /**
   * Says that a file could not be written. The last line of the run names it again.
   *
   * @param earlier what has become of the file that had this name; empty if none had
   */
  public void notWritten(String file, String reason, String earlier) {
    String note = earlier.isEmpty() ? "" : " (" + earlier + ")";
    if (unwritten.putIfAbsent(file, file + note) == null) {
      complain("cannot write " + file + ": " + reason + note);
    }
  }

  /** Names each output that has failed, unless the last line does so already. */
  public void listUnwritten() {
    if (!unwritten.isEmpty() && !isUnwrittenListed) {
      List<String> outputs = new ArrayList<>(unwritten.values());
      if (results.failure() != null) {
        outputs.add(resultsName);
      }
      write("logdiff: NOT WRITTEN: " + printable.text(String.join(", ", outputs)) + "\n");
      isUnwrittenListed = true;
    }
  }

  /** Says on one line what may help after a complaint. */
  public void advise(String message) {
    write(printable.complaint(message) + "\n");
  }

  /** Shows a stack trace. */
  public void complain(Throwable problem) {
    StringWriter trace = new StringWriter();
    problem.printStackTrace(new PrintWriter(trace));
    trace
        .toString()
        .lines()
        .forEach(line -> write(printable.text(line.replace("\t", "  ")) + "\n"));
  }

  /** Whether the user asked for stack traces. */
  public boolean wantsStackTraces() {
    return !environment.getOrDefault("LOGDIFF_DEBUG", "").isEmpty();
  }

  /**
   * Writes out what is still buffered.
   *
   * @return false if results were lost other than by a reader that had seen enough; this has then
   *     been complained about
   */
  public boolean finish() {
    out.flush();
    IOException failure = results.failure();
    if (failure != null) {
      complain("cannot write to " + resultsName + ": " + failure.getMessage());
    }
    listUnwritten();
    return failure == null;
  }

  private void write(String text) {
    isUnwrittenListed = false;
    out.flush(); // what was said before stays before, should both go to one place
    results.announceOutput();
    try {
      err.write(text);
      err.flush();
    } catch (IOException e) {
      // nobody is left to tell
    }
  }
}
