package org.logdiff.cli.inspect;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import org.logdiff.analysis.inspect.Detail;
import org.logdiff.analysis.inspect.KeyFilter;
import org.logdiff.analysis.inspect.RecordFilter;
import org.logdiff.analysis.inspect.RecordKind;
import org.logdiff.analysis.inspect.Selection;
import org.logdiff.cli.option.OffsetSpan;
import org.logdiff.cli.option.ProducerArgument;
import org.logdiff.cli.option.TimeSpan;
import org.logdiff.cli.output.decode.RecordDecoder;
import org.logdiff.cli.output.key.KeyArgument;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** What of a log is wanted. */
public final class SelectionOptions {

  @Option(
      names = "--offsets",
      paramLabel = "A..B",
      converter = OffsetSpan.Converter.class,
      description = "Only these offsets, both inclusive. A.., ..B and A also work.")
  private OffsetSpan offsets = new OffsetSpan(Long.MIN_VALUE, Long.MAX_VALUE);

  @Option(
      names = "--time",
      paramLabel = "A..B",
      converter = TimeSpan.Converter.class,
      description =
          "Only timestamps from A to B: dates, times in UTC, or epoch milliseconds. Stops"
              + " reading once timestamps stay later than B; see --scan.")
  private TimeSpan time = new TimeSpan(Long.MIN_VALUE, Long.MAX_VALUE);

  @Option(
      names = "--scan",
      description = "Read every batch, without relying on indexes or on the order of timestamps.")
  private boolean scan;

  @Option(
      names = "--key",
      paramLabel = "KEY",
      description =
          "Only this key: its text or decoded JSON, 0x and its bytes in hex, a report's sha256:... of it, or /REGEX/.")
  private String key;

  @Option(
      names = "--producer",
      paramLabel = "ID[/EPOCH]",
      description = "Only this producer id, and optionally only this epoch.")
  private String producer;

  @Option(
      names = "--epoch",
      paramLabel = "N",
      description =
          "With --producer: only this producer epoch. Otherwise the same as --leader-epoch.")
  private Integer epoch;

  @Option(
      names = "--leader-epoch",
      paramLabel = "N",
      description = "Only batches that were written under this leader epoch.")
  private Integer leaderEpoch;

  @Option(
      names = "--kind",
      paramLabel = "KIND",
      split = ",",
      description = "Only these: data, marker, tombstone, empty, damaged.")
  private List<String> kinds = new ArrayList<>();

  @Option(
      names = "--grep",
      paramLabel = "REGEX",
      description = "Only records whose decoded value matches.")
  private String grep;

  @Option(
      names = "--header",
      paramLabel = "NAME[=VALUE]",
      description =
          "Only records with this header. VALUE is text, 0x and hex digits, or /REGEX/. If repeated, all must match.")
  private List<String> headers = new ArrayList<>();

  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "Only the first N entries of each partition or file.")
  private Long limit;

  @Option(
      names = "--tail",
      paramLabel = "N",
      description = "Only the last N entries of each partition or file.")
  private Long tail;

  @Option(names = "--reverse", description = "Show the last entries first.")
  private boolean reverse;

  @Option(names = "--batches", description = "Show batches without their records.")
  private boolean batches;

  @Option(names = "--records", description = "Show records without their batches.")
  private boolean records;

  /** Whether values must be decoded to be searched. */
  public boolean searchesValues() {
    return grep != null;
  }

  public Detail detail() {
    if (!batches && !records) {
      return Detail.BATCHES_AND_RECORDS;
    }
    return batches ? Detail.BATCHES : Detail.RECORDS;
  }

  /**
   * The selection.
   *
   * @throws ParameterException if an option makes no sense
   */
  public Selection selection(CommandLine command, RecordDecoder decoder) {
    if (batches && records) {
      throw new ParameterException(command, "--batches cannot be combined with --records");
    }
    if (limit != null && tail != null) {
      throw new ParameterException(command, "--limit cannot be combined with --tail");
    }
    Long most = tail == null ? limit : tail;
    if (most != null && most < 1) {
      throw new ParameterException(
          command, (tail == null ? "--limit: " : "--tail: ") + most + " is not at least 1");
    }
    ProducerArgument producerParts =
        producer == null ? null : ProducerArgument.parse(producer, command);
    return new Selection(
        offsets.first(),
        offsets.last(),
        time.fromMs(),
        time.toMs(),
        keyFilter(command, decoder),
        producerParts == null ? OptionalLong.empty() : OptionalLong.of(producerParts.id()),
        producerEpoch(command, producerParts),
        leaderEpoch(command),
        kinds(command),
        grepPattern(command),
        most == null ? Long.MAX_VALUE : most,
        tail != null,
        reverse,
        scan,
        headerFilters(command));
  }

  private List<RecordFilter> headerFilters(CommandLine command) {
    try {
      return headers.stream().<RecordFilter>map(HeaderFilter::parse).toList();
    } catch (IllegalArgumentException e) {
      throw new ParameterException(command, "--header: " + e.getMessage());
    }
  }

  /** Of the producer that is asked for, told in either of two ways. */
  private OptionalInt producerEpoch(CommandLine command, ProducerArgument producerParts) {
    if (producerParts == null) {
      return OptionalInt.empty();
    }
    if (producerParts.epoch().isEmpty()) {
      return epoch == null ? OptionalInt.empty() : OptionalInt.of(epoch);
    }
    if (epoch != null) {
      throw new ParameterException(
          command,
          "--epoch: --producer "
              + producer
              + " already has a producer epoch; for the leader epoch use --leader-epoch");
    }
    return producerParts.epoch();
  }

  private OptionalInt leaderEpoch(CommandLine command) {
    if (producer != null || epoch == null) {
      return leaderEpoch == null ? OptionalInt.empty() : OptionalInt.of(leaderEpoch);
    }
    if (leaderEpoch != null) {
      throw new ParameterException(
          command, "without --producer, --epoch means --leader-epoch; give only one of them");
    }
    return OptionalInt.of(epoch);
  }

  private Optional<KeyFilter> keyFilter(CommandLine command, RecordDecoder decoder) {
    try {
      return Optional.ofNullable(key)
          .map(typed -> KeyArgument.parse(typed, Optional.empty(), decoder));
    } catch (IllegalArgumentException e) {
      throw new ParameterException(command, "--key: " + e.getMessage());
    }
  }

  private Optional<Pattern> grepPattern(CommandLine command) {
    try {
      return Optional.ofNullable(grep).map(Pattern::compile);
    } catch (PatternSyntaxException e) {
      throw new ParameterException(
          command, "--grep: '" + grep + "' is not a regular expression: " + e.getDescription());
    }
  }

  private Set<RecordKind> kinds(CommandLine command) {
    Set<RecordKind> chosen = EnumSet.noneOf(RecordKind.class);
    for (String word : kinds) {
      chosen.add(
          Arrays.stream(RecordKind.values())
              .filter(kind -> kind.name().toLowerCase(Locale.ROOT).equals(word))
              .findFirst()
              .orElseThrow(() ->
                  new ParameterException(
                      command,
                      "--kind: '"
                          + word
                          + "' is not one of "
                          + Arrays.stream(RecordKind.values())
                              .map(kind -> kind.name().toLowerCase(Locale.ROOT))
                              .collect(Collectors.joining(", ")))));
    }
    return chosen;
  }
}
