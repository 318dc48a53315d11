package org.logdiff.analysis.evidence.words;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FiguresTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "0|0 keys",
        "1|1 key",
        "9999|9999 keys",
        "10000|10,000 keys",
        "999999|999,999 keys",
        "1000000|1,000,000 keys",
        "9223372036854775807|9,223,372,036,854,775,807 keys"
      })
  void aCountHasCommasFromFiveDigitsOn(long count, String words) {
    assertEquals(words, Figures.count(count, "key"));
  }

  @ParameterizedTest
  @CsvSource({
    "0,0 s",
    "999,999 ms",
    "1099,1 s",
    "1500,1.5 s",
    "10500,10 s",
    "60000,1 min",
    "86399999,23 h 59 min",
    "86460000,1 d"
  })
  void aDurationIsRoundedDownToTwoNeighbouringUnits(long ms, String words) {
    assertEquals(words, Figures.duration(ms));
  }
}
