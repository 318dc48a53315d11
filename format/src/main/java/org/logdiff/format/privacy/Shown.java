package org.logdiff.format.privacy;

import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.Objects;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.privacy.Naming.Kind;

/**
 * Every private name passes through this class on its way into a sentence of a report ({@code
 * NamesInSentencesTest}). The name comes back unchanged, unless the command has chosen another
 * {@link Naming}. Never use a result to open a file, to look something up or in a fingerprint.
 */
public final class Shown {
  public static final String LEFT_OUT = "(left out by --redact)";

  private static final InheritableThreadLocal<Scope> SCOPE = new InheritableThreadLocal<>();

  private Shown() {}

  /** The time of one command, on its thread and on the threads that it starts. */
  public static final class Scope {
    private final Scope outer = SCOPE.get();
    private volatile Naming naming = Naming.PLAIN;

    private Scope() {}

    public void end() {
      naming = Naming.PLAIN; // a thread of a pool can outlive the command
      SCOPE.set(outer);
    }
  }

  /** Begins a scope in which names are plain. */
  public static Scope begin() {
    SCOPE.set(new Scope());
    return SCOPE.get();
  }

  /** Holds until the current scope ends. */
  public static void use(Naming naming) {
    Objects.requireNonNull(SCOPE.get(), "no scope has begun").naming = naming;
  }

  public static Naming naming() {
    Scope scope = SCOPE.get();
    return scope == null ? Naming.PLAIN : scope.naming;
  }

  public static boolean isPlain() {
    return naming() instanceof Naming.Plain;
  }

  public static String topic(String topic) {
    return naming().of(Kind.TOPIC, topic);
  }

  public static String partition(TopicPartition partition) {
    return topic(partition.topic()) + "-" + partition.partition();
  }

  /** A name without a partition's number is taken for a topic. */
  public static String partition(String name) {
    return TopicPartition.parse(name)
        .filter(parsed -> parsed.toString().equals(name))
        .map(Shown::partition)
        .orElseGet(() -> topic(name));
  }

  public static String group(String group) {
    return naming().of(Kind.GROUP, group);
  }

  public static String transactionalId(String id) {
    return naming().of(Kind.TRANSACTIONAL_ID, id);
  }

  public static String broker(String directoryName) {
    return naming().of(Kind.BROKER, directoryName);
  }

  public static String path(Path path) {
    return path(path.toString());
  }

  public static String path(String path) {
    return naming().of(Kind.PATH, String.valueOf(path));
  }

  /** The last element of a path. */
  public static String fileName(Path path) {
    String name = String.valueOf(path.getFileName());
    return isPlain() || KafkaFileNames.has(name)
        ? name
        : naming().of(Kind.END_OF_PATH, path.toString());
  }

  /** The last few elements of a path. */
  public static String tail(Path path, int elements) {
    Path parent = path.getParent();
    return (elements > 1 && parent != null && parent.getNameCount() > 0
            ? tail(parent, elements - 1) + System.getProperty("file.separator")
            : "")
        + fileName(path);
  }

  /** An entry of a log dir or of a partition directory. */
  public static String fileName(String name) {
    return isPlain() || KafkaFileNames.has(name) ? name : naming().of(Kind.FILE_NAME, name);
  }

  /** Text that logdiff has not written in this run. Redaction leaves it out as a whole. */
  public static String foreign(String text) {
    return naming().of(Kind.FOREIGN_TEXT, String.valueOf(text));
  }

  /**
   * @param instead says the same without any name
   */
  public static String foreign(String text, String instead) {
    String shown = foreign(text);
    return shown.equals(LEFT_OUT) ? instead : shown;
  }

  /**
   * The message of an exception. logdiff's own messages are sentences like any other, and the JDK's
   * channels only pass on the system's error, such as "Input/output error".
   */
  public static String message(Exception e) {
    if (isPlain() || e.getMessage() == null) {
      return e.getMessage();
    }
    if (e instanceof FileSystemException failure) {
      return path(failure.getFile())
          + (failure.getReason() == null ? "" : ": " + failure.getReason());
    }
    String thrower = e.getStackTrace().length == 0 ? "" : e.getStackTrace()[0].getClassName();
    return thrower.matches(
            "(org\\.logdiff\\.(format|analysis|cli\\.input\\.unpack)|sun\\.nio\\.ch)\\..*")
        ? e.getMessage()
        : foreign(e.getMessage(), "cannot be read; run logdiff without --redact for the reason");
  }
}
