package org.logdiff.cli.decide;

import java.text.Normalizer;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reduces the text of a key to what survives a spreadsheet, a terminal and a code page. */
final class RoughKeys {
  /** What a spreadsheet, a collation or quoting changes in a key. */
  private static final Pattern FRAGILE =
      Pattern.compile("\\.0+$|(?<!\\d)0+|[^\\p{L}\\p{N}](?!\\d)|(?<!\\d)[^\\p{L}\\p{N}]|,");

  /** The colour codes of a terminal, and the tags and entities of a web page. */
  private static final Pattern MARKUP = Pattern.compile("\\e\\[[\\d;]*[mK]|</?[a-z]+>|&[a-z]+;");

  private static final Pattern NOT_ASCII = Pattern.compile("\\P{ASCII}");
  private static final Pattern ENDS = Pattern.compile("^[0'\"]+|[='\",]+$");

  /**
   * What a spreadsheet makes of a long number, and of a key that looks like a date or a formula.
   */
  static final Pattern CONVERTED =
      Pattern.compile(
          "-?\\d([.,]\\d+)?E[+-]\\d+|\\d{15}0+|\\d\\d?-[A-Z][a-z]{2}|[A-Z][a-z]{2}-\\d\\d|\\d\\d?[/.]\\d\\d?[/.]\\d{2,4}|#[A-Z/0]+[?!]");

  static final Pattern CONVERTIBLE =
      Pattern.compile(
          "(?i)\\d{12,}|\\d+([-/.e]\\d+)+|[-=+@].*|(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*[- ]?\\d+");

  private final boolean isEncodingChecked;

  /**
   * @param undisputed the texts that the list must have unchanged
   */
  RoughKeys(Stream<String> undisputed) {
    isEncodingChecked = undisputed.anyMatch(NOT_ASCII.asPredicate());
  }

  static String ofBytes(String entry) {
    return ENDS.matcher(MARKUP.matcher(entry).replaceAll("")).replaceAll("");
  }

  String of(String entry) {
    String composed =
        Normalizer.normalize(MARKUP.matcher(entry).replaceAll(""), Normalizer.Form.NFKC);
    String certain = isEncodingChecked ? composed : NOT_ASCII.matcher(composed).replaceAll("");
    return FRAGILE.matcher(certain.toLowerCase(Locale.ROOT)).replaceAll("");
  }
}
