package org.logdiff.cli.output.html;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;

/** The head of every HTML page: its style sheet, and a policy that forbids network and scripts. */
public final class PageHead {
  private PageHead() {}

  public static void write(HtmlWriter html, String title) throws IOException {
    write(html, title, sheet("report.css"));
  }

  /** With the further styles of the status page of {@code watch}. */
  public static void writeOfStatus(HtmlWriter html, String title) throws IOException {
    write(html, title, sheet("report.css") + sheet("status.css"));
  }

  private static void write(HtmlWriter html, String title, String sheet) throws IOException {
    html.begin("head").empty("meta", "charset", "utf-8");
    html.empty(
        "meta",
        "http-equiv",
        "Content-Security-Policy",
        "content",
        "default-src 'none'; style-src 'sha256-"
            + digest(sheet)
            + "'; base-uri 'none'; form-action 'none'");
    html.empty("meta", "name", "viewport", "content", "width=device-width, initial-scale=1");
    html.empty("meta", "name", "referrer", "content", "no-referrer");
    html.element("title", title);
    html.style(sheet).endLine();
  }

  private static String sheet(String name) {
    try (InputStream in = PageHead.class.getResourceAsStream(name)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String digest(String sheet) {
    try {
      MessageDigest sha256 = MessageDigest.getInstance("SHA-256");
      return Base64.getEncoder()
          .encodeToString(sha256.digest(sheet.getBytes(StandardCharsets.UTF_8)));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e); // every Java platform has it
    }
  }
}
