package org.logdiff.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The source of an HTML page without the elements that keep words whole, to search for phrases. */
public final class PageSource {
  private PageSource() {}

  public static String read(Path page) throws IOException {
    return of(Files.readString(page));
  }

  public static String of(String page) {
    return page.replaceAll("<span class=\"(?:word|long)\">([^<]*)</span>", "$1");
  }
}
