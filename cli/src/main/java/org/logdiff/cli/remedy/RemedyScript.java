package org.logdiff.cli.remedy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.OverallRemedy;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.slim.SlimCopies;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.json.RunJson;
import org.logdiff.cli.json.ToolJson;
import org.logdiff.cli.text.Phrases;
import org.logdiff.cli.text.Wrapping;
import org.logdiff.format.message.InternalTopic;

/**
 * A shell script that writes lost deletions again, with Kafka's console producer, and says before
 * it in comments all else that there is to do, and the risk of each.
 */
public final class RemedyScript {
  private static final int WIDTH = 78;

  /** Fewer counts than that stand in the script; any topic has one of the lowest. */
  private static final int MOST_COUNTS = 200;

  private final ToolJson tool;
  private final RunJson run;
  private final Printable printable = new Printable(false);

  public RemedyScript(ToolJson tool, RunJson run) {
    this.tool = tool;
    this.run = run;
  }

  /** Writes it. */
  public void render(ComparisonReport report, Appendable out) throws IOException {
    out.append("#!/bin/sh\n");
    comment(
        out,
        "What to do, by %s %s at %s. Nothing of it has been done yet."
            .formatted(tool.name(), tool.version(), run.finishedAt()));
    comment(
        out,
        "Read all of it first. The comments say what is to be done by hand, with any broker for"
            + " HOST:PORT. If the cluster needs authentication, give each of Kafka's tools"
            + " --command-config CLIENT.PROPERTIES too.");
    comment(
        out,
        "Run, as sh FILE HOST:PORT [CLIENT.PROPERTIES], the script only writes the deletions that"
            + " are listed in it.");
    for (NotExamined note : report.notExamined()) {
      if (note.isRemark()) {
        comment(out, note.what() + ": " + note.why());
      }
    }
    for (PartitionReport partition : report.partitions()) {
      OverallRemedy remedy = OverallRemedy.of(partition);
      if (remedy != null) {
        remedy(partition, remedy, out);
      }
    }
    Map<String, TopicKeys> topics = keys(report);
    out.append("#\n");
    if (report.partitions().stream()
        .anyMatch(
            partition ->
                hasHashedKeys(partition) && !OverallRemedy.lostDeletions(partition).isEmpty())) {
      out.append(
          "echo 'The keys of these slim copies are hashes: collect again without --redact' >&2\nexit 1\n");
      return;
    }
    if (topics.isEmpty()) {
      comment(out, "There are no deletions to be written again.");
      out.append("exit 0\n");
      return;
    }
    out.append(
        """
        set -eu
        if [ $# -lt 1 ] || [ $# -gt 2 ]; then
          echo 'usage: sh FILE HOST:PORT [CLIENT.PROPERTIES]' >&2
          exit 2
        fi
        """);
    for (TopicKeys topic : topics.values()) {
      topic(topic, out);
    }
  }

  private void remedy(PartitionReport partition, OverallRemedy remedy, Appendable out)
      throws IOException {
    out.append("#\n");
    comment(out, "---- " + partition.partition());
    comment(out, remedy.truth());
    for (OverallRemedy.Action action : remedy.actions()) {
      out.append("#\n");
      comment(out, action.title() + ":");
      for (OverallRemedy.Step step : action.steps()) {
        comment(out, "- ", step.text());
        if (step.command() != null) {
          out.append("#     ").append(printable.text(step.command())).append('\n');
        }
      }
      comment(out, "Risk: " + action.risk());
    }
  }

  /** By topic; each key once. Kafka's own topics are for its coordinators alone to write to. */
  private static Map<String, TopicKeys> keys(ComparisonReport report) {
    Map<String, Set<LostKey>> keys = new TreeMap<>();
    for (PartitionReport partition : report.partitions()) {
      String topic = partition.topic();
      if (InternalTopic.of(topic).isPresent() || hasHashedKeys(partition)) {
        continue;
      }
      for (Finding finding : OverallRemedy.lostDeletions(partition)) {
        keys.computeIfAbsent(topic, t -> new LinkedHashSet<>())
            .add(new LostKey(finding.key().bytes(), partition.number()));
      }
    }
    Map<String, TopicKeys> topics = new TreeMap<>();
    keys.forEach((topic, of) -> topics.put(topic, TopicKeys.of(topic, of)));
    return topics;
  }

