package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Samples;

/**
 * Holds the promise of docs/reference/library.md. Its programs run by themselves, and the resource
 * {@code library/Calls.java} has a call for each name in its text.
 */
@Tag(Effort.SLOW)
class LibraryPageTest {
  private static final Path PAGE = Path.of("docs", "reference", "library.md");
  private static final Path CALLS = Path.of("cli/src/test/resources/library/Calls.java");

  /** A type, or a method with the type or the variable before it. */
  private static final Pattern NAME =
      Pattern.compile("\\b([A-Z]\\w*[a-z]\\w*)(?:\\.(\\w+))?|\\b([a-z]\\w*)\\(");

  @TempDir static Path compiled;

  /** Those of {@link #CALLS} to the library. */
  private static List<JavaAccess<?>> accesses;

  @BeforeAll
  static void compile() {
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    String classPath = System.getProperty("java.class.path");
    int status =
        ToolProvider.getSystemJavaCompiler()
            .run(
                null,
                errors,
                errors,
                "-proc:none",
                "-cp",
                classPath,
                "-d",
                compiled.toString(),
                CALLS.toString());
    assertEquals(0, status, errors.toString(StandardCharsets.UTF_8));
    accesses =
        new ClassFileImporter()
            .importPath(compiled).stream()
                .flatMap(type -> type.getAccessesFromSelf().stream())
                .filter(access -> isOfLibrary(access.getTargetOwner()))
                .toList();
  }

  @Test
  void theCallsGiveWhatTheSampleHas() throws Exception {
    String[] sample = {Samples.named("lost-abort-marker-read-tv2-killed").directory().toString()};
    try (URLClassLoader loader =
        new URLClassLoader(new URL[] {compiled.toUri().toURL()}, getClass().getClassLoader())) {
      Method main = loader.loadClass("Calls").getMethod("main", String[].class);
      assertDoesNotThrow(() -> main.invoke(null, (Object) sample));
    }
  }

  @Test
  void eachNameOnThePageHasACall() throws IOException {
    assertEquals(Set.of(), namesWithoutCall(Files.readString(PAGE)));
  }

  @Test
  void aNameWithoutACallIsNoticed() {
    assertEquals(
        Set.of("Planner", "Trust.isShakenBy", "remedy"),
        namesWithoutCall(
            "`Trust.of(partition)`, `Planner`, `Trust.isShakenBy`, `finding.remedy()`"));
  }

  @Test
  void theCallsTakeAndReturnOnlyExportedTypes() throws IOException {
    Set<String> exported = new HashSet<>();
    for (String module : List.of("format", "analysis")) {
      Pattern.compile("exports ([\\w.]+);")
          .matcher(Files.readString(Path.of(module, "src/main/java/module-info.java")))
          .results()
          .forEach(each -> exported.add(each.group(1)));
    }
    assertEquals(
        Set.of(),
        usedTypes()
            .filter(type -> !exported.contains(type.getPackageName()))
            .map(JavaClass::getName)
            .collect(Collectors.toSet()));
  }

  private static Set<String> namesWithoutCall(String page) {
    Set<String> called =
        usedTypes().map(JavaClass::getSimpleName).collect(Collectors.toCollection(HashSet::new));
    for (JavaAccess<?> access : accesses) {
      called.add(access.getName());
      called.add(access.getTargetOwner().getSimpleName() + "." + access.getName());
    }
    // A nested type is written like a member.
    usedTypes()
        .forEach(type -> called.add(type.getName().replaceFirst(".*\\.", "").replace('$', '.')));
    return Pattern.compile("`([^`]+)`")
        .matcher(page.replaceAll("(?s)```.*?```", ""))
        .results()
        .map(span -> span.group(1))
        .filter(span -> !span.startsWith("-"))
        .flatMap(span -> NAME.matcher(span).results())
        .map(name -> name.group(3) != null ? name.group(3) : name.group())
        .filter(name -> !called.contains(name))
        .collect(Collectors.toSet());
  }

  /** The owners of the called members, and the types in their signatures. */
  private static Stream<JavaClass> usedTypes() {
    return accesses.stream()
        .flatMap(access ->
            Stream.concat(
                Stream.of(access.getTargetOwner()),
                access.getTarget().resolveMember().stream()
                    .flatMap(member -> member.getAllInvolvedRawTypes().stream())))
        .map(JavaClass::getBaseComponentType)
        .filter(LibraryPageTest::isOfLibrary);
  }

  private static boolean isOfLibrary(JavaClass type) {
    return type.getPackageName().startsWith("org.logdiff.");
  }

  @ParameterizedTest
  @CsvSource({
    "0, kafka2/foo-0/00000000000000000000.log, 1 value",
    "1, '', lost-tombstone on kafka2"
  })
  void prints(int program, String path, String line, @TempDir Path folder)
      throws IOException, InterruptedException {
    String source =
        Pattern.compile("(?s)```java\n(.*?)```")
            .matcher(Files.readString(PAGE))
            .results()
            .toList()
            .get(program)
            .group(1);
    Process java =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                Files.writeString(folder.resolve("Example.java"), source).toString(),
                Samples.named("lost-tombstone").directory().resolve(path).toString())
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .start();
    String printed = new String(java.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, java.waitFor(), printed);
    assertTrue(printed.lines().anyMatch(line::equals), printed);
  }
}
