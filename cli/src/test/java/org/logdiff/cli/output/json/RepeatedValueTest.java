package org.logdiff.cli.output.json;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.StringWriter;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import tools.jackson.databind.annotation.JsonSerialize;

class RepeatedValueTest {
  record Repeated(@JsonSerialize(using = RepeatedValue.class) Object part) {}

  record Plain(Object part) {}

  @Test
  void theTextIsThatOfAnOrdinaryField() throws IOException {
    assertEquals(text(Plain::new), text(Repeated::new));
  }

  @Test
  void anUnchangedValueIsNotEncodedAgain() throws IOException {
    AtomicInteger reads = new AtomicInteger();
    Iterable<Integer> part = () -> List.of(reads.incrementAndGet()).iterator();
    JsonDocument.write(
        Collections.nCopies(9, new Repeated(part)), BrokerNames.STORED, new StringWriter());
    assertEquals(2, reads.get());
  }

  private static String text(UnaryOperator<Object> field) throws IOException {
    Object one = field.apply(List.of(Map.of("a", "\"é\n\177"), "b"));
    Object other = field.apply(List.of());
    StringWriter out = new StringWriter();
    JsonDocument.write(
        List.of(one, one, one, Map.of("deeper", List.of(one, one)), other, other, one),
        BrokerNames.STORED,
        out);
    return out.toString();
  }
}
