package org.logdiff.cli.fleet;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * How far each shard got in its latest run. Results stay on disk from night to night, so without
 * this a merge could not tell last night's from tonight's.
 */
public final class ShardStates {
  private static final String COUNT = "work/shards.txt";

  private enum State {
    STARTED,
    FINISHED,
    MERGED
  }

  private final ResultFiles files;

  public ShardStates(ResultFiles files) {
    this.files = files;
  }

  /** To be called before anything else can fail. */
  public void started(int index, int count) throws IOException {
    write(nameOf(index, count), State.STARTED.name());
    write(COUNT, Integer.toString(count));
  }

  public void finished(int index, int count) throws IOException {
    write(nameOf(index, count), State.FINISHED.name());
  }

  /**
   * Tells the summary of shards whose results may be those of an earlier run. A shard that has not
   * run at all is no failure if another has: that one has seen that the files are the same.
   *
   * @return whether any has run since the last merge
   */
  public boolean merge(FleetSummary summary) throws IOException {
    int count =
        read(COUNT).filter(text -> text.matches("\\d{1,6}")).map(Integer::valueOf).orElse(0);
    boolean hasAnyRun = count == 0;
    for (int index = 0; index < count; index++) {
      String state = read(nameOf(index, count)).orElse(State.MERGED.name());
      hasAnyRun |= !state.equals(State.MERGED.name());
      if (state.equals(State.FINISHED.name())) {
        write(nameOf(index, count), State.MERGED.name());
      } else if (!state.equals(State.MERGED.name())) {
        summary.fail(
            "shard " + index + "/" + count,
            "it failed or is still running, so its rows may be those of an earlier run; run it again");
      }
    }
    return hasAnyRun;
  }

  private static String nameOf(int index, int count) {
    return "work/shard-" + index + "-of-" + count + ".txt";
  }

  private Optional<String> read(String name) throws IOException {
    return files.read(name).map(bytes -> new String(bytes, StandardCharsets.UTF_8).strip());
  }

  private void write(String name, String text) throws IOException {
    files.write(name, (text + "\n").getBytes(StandardCharsets.UTF_8));
  }
}
