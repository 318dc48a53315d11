package org.logdiff.cli.decide;

import java.text.Normalizer;
import java.util.Locale;
import java.util.regex.Pattern;

/** Reduces the text of a key to what survives a spreadsheet, a terminal and a collation. */
final class RoughKeys {
  /** What a spreadsheet, a collation or quoting changes in a key. */
  private static final Pattern FRAGILE =
      Pattern.compile("\\.0+$|(?<!\\d)0+|[^\\p{L}\\p{N}](?!\\d)|(?<!\\d)[^\\p{L}\\p{N}]|,");

  /** The colour codes of a terminal, and the tags and entities of a web page. */
  private static final Pattern MARKUP = Pattern.compile("\\e\\[[\\d;]*[mK]|</?[a-z]+>|&[a-z]+;");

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

  private RoughKeys() {}

  static String ofBytes(String entry) {
    return ENDS.matcher(MARKUP.matcher(entry).replaceAll("")).replaceAll("");
  }

  static String of(String entry) {
    String decomposed =
        Normalizer.normalize(MARKUP.matcher(entry).replaceAll(""), Normalizer.Form.NFKD);
    return FRAGILE.matcher(decomposed.toLowerCase(Locale.ROOT)).replaceAll("");
  }
}
