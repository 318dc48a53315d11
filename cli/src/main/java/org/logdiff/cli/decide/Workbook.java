package org.logdiff.cli.decide;

import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.Row;
import org.dhatim.fastexcel.reader.Sheet;
import org.logdiff.analysis.advice.repair.BadInput;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.cli.input.unpack.UnpackedSize;

/** Reads an .xlsx file. A formula counts with the result that the spreadsheet has stored. */
final class Workbook {
  private static final long MOST_UNPACKED_BYTES = 512L << 20;
  private static final int MOST_ROWS = 1 << 20;
  private static final MathContext EXACT_DIGITS = new MathContext(15);
  private static final int LARGEST_SCALE = 30;
  private static final LocalDate DAY_ZERO = LocalDate.of(1899, 12, 30);
  private static final LocalDate DAY_ZERO_OF_1904 = LocalDate.of(1904, 1, 1);

  private final Path file;
  private final Path scratch;
  private LocalDate dayZero;

  private Workbook(Path file, Path scratch) {
    this.file = file;
    this.scratch = scratch;
  }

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
    try {
      return new Workbook(file, scratch).answers();
    } catch (BadInput e) {
      throw e;
    } catch (IOException
        | RuntimeException e) { // the library has no one exception for a damaged file
      throw new BadInput(
          file
              + " cannot be read as an .xlsx workbook. In the spreadsheet, save it as CSV in UTF-8.");
    }
  }

  private List<TextFile> answers() throws IOException {
    checkSize(UnpackedSize.of(file, MOST_UNPACKED_BYTES));
    try (ReadableWorkbook workbook = new ReadableWorkbook(file.toFile())) {
      dayZero = workbook.isDate1904() ? DAY_ZERO_OF_1904 : DAY_ZERO;
      List<TextFile> tables = new ArrayList<>();
      List<Sheet> others = new ArrayList<>();
      for (Sheet sheet : workbook.getSheets().toList()) {
        TextFile start = copy(sheet, FilledTable.MOST_LINES_TO_HEAD);
        if (FilledTable.delimiterOf(start).isPresent()) {
          tables.add(copy(sheet, MOST_ROWS));
        } else {
          others.add(sheet);
        }
      }
      return tables.isEmpty() ? List.of(onlyList(others)) : tables;
    }
  }

  private TextFile onlyList(List<Sheet> sheets) throws IOException {
    List<TextFile> lists = new ArrayList<>();
    for (Sheet sheet : sheets) {
      TextFile text = copy(sheet, MOST_ROWS);
      if (Files.size(text.content()) > 0) {
        lists.add(text);
      }
    }
    if (lists.size() != 1) {
      throw new BadInput(
          file
              + " has no sheet with the columns id and decision. A list must be the only sheet of its workbook.");
    } else if (lists.get(0).hiddenRows() > 0) {
      throw new BadInput(
          "%s has %s, as a filter leaves them. Do the hidden keys exist today? If they do, show all rows and save the file again. If they do not, copy the visible rows into a new workbook."
              .formatted(file, Figures.count(lists.get(0).hiddenRows(), "hidden row")));
    }
    return lists.get(0);
  }

  private void checkSize(long bytes) throws BadInput {
    if (bytes > MOST_UNPACKED_BYTES) {
      throw new BadInput(
          "%s unpacks to more than %s MiB, which is the limit for a workbook. Save the sheet as CSV in UTF-8, which may have any size."
              .formatted(file, MOST_UNPACKED_BYTES >> 20));
    }
  }

  /** Leaves out the columns without content, and keeps empty rows for the line numbers. */
  private TextFile copy(Sheet sheet, int mostRows) throws IOException {
    BitSet columns = columnsWithContent(sheet, mostRows);
    Path csv = Files.createTempFile(scratch, "sheet", ".csv");
    long hiddenRows = 0;
    long chars = 0;
    int line = 0;
    try (Stream<Row> rows = sheet.openStream();
        Writer out = Files.newBufferedWriter(csv)) {
      for (Iterator<Row> each = rows.limit(columns.isEmpty() ? 0 : mostRows).iterator();
          each.hasNext(); ) {
        Row row = each.next();
        List<String> cells =
            columns.stream()
                .mapToObj(i -> i < row.getCellCount() ? text(row.getCell(i)) : "")
                .toList();
        if (!cells.stream().allMatch(String::isEmpty)) {
          if (row.getRowNum() >= MOST_ROWS) {
            throw new BadInput(
                file + " has a full sheet, so rows may be cut off. Give the answer as CSV.");
          }
          chars += cells.stream().mapToLong(cell -> cell.length() + 1L).sum();
          checkSize(chars);
          out.write("\n".repeat(row.getRowNum() - line - 1));
          line = row.getRowNum();
          hiddenRows += row.isHidden() ? 1 : 0;
          CSVFormat.RFC4180.printRecord(out, cells.toArray());
        }
      }
    }
    return new TextFile(file, csv, OptionalLong.empty(), hiddenRows, Optional.of(dayZero));
  }

  private static BitSet columnsWithContent(Sheet sheet, int mostRows) throws IOException {
    BitSet columns = new BitSet();
    try (Stream<Row> rows = sheet.openStream()) {
      rows.limit(mostRows)
          .forEach(row -> {
            for (int i = 0; i < row.getCellCount(); i++) {
              Cell cell = row.getCell(i);
              if (cell != null && !cell.getText().isEmpty()) {
                columns.set(i);
              }
            }
          });
    }
    return columns;
  }

  /** Programs store 17 as 17.0 or 1.7E1. A number that has lost digits keeps its exponent. */
  private static String text(Cell cell) {
    if (cell == null) {
      return "";
    }
    if (cell.getValue() instanceof BigDecimal number
        && number.scale() <= LARGEST_SCALE
        && (long) number.precision() - number.scale() <= EXACT_DIGITS.getPrecision()) {
      return number.round(EXACT_DIGITS).stripTrailingZeros().toPlainString();
    }
    return cell.getText();
  }
}
