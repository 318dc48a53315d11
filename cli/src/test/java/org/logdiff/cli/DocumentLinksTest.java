package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Code;
import org.commonmark.node.Heading;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The files, headings and classes that the documents name are there. */
class DocumentLinksTest {
  private static final Pattern PATH = Pattern.compile("(?<![\\w/])docs/[\\w/-]+\\.md");

  /** A class in Markdown or Javadoc, as in {@code assess/Assessment}; the group is its path. */
  private static final Pattern CLASS =
      Pattern.compile("(?:`|\\{@code[\\s*]+)((?:[a-z]+[/.])*[A-Z][a-z]\\w*)[.`}]");

  private static final List<String> SOURCES =
      List.of(
          "format/src/main",
          "analysis/src/main",
          "live/src/main",
          "cli/src/main",
          "docs/schema",
          "bin",
          "tools",
          "deploy",
          ".ci");

  static List<Path> documents() throws IOException {
    List<Path> documents = new ArrayList<>();
    for (Path folder : List.of(Path.of(""), Path.of("samples"), Path.of("verification"))) {
      try (Stream<Path> files = Files.list(folder)) {
        files.filter(DocumentLinksTest::isDocument).forEach(documents::add);
      }
    }
    try (Stream<Path> files = Files.walk(Path.of("docs"))) {
      files.filter(DocumentLinksTest::isDocument).forEach(documents::add);
    }
    assertTrue(documents.contains(Path.of("README.md")), documents.toString());
    return documents;
  }

  @ParameterizedTest
  @MethodSource("documents")
  void allLinksLeadSomewhere(Path document) throws IOException {
    List<String> broken = new ArrayList<>();
    for (String link : links(document)) {
      if (!link.contains(":") && !leadsSomewhere(document, link)) {
        broken.add(link);
      }
    }
    assertEquals(List.of(), broken);
  }

  /** Messages, JSON fields, schemas, scripts and comments name pages by their paths. */
  @Test
  void allPathsInTheSourcesLeadSomewhere() throws IOException {
    List<String> named = new ArrayList<>();
    for (String folder : SOURCES) {
      try (Stream<Path> files = Files.walk(Path.of(folder))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          PATH.matcher(Files.readString(file, StandardCharsets.ISO_8859_1))
              .results()
              .forEach(path -> named.add(path.group()));
        }
      }
    }
    assertFalse(named.isEmpty());
    assertEquals(List.of(), named.stream().filter(path -> !Files.exists(Path.of(path))).toList());
  }

  /** The compiler checks none of these names, so a rename would leave them behind. */
  @Test
  void allClassesThatTheDesignNamesExist() throws IOException {
    List<Path> sources = new ArrayList<>();
    for (String module : List.of("format", "analysis", "live", "cli")) {
      for (String part : List.of("main", "test")) {
        try (Stream<Path> files = Files.walk(Path.of(module, "src", part, "java"))) {
          files.forEach(sources::add);
        }
      }
    }
    List<Path> texts = new ArrayList<>(List.of(Path.of("ARCHITECTURE.md")));
    sources.stream().filter(file -> file.endsWith("package-info.java")).forEach(texts::add);
    List<String> named = new ArrayList<>();
    for (Path text : texts) {
      CLASS
          .matcher(Files.readString(text))
          .results()
          .forEach(name -> named.add(name.group(1).replace('.', '/') + ".java"));
    }

    assertTrue(named.contains("assess/Assessment.java"), named::toString);
    assertEquals(
        List.of(),
        named.stream()
            .distinct()
            .map(Path::of)
            .filter(name -> sources.stream().noneMatch(file -> file.endsWith(name)))
            .toList());
  }

  private static boolean leadsSomewhere(Path document, String link) throws IOException {
    String[] parts = link.split("#", 2);
    Path target = parts[0].isEmpty() ? document : document.resolveSibling(parts[0]).normalize();
    return Files.exists(target) && (parts.length == 1 || anchors(target).contains(parts[1]));
  }

  private static List<String> links(Path document) throws IOException {
    List<String> links = new ArrayList<>();
    parse(document)
        .accept(
            new AbstractVisitor() {
              @Override
              public void visit(Link link) {
                links.add(link.getDestination());
              }

              @Override
              public void visit(Image image) {
                links.add(image.getDestination());
              }
            });
    return links;
  }

  /** Names of headings as GitHub makes them, but for the number that it gives to a repeated one. */
  private static List<String> anchors(Path document) throws IOException {
    List<String> anchors = new ArrayList<>();
    parse(document)
        .accept(
            new AbstractVisitor() {
              @Override
              public void visit(Heading heading) {
                anchors.add(
                    lettersOf(heading)
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\p{L}\\p{N}_ -]", "")
                        .replace(' ', '-'));
              }
            });
    return anchors;
  }

  private static String lettersOf(Heading heading) {
    StringBuilder letters = new StringBuilder();
    heading.accept(
        new AbstractVisitor() {
          @Override
          public void visit(Text text) {
            letters.append(text.getLiteral());
          }

          @Override
          public void visit(Code code) {
            letters.append(code.getLiteral());
          }
        });
    return letters.toString();
  }

  private static Node parse(Path document) throws IOException {
    return Parser.builder().build().parse(Files.readString(document));
  }

  private static boolean isDocument(Path file) {
    return file.toString().endsWith(".md");
  }
}
