package org.logdiff.cli.output.json;

import java.util.List;

/**
 * What wrote the file.
 *
 * @param build the commit it was built from; null if unknown
 * @param commandLine its arguments
 */
public record ToolJson(String name, String version, String build, List<String> commandLine) {
  public static ToolJson of(String version, String build, List<String> arguments) {
    return new ToolJson(
        /* name= */ "logdiff", version, build, /* commandLine= */ List.copyOf(arguments));
  }
}
