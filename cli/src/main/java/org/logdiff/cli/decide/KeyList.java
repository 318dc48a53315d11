package org.logdiff.cli.decide;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.logdiff.analysis.advice.repair.BadInput;
import org.logdiff.analysis.advice.repair.ControlKeys;
import org.logdiff.analysis.advice.repair.Copies;
import org.logdiff.analysis.advice.repair.Decisions;
import org.logdiff.analysis.advice.repair.ListCheck;
import org.logdiff.analysis.advice.repair.SavedKey;
import org.logdiff.cli.decide.ListEntries.Answer;
import org.logdiff.cli.output.decode.RecordDecoder;

/** Reads what a list of the keys that exist says about the keys of one topic. */
public final class KeyList {
  /**
   * @param unclear how many disputed keys it may have in another spelling or column
   * @param unprovenEncoding how many have characters that it is not proven to keep
   * @param behindTheEnd how many a cut could have removed
   * @param unreadableFields the fields of the key that it has in an unknown form in some rows
   */
  public record Read(
      ListCheck.Result checked,
      long unclear,
      long unprovenEncoding,
      long behindTheEnd,
      List<String> unreadableFields) {}

  private final String topic;
  private final Decisions decisions;
  private final RecordDecoder decoder;
  private final List<ListEntries> columns = new ArrayList<>();
  private final Predicate<SavedKey> isWrittenSince;
  private Optional<FieldReading> byFields = Optional.empty();
  private long unclear;
  private long unprovenEncoding;
  private long behindTheEnd;

  KeyList(
      String topic,
      Decisions decisions,
      RecordDecoder decoder,
      Predicate<SavedKey> isWrittenSince) {
    this.isWrittenSince = isWrittenSince;
    this.topic = topic;
    this.decisions = decisions;
    this.decoder = decoder;
  }

  Read read(List<ListLayout> layouts, Optional<Copies> fresh) throws IOException {
    ListCheck check = new ListCheck(topic, decisions, fresh, isWrittenSince);
    List<KnownKey> undisputed = check.controls(true).stream().map(this::known).toList();
    List<KnownKey> gone = check.controls(false).stream().map(this::known).toList();
    for (ListReading reading : readings(layouts, undisputed)) {
      columns.add(new ListEntries(layouts.get(0).file(), reading, undisputed, gone));
    }
    forEachKey((key, known) -> columns.forEach(column -> column.add(known)));
    for (ListEntries column : columns) {
      column.read();
    }
    ListEntries first = columns.get(0);
    for (ControlKeys.Control control : check.controls(true)) {
      KnownKey key = known(control);
      first
          .entryFor(key)
          .ifPresent(entry ->
              check.addControl(control, first.has(entry), first.repeats(entry), key.shown()));
    }
    for (ControlKeys.Control control : check.controls(false)) {
      KnownKey key = known(control);
      check.addControl(
          control, columns.stream().allMatch(each -> each.hasDeleted(key)), false, key.shown());
    }
    forEachKey((key, known) -> lookUp(key, known, check));
    return new Read(
        check.take(layouts.get(0).file().path(), first.entryCount()),
        unclear,
        unprovenEncoding,
        behindTheEnd,
        byFields.map(FieldReading::unreadableFields).orElse(List.of()));
  }

  /** The names of the fields decide, unless one column has more of the undisputed keys. */
  private List<? extends ListReading> readings(List<ListLayout> layouts, List<KnownKey> undisputed)
      throws IOException {
    Optional<FieldMatch> fields = FieldMatch.best(layouts, undisputed);
    long found = fields.map(FieldMatch::found).orElse(0L);
    List<ListColumn> better =
        found == undisputed.size() ? List.of() : ListColumn.find(layouts, undisputed, found);
    if (!better.isEmpty()) {
      return better.stream().map(column -> new ColumnReading(column, undisputed)).toList();
    } else if (found == 0) {
      throw new BadInput(
          "%s has none of the keys that %s certainly has, so it is empty, of another topic or in another spelling. %s"
              .formatted(
                  layouts.get(0).file().path(),
                  topic,
                  fields
                      .flatMap(FieldMatch::obstacle)
                      .orElse(
                          "The list needs one key on each line, as in: "
                              + undisputed.get(0).shown())));
    }
    byFields = fields.map(match -> new FieldReading(match, undisputed));
    return byFields.stream().toList();
  }

  private KnownKey known(ControlKeys.Control control) {
    return KnownKey.of(decoder, topic, control.key(), control.headers());
  }

  private void forEachKey(BiConsumer<SavedKey, KnownKey> into) throws IOException {
    decisions
        .saved()
        .forEachOf(
            topic,
            key -> {
              if (decisions.scope().containsKey(key.partitionName())) {
                into.accept(key, KnownKey.of(decoder, topic, key.key(), key.newestHeaders()));
              }
            });
  }

  private void lookUp(SavedKey key, KnownKey known, ListCheck check) {
    List<Answer> answers = columns.stream().map(each -> each.about(known)).distinct().toList();
    switch (answers.size() == 1 ? answers.get(0) : Answer.UNCLEAR) {
      case LISTED -> check.add(key, true);
      case ABSENT -> check.add(key, false);
      case UNCLEAR -> unclear += isWrittenSince.test(key) ? 0 : 1;
      case UNPROVEN_ENCODING -> unprovenEncoding += isWrittenSince.test(key) ? 0 : 1;
      case BEHIND_THE_END -> behindTheEnd += isWrittenSince.test(key) ? 0 : 1;
    }
  }
}
