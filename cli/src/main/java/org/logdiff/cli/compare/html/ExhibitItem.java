package org.logdiff.cli.compare.html;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.inspect.RecordFilter;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.ExhibitContent;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.output.decode.ExhibitRecords;
import org.logdiff.cli.output.decode.RecordDecoder;
import org.logdiff.cli.output.html.HtmlWriter;
import org.logdiff.cli.output.json.DumpCommand;
import org.logdiff.cli.output.key.KeyDisclosure;
import org.logdiff.cli.output.text.FindingWords;
import org.logdiff.cli.output.text.ShownBytes;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.Record;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.message.InternalTopic;

/** A place in the evidence, with what lies there. */
final class ExhibitItem {
  /** More bytes than that are for a program to read: the JSON has them all. */
  private static final int MOST_BYTES = 512;

  private final HtmlWriter html;

  private final KeyDisclosure keys;

  ExhibitItem(HtmlWriter html, KeyDisclosure keys) {
    this.keys = keys;
    this.html = html;
  }

  void write(Exhibit exhibit) throws IOException {
    html.begin("li");
    html.element("p", exhibit.shows(), "class", "shows");
    html.begin("p", "class", "place");
    String place = FindingWords.place(exhibit, html.brokerNames());
    html.text(place.isEmpty() ? "" : place + ", in ");
    html.element("code", exhibit.file().toString()).end();
    ExhibitContent content = exhibit.content();
    if (content != null) {
      boolean showsHash = keys.showsHashOf(exhibit);
      if (showsHash) {
        html.begin("p", "class", "place").text("hash of these bytes: ");
        html.element("code", content.sha256()).end();
      }
      if (content.header().isPresent()) {
        header(content.header().get(), showsHash);
      }
      if (content.bytes().isPresent()) { // they are read only with --show-values
        record(exhibit);
      }
      if (showsHash) {
        bytes(content, exhibit.position());
      } else if (content.header().isPresent()) {
        note("--show-values adds the records, their checksum and their hash.");
      }
    }
    Optional<String> command = DumpCommand.of(exhibit.file());
    if (command.isPresent()) {
      html.element("pre", command.get(), "class", "command");
    }
    html.endLine();
  }

  /** The record that the exhibit is about, or the first one after its offset. */
  private void record(Exhibit exhibit) throws IOException {
    long offset = Objects.requireNonNullElse(exhibit.offset(), 0L);
    Record record =
        ExhibitRecords.firstStored(exhibit, each -> each.offset() >= offset).orElse(null);
    String topic = RecordFilter.topicOf(exhibit.file());
    if (record == null || InternalTopic.of(topic).isPresent()) {
      return;
    }
    html.begin("dl", "class", "facts");
    Optional<Bytes> key = record.key().filter(keys::shows);
    if (key.isPresent()) {
      field("key at " + record.offset(), shown(RecordDecoder.Part.KEY, topic, key.get(), record));
    }
    field(
        "value at " + record.offset(),
        record
            .value()
            .map(value -> shown(RecordDecoder.Part.VALUE, topic, value, record))
            .orElse("null"));
    html.end();
  }

  private String shown(RecordDecoder.Part part, String topic, Bytes data, Record record) {
    return new ShownBytes(new Printable(true), MOST_BYTES)
        .shownWithSource(data, keys.decoder().decode(part, topic, data, record.headers()));
  }

  private void field(String name, String value) throws IOException {
    html.begin("div").element("dt", name).element("dd", value).end();
  }

  private void header(RecordBatchHeader header, boolean showsCrc) throws IOException {
    Map<String, String> fields = new LinkedHashMap<>();
    fields.put("baseOffset", Long.toString(header.baseOffset()));
    fields.put("batchLength", Integer.toString(header.batchLength()));
    fields.put("partitionLeaderEpoch", Integer.toString(header.partitionLeaderEpoch()));
    fields.put("magic", Integer.toString(header.magic()));
    if (showsCrc) {
      fields.put("crc", "0x%08x".formatted(header.crc()));
    }
    fields.put("attributes", "0x%04x".formatted(header.attributes() & 0xffff));
    fields.put("lastOffsetDelta", Integer.toString(header.lastOffsetDelta()));
    fields.put("baseTimestamp", Times.of(header.baseTimestamp()));
    fields.put("maxTimestamp", Times.of(header.maxTimestamp()));
    fields.put("producerId", Long.toString(header.producerId()));
    fields.put("producerEpoch", Integer.toString(header.producerEpoch()));
    fields.put("baseSequence", Integer.toString(header.baseSequence()));
    fields.put("recordsCount", Integer.toString(header.recordsCount()));
    html.begin("dl", "class", "header");
    for (Map.Entry<String, String> field : fields.entrySet()) {
      field(field.getKey(), field.getValue());
    }
    html.end();
  }

  /** All of them if they were read; else, of a control batch, its header. */
  private void bytes(ExhibitContent content, long position) throws IOException {
    if (content.bytes().isPresent()) {
      Bytes bytes = content.bytes().get();
      html.lines("pre", HexDump.of(bytes.toArray(), MOST_BYTES, position), "class", "hex");
      if (bytes.length() > MOST_BYTES) {
        note((bytes.length() - MOST_BYTES) + " more bytes are not shown; the JSON has them.");
      }
    } else if (content.header().isPresent()) {
      byte[] head = HeaderBytes.of(content.header().get());
      html.lines("pre", HexDump.of(head, head.length, position), "class", "hex");
      note("Only the batch header is shown; --show-values adds the records.");
    }
  }

  private void note(String text) throws IOException {
    html.element("p", text, "class", "note");
  }
}
