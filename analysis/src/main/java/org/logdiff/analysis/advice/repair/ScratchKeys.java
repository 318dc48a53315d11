package org.logdiff.analysis.advice.repair;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.logdiff.analysis.advice.repair.SavedKey.Version;
import org.logdiff.analysis.evidence.bulk.Block;
import org.logdiff.analysis.evidence.bulk.Scratch;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.RecordHeader;

/** Saved keys in scratch space, where the dozen passes of a step read them cheaply. */
public final class ScratchKeys {
  private static final int CHUNK_BYTES = 32 << 10;

  private record Chunk(String topic, int keys, long address) {}

  private final Scratch scratch;
  private final List<Chunk> chunks = new ArrayList<>();
  private final Block open = new Block();
  private String openTopic;
  private int openKeys;

  public ScratchKeys(Scratch scratch) {
    this.scratch = scratch;
  }

  public void add(SavedKey key) {
    if (open.sizeBytes() > CHUNK_BYTES || !key.topic().equals(openTopic)) {
      closeChunk();
    }
    putKey(open, key);
    openTopic = key.topic();
    openKeys++;
  }

  private void closeChunk() {
    if (openKeys > 0) {
      chunks.add(new Chunk(openTopic, openKeys, scratch.put(open.drain())));
      openKeys = 0;
    }
  }

  public void forEach(Predicate<String> topics, SavedKeys.Listener listener) throws IOException {
    closeChunk();
    for (Chunk chunk : chunks) {
      if (topics.test(chunk.topic())) {
        Block in = new Block(scratch.get(chunk.address()));
        for (int i = 0; i < chunk.keys(); i++) {
          listener.accept(getKey(in, chunk.topic()));
        }
      }
    }
  }

  private static void putKey(Block out, SavedKey key) {
    out.putLong(key.number()).putLong(key.partition());
    putOptional(out, Optional.ofNullable(key.topicId()), out::putText);
    out.putBytes(key.key())
        .putText(key.readable())
        .putLong(key.endOffset())
        .putList(key.versions(), each -> putVersion(out, each));
    putFlag(out, key.proposedOffset().isPresent());
    key.proposedOffset().ifPresent(out::putLong);
    putFlag(out, key.isProven());
    putFlag(out, key.isStated());
  }

  private static SavedKey getKey(Block in, String topic) {
    return new SavedKey(
        in.getInt(),
        topic,
        in.getInt(),
        getFlag(in) ? in.getText() : null,
        in.getBytes(),
        in.getText(),
        in.getLong(),
        in.getList(() -> getVersion(in)),
        getFlag(in) ? OptionalLong.of(in.getLong()) : OptionalLong.empty(),
        getFlag(in),
        getFlag(in));
  }

  private static void putVersion(Block out, Version version) {
    out.putText(version.replica()).putLong(version.nodeId());
    putFlag(out, version.isOpen());
    out.putLong(version.offset()).putLong(version.timestampMs());
    putOptional(out, version.value(), out::putBytes);
    out.putText(version.readable());
    putOptional(
        out,
        version.headers(),
        headers ->
            out.putList(
                headers,
                each -> putOptional(out.putBytes(each.key()), each.value(), out::putBytes)));
    putOptional(out, version.isOutdated(), flag -> putFlag(out, flag));
  }

  private static Version getVersion(Block in) {
    return new Version(
        in.getText(),
        in.getInt(),
        getFlag(in),
        in.getLong(),
        in.getLong(),
        getValue(in),
        in.getText(),
        getFlag(in)
            ? Optional.of(in.getList(() -> new RecordHeader(in.getBytes(), getValue(in))))
            : Optional.empty(),
        getFlag(in) ? Optional.of(getFlag(in)) : Optional.empty());
  }

  private static <T> void putOptional(Block out, Optional<T> value, Consumer<T> writer) {
    putFlag(out, value.isPresent());
    value.ifPresent(writer);
  }

  private static Optional<Bytes> getValue(Block in) {
    return getFlag(in) ? Optional.of(in.getBytes()) : Optional.empty();
  }

  private static void putFlag(Block out, boolean flag) {
    out.putLong(flag ? 1 : 0);
  }

  private static boolean getFlag(Block in) {
    return in.getLong() == 1;
  }
}
