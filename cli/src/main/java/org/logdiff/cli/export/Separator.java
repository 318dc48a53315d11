package org.logdiff.cli.export;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;

/**
 * What stands between the parts of a record. It is in angle brackets and has none inside, so it
 * cannot come about where a part and a separator meet.
 */
final class Separator {
  static final Separator FIELD = new Separator("<|>");

  final String text;
  final byte[] bytes;

  Separator(String text) {
    this.text = text;
    bytes = text.getBytes(UTF_8);
  }

  boolean isIn(byte[] array, int from, int length) {
    for (int at = from; at <= from + length - bytes.length; at++) {
      if (array[at] == bytes[0] && is(array, at, bytes.length)) {
        return true;
      }
    }
    return false;
  }

  boolean is(byte[] array, int at, int length) {
    return length == bytes.length && Arrays.equals(array, at, at + length, bytes, 0, length);
  }
}
