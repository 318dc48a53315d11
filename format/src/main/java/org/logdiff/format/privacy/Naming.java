package org.logdiff.format.privacy;

import java.nio.file.Path;

/** Chooses the text that stands for a private name. Several threads may call it. */
public interface Naming {
  Naming PLAIN = new Plain();

  /** What a name is the name of. */
  enum Kind {
    /** A topic of the user's, or a pattern for topics. */
    TOPIC,
    GROUP,
    TRANSACTIONAL_ID,
    /** A broker that only the name of its directory identifies. */
    BROKER,
    PATH,
    /** A path of which only the last element is shown. */
    END_OF_PATH,
    /** An entry of a log dir or of a partition directory. */
    FILE_NAME,
    /** Text of another program or of a file, which may contain any name. */
    FOREIGN_TEXT
  }

  String of(Kind kind, String name);

  /** Hides nothing. It is no lambda, because every start of the program loads it. */
  final class Plain implements Naming {
    @Override
    public String of(Kind kind, String name) {
      return kind == Kind.END_OF_PATH ? String.valueOf(Path.of(name).getFileName()) : name;
    }
  }
}
