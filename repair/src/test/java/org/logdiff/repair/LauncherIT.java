package org.logdiff.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.cli.ShippedSamplesTest;
import org.logdiff.cli.verify.PublishedSchema;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The launchers of both programs, started as users start them, from the distribution archive. */
@Tag(Effort.SLOW)
class LauncherIT {
  private static final String VERSION = "logdiff \\S+ \\(build \\S+\\)\n";
  private static final String SAMPLE = "samples/captured/lost-tombstone";
  private static final Path JAVA_HOME = Path.of(System.getProperty("java.home"));

  /** A folder with a space in its name, as users have them. */
  @TempDir static Path unpacked;

  private static Path distribution;

  @TempDir Path folder;

  private final Map<String, String> environment = new HashMap<>();
  private Path current;

  private record Outcome(int status, String out, String err) {}

  @BeforeAll
  static void unpack() throws Exception {
    Path target = Files.createDirectory(unpacked.resolve("my tools"));
    Outcome outcome =
        run(
            List.of(
                "tar", "-xzf", System.getProperty("logdiff.distribution"), "-C", target.toString()),
            Map.of("PATH", System.getenv("PATH")),
            unpacked);
    assertEquals(0, outcome.status(), outcome.err());
    try (Stream<Path> files = Files.list(target)) {
      distribution = files.findFirst().orElseThrow();
    }
  }

  @BeforeEach
  void cleanEnvironment() throws IOException {
    environment.put("PATH", System.getenv("PATH"));
    environment.put("JAVA_HOME", JAVA_HOME.toString());
    environment.put("HOME", folder.toString());
    environment.put("XDG_CACHE_HOME", unpacked.resolve("a cache").toString());
    environment.put("LOGDIFF_ARCHIVE", "off");
    current = Files.createDirectory(folder.resolve("current"));
  }

