package org.logdiff.cli.input.logs;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.logdiff.analysis.evidence.brokerlog.BrokerLogs;
import org.logdiff.analysis.evidence.brokerlog.LogTime;

/**
 * Keeps recognised lines in a temporary file once they exceed a small buffer. Each entry points at
 * the previous entry of its subject, so memory holds only one position for each subject.
 */
final class SpilledLines implements BrokerLogs.Store {
  private static final int BUFFER_BYTES = 1 << 20;

  /**
   * The previous entry, the file, the line's number, its time, its kind of time, and the text's
   * length.
   */
  private static final int HEADER_BYTES = 8 + 4 + 8 + 8 + 1 + 4;

  private final Map<String, Long> lastEntries = new HashMap<>();
  private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
  private FileChannel file;
  private long spilledBytes;

  @Override
  public synchronized void add(String subject, BrokerLogs.Stored line) throws IOException {
    byte[] text = line.text().getBytes(StandardCharsets.UTF_8);
    if (buffer.remaining() < HEADER_BYTES + text.length) {
      spill();
    }
    Long previous = lastEntries.put(subject, spilledBytes + buffer.position());
    LogTime time = line.time();
    buffer
        .putLong(previous == null ? -1 : previous)
        .putInt(line.file())
        .putLong(line.number())
        .putLong(time == null ? 0 : time.ms())
        .put((byte) (time == null ? 0 : time.hasZone() ? 2 : 1))
        .putInt(text.length)
        .put(text);
  }

  private void spill() throws IOException {
    if (file == null) {
      // On Unix this removes the name at once, so nothing is left if the process is killed.
      file =
          FileChannel.open(
              Files.createTempFile("logdiff-lines-", ""),
              StandardOpenOption.READ,
              StandardOpenOption.WRITE,
              StandardOpenOption.DELETE_ON_CLOSE);
    }
    for (buffer.flip(); buffer.hasRemaining(); ) {
      spilledBytes += file.write(buffer, spilledBytes);
    }
    buffer.clear();
  }

  @Override
  public synchronized void forEach(String subject, Consumer<BrokerLogs.Stored> action)
      throws IOException {
    for (long position = lastEntries.getOrDefault(subject, -1L); position >= 0; ) {
      ByteBuffer header = read(position, HEADER_BYTES);
      long previous = header.getLong();
      int index = header.getInt();
      long number = header.getLong();
      long timeMs = header.getLong();
      byte kind = header.get();
      String text =
          StandardCharsets.UTF_8.decode(read(position + HEADER_BYTES, header.getInt())).toString();
      action.accept(
          new BrokerLogs.Stored(
              index, number, kind == 0 ? null : new LogTime(timeMs, kind == 2), text));
      position = previous;
    }
  }

  private ByteBuffer read(long position, int length) throws IOException {
    if (position >= spilledBytes) {
      return buffer.slice((int) (position - spilledBytes), length);
    }
    ByteBuffer bytes = ByteBuffer.allocate(length);
    while (bytes.hasRemaining()) {
      if (file.read(bytes, position + bytes.position()) < 0) {
        throw new EOFException("the temporary file with the brokers' log lines was cut short");
      }
    }
    return bytes.flip();
  }

  @Override
  public synchronized Set<String> subjects() {
    return Set.copyOf(lastEntries.keySet());
  }
}
