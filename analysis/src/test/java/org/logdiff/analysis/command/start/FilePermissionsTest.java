package org.logdiff.analysis.command.start;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.analysis.command.start.FilePermissions.FileAccess;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogDirectory;

class FilePermissionsTest {
  private static final Path LOG_DIR = Path.of("..", "samples", "captured", "healthy", "kafka1");

  /** Each access is uid, gid and the mode of a directory; a file has the same without x. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          7 7 755 | nothing                | 7 7 755 | fine
          7 7 755 | foo-0                  | 0 0 755 | error
          7 7 755 | foo-0                  | 7 7 555 | error
          7 7 755 | .*[0-9].log            | 0 0 755 | error
          7 7 755 | .*[0-9].index          | 7 7 555 | error
          7 7 755 | partition.metadata     | 0 0 755 | fine
          7 7 755 | partition.metadata     | 0 0 700 | error
          7 7 755 | .*checkpoint           | 0 0 755 | fine
          7 7 755 | kafka1                 | 7 7 555 | error
          7 7 755 | foo-0                  | 0 7 775 | fine
          7 7 755 | foo-0                  | 0 0 775 | doubt
          7 7 755 | foo-0                  | 0 0 777 | fine
          7 7 775 | kafka1                 | 0 7 775 | fine
          7 7 755 | kafka1                 | 0 0 755 | doubt
          0 0 755 | foo-0                  | 7 7 700 | fine
          7 7 555 | nothing                | 7 7 555 | fine
          """)
  void judgesByWhatTheBrokerOpens(String usual, String names, String special, String expected)
      throws IOException {
    BrokerLogDirs own =
        new BrokerLogDirs("kafka1", List.of(LogDirectory.list(LOG_DIR).orElseThrow()), List.of());
    List<NotExamined> notes = new ArrayList<>();
    boolean isError =
        !new FilePermissions(
                EvidenceView.shared(),
                own,
                path ->
                    access(path.getFileName().toString().matches(names) ? special : usual, path))
            .hazards(notes)
            .isEmpty();
    boolean isOpen = notes.stream().anyMatch(NotExamined::leavesVerdictOpen);
    assertEquals(expected, isError ? "error" : isOpen ? "doubt" : "fine");
  }

  private static Optional<FileAccess> access(String text, Path path) {
    String[] parts = text.split(" ", -1);
    return Optional.of(
        new FileAccess(
            Integer.parseInt(parts[0]),
            Integer.parseInt(parts[1]),
            Integer.parseInt(parts[2], 8) & (Files.isDirectory(path) ? 0777 : 0666)));
  }
}
