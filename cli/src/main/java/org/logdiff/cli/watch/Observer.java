package org.logdiff.cli.watch;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.cli.command.ExitStatus;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.risk.ForecastAnswer;
import org.logdiff.cli.risk.OutageWords;
import org.logdiff.live.state.OutageForecast;

/** Runs {@code risk --metadata-only} in this process, where it costs no start of a JVM. */
record Observer(Runs runs, List<String> arguments) {
  /**
   * @param text the report; empty if the run has failed
   * @param answer empty if the run has failed
   */
  record Observed(
      long startedAtMs,
      long endedAtMs,
      String text,
      List<String> complaints,
      Optional<ForecastAnswer> answer) {
    Optional<OutageForecast> forecast() {
      return answer.map(ForecastAnswer::forecast);
    }

    ExitStatus status() {
      return forecast().map(each -> ExitStatus.of(each.answer())).orElse(ExitStatus.NOT_DONE);
    }

    /** What is worth a new entry in the log if it changes. The time left always changes. */
    List<Object> news() {
      return List.of(status(), complaints, forecast().map(Observed::newsOf));
    }

    private static List<Object> newsOf(OutageForecast forecast) {
      return List.of(
          OutageWords.of(forecast).stream()
              .map(each -> each.node() + " " + each.stage() + " " + each.outages().size())
              .sorted()
              .toList(),
          forecast.stuck().stream().map(OutageForecast.Stuck::fingerprints).toList(),
          forecast.pausedTopics());
    }
  }

  /** The run reads the client's settings again, so it logs in with renewed credentials. */
  Observed observe() {
    long startedAtMs = System.currentTimeMillis();
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    Console console =
        new Console(text, OutputStream.nullOutputStream(), false, false, true, Map.of());
    int status = runs.inThisProcess(console, arguments);
    return new Observed(
        startedAtMs,
        System.currentTimeMillis(),
        text.toString(UTF_8),
        console.log().complaints(),
        console
            .log()
            .answer(ForecastAnswer.class)
            .filter(any -> status != ExitStatus.NOT_DONE.code()));
  }
}
