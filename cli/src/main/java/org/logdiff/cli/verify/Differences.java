package org.logdiff.cli.verify;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Words;
import tools.jackson.databind.JsonNode;

/** Finds the fields in which a report differs from a new report on the same files. */
final class Differences {
  /**
   * A field's path is its JSON pointer without the array indexes. docs/reference/evidence.md lists
   * these.
   */
  static final List<String> NOT_VERIFIABLE =
      List.of(
          "/tool",
          "/run",
          "/request",
          "/session",
          "/state",
          "/partitions/replicas/files/lastModified");

  /** The fields that all builds must agree on, each with all that it contains. */
  private static final List<String> JUDGEMENT =
      List.of(
          "/verdict",
          "/verdictWithKnown",
          "/metadataVersion",
          "/topics",
          "/partitions/partition",
          "/partitions/topic",
          "/partitions/partitionNumber",
          "/partitions/topicId",
          "/partitions/clusterId",
          "/partitions/verdict",
          "/partitions/compared",
          "/partitions/wrong",
          "/partitions/right",
          "/partitions/remedy/truthful",
          "/partitions/findingsKnown",
          "/partitions/findingsNotListed",
          "/partitions/replicas/name",
          "/partitions/replicas/nodeId",
          "/partitions/replicas/directory",
          "/partitions/replicas/logStartOffset",
          "/partitions/replicas/logEndOffset",
          "/partitions/replicas/highWatermark",
          "/partitions/replicas/lastStableOffset",
          "/partitions/replicas/cleanedTo",
          "/partitions/replicas/segments",
          "/partitions/replicas/bytes",
          "/partitions/replicas/damagedBytes",
          "/partitions/replicas/leaderEpochs",
          "/partitions/findings/id",
          "/partitions/findings/fingerprint",
          "/partitions/findings/severity",
          "/partitions/findings/replica",
          "/partitions/findings/offset",
          "/partitions/findings/candidateOffsets",
          "/partitions/findings/producerId",
          "/partitions/findings/key/size",
          "/partitions/findings/key/hash",
          "/partitions/findings/key/text",
          "/partitions/findings/key/base64",
          "/partitions/findings/exhibits/replica",
          "/partitions/findings/exhibits/file",
          "/partitions/findings/exhibits/position",
          "/partitions/findings/exhibits/length",
          "/partitions/findings/exhibits/offset",
          "/partitions/findings/exhibits/sha256",
          "/partitions/findings/exhibits/header",
          "/partitions/findings/logLines/file",
          "/partitions/findings/logLines/line",
          "/losses/partition",
          "/losses/id",
          "/losses/severity",
          "/losses/fingerprint",
          "/losses/count",
          "/losses/replica",
          "/losses/wrong",
          "/losses/correct",
          "/losses/offsets",
          "/losses/keys",
          "/losses/keysDigest",
          "/plan/partitions/partition",
          "/plan/partitions/states");

  /** A new comparison for another build's report has these, whether that report does or not. */
  private static final Pattern HASH = Pattern.compile(".*/(hash|sha256|crc|keysDigest)");

  /** By an array's path, the field that identifies each element. */
  private static final Map<String, String> IDENTIFIERS =
      Map.of(
          "/topics",
          "topic",
          "/losses",
          "fingerprint",
          "/partitions",
          "partition",
          "/partitions/findings",
          "fingerprint",
          "/plan/partitions",
          "partition");

  static final String DECODED_KEY = "json";

  private static final int LONGEST_QUOTE = 60;
  private static final int QUOTED_BEFORE = 20;

  private final Relocation relocation;
  private final boolean isOfThisBuild;
  private final List<Problem> found = new ArrayList<>();

  private Differences(Relocation relocation, boolean isOfThisBuild) {
    this.relocation = relocation;
    this.isOfThisBuild = isOfThisBuild;
  }

  /**
   * In the order of the document.
   *
   * @param isOfThisBuild whether every field counts, or only the judgement
   */
  static List<Problem> of(
      JsonNode report, JsonNode today, Relocation relocation, boolean isOfThisBuild) {
    Differences differences = new Differences(relocation, isOfThisBuild);
    differences.compare("", DocumentNode.root(report), today);
    if (!isOfThisBuild) {
      differences.compareDestructiveSteps(report, today);
    }
    return differences.found;
  }

  private boolean counts(String path) {
    return isOfThisBuild
        ? !NOT_VERIFIABLE.contains(path)
        : JUDGEMENT.stream()
            .anyMatch(
                field -> (path + "/").startsWith(field + "/") || field.startsWith(path + "/"));
  }

