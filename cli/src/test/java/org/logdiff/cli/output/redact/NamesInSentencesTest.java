package org.logdiff.cli.output.redact;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.source.util.JavacTask;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.Diagnostic;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.analysis.check.CheckReport;
import org.logdiff.analysis.command.start.StartReport;
import org.logdiff.analysis.diagnosis.transaction.survey.SurveyReport;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.RiskReport;
import org.logdiff.analysis.transaction.listing.TransactionsReport;
import org.logdiff.analysis.transaction.listing.WholeTransactionsReport;
import org.logdiff.samples.Effort;

/**
 * No private name reaches a sentence of a report except through {@code Shown}. The test reads the
 * sources, so it also covers the sentences that no sample produces.
 */
class NamesInSentencesTest {
  private static final List<Class<?>> REPORTS =
      List.of(
          ComparisonReport.class,
          RiskReport.class,
          CheckReport.class,
          StartReport.class,
          SurveyReport.class,
          TransactionsReport.class,
          WholeTransactionsReport.class);

  /** {@link RedactedCopy} replaces these components. All other strings count as sentences. */
  private static final Set<String> REPLACED =
      Set.of(
          "topic",
          "partition",
          "partitions",
          "group",
          "racks",
          "clientId",
          "clientHost",
          "transactionalId",
          "directories",
          "fingerprint",
          "earlierFingerprint",
          "fingerprints",
          "aliases",
          "sha256",
          "clusterId",
          "logFolders");

  /** The sentences of {@code key} and of a fetch, and the messages that {@code Shown} trusts. */
  private static final Pattern OTHER_SENTENCES =
      Pattern.compile(
          "Answer\\.(summary|detail|advise)\\..*|KeySearch\\.(failures|gaps)|Omissions.add.(what|why)|org.logdiff.(format|analysis|cli.input.unpack).* throws");

  /**
   * Plans and renderers get redacted reports, and the other commands do not redact. Without its
   * source, each call of {@code Words} is followed by itself. {@code ReplicaEvent} has no text, and
   * javac takes its sealed types only within a module.
   */
  private static final Pattern NOT_READ =
      Pattern.compile(
          ".*(-info.java|/(Words|OutageForecast|ReplicaEvent).java|/analysis/(advice/plan|command/(usage|export|salvage|collect))/.*|/logdiff/cli/(?!key/|output/text/OutcomeWords|txns/(TransactionFetch|LostMarkers)|input/).*)");

  /** These hide a name, or hold none although they are made from private text. */
  private static final Pattern HARMLESS =
      Pattern.compile(
          String.join(
              "|",
              "(Shown|MarkedNames|Fingerprint)\\..*",
              "BrokerNames\\..*", // gives node ids, or asks Shown
              "Note.(what|why)", // a report takes them from shownNotes
              "Name.value", // KeyDisclosure hides the names that were read from keys
              "ImpactLists.readTemplate", // was checked before it was stored
              "TextLogFiles.numbered",
              "\\w*Setting.resource", // only the node id of a broker is printed
              "BrokerLogs.(settingsOf|passesOf)|LogDirCheckup.topicIds.ids|RunAnswers.result.wrong", // keys of maps, which are taken for their values
              "SchemaNotation.parse.lines|Damage.field|RaftLog.(features|registeredFeatures)", // Kafka's fields and features
              "MetaProperties.decode.properties|FlatJson.text", // only ids, which a step can write
              // back
              "InternalTopic.topic|ConfigKey.topicNames|MissingState.inWords.topic", // Kafka's own
              "ConfigValue.(text|setAs)", // a number or a policy, which ConfigKey has accepted
              "LogFileName.(name|toString)", // only that of a segment's file is printed
              "Inquiry.logFolders", // RedactedCopy drops them
              "Outage.broker" // the id of a broker
              ));

  @Tag(Effort.SLOW)
  @Test
  void everyNameIsHiddenBeforeItBecomesPartOfASentence() throws IOException {
    List<Path> sources = new ArrayList<>();
    for (String module : List.of("format", "analysis", "live", "cli")) {
      try (Stream<Path> files = Files.walk(Path.of(module, "src/main/java").toRealPath())) {
        files
            .filter(file ->
                file.toString().endsWith(".java")
                    && !NOT_READ.matcher(file.toUri().getPath()).matches())
            .forEach(sources::add);
      }
    }

    assertEquals("", String.join("\n", leaksIn(sources)), "pass these names through Shown");
  }

  @Test
  void findsANameThatTakesADetour(@TempDir Path folder) throws IOException {
    Path source =
        Files.writeString(
            folder.resolve("Later.java"),
            """
            import java.nio.file.Path;
            import java.util.*;
            import org.logdiff.format.privacy.Shown;
            class Later {
              record NotExamined(String what, String why) {}
              NotExamined note(List<Path> files, String group, Exception e) {
                List<String> reasons = new ArrayList<>();
                files.stream().map(Object::toString).forEach(name -> add(name, reasons));
                reasons.add("of %s".formatted(group));
                reasons.add("of " + Shown.group(group));
                System.out.println("not in a report: " + group);
                return new NotExamined(e.getMessage(), String.join("; ", reasons));
              }
              void add(String text, List<String> all) {
                all.add(text + " is gone");
              }
            }
            """);

    assertEquals(
        List.of("12", "15", "9"),
        leaksIn(List.of(source)).stream()
            .map(leak -> leak.replaceFirst("(?s).*java:(\\d+):.*", "$1"))
            .toList());
  }

  private static List<String> leaksIn(List<Path> sources) throws IOException {
    Set<String> sentences = new HashSet<>();
    Set<Type> seen = new HashSet<>();
    REPORTS.forEach(report -> addComponents(report, seen, sentences));
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    List<Diagnostic<?>> problems = new ArrayList<>();
    try (StandardJavaFileManager files =
        compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
      NameFlow flow =
          new NameFlow(
              (JavacTask)
                  compiler.getTask(
                      null,
                      files,
                      problems::add,
                      List.of("-proc:none"),
                      null,
                      files.getJavaFileObjectsFromPaths(sources)),
              OTHER_SENTENCES.asMatchPredicate().or(sentences::contains),
              HARMLESS.asMatchPredicate());
      problems.removeIf(problem -> problem.getKind() != Diagnostic.Kind.ERROR);
      assertEquals(List.of(), problems);
      return flow.leaks();
    }
  }

  private static void addComponents(Type type, Set<Type> seen, Set<String> sentences) {
    if (type instanceof ParameterizedType generic) {
      Stream.of(generic.getActualTypeArguments())
          .forEach(each -> addComponents(each, seen, sentences));
    } else if (type instanceof Class<?> owner && owner.isRecord() && seen.add(owner)) {
      for (RecordComponent component : owner.getRecordComponents()) {
        String name = owner.getSimpleName() + "." + component.getName();
        if (!REPLACED.contains(component.getName()) && !HARMLESS.matcher(name).matches()) {
          sentences.add(name);
        }
        addComponents(component.getGenericType(), seen, sentences);
      }
    }
  }
}
