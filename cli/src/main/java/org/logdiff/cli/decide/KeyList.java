package org.logdiff.cli.decide;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.logdiff.analysis.repair.ControlKeys;
import org.logdiff.analysis.repair.Decisions;
import org.logdiff.analysis.repair.ListCheck;
import org.logdiff.analysis.repair.SavedKey;
import org.logdiff.cli.decide.ListEntries.Answer;
import org.logdiff.cli.output.decode.RecordDecoder;

/** Reads what a list of the keys that exist says about the keys of one topic. */
public final class KeyList {
  /**
   * @param unclear how many disputed keys it may have in another spelling or column
   * @param behindTheEnd how many a cut could have removed
   */
  public record Read(ListCheck.Result checked, long unclear, long behindTheEnd) {}

  private final String topic;
  private final Decisions decisions;
  private final RecordDecoder decoder;
  private final List<ListEntries> columns = new ArrayList<>();
  private long unclear;
  private long behindTheEnd;

  KeyList(String topic, Decisions decisions, RecordDecoder decoder) {
    this.topic = topic;
    this.decisions = decisions;
    this.decoder = decoder;
  }

  Read read(List<ListLayout> layouts, FreshCopies fresh) throws IOException {
    ListCheck check = new ListCheck(topic, decisions, fresh.ifPossible());
    List<KnownKey> undisputed = check.controls(true).stream().map(this::known).toList();
    List<KnownKey> gone = check.controls(false).stream().map(this::known).toList();
    for (ListColumn column : ListColumn.find(layouts, topic, undisputed)) {
      columns.add(new ListEntries(column, undisputed, gone));
    }
    forEachKey((key, known) -> columns.forEach(column -> column.add(known)));
    for (ListEntries column : columns) {
      column.read();
    }
    ListEntries first = columns.get(0);
    for (ControlKeys.Control control : check.controls(true)) {
      first
          .entryFor(known(control))
          .ifPresent(
              entry -> check.addControl(control, first.has(entry), first.repeats(entry), entry));
    }
    for (ControlKeys.Control control : check.controls(false)) {
      KnownKey key = known(control);
      check.addControl(
          control, columns.stream().allMatch(each -> each.hasDeleted(key)), false, key.shown());
    }
    forEachKey((key, known) -> lookUp(key, known, check));
    return new Read(
        check.take(layouts.get(0).file().path(), first.entryCount()), unclear, behindTheEnd);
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
      case UNCLEAR -> unclear++;
      case BEHIND_THE_END -> behindTheEnd++;
    }
  }
}
