package org.logdiff.cli.command;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Properties;
import org.logdiff.cli.output.json.ToolJson;

/**
 * What this program is.
 *
 * @param version ends in {@code +unreleased} unless the sources were exactly those of a release's
 *     tag
 * @param commit it was built from, with {@code -dirty} if files differed; null if unknown
 */
public record Build(String version, String commit) {
  /** Read from the properties that the build fills in. */
  public static Build current() {
    Properties properties = new Properties();
    try (InputStream in = Build.class.getResourceAsStream("/org/logdiff/cli/build.properties")) {
      properties.load(in);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return of(properties);
  }

  /** The tag decides, and not an edit of the version after each release, which can be forgotten. */
  static Build of(Properties properties) {
    String version = properties.getProperty("version");
    boolean isRelease = ("v" + version).equals(properties.getProperty("tag"));
    String commit = properties.getProperty("build");
    return new Build(
        isRelease ? version : version + "+unreleased", commit.isEmpty() ? null : commit);
  }

  /**
   * As documents name it.
   *
   * @param arguments the command line
   */
  public ToolJson tool(List<String> arguments) {
    return ToolJson.of(version, commit, arguments);
  }

  @Override
  public String toString() {
    return "logdiff " + version + " (build " + (commit == null ? "unknown" : commit) + ")";
  }
}
