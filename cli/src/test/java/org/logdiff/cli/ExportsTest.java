package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.logdiff.format.Internal;

/**
 * What is exported is promised for ever, so it has to be meant: docs/reference/library.md shows it.
 */
class ExportsTest {
  /** The public top-level types of exported packages, by name. */
  private static final Map<String, Class<?>> EXPORTED = new TreeMap<>();

  private static final Set<Class<?>> RELEASED = new HashSet<>();
  private static final Set<Class<?>> NAMED = new HashSet<>();

  @BeforeAll
  static void read() throws IOException, ClassNotFoundException {
    String page = Files.readString(Path.of("docs", "reference", "library.md"));
    Set<String> words = new HashSet<>();
    found("(?s)(```.*?```|`.*?`)", page).forEach(code -> words.addAll(found("(\\w+)", code)));
    for (String module : List.of("format", "analysis")) {
      Path sources = Path.of(module, "src/main/java");
      try (ZipFile released = new ZipFile(module + "/src/test/released/exported.jar")) {
        for (String name : typesOfExportedPackages(sources)) {
          Class<?> type = Class.forName(name, false, ExportsTest.class.getClassLoader());
          if (Modifier.isPublic(type.getModifiers())) {
            EXPORTED.put(name, type);
            if (released.getEntry(name.replace('.', '/') + ".class") != null) {
              RELEASED.add(type);
            }
            if (words.contains(type.getSimpleName())) {
              NAMED.add(type);
            }
          }
        }
      }
    }
    assertTrue(NAMED.size() > 10 && RELEASED.size() > NAMED.size());
  }

  @Test
  void nothingNewIsExportedUnlessThePageNamesIt() {
    assertEquals(
        List.of(),
        exported(type -> !RELEASED.contains(type) && !NAMED.contains(type)),
        "move these to a package that is not exported, or show them in docs/reference/library.md");
  }

  @Test
  void whatThePageDoesNotLeadToIsMarkedInternal() {
    Set<Class<?>> meant = reachedFromThePage();
    assertEquals(
        List.of(),
        exported(
            type ->
                RELEASED.contains(type)
                    && !meant.contains(type)
                    && !type.isAnnotationPresent(Internal.class)));
  }

  @Test
  void thePageNamesNothingInternal() {
    assertEquals(
        List.of(),
        exported(type -> NAMED.contains(type) && type.isAnnotationPresent(Internal.class)));
  }

  /** The named types, and all that their public members take or give. */
  private static Set<Class<?>> reachedFromThePage() {
    Set<Class<?>> reached = new HashSet<>(NAMED);
    Deque<Class<?>> open = new ArrayDeque<>(NAMED);
    while (!open.isEmpty()) {
      for (String name : found("(org\\.logdiff\\.[a-z0-9.]+[A-Z]\\w*)", face(open.pop()))) {
        Class<?> type = EXPORTED.get(name);
        if (type != null && reached.add(type)) {
          open.add(type);
        }
      }
    }
    return reached;
  }

  /** The signatures of a type and of its public members. */
  private static String face(Class<?> type) {
    List<Object> parts = new ArrayList<>(List.of(type.getGenericInterfaces()));
    parts.add(type.getGenericSuperclass());
    if (type.isSealed()) {
      parts.add(List.of(type.getPermittedSubclasses()));
    }
    Stream.of(type.getFields()).map(Field::toGenericString).forEach(parts::add);
    Stream.of(type.getConstructors()).map(Executable::toGenericString).forEach(parts::add);
    Stream.of(type.getMethods()).map(Executable::toGenericString).forEach(parts::add);
    Stream.of(type.getDeclaredClasses())
        .filter(nested -> Modifier.isPublic(nested.getModifiers()))
        .map(ExportsTest::face)
        .forEach(parts::add);
    return parts.toString();
  }

  private static List<String> typesOfExportedPackages(Path sources) throws IOException {
    List<String> types = new ArrayList<>();
    for (String name :
        found("exports ([\\w.]+);", Files.readString(sources.resolve("module-info.java")))) {
      try (Stream<Path> files = Files.list(sources.resolve(name.replace('.', '/')))) {
        files
            .flatMap(file -> found("^(\\w+)\\.java$", file.getFileName().toString()).stream())
            .forEach(type -> types.add(name + "." + type));
      }
    }
    return types;
  }

  private static List<String> exported(Predicate<Class<?>> wanted) {
    return EXPORTED.values().stream().filter(wanted).map(Class::getName).toList();
  }

  private static List<String> found(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(match -> match.group(1)).toList();
  }
}
