package org.logdiff.brokers.campaign.healthy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.logdiff.brokers.cluster.DataFiles;

/** A command that copies a log dir. Those of the manual are read from its third chapter. */
enum Tar {
  MANUAL,
  KUBERNETES,
  /** The partitions, and then the files at the top of the log dir. */
  CHECKPOINTS_LAST,
  DIRECTORY_ORDER,
  BUSYBOX;

  private static final Path CHAPTER = Path.of("docs/03-evidence.md");
  private static final String ALL_PARTITIONS = "[!_]*/ _[!_]*/";
  private static final Pattern MISSED =
      Pattern.compile("(?m)^tar: \\S+(?<!\\.deleted|\\.cleaned|\\.tmp): .*(removed|No such file)");

  /** After a sparse file has shrunk, GNU tar's archive can be unreadable from that file on. */
  private static final Pattern SHRANK = Pattern.compile("(?m)^tar: \\S+: File shrank");

  private static final Pattern STOPPED = Pattern.compile("(?m)^tar: .*(short read|No such file)");

  /** Both run their last argument on this machine, where tar pauses for a second $PAUSES times. */
  private static final String STAND_INS =
      """
      ssh() (
        if ((PAUSES > 0)); then
          records=$(($(sh -c "${!#}" 2>/dev/null | wc -c) / 10240))
          export TAR_OPTIONS="--checkpoint=$((records / PAUSES + 1)) --checkpoint-action=sleep=1"
        fi
        sh -c "${!#}"
      )
      kubectl() { ssh "$@"; }
      """;

  /** BusyBox's tar runs once for each entry of the log dir, and these runs share the pauses. */
  private static final String ALPINE_POD =
      """
      kubectl() {
        MICROSECONDS=$((PAUSES * 1000000 / $(ls "$FROM" | wc -l))) busybox sh -c '
          tar() { busybox tar "$@" && busybox usleep $MICROSECONDS; }
          find() { busybox find "$@"; }
          sort() { busybox sort; }
          '"${!#}"
      }
      """;

  /**
   * @param seconds about how long the copy takes, as if the log dir were large
   * @return false if tar has said that it missed a file that matters
   */
  boolean copy(Path logDir, Path to, int seconds) throws IOException, InterruptedException {
    DataFiles.delete(to);
    Files.createDirectories(to);
    ProcessBuilder bash =
        new ProcessBuilder("bash", "-ec", STAND_INS + script()).redirectErrorStream(true);
    bash.environment()
        .putAll(
            Map.of(
                "FROM",
                logDir.toString(),
                "TO",
                to.toString(),
                "PAUSES",
                Integer.toString(seconds),
                "LC_ALL",
                "C"));
    Process process = bash.start();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    int status = process.waitFor();
    if (SHRANK.matcher(said).find()) {
      return false;
    }
    if (status != 0) {
      if (this == BUSYBOX && STOPPED.matcher(said).find()) {
        return false;
      }
      throw new IOException(logDir + " could not be copied: " + said);
    }
    return !MISSED.matcher(said).find();
  }

  private String script() throws IOException {
    return switch (this) {
      case MANUAL -> ofChapter("mkdir -p copies/kafka1", "/var/lib/kafka/data", "copies/kafka1");
      case KUBERNETES ->
          ofChapter("pod=my-cluster", "/var/lib/kafka/data-0/kafka-log0", "copies/$pod");
      case CHECKPOINTS_LAST -> of("$(ls -d */ | sort -d) $(find . -maxdepth 1 -type f)");
      case DIRECTORY_ORDER -> of(".");
      case BUSYBOX -> ALPINE_POD + ofChapter("pod=kafka-0", "/var/lib/kafka/data", "copies/$pod");
    };
  }

  private static String of(String files) {
    return "ssh broker 'cd \"$FROM\" && tar -cSf - --hard-dereference "
        + files
        + "' | tar -xf - -C \"$TO\"";
  }

  private static String ofChapter(String beginning, String from, String to) throws IOException {
    String chapter = Files.readString(CHAPTER);
    Matcher block =
        Pattern.compile("(?s)```sh\n(" + Pattern.quote(beginning) + ".*?)```").matcher(chapter);
    if (!block.find()
        || !block.group(1).contains(from)
        || !block.group(1).contains(to)
        || !chapter.contains(ALL_PARTITIONS)) {
      throw new IOException(CHAPTER + " no longer has the command that copies " + from);
    }
    return block
        .group(1)
        .replace(from, "\"$FROM\"")
        .replace(to, "\"$TO\"")
        .replace("foo-0", ALL_PARTITIONS);
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
