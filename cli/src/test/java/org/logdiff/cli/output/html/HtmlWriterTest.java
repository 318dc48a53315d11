package org.logdiff.cli.output.html;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;

class HtmlWriterTest {
  private final StringBuilder out = new StringBuilder();
  private final HtmlWriter html = new HtmlWriter(out, BrokerNames.STORED);

  static Stream<Arguments> texts() {
    return Stream.of(
        arguments("<script>alert(1)</script>", "&lt;script&gt;alert(1)&lt;/script&gt;"),
        arguments("a&b", "a&amp;b"),
        arguments("&lt;", "&amp;lt;"),
        arguments("\" onload=\"x", "&quot; onload=&quot;x"),
        arguments("it's", "it&#39;s"),
        arguments("\u202e", "\\u{202e}"),
        arguments("\u2066", "\\u{2066}"),
        arguments("\u0007", "\\x07"),
        arguments("\u0000", "\\x00"),
        arguments("\t\r\n", "\\x09\\x0d\\x0a"),
        arguments("\u001b[31m", "\\x1b[31m"),
        arguments("\u0085", "\\u{85}"),
        arguments("\ud800", "\\u{d800}"),
        arguments("]]>", "]]&gt;"),
        arguments("-->", "--&gt;"),
        arguments("sch\u00f6n \u65e5\u672c", "sch\u00f6n \u65e5\u672c"));
  }

  @ParameterizedTest
  @MethodSource("texts")
  void textAndValuesAreEscaped(String raw, String shown) throws IOException {
    html.element("p", raw, "title", raw);
    assertEquals("<p title=\"" + shown + "\">" + shown + "</p>", out.toString());
  }

  @Test
  void elementsEndInTheOrderOfTheirBeginnings() throws IOException {
    html.begin("ul").begin("li").text("a").empty("br").end().endLine();
    assertEquals("<ul><li>a<br/></li></ul>\n", out.toString());
  }

  @Test
  void linesStayLines() throws IOException {
    html.lines("pre", List.of("a", "<b>", "c\nd"));
    assertEquals("<pre>a\n&lt;b&gt;\nc\\x0ad</pre>", out.toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "a b", "a>", "on\"", "1", "a=b", "<"})
  void onlyNamesAreNames(String name) {
    assertThrows(IllegalArgumentException.class, () -> html.begin(name));
    assertThrows(IllegalArgumentException.class, () -> html.begin("p", name, "value"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"a { } </style><script>", "a::before { content: \"&\" }"})
  void noMarkupInTheStyleSheet(String sheet) {
    assertThrows(IllegalArgumentException.class, () -> html.style(sheet));
  }
}
