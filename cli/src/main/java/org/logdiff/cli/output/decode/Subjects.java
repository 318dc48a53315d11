package org.logdiff.cli.output.decode;

import org.logdiff.cli.output.decode.RecordDecoder.Part;

/** What the name of a subject says about a topic, by Confluent's three subject name strategies. */
final class Subjects {
  private static final String CONTEXT_START = ":.";

  private Subjects() {}

  /** As in {@code :.staging:}; empty for the default context. See Confluent's QualifiedSubject. */
  static String context(String subject) {
    return subject.startsWith(CONTEXT_START)
        ? subject.substring(0, subject.indexOf(':', 1) + 1)
        : "";
  }

  /** A reference without a context of its own is in the context of the schema that has it. */
  static String referenced(String subject, String referrer) {
    return subject.startsWith(CONTEXT_START)
        ? subject.replaceFirst("^:[.]:", "")
        : context(referrer) + subject;
  }

  /** Whether TopicNameStrategy gives that part of the topic's records this subject. */
  static boolean isDefaultOf(String subject, String topic, Part part) {
    return subject.equals(context(subject) + topic + (part == Part.KEY ? "-key" : "-value"));
  }

  /**
   * The topic in {@code TOPIC-key}, {@code TOPIC-value} and {@code TOPIC-RECORDNAME}. It is empty
   * for a subject that is only a record's name, which has no hyphen.
   */
  static String topicOf(String subject) {
    int start = context(subject).length();
    return subject.substring(start, Math.max(start, subject.lastIndexOf('-')));
  }
}
