package org.logdiff.cli.decide;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.Row;
import org.dhatim.fastexcel.reader.Sheet;
import org.logdiff.analysis.repair.BadInput;

/** Reads an .xlsx file. A formula counts with the result that the spreadsheet has stored. */
final class Workbook {
  private Workbook() {}

  static boolean isOne(Path file) throws IOException {
    if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
      return false;
    }
    try (InputStream in = Files.newInputStream(file)) {
      return ReadableWorkbook.isOOXMLZipHeader(Arrays.copyOf(in.readNBytes(8), 8));
    }
  }

  /**
   * The sheets that have the table, or else the only sheet. The others are the owners' material for
   * a lookup.
   *
   * @param scratch a directory that the script removes
   */
  static List<TextFile> answersIn(Path file, Path scratch) throws IOException {
    List<TextFile> sheets = sheets(file, scratch);
    List<TextFile> tables = new ArrayList<>();
    for (TextFile sheet : sheets) {
      if (FilledTable.delimiterOf(sheet).isPresent()) {
        tables.add(sheet);
      }
    }
    if (tables.isEmpty() && sheets.size() != 1) {
      throw new BadInput(
          file
              + " has no sheet with the columns id and decision. A list must be the only sheet of its workbook.");
    }
    return tables.isEmpty() ? sheets : tables;
  }

  private static List<TextFile> sheets(Path file, Path scratch) throws IOException {
    List<TextFile> sheets = new ArrayList<>();
    try (ReadableWorkbook workbook = new ReadableWorkbook(file.toFile())) {
      for (Sheet sheet : workbook.getSheets().toList()) {
        TextFile text = new TextFile(file, Files.createTempFile(scratch, "sheet", ".csv"), UTF_8);
        copy(sheet, text.content());
        if (!text.start().isBlank()) {
          sheets.add(text);
        }
      }
    } catch (IOException
        | RuntimeException e) { // the library has no one exception for a damaged file
      throw new BadInput(
          file
              + " cannot be read as an .xlsx workbook. In the spreadsheet, save it as CSV in UTF-8.");
    }
    return sheets;
  }

  /** A workbook leaves out empty rows and cells, which the line numbers and the columns need. */
  private static void copy(Sheet sheet, Path csv) throws IOException {
    int width;
    try (Stream<Row> rows = sheet.openStream()) {
      width = rows.mapToInt(Row::getCellCount).max().orElse(0);
    }
    try (Stream<Row> rows = sheet.openStream();
        Writer out = Files.newBufferedWriter(csv)) {
      int line = 0;
      for (Iterator<Row> each = rows.iterator(); each.hasNext(); ) {
        Row row = each.next();
        if (row.getFirstNonEmptyCell().isPresent()) {
          out.write("\n".repeat(row.getRowNum() - line - 1));
          line = row.getRowNum();
          CSVFormat.RFC4180.printRecord(
              out, Arrays.copyOf(row.stream().map(Workbook::text).toArray(), width));
        }
      }
    }
  }

  /** Some programs store 17 as 17.0. */
  private static String text(Cell cell) {
    if (cell == null) {
      return "";
    }
    return cell.getValue() instanceof BigDecimal
        ? cell.getText().replaceFirst("\\.0+$", "")
        : cell.getText();
  }
}