  private void compare(String path, DocumentNode then, JsonNode now) {
    JsonNode value = then.node();
    // The plan of an incident document is a list of actions, which builds need not agree on.
    if (!counts(path) || (!isOfThisBuild && path.equals("/plan") && value.isArray())) {
      return;
    }
    if (!isOfThisBuild && value.isNull() && HASH.matcher(path).matches()) {
      return;
    }
    // The schemas of the keys need not be among the files. Verifier says so.
    if (path.endsWith("/" + DECODED_KEY) && (value.isMissingNode() || now.isMissingNode())) {
      return;
    }
    if (value.isObject() && now.isObject()) {
      Set<String> fields = new LinkedHashSet<>();
      value.propertyNames().forEach(fields::add);
      if (isOfThisBuild) { // a report of an earlier build lacks the later fields
        now.propertyNames().forEach(fields::add);
      }
      if (!isOfThisBuild
          && (isAmongTheCandidates(value.path("offset"), now) || hasFewerCandidates(value, now))) {
        fields.removeAll(List.of("offset", "candidateOffsets"));
      }
      if (!isOfThisBuild
          && path.equals("/losses")
          && includes(value.path("offsets"), now.path("offsets"))) {
        fields.remove("offsets");
      }
      fields.forEach(field -> compare(path + "/" + field, then.member(field), now.path(field)));
    } else if (value.isArray() && now.isArray()) {
      if (IDENTIFIERS.containsKey(path)) {
        compareByIdentifier(path, then, now);
      } else {
        compareInOrder(path, then, now);
      }
    } else if (value.isString() && now.isString()
        ? !relocation.isSame(value.stringValue(null), now.stringValue(null))
        : !value.equals(now)
            && (isOfThisBuild || !now.isMissingNode() || JUDGEMENT.contains(path))) {
      found.add(new Problem(then.pointer(), contrast(value, now)));
    }
  }

  /** Another build may have named the likeliest offset of a loss where this one gives a range. */
  private static boolean isAmongTheCandidates(JsonNode offset, JsonNode finding) {
    return offset.isNumber()
        && finding.path("offset").isNull()
        && finding
            .path("candidateOffsets")
            .valueStream()
            .anyMatch(range ->
                range.path(0).asLong(0) <= offset.asLong(0)
                    && offset.asLong(0) <= range.path(1).asLong(0));
  }

  /** Another build may have left more offsets open than this one. */
  private static boolean hasFewerCandidates(JsonNode then, JsonNode now) {
    JsonNode ranges = now.path("candidateOffsets");
    return then.path("offset").isNull()
        && !ranges.isEmpty()
        && ranges
            .valueStream()
            .allMatch(range ->
                then.path("candidateOffsets")
                    .valueStream()
                    .anyMatch(wider -> includes(wider, range)));
  }

  private static boolean includes(JsonNode wider, JsonNode range) {
    return wider.isArray()
        && range.isArray()
        && wider.path(0).asLong(0) <= range.path(0).asLong(0)
        && range.path(1).asLong(0) <= wider.path(1).asLong(0);
  }

  private static boolean isIndexEntry(DocumentNode exhibit) {
    return exhibit.text("file").endsWith(".txnindex");
  }

  private void compareInOrder(String path, DocumentNode then, JsonNode now) {
    List<DocumentNode> reported = claims(path, then);
    List<DocumentNode> today = claims(path, new DocumentNode("", now));
    // Not every build cites the .txnindex entries of a lost marker.
    if (!isOfThisBuild && reported.stream().noneMatch(Differences::isIndexEntry)) {
      today = today.stream().filter(each -> !isIndexEntry(each)).toList();
    }
    if (reported.size() == today.size()) {
      for (int i = 0; i < reported.size(); i++) {
        compare(path, reported.get(i), today.get(i).node());
      }
    } else if (Stream.concat(then.node().valueStream(), now.valueStream())
        .allMatch(JsonNode::isValueNode)) {
      found.add(new Problem(then.pointer(), contrast(then.node(), now)));
    } else {
      found.add(
          new Problem(
              then.pointer(),
              "the report has %s, and a new comparison gives %d"
                  .formatted(Figures.count(reported.size(), "entry", "entries"), today.size())));
    }
  }

  private static List<DocumentNode> claims(String path, DocumentNode array) {
    return array.elements().stream()
        .filter(element -> !dependsOnTheCopy(path, element.node()))
        // Files are listed by their paths, whose order depends on how the directories were given.
        .sorted(
            Comparator.comparing(element ->
                path.equals("/partitions/replicas/files")
                    ? element.text("path").replaceFirst(".*/", "")
                    : ""))
        .toList();
  }

