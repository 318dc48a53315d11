package org.logdiff.cli.decide;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.apache.commons.csv.CSVException;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.logdiff.analysis.advice.repair.BadInput;
import org.logdiff.cli.file.InputText;

/**
 * A text file of any size, as an editor, a shell or a spreadsheet has saved it. Unlike {@link
 * InputText}, it changes no character, because the text has keys.
 *
 * @param content the file itself, or a workbook's cells as CSV
 * @param hiddenRows how many rows with content a workbook hides
 * @param dayZero the day from which a workbook counts its dates; empty for other files
 */
record TextFile(
    Path path, Path content, Charset charset, long hiddenRows, Optional<LocalDate> dayZero) {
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
    TextFile file = new TextFile(path, path, InputText.unicodeOf(start), 0, Optional.empty());
    if (InputText.isOfficeDocument(start) || file.start().indexOf('\0') >= 0) {
      throw new BadInput(
          path + " is not plain text. In a spreadsheet, save it as CSV in UTF-8, or as .xlsx.");
    }
    try (Reader strict = Files.newBufferedReader(path, file.charset)) {
      strict.transferTo(Writer.nullWriter());
      return file;
    } catch (CharacterCodingException e) {
      return new TextFile(path, path, InputText.LEGACY, 0, Optional.empty());
    }
  }

  /** Otherwise the code page is a guess, and only ASCII is certain. */
  boolean isUnicode() {
    return !charset.equals(InputText.LEGACY);
  }

  BufferedReader open() throws IOException {
    BufferedReader text =
        new BufferedReader(new InputStreamReader(Files.newInputStream(content), charset));
    text.mark(1);
    if (text.read() != '\uFEFF') {
      text.reset();
    }
    return text;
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
