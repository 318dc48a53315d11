package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.logdiff.analysis.diagnosis.assess.AffectedTransaction;
import org.logdiff.analysis.diagnosis.assess.AffectedTransaction.Served;
import org.logdiff.analysis.diagnosis.assess.FindingCertainty;
import org.logdiff.analysis.diagnosis.assess.Lack;
import org.logdiff.analysis.diagnosis.assess.MarkerCertainty;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.cli.shell.ShellCommands;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Samples;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Takes every captured sample through every view. The record of each transaction must agree with
 * the sample's truth, and each view with that record. A new sample, command, shell command or
 * output file joins {@link #noViewStatesAFalseOutcome} by itself.
 */
class EveryViewTest {
  /** The ways in which logdiff states the outcome of the record at an offset. */
  private static final List<Pattern> CLAIMS =
      Stream.of(
              "the (?<outcome>COMMIT|ABORT) marker( \\(offset \\d+\\))? for offsets? (?<offset>\\d+)",
              "(value|tombstone) at offset (?<offset>\\d+)( of [^ ,]+)?(, which)? was (?<outcome>commit|abort)",
              "the (?<outcome>commit|abort)t?ed records? at offsets? (?<offset>\\d+)",
              ">(?<outcome>commit|abort)t?ed</span> producer \\d+, epoch \\d+, data in offsets? (?<offset>\\d+)")
          .map(Pattern::compile)
          .toList();

  /** Each tier has a marker that one replica lacks and one that all lack, open and ended. */
  private static final Set<String> ALWAYS =
      Set.of(
          "skipped-markers foo-3",
          "skipped-markers table-0",
          "lost-commit-marker-tv2-killed foo-0",
          "stuck-lso-tv2-killed foo-0");

  private static final List<CommandSpec> COMMANDS =
      CommandTree.names().stream()
          .map(name -> CommandTree.command(name, TestConsole.pipe().console).getCommandSpec())
          .filter(each ->
              each.findOption("--partition") != null && each.findOption("--verbose") != null)
          .toList();

  /** Those that show what is at the current offset. */
  private static final List<String> SHELL_COMMANDS =
      ShellCommands.own().values().stream()
          .filter(
              each -> takes(each, "OFFSET") && each.args().stream().noneMatch(ArgSpec::required))
          .map(CommandSpec::name)
          .toList();

  static Stream<SamplePartition> partitions() throws IOException {
    List<SamplePartition> all = SamplePartition.all();
    return Effort.isQuick()
        ? all.stream().filter(each -> ALWAYS.contains(each.toString()))
        : all.stream();
  }

  @ParameterizedTest
  @MethodSource("partitions")
  @Tag(Effort.SLOW)
  void noViewStatesAFalseOutcome(SamplePartition partition, @TempDir Path folder)
      throws IOException {
    List<AffectedTransaction> affected = withRecords(partition);
    int claims = 0;
    for (Map.Entry<String, String> view : views(partition, affected, folder).entrySet()) {
      for (Pattern pattern : CLAIMS) {
        for (Matcher claim = pattern.matcher(view.getValue()); claim.find(); ) {
          Optional<JsonNode> truth = partition.transactionAt(Long.parseLong(claim.group("offset")));
          if (truth.isPresent()) {
            claims++;
            assertEquals(
                truth.get().get("outcome").asString(),
                claim.group("outcome").toUpperCase(Locale.ROOT),
                view.getKey() + ": " + claim.group());
          }
        }
      }
    }
    assertTrue(claims > 0 || affected.stream().allMatch(each -> each.isCommitted().isEmpty()));
  }

  /** The text and the files of every command that explains a partition, by the view's name. */
  private static Map<String, String> views(
      SamplePartition partition, List<AffectedTransaction> affected, Path folder)
      throws IOException {
    Map<String, String> views = new LinkedHashMap<>();
    for (CommandSpec command : COMMANDS) {
      if (takes(command, "KEY")) {
        affected.stream()
            .flatMap(each -> produced(partition, each))
            .map(record -> record.get("key").asString())
            .forEach(
                key -> views.put(command.name() + " " + key, partition.run(command.name(), key)));
      } else {
        Stream<String> files =
            command.options().stream()
                .filter(each ->
                    each.paramLabel().equals("FILE")
                        && String.join(" ", each.description()).matches("(Also w|W)rite.*"))
                .map(each ->
                    each.longestName() + "=" + folder.resolve(command.name() + each.longestName()));
        views.put(
            command.name(),
            partition.run(
                Stream.concat(Stream.of(command.name(), "--verbose"), files)
                    .toArray(String[]::new)));
      }
    }
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.toList()) {
        views.put(
            file.getFileName().toString(), Files.readString(file, StandardCharsets.ISO_8859_1));
      }
    }
    for (AffectedTransaction each : affected) {
      String atFinding = "finding " + each.finding().fingerprint() + "; ";
      String atRecord = "goto " + each.records().orElseThrow().first() + "; ";
      String session = atFinding + atRecord + String.join("; ", SHELL_COMMANDS);
      views.put(session, partition.run("shell", "-c", session));
      assertHas(views.get(session), "This transaction");
    }
    assertTrue(
        views.containsKey("compare--report")
            && !views.get("txns").isEmpty()
            && !views.get("risk").isEmpty(),
        views.keySet()::toString);
    return views;
  }

  private static boolean takes(CommandSpec command, String parameter) {
    return command.positionalParameters().stream()
        .anyMatch(each -> each.paramLabel().equals(parameter));
  }

  @ParameterizedTest
  @MethodSource("partitions")
  @Tag(Effort.SLOW)
  void everyViewRendersTheTrueRecord(SamplePartition partition) {
    List<AffectedTransaction> all =
        AffectedTransaction.among(partition.compared().findings(), any -> true);
    assertEquals(
        partition
            .truthOf("findings")
            .anyMatch(
                each -> each.get("kind").asString().matches("lost-.*-marker|marker-(lost|gone).*")),
        !all.isEmpty());
    for (AffectedTransaction transaction : all) {
      assertIsTrue(partition, transaction);
      assertInJson(partition, transaction);
      if (transaction.records().isPresent()) {
        assertInText(partition, transaction);
        assertOnPage(partition, transaction);
      }
    }
  }

  private static void assertIsTrue(SamplePartition partition, AffectedTransaction transaction) {
    for (AffectedTransaction.Lacking lacking : transaction.lacking()) {
      String replica = Objects.requireNonNullElse(lacking.finding().replica(), "kafka-1");
      assertTrue(
          partition
              .truthOf("findings")
              .anyMatch(each -> replica.equals("kafka" + each.get("broker"))),
          replica);
    }
    List<JsonNode> candidates =
        transaction
            .records()
            .map(records -> partition.transactionAt(records.first()).stream())
            .orElseGet(() -> partition.truthOf("transactions"))
            .toList();
    assertTrue(
        candidates.stream()
            .anyMatch(truth ->
                (!transaction.marker().isKnownMarker()
                        || transaction.marker().name().equals(truth.get("outcome").asString()))
                    && transaction.markerOffsets().stream()
                        .allMatch(at -> at.contains(truth.get("markerOffset").asLong()))),
        candidates::toString);
    for (Path broker : partition.sample().brokers()) {
      String name = broker.getFileName().toString();
      JsonNode consumed = partition.consumedFrom(name);
      if (!consumed.isMissingNode()
          && transaction.records().isPresent()
          && transaction.servedBy(name).isPresent()) {
        OffsetRange records = transaction.records().get();
        Served served = transaction.servedBy(name).get();
        assertEquals(
            consumed.get("position").asLong() <= records.last(), served == Served.OPEN, name);
        if (consumed
            .get("nonFillerOffsets")
            .valueStream()
            .anyMatch(each -> each.asLong() == records.first())) {
          assertEquals(Served.COMMITTED, served, name);
        }
      }
    }
  }

  private static void assertInJson(SamplePartition partition, AffectedTransaction transaction) {
    MarkerCertainty sure = transaction.certainty();
    String expected =
        "%s %s %s %s"
            .formatted(
                transaction.marker().isKnownMarker() ? transaction.marker() : null,
                sure.replica(),
                sure.type(),
                sure.offset())
            .toLowerCase(Locale.ROOT);
    for (Stream<JsonNode> markers :
        List.of(
            partition.json("compare", "--incident=-").get("losses").findValues("marker").stream(),
            partition.json("txns", "--json=-").get("lostMarkers").valueStream())) {
      List<String> stated =
          markers
              .map(marker ->
                  Stream.of("/type", "/certainty/replica", "/certainty/type", "/certainty/offset")
                      .map(field -> marker.at(field).asString())
                      .collect(Collectors.joining(" ")))
              .toList();
      assertTrue(stated.contains(expected), expected + " in " + stated);
    }
  }

  private static void assertInText(SamplePartition partition, AffectedTransaction transaction) {
    String likeliest = transaction.marker() == Lack.COMMIT ? "committed" : "aborted";
    String outcome =
        switch (transaction.certainty().type()) {
          case PROVEN -> " was " + likeliest;
          case PROBABLE -> " was probably " + likeliest;
          case UNDECIDED -> " may have been committed or aborted";
        };
    assertHas(
        partition.run("shell", "-c", "finding " + transaction.finding().fingerprint() + "; txn"),
        "This transaction" + outcome);
    assertHas(
        partition.run("clean").replaceAll("\\s+", " "),
        transaction.marker().isKnownMarker() ? transaction.marker() + " " : "marker");
    assertEquals(
        transaction.certainty().replica() != FindingCertainty.PROVEN,
        partition.run("txns", "--quiet").contains("probably"));
    String keys = partition.run("compare", "--keys=-");
    for (JsonNode record : produced(partition, transaction).toList()) {
      String answer = partition.run("key", record.get("key").asString());
      if (answer.contains("\n  " + record.get("offset") + "  ")) {
        assertHas(answer, " of " + partition.name() + outcome);
        if (transaction.isLostOnAllReplicas()) {
          assertHas(answer, "* As this replica serves it.");
        }
      }
      if (transaction.isLostOnAllReplicas()) {
        assertHas(keys, "\t" + record.get("key").asString() + "\n");
      }
    }
    if (transaction.isLostOnAllReplicas()) {
      assertHas(
          partition.run("shell", "-c", "txn " + transaction.records().orElseThrow().last()),
          "This transaction" + outcome);
      assertHas(partition.run("risk"), "; more is at risk");
    }
  }

  private static void assertOnPage(SamplePartition partition, AffectedTransaction transaction) {
    String outcome =
        transaction.isCommitted().map(is -> is ? "committed" : "aborted").orElse("unproven");
    assertHas(
        partition.run("compare", "--report=-"), "<rect class=\"transaction " + outcome + "\"");
  }

  @ParameterizedTest
  @MethodSource("partitions")
  void keyPromisesNoValueThatAConsumerDidNotReach(SamplePartition partition) {
    long reached =
        partition.sample().brokers().stream()
            .map(each -> partition.consumedFrom(each.getFileName().toString()))
            .filter(each ->
                each.path("lastStableOffset").asLong() < each.path("highWatermark").asLong())
            .mapToLong(each -> each.get("position").asLong())
            .min()
            .orElse(Long.MAX_VALUE);
    partition
        .truthOf("produced")
        .filter(each -> each.get("offset").asLong() >= reached)
        .limit(10)
        .forEach(record -> {
          String answer = partition.run("key", record.get("key").asString());
          assertFalse(
              answer.startsWith(
                  "Consumers get the value at offset "
                      + record.get("offset")
                      + " of "
                      + partition.name()),
              answer);
        });
  }

  /** The leader is -1 for a sample as it is. In the last three, broker 2 is still down. */
  @ParameterizedTest
  @CsvSource({
    "lost-tombstone, 2",
    "lost-abort-marker-tv2-killed, 2",
    "lost-abort-marker-tv2-killed, 1",
    "lost-commit-marker-tv2-killed, 2",
    "lost-commit-marker-tv0-stopped, -1",
    "stuck-lso-tv2-killed, 2",
    "marker-gone-before-catch-up, -1",
    "marker-gone-before-catch-up, 1",
    "tombstone-gone-before-catch-up, -1"
  })
  @Tag(Effort.SLOW)
  void everyViewHasEachTrueFactOfALoss(String sample, int leader, @TempDir Path folder)
      throws IOException {
    SamplePartition partition =
        leader < 0
            ? SamplePartition.of(Samples.named(sample), "foo-0")
            : RewoundSample.of(sample, leader, folder).partition();
    JsonNode losses = partition.json("compare", "-k", "--incident=-").get("losses");
    List<JsonNode> all = losses.findValues("facts");
    assertEquals(
        all,
        partition
            .json("compare", "-k", "--json=-")
            .at("/partitions/0/losses")
            .valueStream()
            .toList());
    String screen = partition.run("compare", "-k");
    String page =
        partition
            .run("compare", "-k", "--report=-")
            .replaceAll("<[^>]*>", "")
            .replace("&quot;", "\"")
            .replace("&#39;", "'");
    Path summary = folder.resolve("summary.md");
    partition.run("shell", "-c", "set keys; export " + summary);
    String chat = partition.run("compare", "-k", "--markdown=-");
    assertEquals(leader == 2, screen.contains("Happening now"), screen);

    for (TrueLoss truth : TrueLoss.allIn(partition)) {
      JsonNode facts = truth.among(all.stream());
      assertEquals(truth.keys(), facts.at("/exampleKeys").findValuesAsString("text"));
      assertTrue(
          truth.fits(facts.get(truth.transaction().isPresent() ? "decided" : "written")),
          facts::toString);
      assertEquals("proven", facts.get("certainty").asString());
      assertEquals(leader == 2 ? "yes" : "no", facts.at("/consumers/affectedNow").asString());
      String fingerprint =
          losses.findParents("facts").get(all.indexOf(facts)).get("fingerprint").asString();
      String firstPage = firstPage(partition, "set keys; finding " + fingerprint);
      for (String view : List.of(screen, firstPage, page, Files.readString(summary), chat)) {
        wordsOf(truth, facts).forEach(words -> assertHas(view, words));
        truth
            .keys()
            .forEach(key -> assertEquals(!view.equals(chat), view.contains('"' + key + '"'), view));
        assertFalse(view.contains("(COMMIT or ABORT)"), view);
        if (!view.equals(screen)) {
          assertHas(
              view,
              leader == 2
                  ? "Broker 2 has been the leader since "
                      + Times.readableIn(facts.at("/consumers/leaderSince").asString())
                  : "Not happening now");
          assertHas(view, "How sure");
          assertTrue(
              !facts.get("typeInDoubt").asBoolean()
                  || view.contains("missing record may be a")
                  || view.contains("the marker's type is not"),
              view);
        }
      }
    }
  }

  /** Proven and probable losses, and more tombstones and markers than have a row on the screen. */
  private static OldCluster oldCluster(Path folder) throws IOException {
    return new OldCluster(folder)
        .with("healthy", "countries", 2)
        .with("stuck-lso-tv2-killed", "carts", 2)
        .with("two-late-replicas", "imports", 1)
        .with(OldCluster.PROBABLE_TOMBSTONE, "customers", 2)
        .with(OldCluster.PROBABLE_TOMBSTONE, "stock", 3)
        .with("lost-tombstone-tv2-killed-cleaned", "invoices", 1)
        .with("lost-commit-marker-tv2-killed", "balances", 1)
        .with("lost-abort-marker-tv2-killed-cleaned", "orders", 3);
  }

  /** The page's articles by their numbers, as plain text. */
  private static Map<String, String> articles(String page) {
    Map<String, String> articles = new LinkedHashMap<>();
    Pattern.compile("(?s)<article [^>]*id=\"finding-(\\d+)\".*?</article>")
        .matcher(page)
        .results()
        .forEach(each ->
            articles.put(
                each.group(1),
                each.group()
                    .replaceAll("</d[td]>", "|")
                    .replaceAll("<[^>]*>", "")
                    .replace("&#39;", "'")));
    return articles;
  }

  @Test
  @Tag(Effort.SLOW)
  void aLossOfAnOldClusterHasOneNumberOneCertaintyAndOneTime(@TempDir Path folder)
      throws IOException {
    OldCluster cluster = oldCluster(folder);
    JsonNode losses = new ObjectMapper().readTree(cluster.screen("--incident=-")).get("losses");
    Map<String, String> articles = articles(cluster.screen("--all", "--report=-"));
    String table = cluster.screen("--by-partition");
    List<String> shown =
        List.of(
            cluster
                .shell(
                    "diff --config "
                        + cluster.config()
                        + "; "
                        + articles.keySet().stream()
                            .map("finding "::concat)
                            .collect(Collectors.joining("; ")))
                .split("(?m)^(?=(error|warning|info): )"));
    Set<String> certainties = new HashSet<>();
    int next = 1;
    for (Map.Entry<String, String> article : articles.entrySet()) {
      String inShell = shown.get(next++);
      String fingerprint = inShell.replaceFirst("(?s).*Fingerprint: (\\w+).*", "$1");
      assertHas(article.getValue(), fingerprint);
      assertEquals(
          Set.of(article.getKey()),
          articles(cluster.screen("--report=-", "--finding=" + fingerprint)).keySet());

      JsonNode loss =
          losses
              .valueStream()
              .filter(each ->
                  each.get("fingerprint").asString().equals(fingerprint) && each.has("facts"))
              .findAny()
              .orElse(null);
      if (loss == null) {
        continue;
      }
      String sure = fact(inShell, "How sure");
      assertHas(article.getValue(), "How sure|" + sure + "|");
      boolean isProven = loss.at("/facts/certainty").asString().equals("proven");
      certainties.add(loss.at("/facts/certainty").asString());
      assertEquals(
          isProven,
          sure.matches(
              "certain.*|the loss is proven.*|the answer assumes.*|the files show which broker is wrong.*"),
          inShell);
      assertEquals(isProven, !inShell.lines().toList().get(1).contains("probably"), inShell);
      if (losses.findValuesAsString("partition").stream()
              .filter(loss.get("partition").asString()::equals)
              .count()
          == 1) {
        String line =
            table
                .lines()
                .filter(each -> each.startsWith("  " + loss.get("partition").asString() + " "))
                .findAny()
                .orElseThrow();
        assertEquals(isProven, !line.matches(".*  1 \\w+\\?.*"), line);
      }

      String written = fact(inShell, "Written");
      assertHas(article.getValue(), "Written|" + written + "|");
      assertHas(
          written, Times.readableIn(loss.at("/facts/written/from").asString()).replace(" UTC", ""));
      assertTrue(
          written.endsWith(
              Times.readableIn(loss.at("/facts/written/until").asString()).substring(11)),
          written);
      assertFalse(loss.at("/facts/consumers/effect").asString().contains("--"), loss::toString);
    }
    assertEquals(Set.of("proven", "probable"), certainties);
    assertEquals(
        losses.at("/0/fingerprint").asString(),
        shown.get(1).replaceFirst("(?s).*Fingerprint: (\\w+).*", "$1"));
    OldCluster.assertSays(
        cluster.screen("--plan"),
        "The missed records were written at some time between",
        ", and one ");
  }

  private static String fact(String sheet, String label) {
    assertHas(sheet, "\n  " + label + ": ");
    return sheet.replaceFirst("(?s).*?\n  " + label + ": ([^\n]*).*", "$1");
  }

  @Test
  @Tag(Effort.SLOW)
  void eachBrokenPartitionHasALineOrTheScreenNamesTheOption(@TempDir Path folder)
      throws IOException {
    OldCluster many = oldCluster(folder.resolve("many"));
    String screen = many.screen();
    assertFalse(screen.contains("  partition  "), screen);
    OldCluster.assertSays(screen, "--by-partition");
    for (String view :
        List.of(
            many.screen("--by-partition"),
            many.screen("--verbose"),
            many.screen("--report=-").replaceAll("<[^>]*>", " "))) {
      OldCluster.assertSays(
          view,
          "carts-0 broker 2 stuck now 1 ",
          "customers-0 broker 2? affected now? 1 tombstone?");
      assertEquals(
          List.of(),
          Pattern.compile("countries-0 +(broker \\d\\??|unknown) .{80}")
              .matcher(view)
              .results()
              .map(each -> each.group())
              .toList());
    }

    String few =
        new OldCluster(folder.resolve("few"))
            .with("lost-tombstone-tv2-killed-cleaned", "a", 2)
            .with("lost-tombstone-tv2-killed-cleaned", "b", 1)
            .with(OldCluster.PROBABLE_TOMBSTONE, "c", 1)
            .screen("--config=replica.selector.class=");
    OldCluster.assertSays(
        few, "a-0 broker 2 affected now 1 tombstone", "b-0 broker 2 not affected now 1 tombstone");
    assertTrue(few.lines().count() <= 24 && !few.contains("--by-partition"), few);
  }

  @Test
  void theCertaintyPromisesNoQuestionThatThePlanMayLack() throws IOException {
    SamplePartition partition =
        SamplePartition.of(Samples.named(OldCluster.PROBABLE_TOMBSTONE), "foo-0");
    for (String view :
        List.of(
            partition.run("compare", "--report=-"),
            partition.run("compare", "--markdown=-"),
            partition.run("shell", "-c", "finding 1"))) {
      assertHas(view, "How sure: the files fit more than one cause");
    }
  }

  @Test
  void provenTombstonesBesideProbableOnesAreNamedWithTheirPartition(@TempDir Path folder)
      throws IOException {
    OldCluster cluster =
        new OldCluster(folder)
            .with("lost-tombstone-tv2-killed-cleaned", "invoices", 1)
            .with(OldCluster.PROBABLE_TOMBSTONE, "stock", 3);

    OldCluster.assertSays(cluster.screen("--plan"), "missed 1 tombstone in invoices-0.");
  }

  /**
   * In each sample, broker 2's cleaner has removed the values that the other brokers serve. If no
   * aborted record is left, a lost segment fits the files too.
   */
  @ParameterizedTest
  @CsvSource({
    "lost-abort-marker-tv2-killed, 0, removed",
    "lost-abort-marker-tv2-killed-cleaned, 2, removed",
    "vanished-abort-tv2-killed-cleaned, 1, probably removed"
  })
  @Tag(Effort.SLOW)
  void everyViewCountsTheCommittedValuesThatACleanerHasRemoved(
      String sample, int count, String verb) throws IOException {
    SamplePartition partition = SamplePartition.of(Samples.named(sample), "foo-0");
    for (String view :
        List.of(
            partition.run("compare"),
            partition.run("compare", "--incident=-"),
            partition.run("compare", "--report=-"),
            partition.run("compare", "--markdown=-"),
            partition.run("shell", "-c", "finding 1"))) {
      assertEquals(
          count > 0,
          view.contains("Its cleaner has " + verb + " " + count + " committed value"),
          view);
    }
    assertEquals(
        count,
        partition
            .json("compare", "--incident=-")
            .at("/losses/0/facts/removedValues/count")
            .asInt());
    assertEquals(count > 0, partition.run("clean").contains("Removed: an aborted"));
    assertEquals(
        verb.startsWith("probably"),
        partition.run("compare").contains("a lost segment on the same broker"));
  }

  @Test
  void everyViewSaysThatTheWrongReplicaHasLed() throws IOException {
    SamplePartition partition =
        SamplePartition.of(Samples.named("lost-abort-marker-read-tv2-killed"), "foo-0");
    String led =
        "was the leader after its outage, first at "
            + Times.readableIn(
                partition
                    .json("compare", "--incident=-")
                    .at("/losses/0/facts/consumers/firstLeaderAt")
                    .asString());
    for (String form : List.of("--quiet", "--report=-", "--markdown=-")) {
      assertHas(partition.run("compare", form).replaceAll("<[^>]*>", ""), led);
    }
    assertHas(partition.run("shell", "-c", "finding 1"), led);
    assertHas(partition.run("compare", "--by-partition"), "it has led");
    assertFalse(
        SamplePartition.of(Samples.named("marker-gone-before-catch-up"), "foo-0")
            .run("compare")
            .contains("was the leader"));
  }

  /** With offset 2 below the log start, the hidden tombstone has nothing left to delete. */
  @Test
  @Tag(Effort.SLOW)
  void noViewSaysThatConsumersMissRecordsThatNoReplicaServes(@TempDir Path folder)
      throws IOException {
    SamplePartition partition =
        RewoundSample.of("lost-commit-marker-tv2-killed", 2, folder).partition();
    for (Path broker : partition.sample().brokers()) {
      Files.writeString(broker.resolve("log-start-offset-checkpoint"), "0\n1\nfoo 0 3\n");
    }
    for (String form :
        List.of("--verbose", "--incident=-", "--json=-", "--report=-", "--markdown=-")) {
      String view = partition.run("compare", form);
      assertHas(view, "replaced or deleted since. Consumers get the same from each replica.");
      assertFalse(view.contains("miss committed records"), view);
    }
  }

  @Test
  void aCertainMarkerGetsNoAssumptionsFromATombstoneBesideIt() throws IOException {
    SamplePartition partition = SamplePartition.of(Samples.named("stuck-lso-tv2-killed"), "foo-0");

    assertHas(firstPage(partition, "finding lost-commit-marker"), "How sure: certain; it follows");
    assertHas(
        partition.run("compare", "--markdown=-"),
        "How sure: certain, unless Kafka's cleaner is faulty or a disk has lost files.");
  }

  private static List<String> wordsOf(TrueLoss truth, JsonNode facts) {
    boolean isExact = facts.at("/offsets/0").equals(facts.at("/offsets/1"));
    List<String> words = new ArrayList<>();
    words.add("broker " + truth.broker());
    words.add(
        isExact
            ? "at offset " + truth.offset()
            : " " + facts.at("/offsets/0") + "-" + facts.at("/offsets/1"));
    words.add(
        truth
            .transaction()
            .map(each ->
                each.get("outcome").asString()
                    + " marker of transaction "
                    + each.get("transactionalId"))
            .orElse("tombstone"));
    if (!isExact && truth.transaction().isPresent()) {
      words.add("ed at " + Times.readableIn(facts.at("/decided/from").asString()) + ")");
    }
    return words;
  }

  /** What a terminal of 80 by 24 shows between the command and the pager's prompt, in one line. */
  private static String firstPage(SamplePartition partition, String commands) {
    TestConsole test = TestConsole.screen();
    Program.run(
        test.console,
        "shell",
        partition.sample().directory().toString(),
        "-p",
        partition.name(),
        "-c",
        commands);
    return test.out().lines().limit(22).map(String::strip).collect(Collectors.joining(" "));
  }

  @Test
  void keyLeadsWithTheLossInThePartitionThatWasAskedFor() {
    TestConsole test = TestConsole.pipe();
    Program.run(
        test.console,
        "key",
        "order-2",
        Samples.named("skipped-markers").directory().toString(),
        "-p",
        "foo-0",
        "--quiet");
    assertHas(test.out(), "The value at offset 2 of foo-0 was aborted");
  }

  @Test
  void thePageBlamesAllReplicasForAMarkerThatAllLack() {
    TestConsole test = TestConsole.pipe();
    Program.run(
        test.console, Samples.named("skipped-markers").directory().toString(), "--report=-");
    assertHas(test.out().replaceAll("<[^>]*>", " ").replaceAll(" +", " "), "foo-3 all ");
  }

  private static List<AffectedTransaction> withRecords(SamplePartition partition) {
    return AffectedTransaction.among(
        partition.compared().findings(), each -> each.records().isPresent());
  }

  private static Stream<JsonNode> produced(
      SamplePartition partition, AffectedTransaction transaction) {
    OffsetRange records = transaction.records().orElseThrow();
    JsonNode name = partition.transactionAt(records.first()).orElseThrow().get("name");
    return partition
        .truthOf("produced")
        .filter(each ->
            name.equals(each.get("transaction")) && records.contains(each.get("offset").asLong()))
        .limit(3);
  }

  private static void assertHas(String text, String words) {
    assertTrue(text.contains(words), () -> words + "\n" + text);
  }
}
