package org.logdiff.analysis.advice.plan.words;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OutputArgumentsTest {
  @ParameterizedTest
  @CsvSource({
    "a b --incident i.json --report=r.html --finding 1 -p foo-0, a b -p foo-0",
    "a -j out.json b -jout.json -kj - --plan --manifest, a b",
    "--metrics m --run-name x --keys k --markdown m --junit j --known k a, --known k a",
    "a -kv --verbose -q --all --by-partition b, a -k b",
    "--plan-script plan.sh -- --report b, -- --report b"
  })
  void aRepeatedCommandOverwritesNoFile(String given, String repeated) {
    assertEquals(repeated, String.join(" ", OutputArguments.without(List.of(given.split(" ")))));
  }
}
