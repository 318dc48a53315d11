package org.logdiff.analysis;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.logdiff.analysis.advice.repair.DisputedKey;
import org.logdiff.analysis.advice.repair.SavedKey;
import org.logdiff.analysis.advice.repair.SavedKeys;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.Record;

/** What a script reads from the file of {@code --disputed-keys}. */
record KeysInMemory(List<SavedKey> keys) implements SavedKeys {
  static KeysInMemory of(List<DisputedKey> disputed) {
    return new KeysInMemory(
        IntStream.range(0, disputed.size()).mapToObj(i -> saved(i, disputed.get(i))).toList());
  }

  @Override
  public Path path() {
    return Path.of("saved");
  }

  @Override
  public int size() {
    return keys.size();
  }

  @Override
  public void forEach(Listener listener) throws IOException {
    for (SavedKey key : keys) {
      listener.accept(key);
    }
  }

  private static SavedKey saved(int number, DisputedKey key) {
    List<SavedKey.Version> versions = new ArrayList<>();
    for (DisputedKey.OnReplica replica : key.replicas()) {
      versions.add(version(replica, replica.committed(), false));
      if (replica.open().isPresent()) {
        versions.add(version(replica, replica.open(), true));
      }
    }
    return new SavedKey(
        number,
        key.partition().topic(),
        0,
        null,
        key.key().bytes(),
        text(key.key().bytes()),
        key.partition().disputes().endOffset(),
        versions,
        key.proposal()
            .map(each -> OptionalLong.of(each.valueOffset()))
            .orElse(OptionalLong.empty()),
        key.proposal().filter(DisputedKey.Proposal::isProven).isPresent(),
        false);
  }

  private static SavedKey.Version version(
      DisputedKey.OnReplica replica, Optional<Record> record, boolean isOpen) {
    Optional<Bytes> value = record.flatMap(Record::value);
    return new SavedKey.Version(
        replica.broker().name(),
        replica.broker().nodeId(),
        isOpen,
        record.map(Record::offset).orElse(-1L),
        -1,
        value,
        value.map(KeysInMemory::text).orElse(""),
        Optional.of(List.of()),
        Optional.of(!isOpen && replica.isOutdated()));
  }

  static String text(Bytes bytes) {
    return new String(bytes.toArray(), UTF_8);
  }
}
