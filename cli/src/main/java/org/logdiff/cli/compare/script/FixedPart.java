package org.logdiff.cli.compare.script;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.logdiff.cli.writer.WriterJar;

/**
 * What follows the steps and the keys of a script: the functions, and the writer's jar. It is the
 * same in every script of one kind and release, so a site can review it once.
 */
public enum FixedPart {
  PLAN(
      "state",
      "settings",
      "replicas",
      "failures",
      "postponed",
      "values",
      "decisions",
      "gate",
      "questions",
      "plan"),
  REMEDY("remedy"),
  MISDIRECTED("misdirected", "remedy");

  private static final List<String> IN_ALL =
      List.of("cluster", "rights", "logdiff", "writer", "tombstones");
  private static final String FIRST_LINE =
      "# ==== The rest is the same in every script of this kind and release.";

  /** A line of a mail may have 998 characters. */
  private static final int JAR_LINE_CHARS = 960;

  private final String resources;

  FixedPart(String... resources) {
    this.resources = String.join(" ", resources);
  }

  /** Writes each part and the jar into a directory, for a release to publish. */
  public static void main(String[] arguments) throws IOException {
    Path directory = Path.of(arguments[0]);
    for (FixedPart part : values()) {
      Files.writeString(directory.resolve(part.fileName()), part.text());
    }
    Files.write(directory.resolve("script-writer.jar"), WriterJar.bytes());
  }

  private String fileName() {
    return "script-" + name().toLowerCase(Locale.ROOT) + ".txt";
  }

  /** Nothing runs before the last line, so a script that was cut short does nothing. */
  String text() throws IOException {
    StringBuilder text = new StringBuilder(FIRST_LINE + "\n");
    for (String name : Stream.concat(IN_ALL.stream(), Stream.of(resources.split(" "))).toList()) {
      String resource = ScriptText.resource(name + ".sh");
      // The first line is for shellcheck, where it is given the resource alone.
      text.append(resource.substring(resource.indexOf('\n')));
    }
    String jar =
        Base64.getMimeEncoder(JAR_LINE_CHARS, new byte[] {'\n'}).encodeToString(WriterJar.bytes());
    return text
        + "\nwriter_jar() {\n  cat <<'%1$s'\n%2$s\n%1$s\n}\n\nmain \"$@\"\n"
            .formatted(ScriptText.END, jar);
  }

  /** For the top of a script. */
  void describe(ScriptText script) throws IOException {
    script.comment(List.of(""));
    script.comment(
        "Read as far as the line that begins with \"# ====\". The rest is fixed: bash functions, and a jar in base64 with the only code that produces records. The release publishes both as %s and script-writer.jar, with these checksums in SHA256SUMS:"
            .formatted(fileName()));
    script.comment(
        List.of(
            "    sed -n '/^# ==== The rest/,$p' FILE | sha256sum",
            "    " + sha256(text().getBytes(UTF_8)),
            "    sed '1,/^writer_jar() {$/d' FILE | grep -E '^[A-Za-z0-9+/=]+$' | base64 -d | sha256sum",
            "    " + sha256(WriterJar.bytes())));
  }

  private static String sha256(byte[] bytes) {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java has SHA-256", e);
    }
  }
}