  /**
   * Whether an entry only says how the files were handed over: in which folder, with which times.
   */
  private static boolean dependsOnTheCopy(String path, JsonNode entry) {
    return switch (path) {
      case "/notExamined" ->
          entry.isObject()
              && !entry.path("leavesVerdictOpen").booleanValue(false)
              && (entry.path("remark").booleanValue(false)
                  || entry.path("what").asString("").contains("/"));
      case "/partitions/coverage/unknownEvidence" ->
          entry.path("kind").asString("").equals("file-times");
      default -> false;
    };
  }

  private void compareByIdentifier(String path, DocumentNode then, JsonNode now) {
    String identifier = IDENTIFIERS.get(path);
    Map<String, Deque<JsonNode>> today = new LinkedHashMap<>();
    for (JsonNode element : now) {
      today
          .computeIfAbsent(element.path(identifier).asString(""), any -> new ArrayDeque<>())
          .add(element);
    }
    for (DocumentNode element : then.elements()) {
      JsonNode same = today.getOrDefault(element.text(identifier), new ArrayDeque<>()).poll();
      if (same != null) {
        compare(path, element, same);
      } else {
        found.add(
            new Problem(
                element.pointer(),
                "comparing again does not find " + name(element.node(), identifier)));
      }
    }
    List<String> omitted =
        today.values().stream()
            .flatMap(Deque::stream)
            .filter(element -> isOfThisBuild || isJudged(path, element))
            .map(element -> name(element, identifier))
            .toList();
    if (!omitted.isEmpty()) {
      found.add(
          new Problem(
              then.pointer(),
              "comparing again finds what is not in the report: " + Words.some(omitted, 3)));
    }
  }

  /** A later build may compare more partitions, which changes nothing if they are healthy. */
  private static boolean isJudged(String path, JsonNode element) {
    return path.equals("/partitions/findings")
        || path.equals("/losses")
        || (path.equals("/partitions")
            && (!element.path("verdict").asString("").equals("consistent")
                || !element.path("findings").isEmpty()));
  }

  private static String name(JsonNode element, String identifier) {
    return (element.has("id") ? element.path("id").asString("") + " " : "")
        + element.path(identifier).asString("");
  }

  /** Plans change between builds, but a step that destroys data must still be advised today. */
  private void compareDestructiveSteps(JsonNode report, JsonNode today) {
    Collection<String> advised = destructiveSteps(today).values();
    destructiveSteps(report)
        .forEach((pointer, step) -> {
          if (advised.stream().noneMatch(now -> relocation.isSame(step, now))) {
            found.add(new Problem(pointer, "today's plan does not have the step " + step));
          }
        });
  }

  private static Map<String, String> destructiveSteps(JsonNode document) {
    Map<String, String> steps = new LinkedHashMap<>();
    for (DocumentNode action : DocumentNode.root(document).each("plan")) {
      if (action.text("effect").equals("destroys")) {
        action
            .each("partitions")
            .forEach(partition ->
                steps.put(partition.pointer(), nameOf(action, partition.node().asString(""))));
      }
    }
    for (DocumentNode step : DocumentNode.root(document).member("plan").each("steps")) {
      for (DocumentNode action :
          Stream.concat(step.each("actions").stream(), step.each("alternatives").stream())
              .filter(each -> each.text("effect").equals("destroys"))
              .toList()) {
        for (DocumentNode target : action.each("targets")) {
          steps.put(target.pointer(), nameOf(action, target.text("partition")));
        }
      }
    }
    return steps;
  }

  private static String nameOf(DocumentNode action, String partition) {
    // Earlier builds had one type for a needed write and for the offer to write. They also offered
    // both ways to rebuild the replica of a running broker.
    return action
            .text("type")
            .replace("write-for-consumers", "write-keys")
            .replace("rebuild-on-disk", "rebuild-by-reassignment")
        + " for "
        + partition
        + (action.text("broker").isEmpty() ? "" : " on " + action.text("broker"));
  }

  /** Long texts are quoted from shortly before their first difference. */
  private static String contrast(JsonNode then, JsonNode now) {
    String reported = then.toString();
    String today = now.toString();
    int same = Math.max(0, Arrays.mismatch(reported.toCharArray(), today.toCharArray()));
    int from =
        Math.max(reported.length(), today.length()) > LONGEST_QUOTE
            ? Math.max(0, same - QUOTED_BEFORE)
            : 0;
    return (then.isMissingNode()
            ? "the report lacks it"
            : "the report has " + quote(reported, from))
        + ", but a new comparison "
        + (now.isMissingNode() ? "has no such field" : "gives " + quote(today, from));
  }

  private static String quote(String text, int from) {
    int to = Math.min(text.length(), from + LONGEST_QUOTE);
    return (from > 0 ? "..." : "") + text.substring(from, to) + (to < text.length() ? "..." : "");
  }
}
