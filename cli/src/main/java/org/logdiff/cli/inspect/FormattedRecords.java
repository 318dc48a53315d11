package org.logdiff.cli.inspect;

import java.io.IOException;
import java.util.Optional;
import org.logdiff.analysis.inspect.Item;
import org.logdiff.analysis.inspect.RecordKind;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.console.ItemRenderer;
import org.logdiff.cli.output.record.ByteBuilder;
import org.logdiff.cli.output.record.RecordFormat;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.layout.PartitionDirectoryName;

/** Records by a format string, and nothing else: what must be known goes to standard error. */
public final class FormattedRecords implements ItemRenderer {
  private final Console console;
  private final RecordFormat format;
  private final ByteBuilder line = new ByteBuilder();
  private Optional<TopicPartition> partition = Optional.empty();

  public FormattedRecords(Console console, RecordFormat format) {
    this.console = console;
    this.format = console.outIsTerminal() ? format.escapedBy(console.printable()) : format;
  }

  @Override
  public void render(Item item) throws IOException {
    switch (item) {
      case Item.FileStart file ->
          partition =
              Optional.ofNullable(
                      file.file().toAbsolutePath().normalize().getParent().getFileName())
                  .flatMap(name -> PartitionDirectoryName.parse(name.toString()))
                  .map(PartitionDirectoryName::partition);
      case Item.LogRecord found when found.kind() != RecordKind.MARKER -> {
        format.append(
            partition.map(TopicPartition::topic).orElse(""),
            partition.map(TopicPartition::partition).orElse(-1),
            found.record(),
            line);
        line.moveTo(console.lines().bytes());
      }
      case Item.Damaged damaged -> unreadable(item, damaged.damage().position());
      case Item.BatchTrouble trouble -> unreadable(item, trouble.position());
      case Item.UnrecognisedBatch unknown -> unreadable(item, unknown.position());
      case Item.Batch batch when batch.isOversized() -> unreadable(item, batch.position());
      case Item.Note note -> console.complain(note.file() + ": " + note.text());
      default -> {}
    }
  }

  private void unreadable(Item item, long position) {
    console.complain(
        item.file()
            + ": the records at position "
            + position
            + " cannot be read, and are left out");
  }

  @Override
  public void failed(String complaint) {
    // standard error has it
  }
}