  private void topic(TopicKeys topic, Appendable out) throws IOException {
    out.append("\n");
    comment(out, "---- Deletions of keys of " + topic.topic());
    if (!topic.lines().isEmpty() && topic.counts().isEmpty()) {
      comment(
          out,
          "Kafka's own partitioner would send these keys elsewhere, whatever the number of"
              + " partitions: another has written them. The console producer is not for them; write"
              + " each of these lines, in base64, as a key with a null value by the application's"
              + " own producer:");
      for (String line : topic.lines()) {
        base64(line.getBytes(StandardCharsets.UTF_8), out);
      }
    } else if (!topic.lines().isEmpty()) {
      producer(topic, out);
    }
    if (!topic.others().isEmpty()) {
      comment(
          out,
          "These keys are no lines of text, so the console producer cannot write them. Write each, in"
              + " base64, as a key with a null value by the application's own producer, into the"
              + " partition named before it:");
      for (LostKey key : topic.others()) {
        out.append("#   ").append(topic.topic()).append("-" + key.partition()).append(' ');
        out.append(Base64.getEncoder().encodeToString(key.bytes().toArray())).append('\n');
      }
      out.append("echo ")
          .append(
              quoted(
                  Phrases.count(topic.others().size(), "key", "keys")
                      + " of "
                      + topic.topic()
                      + " cannot be written as text: see the comments in this script"))
          .append(" >&2\n");
    }
  }

  private static void base64(byte[] key, Appendable out) throws IOException {
    out.append("#   ").append(Base64.getEncoder().encodeToString(key)).append('\n');
  }

  private void producer(TopicKeys topic, Appendable out) throws IOException {
    String name = quoted(topic.topic());
    comment(
        out,
        "The key serializer is the console producer's own: the bytes of the line in UTF-8, which"
            + " are those of the keys in the log. What stands for the null value is the null.marker."
            + " It needs Kafka 3.2 or later; from 4.2 on the producer says that --property and"
            + " --producer.config have newer names, and takes them. With --sync it ends with the"
            + " first that fails.");
    comment(
        out,
        "The keys go where they were only if Kafka's own partitioner sends them there, so the number"
            + " of partitions is looked at first.");
    out.append("partitions=$(kafka-topics.sh --bootstrap-server \"$1\" ")
        .append("${2:+--command-config \"$2\"} \\\n  --describe --topic ")
        .append(name)
        .append(" |\n  sed -n 's/.*PartitionCount:[^0-9]*\\([0-9]*\\).*/\\1/p')\n");
    out.append("case $partitions in\n  '')\n");
    refuse("The number of partitions of " + topic.topic() + " could not be read", out);
    String counts =
        topic.counts().stream()
            .limit(MOST_COUNTS)
            .map(Object::toString)
            .collect(Collectors.joining(" | "));
    out.append("  ")
        .append(String.join(" \\\n  ", Wrapping.of(counts + ") ;;", WIDTH - 4)))
        .append('\n');
    out.append("  *)\n");
    refuse("Kafka's own partitioner sends the keys of " + topic.topic() + " elsewhere", out);
    out.append("esac\n");
    out.append("kafka-console-producer.sh --bootstrap-server \"$1\" ")
        .append("${2:+--producer.config \"$2\"} \\\n  --topic ")
        .append(name)
        .append(" --sync \\\n  --property parse.key=true --property key.separator=")
        .append(quoted(topic.separator()))
        .append(" \\\n  --property null.marker=")
        .append(quoted(topic.nullMarker()))
        .append(" <<'END_OF_KEYS'\n");
    String deletion = topic.separator() + topic.nullMarker();
    for (String line : topic.lines()) {
      out.append(line).append(deletion).append('\n');
    }
    out.append("END_OF_KEYS\n");
    out.append("echo ")
        .append(
            quoted(
                Phrases.count(topic.lines().size(), "deletion", "deletions")
                    + " written to "
                    + topic.topic()))
        .append('\n');
  }

  private static void refuse(String why, Appendable out) throws IOException {
    out.append("    echo ")
        .append(quoted(why + ": nothing written"))
        .append(" >&2\n    exit 1\n    ;;\n");
  }

  private void comment(Appendable out, String text) throws IOException {
    comment(out, "", text);
  }

  /** With something before the first line, and as many blanks before the others. */
  private void comment(Appendable out, String lead, String text) throws IOException {
    String before = lead;
    for (String line : Wrapping.of(printable.text(text), WIDTH - 2 - lead.length())) {
      out.append("# ").append(before).append(line).append('\n');
      before = " ".repeat(lead.length());
    }
  }

  private static String quoted(String text) {
    return "'" + text.replace("'", "'\\''") + "'";
  }

  private static boolean hasHashedKeys(PartitionReport partition) {
    return partition.replicas().stream()
        .anyMatch(replica -> SlimCopies.isRedacted(replica.directory()));
  }
}
