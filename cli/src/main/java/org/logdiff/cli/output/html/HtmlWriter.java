package org.logdiff.cli.output.html;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.output.text.BrokerMentions;

/**
 * Writes elements, and escapes by construction: names of elements and attributes are the program's
 * own, and whatever else is written is text or an attribute's value. There is no way to write
 * markup as text. What a browser would obey or hide (control characters, marks that turn the
 * direction of text) is shown by its number, as on a terminal.
 *
 * <p>What comes out is well-formed XML too, so that any XML parser can check it.
 */
public final class HtmlWriter {
  private static final Pattern NAME = Pattern.compile("[A-Za-z][A-Za-z0-9-]*");

  /** What could end a style element, or begin something else in it. */
  private static final Pattern MARKUP = Pattern.compile("[<&]");

  private static final Pattern WORD = Pattern.compile("\\S+");

  /** A word of more characters may not fit into a line or a table's cell on a phone. */
  private static final int LONGEST_UNBROKEN = 24;

  private final Appendable out;
  private final Printable printable = new Printable(true);
  private final BrokerMentions brokers;
  private final BrokerNames names;
  private final Deque<String> open = new ArrayDeque<>();
  private boolean keepsWordsWhole;

  public HtmlWriter(Appendable out, BrokerNames names) {
    this.out = out;
    this.names = names;
    brokers = new BrokerMentions(names);
  }

  /**
   * Keeps options, names and dates on one line. Browsers break a line after any hyphen, and no
   * style turns that off for running text, so each such word gets an element of its own.
   */
  public HtmlWriter keepingWordsWhole() {
    keepsWordsWhole = true;
    return this;
  }

  public BrokerNames brokerNames() {
    return names;
  }

  /** The line before all elements. */
  public void doctype() throws IOException {
    out.append("<!DOCTYPE html>\n");
  }

  /**
   * Begins an element.
   *
   * @param attributes names and values in turn
   */
  public HtmlWriter begin(String element, Object... attributes) throws IOException {
    tag(element, attributes);
    out.append('>');
    open.push(element);
    return this;
  }

  /** Ends the element that was begun last. */
  public HtmlWriter end() throws IOException {
    out.append("</").append(open.pop()).append('>');
    return this;
  }

  /** Ends the element that was begun last, and the line. */
  public HtmlWriter endLine() throws IOException {
    end();
    out.append('\n');
    return this;
  }

  /** An element that has no content, as a line break or a shape. */
  public HtmlWriter empty(String element, Object... attributes) throws IOException {
    tag(element, attributes);
    out.append("/>");
    return this;
  }

  /** An element with text alone. */
  public HtmlWriter element(String element, String text, Object... attributes) throws IOException {
    return begin(element, attributes).text(text).end();
  }

  /** An element with sentences, in which the names of brokers are completed as in the text. */
  public HtmlWriter prose(String element, String sentences, Object... attributes)
      throws IOException {
    return element(element, brokers.inProse(sentences), attributes);
  }

  /** The same for the text of a label such as "Wrong", which begins no sentence. */
  public HtmlWriter afterLabel(String element, String text) throws IOException {
    return element(element, brokers.afterLabel(text));
  }

  /** A paragraph in smaller, softer type. */
  public HtmlWriter note(String text) throws IOException {
    return element("p", text, "class", "note");
  }

  /** An element with lines of text, for one that keeps them. */
  public HtmlWriter lines(String element, List<String> lines, Object... attributes)
      throws IOException {
    begin(element, attributes);
    for (int i = 0; i < lines.size(); i++) {
      if (i > 0) {
        out.append('\n');
      }
      text(lines.get(i));
    }
    return end();
  }

  public HtmlWriter text(String text) throws IOException {
    String shown = printable.text(text);
    int done = 0;
    if (keepsWordsWhole && !open.contains("svg") && !open.contains("head")) {
      for (Matcher word = WORD.matcher(shown); word.find(); ) {
        boolean isLong = word.group().length() > LONGEST_UNBROKEN;
        if (isLong || (word.group().length() > 1 && word.group().contains("-"))) {
          escape(shown.substring(done, word.start()));
          begin("span", "class", isLong ? "long" : "word");
          escape(word.group());
          end();
          done = word.end();
        }
      }
    }
    escape(shown.substring(done));
    return this;
  }

  /** The page's own style sheet; not for anything from outside. */
  public HtmlWriter style(String sheet) throws IOException {
    if (MARKUP.matcher(sheet).find()) {
      throw new IllegalArgumentException("a style sheet with markup");
    }
    out.append("<style>").append(sheet).append("</style>\n");
    return this;
  }

  private void tag(String element, Object[] attributes) throws IOException {
    out.append('<').append(checked(element));
    for (int i = 0; i < attributes.length; i += 2) {
      out.append(' ').append(checked((String) attributes[i])).append("=\"");
      escape(printable.text(attributes[i + 1].toString()));
      out.append('"');
    }
  }

  private static String checked(String name) {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException("no name: " + name);
    }
    return name;
  }

  private void escape(String text) throws IOException {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      switch (c) {
        case '<' -> out.append("&lt;");
        case '>' -> out.append("&gt;");
        case '&' -> out.append("&amp;");
        case '"' -> out.append("&quot;");
        case '\'' -> out.append("&#39;");
        default -> out.append(c);
      }
    }
  }
}
