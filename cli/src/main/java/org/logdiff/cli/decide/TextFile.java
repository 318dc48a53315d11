package org.logdiff.cli.decide;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.commons.csv.CSVException;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.logdiff.analysis.advice.repair.BadInput;
import org.logdiff.cli.file.InputText;
import org.logdiff.cli.file.Unicode;

/**
 * A text file of any size, as an editor, a shell or a spreadsheet has saved it. Unlike {@link
 * InputText}, it changes no character, because the text has keys.
 *
 * @param content the file itself, or a workbook's cells as CSV
 * @param strayLine the first line with a byte that is not UTF-8
 * @param hiddenRows how many rows with content a workbook hides
 * @param dayZero the day from which a workbook counts its dates; empty for other files
 */
record TextFile(
    Path path, Path content, OptionalLong strayLine, long hiddenRows, Optional<LocalDate> dayZero) {
  private static final int START_CHARS = 1 << 16;

  /** Takes a row's cells, and the number of its last line. */
  interface Rows {
    void accept(List<String> cells, long line) throws IOException;
  }

  static TextFile of(Path path) throws IOException {
    if (!Files.isRegularFile(path) || !Files.isReadable(path)) {
      throw new BadInput(path + " is not a file that you can read.");
    }
    byte[] start;
    try (InputStream in = Files.newInputStream(path)) {
      start = in.readNBytes(8);
    }
    TextFile file =
        new TextFile(
            path,
            path,
            Unicode.lineOfStrayByte(() -> Files.newInputStream(path)),
            0,
            Optional.empty());
    if (InputText.isOfficeDocument(start) || file.start().indexOf('\0') >= 0) {
      throw new BadInput(
          path
              + " is not plain text in UTF-8. Save it as UTF-8; in a spreadsheet, save it as CSV in UTF-8, or as .xlsx.");
    }
    return file;
  }

  /** For a file in which any cell may be a key. */
  void requireUnicode() throws BadInput {
    if (strayLine.isPresent()) {
      throw strayByteIn(strayLine.getAsLong());
    }
  }

  /** For a file in which only some cells count. */
  void requireUnicode(String cell, long line) throws BadInput {
    if (strayLine.isPresent() && cell.indexOf(Unicode.REPLACEMENT) >= 0) {
      throw strayByteIn(line);
    }
  }

  private BadInput strayByteIn(long line) {
    return new BadInput(
        path,
        line,
        "a byte is not UTF-8, which could change a key. Save the file as UTF-8; in a spreadsheet, as CSV in UTF-8, or as .xlsx.");
  }

  BufferedReader open() throws IOException {
    return Unicode.reader(Files.newInputStream(content));
  }

  String start() throws IOException {
    try (BufferedReader text = open()) {
      char[] chars = new char[START_CHARS];
      return new String(chars, 0, Math.max(0, text.read(chars)));
    }
  }

  /** Reads each line that is not blank as a row of one cell. */
  void readLines(Rows into) throws IOException {
    try (BufferedReader text = open()) {
      long number = 0;
      for (String line = text.readLine(); line != null; line = text.readLine()) {
        number++;
        if (!line.isBlank()) {
          into.accept(List.of(line), number);
        }
      }
    }
  }

  /** Reads the rows of a CSV file that are not blank. */
  void readRows(char delimiter, Rows into) throws IOException {
    CSVFormat format =
        CSVFormat.DEFAULT
            .builder()
            .setDelimiter(delimiter)
            .setIgnoreSurroundingSpaces(true)
            .setTrailingData(true)
            .get();
    long line = 0;
    try (CSVParser parser = format.parse(open())) {
      for (CSVRecord row : parser) {
        line = parser.getCurrentLineNumber();
        List<String> cells = Arrays.asList(row.values());
        if (!cells.stream().allMatch(String::isBlank)) {
          into.accept(cells, line);
        }
      }
    } catch (UncheckedIOException e) {
      if (e.getCause() instanceof CSVException) {
        throw new BadInput(
            path, line + 1, "a quotation mark is not closed, so the file may be cut short.");
      }
      throw e.getCause();
    }
  }
}
