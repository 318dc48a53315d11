package org.logdiff.cli.compare.script;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.words.Advice;
import org.logdiff.analysis.advice.plan.words.Command;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.analysis.evidence.words.PosixShell;
import org.logdiff.cli.console.GivenInputs;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.output.text.Wrapping;
import org.logdiff.cli.step.ScriptStep;

/**
 * The parts of a bash script. Whatever comes from the evidence stands in a comment, in single
 * quotes or in a here-document that is not expanded. The functions that check and act are resources
 * beside this class.
 */
final class ScriptText {
  /** What stands in a row for something that is not known. */
  static final String UNKNOWN = "-";

  static final int WIDTH = 98;

  static final String END = "END-OF:ROWS";

  /** Kafka's Topic.LEGAL_CHARS. A row with any other name could be read as other rows. */
  private static final Pattern TOPIC = Pattern.compile("[a-zA-Z0-9._-]+");

  private final Appendable out;
  private final GivenInputs inputs;
  private final Printable printable = new Printable(false);

  ScriptText(Appendable out) throws IOException {
    this(out, GivenInputs.UNKNOWN);
  }

  /**
   * @param inputs has the statements that the commands for people repeat
   */
  ScriptText(Appendable out, GivenInputs inputs) throws IOException {
    this.inputs = inputs;
    this.out = out;
    line("#!/usr/bin/env bash");
  }

  /** Whether Kafka's tools can be given its name. */
  static boolean isOfTopic(Assessment partition) {
    return partition.topicPartition().isPresent() && TOPIC.matcher(partition.topic()).matches();
  }

  void line(String text) throws IOException {
    out.append(text).append('\n');
  }

  void comment(String text) throws IOException {
    comment(Wrapping.of(text, WIDTH));
  }

  void comment(List<String> lines) throws IOException {
    for (String line : lines) {
      line(("# " + printable.text(line)).stripTrailing());
    }
  }

  String printable(String text) {
    return printable.text(text);
  }

  /** Text for people as one word. */
  String word(String text) {
    return PosixShell.quoted(printable.text(text));
  }

  /** The instructions with their commands, and the risk; each line is indented. */
  List<String> lines(Advice advice) {
    return lines(advice, instruction -> true);
  }

  /** The same without the instructions whose commands the script runs itself. */
  List<String> sentences(Advice advice) {
    return lines(advice, instruction -> instruction.commands().isEmpty());
  }

  private List<String> lines(Advice advice, Predicate<Advice.Instruction> isShown) {
    List<String> lines = new ArrayList<>();
    for (Advice.Instruction instruction : advice.inFull().stream().filter(isShown).toList()) {
      Wrapping.of(instruction.text(), WIDTH - 2).forEach(line -> lines.add("  " + line));
      for (Command command : instruction.commands()) {
        inputs.stating(command).lines(WIDTH - 6).forEach(line -> lines.add("      " + line));
      }
    }
    if (advice.risk() != null) {
      Wrapping.of("Risk: " + advice.risk(), WIDTH - 2).forEach(line -> lines.add("  " + line));
    }
    return lines.stream().map(printable::text).toList();
  }

  /** Ends the comments at the top. Kafka's own tools need bash, so it is there. */
  void beginCode() throws IOException {
    line("");
    line("# shellcheck disable=SC2016,SC1112,SC2317,SC2329");
    line("[ -n \"${BASH_VERSION:-}\" ] || exec bash \"$0\" \"$@\"");
    line("");
  }

  /**
   * Gives that comparison the statements and the state file, whose path is absolute because the
   * script may run in another directory.
   */
  void lastComparison(Optional<Path> file) throws IOException {
    line("STATEMENTS=(" + inputs.statementsForCluster() + ")");
    line(
        "PLAN_STATE_FILE="
            + PosixShell.quoted(file.map(each -> each.toAbsolutePath().toString()).orElse("none")));
  }

  /**
   * Says which cluster and which topics the replicas were of, and which findings are known.
   *
   * @param partitions those of the compared partitions that the script works on
   * @param accepted further fingerprints that the last comparison leaves out
   */
  void identity(
      Collection<Assessment> compared, Collection<Assessment> partitions, List<String> accepted)
      throws IOException {
    if (partitions.stream().anyMatch(Assessment::restsOnStatement)) {
      line("KEYS_REST_ON=statement");
    }
    line(
        "STREAMS_READERS="
            + word(
                partitions.stream()
                    .flatMap(each -> each.disputes().downstream().streamsReaders().stream())
                    .distinct()
                    .collect(Collectors.joining(", "))));
    identity(
        compared.stream().map(Assessment::clusterId).filter(Objects::nonNull).findFirst(),
        partitions.stream().map(each -> topicRow(each.topic(), each.topicId())).distinct().toList(),
        LazyList.concat(
            Stream.concat(
                    partitions.stream()
                        .map(each ->
                            FurtherKeys.muting(each.facts().knownFindings(), each.findings())),
                    Stream.of(accepted))
                .toList()));
  }

  /**
   * @param topics each as {@link #topicRow} gives it
   */
  void identity(Optional<String> clusterId, List<String> topics, List<String> knownFindings)
      throws IOException {
    line("CLUSTER_ID=" + word(clusterId.orElse(UNKNOWN)));
    table("topic_ids", topics);
    table("known_findings", knownFindings);
  }

  /**
   * @param id null if it is not known
   */
  String topicRow(String topic, String id) {
    return printable.text(topic + " " + Objects.requireNonNullElse(id, UNKNOWN));
  }

  /** A function that prints these rows. */
  void table(String name, Collection<String> rows) throws IOException {
    if (rows.isEmpty()) {
      line(name + "() { :; }");
      return;
    }
    line(name + "() {");
    rows("cat", rows);
    line("}");
  }

  /** A command with rows on its standard input. No row may have a line break. */
  void rows(String command, Collection<String> rows) throws IOException {
    line("  " + command + " <<'" + END + "'");
    for (String row : rows) {
      line(row);
    }
    line(END);
  }

  /** A function that says what the script leaves out, and makes it end with status 1. */
  void omissions(List<String> omissions) throws IOException {
    line("omissions() {");
    for (String omission : omissions) {
      line("  leave_out " + word(omission));
    }
    line("  return 0");
    line("}");
  }

  /** The text of a resource beside this class. */
  static String resource(String name) throws IOException {
    try (InputStream in = ScriptText.class.getResourceAsStream(name)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  void end(FixedPart part) throws IOException {
    List<String> runtime = ScriptStep.runtime();
    line("LOGDIFF_JAVA=" + PosixShell.quoted(runtime.get(0)));
    line("LOGDIFF_CLASS_PATH=" + PosixShell.quoted(runtime.get(1)));
    line("");
    out.append(part.text());
  }
}