  /** JUnit warns about links to what is not its own. */
  @AfterEach
  void removeLinks() throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path link : files.filter(Files::isSymbolicLink).toList()) {
        Files.delete(link);
      }
    }
  }

  @Test
  void theDistributionHasWhatUsersRunAndASampleOfEachProblem() throws IOException {
    List<String> files =
        List.of(
            "bin/logdiff",
            "lib/logdiff-cli.jar",
            "lib/logdiff-repair.jar",
            "LICENSE",
            "NOTICE",
            "README.md",
            "share/man/man1/logdiff.1",
            "share/man/man1/logdiff-shell.1",
            "share/bash-completion/completions/logdiff",
            "share/zsh/site-functions/_logdiff",
            "samples/README.md");
    for (String file : files) {
      assertTrue(Files.isRegularFile(distribution.resolve(file)), file);
    }
    assertEquals(
        Stream.of("bin/logdiff", "bin/logdiff-repair", "bin/logdiff.cmd")
            .map(distribution::resolve)
            .toList(),
        list(distribution.resolve("bin")));
    Set<String> samples = ShippedSamplesTest.samplesOfTheManual();
    for (String loss :
        List.of(
            "lost-abort-marker-librdkafka",
            "lost-commit-marker-gravestone-tv2-killed",
            "lost-tombstone",
            "stuck-lso-tv2-killed")) {
      samples.add("samples/captured/" + loss);
    }
    for (String sample : samples) {
      assertTrue(Files.isDirectory(distribution.resolve(sample)), sample);
    }
  }

  @Test
  void theReadmeUnpacksThisArchiveAndEntersItsDirectory() throws IOException {
    String line =
        "tar xzf %s && cd %s "
            .formatted(built(".tar.gz").getFileName(), distribution.getFileName());
    assertTrue(Files.readString(distribution.resolve("README.md")).contains(line), line);
  }

  @Test
  void theBillOfMaterialsAndTheNoticeNameEveryLibrary() throws IOException {
    List<String> billed = new ArrayList<>(List.of("logdiff-repair.jar"));
    String notice = Files.readString(distribution.resolve("NOTICE"));
    for (JsonNode library :
        new ObjectMapper().readTree(built(".cdx.json").toFile()).get("components")) {
      String name = library.get("name").asString();
      billed.add(
          name
              + (name.equals("logdiff-cli") ? "" : "-" + library.get("version").asString())
              + ".jar");
      assertTrue(
          name.startsWith("logdiff-") || notice.contains(name.replaceAll("^jline-.*", "jline")),
          name);
    }
    assertEquals(billed.stream().sorted().toList(), shippedJars());
  }

  @Test
  void theLibrariesAreThoseThatTheManifestNames() throws IOException {
    try (JarFile jar = new JarFile(distribution.resolve("lib/logdiff-cli.jar").toFile())) {
      String named = jar.getManifest().getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
      assertEquals(
          Stream.of((named + " logdiff-cli.jar logdiff-repair.jar").split(" ")).sorted().toList(),
          shippedJars());
    }
  }

  private static List<String> shippedJars() throws IOException {
    return list(distribution.resolve("lib")).stream()
        .map(file -> file.getFileName().toString())
        .filter(name -> name.endsWith(".jar"))
        .toList();
  }

  @Test
  void logdiffCannotLoadTheProgramThatChangesACluster() throws Exception {
    try (URLClassLoader logdiff = classPathOf("logdiff-cli.jar");
        URLClassLoader repair = classPathOf("logdiff-repair.jar")) {
      String name = Repair.class.getName();
      assertEquals(repair, repair.loadClass(name).getClassLoader());
      assertEquals(logdiff, logdiff.loadClass("picocli.CommandLine").getClassLoader());
      assertThrows(ClassNotFoundException.class, () -> logdiff.loadClass(name));
    }
  }

  /** The jar and those that its manifest names, as for {@code java -jar}. */
  private static URLClassLoader classPathOf(String jar) throws IOException {
    return new URLClassLoader(
        new URL[] {distribution.resolve("lib").resolve(jar).toUri().toURL()},
        ClassLoader.getPlatformClassLoader());
  }

  @Test
  void aScriptFindsAndStartsTheRepairProgram() throws Exception {
    Path installed = folder.resolve("my logdiff");
    copy(distribution, installed);
    assertAScriptStartsTheRepairProgramOf(installed);
  }

  /** The PATH has no Java, no awk and none of Kafka's tools. */
  private void assertAScriptStartsTheRepairProgramOf(Path installed) throws Exception {
    Path place = Files.createTempDirectory(folder, "plan");
    Outcome planned =
        run(
            List.of(
                installed.resolve("bin/logdiff").toString(),
                distribution.resolve(SAMPLE).toString(),
                "--plan-script",
                "plan.sh"),
            environment,
            place);
    assertEquals(1, planned.status(), planned.err());
    String tools = toolsWithoutJava().toString();
    assertShowsThePlan(runPlan(place, tools));

    // The script knows where logdiff was when it was written, so only now does the PATH count.
    Path bin = Files.move(installed, place.resolve("moved here")).resolve("bin");
    Outcome lost = runPlan(place, tools);
    assertEquals(1, lost.status(), lost.err());
    assertTrue(lost.err().contains("logdiff-repair is not on this host"), lost.err());
    assertShowsThePlan(runPlan(place, bin + File.pathSeparator + tools));
    Path links = Files.createDirectory(place.resolve("links"));
    Files.createSymbolicLink(links.resolve("logdiff"), bin.resolve("logdiff"));
    assertShowsThePlan(runPlan(place, links + File.pathSeparator + tools));
  }

  private Outcome runPlan(Path place, String path) throws Exception {
    Map<String, String> variables = new HashMap<>(environment);
    variables.put("PATH", path);
    return run(List.of("bash", "plan.sh"), variables, place);
  }

  private static void assertShowsThePlan(Outcome outcome) {
    assertEquals(0, outcome.status(), outcome.out() + outcome.err());
    assertTrue(outcome.out().contains("Nothing was changed"), outcome.out());
  }

  /** What the build has put beside the distribution. */
  private static Path built(String ending) {
    return Path.of(System.getProperty("logdiff.distribution").replace(".tar.gz", ending));
  }

  @Test
  void theArchiveHasSelfContainedSchemas() throws IOException {
    for (PublishedSchema schema : PublishedSchema.values()) {
      assertEquals(
          schema.text(),
          Files.readString(distribution.resolve("docs/schema").resolve(schema.fileName())));
    }
  }

  @Test
  void runsAnywhereAndLeavesNothingBehind() throws Exception {
    assertVersion(launch("--version"));
    assertEquals(List.of(), list(current));
  }

  /** A checkout whose Maven gives what this build has made. */
  private String packagingScript() throws IOException {
    Path checkout = folder.resolve("check out");
    fakeCheckout(
        checkout,
        "mkdir -p cli/target/lib repair/target/program; cp -R \"%s\"/lib cli/target; cp \"%s\" \"%s\" repair/target/program"
            .formatted(distribution, built(".tar.gz"), built(".cdx.json")));
    for (String file : List.of("pom.xml", "LICENSE", "NOTICE", "bin/package-for-hosts")) {
      Files.copy(Path.of(file), checkout.resolve(file), StandardCopyOption.REPLACE_EXISTING);
    }
    return checkout.resolve("bin/package-for-hosts").toString();
  }

  @Test
  @Tag(Effort.LONG)
  void aReleaseIsPackedTheSameTwiceAndRunsTheMainJobWithoutJava() throws Exception {
    String script = packagingScript();
    for (String place : List.of("first", "second")) {
      Outcome packed = run(List.of(script, "--release", place), environment, current);
      assertEquals(0, packed.status(), packed.err());
    }
    assertEquals(4, Files.readAllLines(current.resolve("first/SHA256SUMS")).size());
    assertVersion(
        run(
            List.of(
                "sh", "-c", "tar -xzf first/logdiff-host.tar.gz && logdiff/bin/logdiff --version"),
            environment,
            current));
    assertAScriptStartsTheRepairProgramOf(current.resolve("logdiff"));
    Outcome same =
        run(
            List.of("sha256sum", "-c", "../first/SHA256SUMS"),
            environment,
            current.resolve("second"));
    assertEquals(0, same.status(), same.out());
    environment.put("JAVA_HOME", fakeJava("1.8.0").toString());
    Outcome job =
        run(
            List.of(
                "bash",
                "-c",
                "tar -xzf first/*-java-*.tar.gz && cd logdiff-* && bin/logdiff $0/kafka?",
                SAMPLE),
            environment,
            current);
    assertEquals(1, job.status(), job.err());
    assertTrue(job.out().contains("Broker 2 is wrong"), job.out());
    assertAScriptStartsTheRepairProgramOf(current.resolve(distribution.getFileName()));
  }

  @Test
  @Tag(Effort.LONG)
  void packagesForHostsNeedNeitherJavaNorTmp() throws Exception {
    Outcome packed = run(List.of(packagingScript(), "first"), environment, current);
    assertEquals(0, packed.status(), packed.err());
    run(List.of("tar", "-xzf", "first/logdiff-host-java.tar.gz"), environment, current);
    environment.put("JAVA_HOME", fakeJava("1.8.0").toString());
    environment.put("TMPDIR", "/proc"); // not even root can write there
    String broker = Samples.named("healthy").directory().resolve("kafka").toString();
    String launcher = current.resolve("logdiff/bin/logdiff").toString();
    for (List<String> command :
        List.of(
            List.of(launcher, "collect", broker + 1, "--to", "slim.tar.zst"),
            List.of(
                launcher,
                broker + 1,
                broker + 2,
                broker + 3,
                "--junit",
                "a.xml",
                "--report",
                "a.html",
                "--json",
                "a.json"),
            List.of(launcher, "verify-evidence", "a.json"),
            List.of(launcher, "shell", broker + 1, "-c", "check"))) {
      Outcome outcome = run(command, environment, current);
      assertEquals(0, outcome.status(), command + outcome.err());
    }
    environment.remove("TMPDIR"); // logdiff-repair keeps the lists of a script there
    assertAScriptStartsTheRepairProgramOf(current.resolve("logdiff"));
  }

  @Test
  void theShellRuns() throws Exception {
    String broker = Samples.named("healthy").broker("kafka1").toString();
    Outcome outcome = launch("shell", broker, "-c", "cd foo-0; goto end");
    assertEquals(0, outcome.status(), outcome.err());
    assertTrue(outcome.out().contains(" 689 "), outcome.out());
    assertEquals("", outcome.err());
    assertEquals(List.of(), list(current));
  }

  /** It decides the digits that Java writes, in the names of segments too. */
  @Test
  void theUsersLanguageChangesNothing() throws Exception {
    String broker = Samples.named("healthy").broker("kafka1").toString();
    Outcome usual = launch("check", broker);
    assertTrue(usual.out().contains("Checked 7 replicas"), usual.out());
    environment.put("LOGDIFF_OPTS", "-Duser.language=ar -Duser.country=EG");
    assertEquals(usual, launch("check", broker));
  }

  @Test
  @Tag(Effort.LONG)
  void archivesClassesOnceAndThenUsesThem() throws Exception {
    environment.put("XDG_CACHE_HOME", folder.resolve("a cache").toString());
    environment.put("LOGDIFF_ARCHIVE", "now");
    Path installed = folder.resolve("installed");
    copy(distribution, installed);
    List<String> command = List.of(installed.resolve("bin/logdiff").toString(), "--version");
    assertVersion(run(command, environment, current));
    List<Path> made = list(folder.resolve("a cache"));
    Path archive =
        made.stream().filter(file -> file.endsWith("logdiff.jsa")).findFirst().orElseThrow();
    assertEquals(2, made.size(), made.toString());
    FileTime when = Files.getLastModifiedTime(archive);

    environment.put("LOGDIFF_OPTS", "-Xlog:class+load:file=" + folder.resolve("log"));
    assertVersion(run(command, environment, current));
    assertEquals(when, Files.getLastModifiedTime(archive));
    assertTrue(
        Files.readString(folder.resolve("log"))
            .lines()
            .anyMatch(
                line -> line.matches(".*org\\.logdiff\\.cli\\.Main source: shared objects.*")));

    environment.remove("LOGDIFF_OPTS");
    Files.setLastModifiedTime(
        installed.resolve("lib/logdiff-cli.jar"), FileTime.from(Instant.now().plusSeconds(60)));
    assertVersion(run(command, environment, current));
    assertTrue(Files.getLastModifiedTime(archive).compareTo(when) > 0, "made anew");
  }

  /** The archive's maker is held up until the starts have ended, and all their pipes are closed. */
  @Test
  @Timeout(value = 5, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  @Tag(Effort.LONG)
  void noStartWaitsForTheArchiveAndOfTwoOneHasItMade() throws Exception {
    Path cache = folder.resolve("cache");
    useJavaThatArchivesOnceThereIs(cache, folder.resolve("go"));
    environment.remove("LOGDIFF_ARCHIVE");
    Outcome both =
        run(
            List.of(
                "bash",
                "-c",
                "{ \"$0\" --version & \"$0\" --version; wait; } 2>&1 7>&1 | cat",
                distribution.resolve("bin/logdiff").toString()),
            environment,
            current);
    assertEquals(new Outcome(0, "ran\nran\n", ""), both);
    assumeTrue(Files.exists(cache), "this is a container in which no archive is made");
    Files.createFile(folder.resolve("go"));
    Path own =
        Path.of(
            cache
                + "/logdiff/archives"
                + environment.get("JAVA_HOME")
                + "/for"
                + distribution.toRealPath()
                + "/lib");
    while (Files.exists(own.resolve("busy"))) {
      Thread.sleep(50);
    }
    assertEquals(List.of(own.resolve("logdiff.jsa"), own.resolve("made-for")), list(cache));
    assertEquals(List.of("made in /"), Files.readAllLines(folder.resolve("go")));
  }

  @Test
  void inAPodNoArchiveIsMade() throws Exception {
    Path cache = folder.resolve("cache");
    useJavaThatArchivesOnceThereIs(cache, Files.createFile(folder.resolve("go")));
    environment.remove("LOGDIFF_ARCHIVE");
    environment.put("KUBERNETES_SERVICE_HOST", "127.0.0.1");
    assertEquals("ran\n", launch("--version").out());
    assertFalse(Files.exists(cache));
  }

  @Test
  @Tag(Effort.LONG)
  void onlyTheTwoNewestArchivesAreKept() throws Exception {
    Path cache = folder.resolve("cache");
    useJavaThatArchivesOnceThereIs(cache, Files.createFile(folder.resolve("go")));
    for (int days = 1; days <= 3; days++) {
      Path other = Files.createDirectories(cache.resolve("logdiff/archives/days " + days));
      Files.createFile(other.resolve("logdiff.jsa"));
      Files.setLastModifiedTime(
          Files.createFile(other.resolve("made-for")),
          FileTime.from(Instant.now().minus(days, ChronoUnit.DAYS)));
    }
    environment.put("LOGDIFF_ARCHIVE", "now");
    launch("--version");
    assertEquals(4, list(cache).size());
    assertTrue(Files.exists(cache.resolve("logdiff/archives/days 1/logdiff.jsa")));
  }

  /** It costs a short run more than it gives, and nobody looks at the sizes of what is not read. */
  @ParameterizedTest
  @CsvSource({"3,--all,false", "100,--all,false", "100,--partition=foo-0,true", "600,--all,true"})
  void theSecondCompilerIsForMuchOrUnknownWork(int partitions, String option, boolean isUsed)
      throws Exception {
    Path home = fakeJava("25");
    Files.writeString(home.resolve("bin/java"), "#!/usr/bin/env bash\necho \"$@\"\n");
    environment.put("JAVA_HOME", home.toString());
    Path logDir = folder.resolve("a log dir");
    for (int p = 0; p < partitions; p++) {
      Files.write(
          Files.createDirectories(logDir.resolve("foo-" + p)).resolve("0".repeat(20) + ".log"),
          new byte[100]);
    }
    Outcome outcome = launch(logDir + "/", option);
    assertEquals("", outcome.err());
    assertEquals(isUsed, !outcome.out().contains("-XX:TieredStopAtLevel=1"), outcome.out());
  }

  /** A compressed file counts 16 times, so 65 MiB stand for more than 1 GiB. */
  @ParameterizedTest
  @CsvSource({"check,0,false", "start,0,false", "txns,0,false", "usage,0,false", "check,65,true"})
  void manySmallPartitionsOfOneBrokerNeedNoSecondCompiler(
      String command, int packedMib, boolean isUsed) throws Exception {
    for (int p = 0; p < 600; p++) {
      Files.createDirectories(folder.resolve("logs/foo-" + p));
    }
    Files.write(
        folder.resolve("logs/foo-0/" + "0".repeat(20) + ".log.gz"), new byte[packedMib << 20]);
    assertEquals(isUsed, usesSecondCompiler(command, folder.resolve("logs").toString()));
  }

  @Test
  void aComparisonOfManySmallPartitionsNeedsNoSecondCompiler() throws Exception {
    Path logDir = folder.resolve("logs");
    for (int p = 0; p < 600; p++) {
      Files.createDirectories(logDir.resolve("foo-" + p));
    }
    String logs = logDir.toString();
    assertFalse(usesSecondCompiler(logs));
    assertFalse(usesSecondCompiler("compare", logs, "--plan"));
    assertTrue(usesSecondCompiler(logs, "--json=report.json"));
    assertTrue(usesSecondCompiler("risk", logs));

    // A compressed file counts 16 times, so these are just above 512 MiB, and well above.
    Path segment = logDir.resolve("foo-0/" + "0".repeat(20) + ".log.gz");
    Files.write(segment, new byte[(32 << 20) + (128 << 10)]);
    assertFalse(usesSecondCompiler(logs));
    Files.write(segment, new byte[40 << 20]);
    assertTrue(usesSecondCompiler(logs));
  }

  @ParameterizedTest
  @CsvSource({
    "foo-0,1,false",
    "__transaction_state-7,1,true",
    "__consumer_offsets-7,1,true",
    "__consumer_offsets-7,3,false"
  })
  void largeInternalTopicsGetTheSecondCompiler(String partition, int replicas, boolean isUsed)
      throws Exception {
    Path logs = folder.resolve("logs");
    for (int segment = 0; segment < 13; segment++) {
      Path directory =
          Files.createDirectories(logs.resolve("kafka" + segment % replicas).resolve(partition));
      Files.write(directory.resolve("0".repeat(20) + ".index"), new byte[8]);
      Files.write(directory.resolve("%020d.log".formatted(segment)), new byte[10 << 20]);
    }
    assertEquals(isUsed, usesSecondCompiler(logs.toString(), "-p", "foo-0"));
  }

  /** A compressed file counts 16 times, and so few index entries stand for large batches. */
  @ParameterizedTest
  @CsvSource({"compare,false", "risk,true"})
  void riskGetsTheSecondCompilerForLargeBatchesToo(String command, boolean isUsed)
      throws Exception {
    Path partition = Files.createDirectories(folder.resolve("logs/foo-0"));
    Files.write(partition.resolve("0".repeat(20) + ".index"), new byte[8]);
    Files.write(partition.resolve("0".repeat(20) + ".log.gz"), new byte[40 << 20]);
    assertEquals(isUsed, usesSecondCompiler(command, partition.getParent().toString()));
  }

  @Test
  void theZerosOfTimeIndexesDoNotCountAsLogs() throws Exception {
    Path partition = Files.createDirectories(folder.resolve("logs/foo-0"));
    Files.write(partition.resolve("0".repeat(20) + ".timeindex"), new byte[40 << 20]);
    assertFalse(usesSecondCompiler("collect", partition.getParent().toString()));
  }

  @Test
  void largeTextLogsGetTheSecondCompiler() throws Exception {
    Path log = Files.write(folder.resolve("server.log.gz"), new byte[100]);
    assertFalse(usesSecondCompiler("--broker-logs", log.toString()));
    Files.write(log, new byte[3 << 20]);
    assertTrue(usesSecondCompiler("--broker-logs", log.toString()));
    assertTrue(usesSecondCompiler("--broker-logs=" + log));
  }

  private boolean usesSecondCompiler(String... arguments) throws Exception {
    Path home = fakeJava("25");
    Files.writeString(home.resolve("bin/java"), "#!/usr/bin/env bash\necho \"$@\"\n");
    environment.put("JAVA_HOME", home.toString());
    Outcome outcome = launch(arguments);
    assertEquals("", outcome.err());
    return !outcome.out().contains("-XX:TieredStopAtLevel=1");
  }

  @Test
  void theClassesAreArchivedLinked() throws Exception {
    Path home = fakeJava("25");
    Files.writeString(
        home.resolve("bin/java"),
        "#!/usr/bin/env bash\n[ \"$1\" != -Xshare:dump ] || echo \"$@\" >\"$HOME/dump\"\n");
    environment.put("JAVA_HOME", home.toString());
    environment.put("XDG_CACHE_HOME", folder.resolve("cache").toString());
    environment.put("LOGDIFF_ARCHIVE", "now");
    launch("--version");
    assertTrue(Files.readString(folder.resolve("dump")).contains("-XX:+AOTClassLinking"));
  }

  /** A search in the shell decodes every record, which a comparison does not. */
  @ParameterizedTest
  @CsvSource({"diff,false", "shell,true", "key,true"})
  void theShellGetsTheSecondCompilerForSmallerLogs(String command, boolean isUsed)
      throws Exception {
    Path home = fakeJava("25");
    Files.writeString(home.resolve("bin/java"), "#!/usr/bin/env bash\necho \"$@\"\n");
    environment.put("JAVA_HOME", home.toString());
    Path partition = Files.createDirectories(folder.resolve("logs/foo-0"));
    Files.write(partition.resolve("0".repeat(20) + ".log"), new byte[40 << 20]);
    Outcome outcome = launch(command, partition.getParent().toString());
    assertEquals(isUsed, !outcome.out().contains("-XX:TieredStopAtLevel=1"), outcome.out());
  }

  private void useJavaThatArchivesOnceThereIs(Path cache, Path signal) throws IOException {
    Path home = fakeJava("25");
    Files.writeString(
        home.resolve("bin/java"),
        """
        #!/usr/bin/env bash
        [ "$1" = -Xshare:dump ] || exec echo ran
        until [ -e "$SIGNAL" ] || ((SECONDS > 300)); do sleep 0.1; done
        echo "made in $PWD" >>"$SIGNAL"
        for option; do [[ $option != -XX:SharedArchiveFile=* ]] || : >"${option#*=}"; done
        """);
    environment.put("JAVA_HOME", home.toString());
    environment.put("SIGNAL", signal.toString());
    environment.put("XDG_CACHE_HOME", cache.toString());
  }

  @Test
  @Tag(Effort.LONG)
  void damagedArchiveIsSilentlyDoneWithout() throws Exception {
    environment.put("XDG_CACHE_HOME", folder.resolve("cache").toString());
    environment.put("LOGDIFF_ARCHIVE", "now");
    assertVersion(launch("--version"));
    for (Path file : list(folder.resolve("cache"))) {
      if (file.endsWith("logdiff.jsa")) {
        Files.delete(file);
        Files.writeString(file, "not an archive");
      }
    }
    assertVersion(launch("--version"));
  }

  /** Permission bits prove nothing for root; below a device there can be no folder. */
  @Test
  void withoutACacheItStillRuns() throws Exception {
    environment.remove("LOGDIFF_ARCHIVE");
    environment.put("XDG_CACHE_HOME", "relative");
    environment.put("HOME", "/dev/null");
    assertVersion(launch("--version"));
    environment.remove("HOME");
    environment.remove("XDG_CACHE_HOME");
    assertVersion(launch("--version"));
    assertEquals(List.of(), list(current));
  }

  /** As in an Alpine image with bash: none of GNU's tools is on the PATH. */
  @Test
  void withTheToolsOfBusyBox() throws Exception {
    Path tools = Files.createDirectory(folder.resolve("tools"));
    String install = "busybox --install -s \"$0\" && ln -sf \"$BASH\" \"$0/bash\"";
    assumeTrue(
        run(List.of("bash", "-c", install, tools.toString()), environment, current).status() == 0,
        "BusyBox is not installed");
    environment.put("PATH", tools.toString());
    environment.put("LOGDIFF_ARCHIVE", "now");
    environment.put("XDG_CACHE_HOME", folder.resolve("cache").toString());
    assertFindsTheLoss(launch(distribution.resolve(SAMPLE).toString()));
    assertTrue(
        list(folder.resolve("cache")).stream().anyMatch(file -> file.endsWith("logdiff.jsa")));
  }

  @Test
  void theJarRunsWithoutAnyShell() throws Exception {
    assertFindsTheLoss(
        run(
            List.of(
                JAVA_HOME.resolve("bin/java").toString(),
                "-jar",
                distribution.resolve("lib/logdiff-cli.jar").toString(),
                distribution.resolve(SAMPLE).toString()),
            Map.of(),
            current));
  }

  private static void assertFindsTheLoss(Outcome outcome) {
    assertEquals("", outcome.err());
    assertEquals(1, outcome.status());
    assertTrue(outcome.out().contains("the deleted value (offset 1)"), outcome.out());
  }

  @Test
  void throughSymbolicLinks() throws Exception {
    Path direct =
        Files.createSymbolicLink(folder.resolve("direct"), distribution.resolve("bin/logdiff"));
    Path other = Files.createDirectory(folder.resolve("o ther"));
    Path relative = Files.createSymbolicLink(other.resolve("l d"), Path.of("../direct"));
    assertVersion(run(List.of(direct.toString(), "--version"), environment, current));
    assertVersion(run(List.of(relative.toString(), "--version"), environment, current));
    environment.put("PATH", other + File.pathSeparator + environment.get("PATH"));
    environment.put("CDPATH", folder.toString());
    assertVersion(run(List.of("bash", "-c", "'l d' --version"), environment, current));
  }

  /** Installed or not: ssh brings along what the other machine has. */
  @ParameterizedTest
  @ValueSource(strings = {"C", "POSIX", "C.UTF-8", "en_US.UTF-8", "xx_XX.utf8", ""})
  void fileNamesComeThroughInEveryLocale(String locale) throws Exception {
    environment.put("LANG", locale);
    Path given = Files.createDirectory(folder.resolve("d\u00efr"));
    Outcome outcome =
        run(
            List.of(
                "bash",
                "-c",
                "exec \"$0\" \"$1\" d$'\\xc3\\xaf'r --json \"$1\"/d$'\\xc3\\xaf'r",
                distribution.resolve("bin/logdiff").toString(),
                folder.toString()),
            environment,
            folder);
    assertEquals(2, outcome.status(), outcome.err());
    String name = locale.matches(".*\\.(UTF-8|utf8)") ? "d\u00efr" : "d\\u{ef}r";
    assertTrue(outcome.err().contains("/" + name + ": it is a directory;"), outcome.err());
    assertEquals(List.of(), list(given));
  }

  @ParameterizedTest
  @CsvSource({"LC_CTYPE, UTF-8", "LANG, xx_XX.UTF-8", "LANG, xx_XX"})
  void aKeyIsFoundInALocaleThatTheHostLacks(String variable, String locale) throws Exception {
    environment.put("LC_TIME", "yy_YY.UTF-8");
    environment.put(variable, locale);
    Outcome outcome = searchKey("unicode-\\303\\274\\344\\270\\226");
    assertEquals("", outcome.err());
    assertTrue(outcome.out().contains("offset 584"), outcome.out());
  }

  /** bash itself warns once, before it reads the launcher. */
  @Test
  void aMissingLocaleForAllCategoriesAddsNoWarning() throws Exception {
    environment.put("LC_ALL", "xx_XX.UTF-8");
    assertEquals(
        run(List.of("bash", "-c", ":"), environment, current).err(), launch("--version").err());
  }

  @Test
  void anArgumentThatWasNotDecodedIsRefused() throws Exception {
    Outcome outcome = searchKey("unicode-\\374");
    assertEquals(2, outcome.status(), outcome.out());
    assertTrue(outcome.err().contains("argument 2 could not be decoded as UTF-8"), outcome.err());
  }

  private Outcome searchKey(String escapedBytes) throws Exception {
    return run(
        List.of(
            "sh",
            "-c",
            "exec \"$0\" key \"$(printf \"$1\")\" \"$2\" -p foo-0",
            distribution.resolve("bin/logdiff").toString(),
            escapedBytes,
            Samples.named("healthy").broker("kafka1").toString()),
        environment,
        current);
  }

  @Test
  void aBundledJavaForAnotherProcessorGivesWay() throws Exception {
    Path installed = folder.resolve("installed");
    copy(distribution, installed);
    Path runtime = Files.move(fakeJava("25"), installed.resolve("runtime"));
    byte[] program = Files.readAllBytes(JAVA_HOME.resolve("bin/java"));
    program[18] = 75; // the ELF header's e_machine: a VAX
    Files.write(runtime.resolve("bin/java"), program);
    List<String> command = List.of(installed.resolve("bin/logdiff").toString(), "--version");
    assertVersion(run(command, environment, current));

    environment.remove("JAVA_HOME");
    environment.put("PATH", toolsWithoutJava().toString());
    Outcome outcome = run(command, environment, current);
    assertEquals(2, outcome.status());
    assertTrue(outcome.err().contains("for another processor"), outcome.err());
  }

  /** As under musl on ARM64. */
  @Test
  void lz4IsReadWithoutItsNativeLibrary() throws Exception {
    Path installed = folder.resolve("installed");
    copy(distribution, installed);
    Path broker = Samples.named("healthy").broker("kafka1");
    List<String> command =
        List.of(
            installed.resolve("bin/logdiff").toString(),
            "inspect",
            broker.resolve("foo-0").toString(),
            broker.resolve("bar-0").toString(),
            "--show-keys",
            "--hex");
    Outcome usual = run(command, environment, current);
    assertEquals(0, usual.status(), usual.err());
    for (Path library : list(installed.resolve("lib/native"))) {
      if (library.endsWith("liblz4-java.so")) {
        Files.delete(library);
      }
    }
    environment.put("TMPDIR", "/proc"); // so it cannot be unpacked from its jar either
    environment.put("LOGDIFF_OPTS", "-Xlog:class+load:file=classes.txt");
    assertEquals(usual, run(command, environment, current));
    assertTrue(Files.readString(current.resolve("classes.txt")).contains("xxhash.XXHash32Java"));
  }

  @Test
  void aClosedPipeIsQuiet() throws Exception {
    Outcome outcome =
        run(
            List.of(
                "bash",
                "-c",
                "\"$0\" --help | true; printf '%s' \"${PIPESTATUS[0]}\"",
                distribution.resolve("bin/logdiff").toString()),
            environment,
            current);
    assertEquals("0", outcome.out());
    assertEquals("", outcome.err());
  }

  @Test
  void aFullDiskIsSaid() throws Exception {
    Outcome outcome =
        run(
            List.of(
                "bash",
                "-c",
                "\"$0\" --help >/dev/full",
                distribution.resolve("bin/logdiff").toString()),
            environment,
            current);
    assertEquals(2, outcome.status());
    assertEquals(
        "logdiff: cannot write to standard output: No space left on device\n", outcome.err());
  }

  @Test
  void optionsForOtherProgramsMakeNoNoise() throws Exception {
    environment.put("JAVA_TOOL_OPTIONS", "-Dx=y");
    environment.put("JDK_JAVA_OPTIONS", "-Dx=y");
    environment.put("_JAVA_OPTIONS", "-Dx=y");
    assertVersion(launch("--version"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"-Xmx64m -XX:+UseG1GC", "-XX:+UseParallelGC", "-Da=*", "-ea  -Xss1m "})
  void optionsOfOurOwn(String options) throws Exception {
    environment.put("LOGDIFF_OPTS", options);
    assertVersion(launch("--version"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"-Xmx999999g", "-XX:+NoSuchOption", "-Xbogus"})
  void aJvmThatDoesNotStartIsNoFinding(String options) throws Exception {
    environment.put("LOGDIFF_OPTS", options);
    Outcome outcome = launch("--version");
    assertEquals(2, outcome.status());
    assertTrue(
        outcome
            .err()
            .endsWith("logdiff: the JVM does not start with LOGDIFF_OPTS=" + options + ".\n"),
        outcome.err());
  }

  /** Too little for the JVM to start, or for the program to say so in good order. */
  @ParameterizedTest
  @ValueSource(strings = {"-Xmx1m", "-Xmx2m", "-Xmx4m"})
  void aHeapOfNothingIsNoFinding(String heap) throws Exception {
    environment.put("LOGDIFF_OPTS", heap);
    String sample = distribution.resolve("samples/captured/lost-tombstone/kafka").toString();
    assertEquals(2, launch(sample + "1", sample + "2").status());
  }

  @Test
  void aCurrentDirectoryThatIsGoneIsNoFinding() throws Exception {
    Outcome outcome =
        run(
            List.of(
                "bash",
                "-c",
                "rmdir \"$PWD\"; exec \"$0\" --version",
                distribution.resolve("bin/logdiff").toString()),
            environment,
            current);
    assertEquals(2, outcome.status());
    assertTrue(
        outcome
            .err()
            .endsWith(
                "logdiff: the current directory does not exist any more; change to another one.\n"),
        outcome.err());
  }

  @Test
  void anIncompleteInstallationIsNoFinding() throws Exception {
    Path copy = folder.resolve("copy");
    copy(distribution, copy);
    for (Path jar : list(copy.resolve("lib"))) {
      if (jar.getFileName().toString().startsWith("picocli")) {
        Files.delete(jar);
      }
    }
    Outcome outcome =
        run(List.of(copy.resolve("bin/logdiff").toString(), "-h"), environment, current);
    assertEquals(2, outcome.status());
    assertTrue(outcome.err().startsWith("logdiff: incomplete installation: "), outcome.err());
    assertEquals(1, outcome.err().lines().count(), outcome.err());

    Files.delete(copy.resolve("lib/logdiff-cli.jar"));
    outcome = run(List.of(copy.resolve("bin/logdiff").toString(), "-h"), environment, current);
    assertEquals(2, outcome.status());
    assertEquals(1, outcome.err().lines().count(), outcome.err());
  }

  @Test
  void javaIsFoundOnThePath() throws Exception {
    environment.remove("JAVA_HOME");
    Path tools = toolsWithoutJava();
    environment.put("PATH", tools.toString());
    Outcome outcome = launch("--version");
    assertEquals(2, outcome.status());
    assertEquals(
        "logdiff: needs Java 25 or newer; there is no java on PATH. Install one, or set JAVA_HOME.\n",
        outcome.err());

    Files.createSymbolicLink(tools.resolve("java"), JAVA_HOME.resolve("bin/java"));
    assertVersion(launch("--version"));
  }

  @ParameterizedTest
  @CsvSource({"1.8.0_402", "17.0.15", "24", "nonsense"})
  void anOldJavaIsRefusedByName(String version) throws Exception {
    Path old = fakeJava(version);
    environment.put("JAVA_HOME", old.toString());
    environment.put("PATH", toolsWithoutJava().toString());
    Outcome outcome = launch("--version");
    assertEquals(2, outcome.status());
    assertEquals(
        "logdiff: needs Java 25 or newer; "
            + old
            + "/bin/java is not ("
            + version
            + "); there is no java on PATH. Install one, or set JAVA_HOME.\n",
        outcome.err());

    environment.put("PATH", System.getenv("PATH") + File.pathSeparator + JAVA_HOME.resolve("bin"));
    assertVersion(launch("--version"));
  }

  @Test
  void aJavaHomeWithoutJavaIsNotTheEnd() throws Exception {
    environment.put("JAVA_HOME", folder.toString());
    environment.put("PATH", System.getenv("PATH") + File.pathSeparator + JAVA_HOME.resolve("bin"));
    assertVersion(launch("--version"));
  }

  @Test
  void aCheckoutIsBuiltWhenItIsStale() throws Exception {
    Path checkout = folder.resolve("check out");
    fakeCheckout(
        checkout,
        "echo '[INFO] Building logdiff format 1.0    [1/4]'; cp \""
            + distribution
            + "\"/lib/*.jar cli/target/lib/; touch cli/target/lib/*.jar");
    List<String> command = List.of(checkout.resolve("bin/logdiff").toString(), "--version");

    Outcome first = run(command, environment, current);
    assertTrue(first.out().matches(VERSION), first.err());
    assertEquals(
        "logdiff: building from "
            + checkout.toRealPath()
            + ", without tests. This takes about a minute, plus Maven's downloads.\n  compiling format (1 of 4)\n",
        first.err());
    assertVersion(run(command, environment, current));

    Path source = checkout.resolve("format/src/main/java/A.java");
    Files.setLastModifiedTime(source, FileTime.from(Instant.now().plusSeconds(5)));
    assertFalse(run(command, environment, current).err().isEmpty(), "older than a source");
    assertEquals(
        "mvn -B -pl format,analysis,live,cli,repair -Dlogdiff.program -Dassembly.skipAssembly=true package\n"
            .repeat(2),
        Files.readString(folder.resolve("mvn.log")));
    assertEquals(List.of(), list(current));
  }

  @Test
  void aStaleOrMissingJarOfTheRepairProgramIsBuiltAgain() throws Exception {
    Path checkout = folder.resolve("checkout");
    fakeCheckout(checkout, "cp \"" + distribution + "\"/lib/*.jar cli/target/lib/");
    Path lib = checkout.resolve("cli/target/lib");
    Files.createDirectories(lib.getParent());
    copy(distribution.resolve("lib"), lib);
    List<String> repair = List.of(checkout.resolve("bin/logdiff-repair").toString(), "--version");
    assertVersion(run(repair, environment, current));

    Files.setLastModifiedTime(lib.resolve("logdiff-repair.jar"), FileTime.from(Instant.EPOCH));
    assertTrue(run(repair, environment, current).err().contains("building from"));
    assertVersion(run(repair, environment, current));

    // The tests of cli start logdiff before Maven has built this jar.
    Files.delete(lib.resolve("logdiff-repair.jar"));
    assertVersion(
        run(
            List.of(checkout.resolve("bin/logdiff").toString(), "--version"),
            environment,
            current));
    assertTrue(run(repair, environment, current).err().contains("building from"));
    assertVersion(run(repair, environment, current));
  }

  @Test
  void aBuildThatStoppedBeforeTheLibrariesIsRepeated() throws Exception {
    Path checkout = folder.resolve("checkout");
    // The first build writes only the program's jar, and then the launcher is killed.
    fakeCheckout(
        checkout,
        """
        if [ -e cli/target/lib/logdiff-cli.jar ]; then
          cp "%1$s"/lib/*.jar cli/target/lib/
        else
          cp "%1$s"/lib/logdiff-cli.jar cli/target/lib/
          kill -KILL "$LAUNCHER_PID"
        fi
        """
            .formatted(distribution));
    List<String> command =
        List.of(
            "bash",
            "-c",
            "LAUNCHER_PID=$$ exec \"$0\" --version",
            checkout.resolve("bin/logdiff").toString());
    assertEquals("", run(command, environment, current).out());

    Outcome second = run(command, environment, current);
    assertTrue(second.out().matches(VERSION), second.err());
    assertVersion(run(command, environment, current));
    assertEquals(2, Files.readAllLines(folder.resolve("mvn.log")).size());
  }

  @Test
  void aFailingBuildShowsWhatMavenSays() throws Exception {
    Path checkout = folder.resolve("checkout");
    fakeCheckout(checkout, "echo '[ERROR] it is broken'; exit 1");
    Outcome outcome =
        run(List.of(checkout.resolve("bin/logdiff").toString(), "--version"), environment, current);
    assertEquals(2, outcome.status());
    assertEquals("", outcome.out());
    assertTrue(
        outcome.err().endsWith("[ERROR] it is broken\nlogdiff: the build failed.\n"),
        outcome.err());
  }

  @Test
  void aCheckoutWithoutMavenSaysSo() throws Exception {
    Path checkout = folder.resolve("checkout");
    fakeCheckout(checkout, "exit 0");
    environment.put("PATH", toolsWithoutJava().toString());
    Outcome outcome =
        run(List.of(checkout.resolve("bin/logdiff").toString(), "--version"), environment, current);
    assertEquals(2, outcome.status());
    assertTrue(outcome.err().contains("there is no mvn on PATH"), outcome.err());
  }

  /** A checkout with nothing in it but what the script looks at, and a Maven that does as told. */
  private void fakeCheckout(Path checkout, String maven) throws IOException {
    for (String module : List.of("format", "analysis", "cli", "repair")) {
      Files.createDirectories(checkout.resolve(module + "/src/main/java"));
      Files.createFile(checkout.resolve(module + "/pom.xml"));
      Files.createFile(checkout.resolve(module + "/src/main/java/A.java"));
    }
    Files.createFile(checkout.resolve("pom.xml"));
    Files.createDirectories(checkout.resolve("docs/findings"));
    Files.createDirectories(checkout.resolve("docs/schema"));
    Files.createDirectory(checkout.resolve("bin"));
    for (String launcher : List.of("bin/logdiff", "bin/logdiff-repair")) {
      executable(Files.copy(distribution.resolve(launcher), checkout.resolve(launcher)));
    }
    Path tools = Files.createDirectory(folder.resolve("tools"));
    Path mvn = tools.resolve("mvn");
    Files.writeString(
        mvn,
        "#!/usr/bin/env bash\necho mvn \"$@\" >> \""
            + folder.resolve("mvn.log")
            + "\"\n"
            + maven
            + "\n");
    executable(mvn);
    environment.put("PATH", tools + File.pathSeparator + environment.get("PATH"));
  }

  private Path fakeJava(String version) throws IOException {
    Path home = folder.resolve("old java");
    Files.createDirectories(home.resolve("bin"));
    Files.writeString(
        home.resolve("release"), "IMPLEMENTOR=\"x\"\nJAVA_VERSION=\"" + version + "\"\n");
    Files.writeString(home.resolve("bin/java"), "#!/bin/sh\nexit 1\n");
    executable(home.resolve("bin/java"));
    return home;
  }

  private Path toolsWithoutJava() throws IOException {
    Path tools = Files.createTempDirectory(folder, "few tools");
    for (String tool :
        List.of(
            "bash",
            "env",
            "readlink",
            "dirname",
            "stat",
            "mkdir",
            "mktemp",
            "mv",
            "rm",
            "find",
            "cat")) {
      for (String directory : System.getenv("PATH").split(File.pathSeparator)) {
        Path found = Path.of(directory, tool);
        if (Files.isExecutable(found)) {
          Files.createSymbolicLink(tools.resolve(tool), found.toRealPath());
          break;
        }
      }
    }
    return tools;
  }

  private static void executable(Path file) throws IOException {
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : (Iterable<Path>) files::iterator) {
        if (!file.startsWith(from.resolve("samples"))) {
          Files.copy(file, to.resolve(from.relativize(file).toString()));
        }
      }
    }
  }

  private static void assertVersion(Outcome outcome) {
    assertEquals("", outcome.err());
    assertTrue(outcome.out().matches(VERSION), outcome.out());
    assertEquals(0, outcome.status());
  }

  private Outcome launch(String... arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of(distribution.resolve("bin/logdiff").toString()));
    command.addAll(List.of(arguments));
    return run(command, environment, current);
  }

  private static Outcome run(List<String> command, Map<String, String> environment, Path directory)
      throws Exception {
    Path err = Files.createTempFile(unpacked, "err", null);
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectError(err.toFile())
            .redirectInput(new File("/dev/null"));
    builder.environment().clear();
    builder.environment().putAll(environment);
    Process process = builder.start();
    String out = new String(process.getInputStream().readAllBytes(), "UTF-8");
    return new Outcome(process.waitFor(), out, Files.readString(err));
  }

  private static List<Path> list(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(Files::isRegularFile).sorted().toList();
    }
  }

  @Test
  void aJvmThatRejectsAFlagIsNoFinding() throws Exception {
    environment.put("JAVA_HOME", fakeJava("27").toString());
    Outcome outcome = launch("--version");
    assertEquals(2, outcome.status());
    assertTrue(outcome.err().contains("the JVM does not start"), outcome.err());
  }
}
