package org.logdiff.cli.option;

import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.logdiff.format.batch.RecordBatchHeader;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/** The value of {@code --producer ID[/EPOCH]}. */
public record ProducerArgument(long id, OptionalInt epoch) {
  private static final Pattern FORM = Pattern.compile("([0-9]{1,19})(?:/([0-9]{1,5}))?");

  /**
   * @throws ParameterException if the text has another form
   */
  public static ProducerArgument parse(String text, CommandLine command) {
    Matcher parts = FORM.matcher(text);
    if (!parts.matches() || Long.parseUnsignedLong(parts.group(1)) < 0) {
      throw new ParameterException(
          command, "--producer: '" + text + "' is not a producer id such as 1000 or 1000/3");
    }
    return new ProducerArgument(
        Long.parseLong(parts.group(1)),
        parts.group(2) == null
            ? OptionalInt.empty()
            : OptionalInt.of(Integer.parseInt(parts.group(2))));
  }

  public boolean wrote(RecordBatchHeader batch) {
    return batch.producerId() == id && epoch.orElse(batch.producerEpoch()) == batch.producerEpoch();
  }
}
