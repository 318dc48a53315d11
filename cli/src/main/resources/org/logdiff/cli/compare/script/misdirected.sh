# shellcheck shell=bash disable=SC2034,SC2154
# ---- Tombstones with any bytes, for a given partition. These functions replace those of the same
# names above. Keys stand here as Kafka's BytesDeserializer prints them, and in place of its hash a
# row has the headers that name the key's schema.

# A tombstone also deletes the key in the stores and databases that consumers fill from all
# partitions. So a new value stops the script in any partition, and in any known serialization.
watches_topics=true
key_settings=(key.deserializer=org.apache.kafka.common.serialization.BytesDeserializer)
again='Run logdiff key again'

partitions_of_keys() { searched_partitions; }

write_candidates() {
  say '# A tombstone for each of these values is in another partition, or has other key bytes. It may'
  say '# have been meant for the value. But if the application has moved the key on purpose, the value'
  say '# is the live one. Change keep to delete only for the values that should be gone.'
  say '# To see a value: logdiff key KEY DIR... -t TOPIC --show-keys --show-values'
  say '# DECISION TOPIC PARTITION OFFSET "KEY"'
  keys | LC_ALL=C awk -F '\t' '{ print "keep", $1, $2, $3, "\"" $5 "\"" }'
}

# Takes the rows that the owner has marked. A line names the value's offset, so the list of an
# earlier script confirms no value that was written since.
choose_rows() {
  local list=${CANDIDATES:-$0.candidates}
  if [ ! -e "$list" ]; then
    write_candidates >"$list" || stop "$list cannot be written. Name another file in CANDIDATES."
    stop "no value is confirmed yet, so nothing was deleted. Have the application's owner change keep to delete in $list, for each value that should be gone. Then run this again."
  fi
  keys >"$work/candidates"
  # The list is ASCII. An editor may add a byte order mark, the zero bytes of UTF-16 or carriage
  # returns, and a mail may quote the lines.
  LC_ALL=C tr -d '\000\273\277\357\376\377' <"$list" >"$work/saved" || stop "$list cannot be read."
  LC_ALL=C awk '{ sub(/\r$/, ""); gsub(/\r/, "\n"); print }' "$work/saved" >"$work/list"
  LC_ALL=C awk -F '\t' '
    FILENAME == ARGV[1] { row["delete " $1 " " $2 " " $3 " \"" $5 "\""] = $0; next }
    { sub(/^[ \t>]+/, ""); sub(/[ \t]+$/, "") }
    /^(#|keep |$)/ { next }
    !($0 in row) { print FNR; exit 1 }
    !seen[$0]++ { print row[$0] }' "$work/candidates" "$work/list" >"$work/rows" ||
    stop "line $(tail -n 1 "$work/rows") of $list is not a candidate of this script. Change only the first word of a line, or remove the file to get a new list."
  [ -s "$work/rows" ] || stop "no line of $list begins with delete, so nothing was deleted."
  established RECORDS_ARE_NOT_NEEDED
}

back_up_before_tombstones() {
  if has_logdiff; then
    back_up "$work/repaired" || stop 'the backup is not complete, so no tombstone was written.'
  else
    confirm "Without logdiff, the script cannot make a backup. Have you saved $(topic_names "$work/repaired"), for example with logdiff collect --whole?"
  fi
  established BACKUP_IS_COMPLETE
}

select_keys() {
  local changed
  searched_partitions >"$work/searched"
  changed=$(awk 'FILENAME == ARGV[1] { count[$1]++; next } count[$1] != $3 { print $1; exit }' \
    "$work/searched" "$work/topics")
  [ -z "$changed" ] ||
    stop "$changed has partitions that logdiff has not searched. $again, with all partitions."
  tombstone_writer >"$work/WriteTombstones.java"
  run_writer </dev/null || {
    show_failure "$work/out" "$work/err"
    stop "kafka-run-class.sh cannot run a Java source file. Set JAVA_HOME to a JDK 11 or later."
  }
  { cat "$work/rows" && other_serializations; } >"$work/keys"
}

produce() {
  local fact facts
  facts=$(needed_facts) || stop 'the list of checks cannot be read, so no tombstone was written.'
  for fact in $facts; do
    grep -qx "$fact" "$work/facts" || stop "the check $fact was skipped, so no tombstone was written."
  done
  LC_ALL=C awk -F '\t' -v topic="$1" '$1 "" == topic && $2 != "-"' "$work/keys" >"$work/lines" || return
  if ! run_writer <"$work/lines"; then
    show_failure "$work/out" "$work/err"
    ! is_denied || say "This client lacks the ACL Write on topic $1." >&2
    return 1
  fi
}

run_writer() {
  local program
  find_tool kafka-run-class
  "$program" "$work/WriteTombstones.java" "$BOOTSTRAP_SERVER" "${COMMAND_CONFIG:-/dev/null}" \
    >"$work/out" 2>"$work/err"
}

# The console producer can neither be given a partition nor write binary keys.
tombstone_writer() {
  cat <<'END-OF:JAVA'
import java.io.*;
import java.nio.charset.StandardCharsets;
import java.util.*;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.serialization.ByteArraySerializer;

public class WriteTombstones {
  public static void main(String[] arguments) throws Exception {
    List<ProducerRecord<byte[], byte[]>> tombstones = new ArrayList<>();
    BufferedReader rows =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.US_ASCII));
    for (String row = rows.readLine(); row != null; row = rows.readLine()) {
      tombstones.add(tombstone(row.split("\t", -1)));
    }
    if (tombstones.isEmpty()) {
      return;
    }
    Properties settings = new Properties();
    try (InputStream file = new FileInputStream(arguments[1])) {
      settings.load(file);
    }
    settings.put("bootstrap.servers", arguments[0]);
    settings.put("acks", "all");
    ByteArraySerializer bytes = new ByteArraySerializer();
    try (Producer<byte[], byte[]> producer = new KafkaProducer<>(settings, bytes, bytes)) {
      List<Future<RecordMetadata>> sent = new ArrayList<>();
      for (ProducerRecord<byte[], byte[]> tombstone : tombstones) {
        sent.add(producer.send(tombstone));
        if (sent.get(sent.size() - 1).isDone()) {
          sent.get(sent.size() - 1).get(); // ends at a record that could not even be queued
        }
      }
      for (Future<RecordMetadata> each : sent) {
        each.get();
      }
    }
  }

  static ProducerRecord<byte[], byte[]> tombstone(String[] row) {
    ByteArrayOutputStream key = new ByteArrayOutputStream();
    for (int i = 0; i < row[4].length(); i++) {
      if (row[4].charAt(i) == '\\') {
        key.write(Integer.parseInt(row[4].substring(i + 2, i + 4), 16));
        i += 3;
      } else {
        key.write(row[4].charAt(i));
      }
    }
    ProducerRecord<byte[], byte[]> tombstone =
        new ProducerRecord<>(row[0], Integer.valueOf(row[1]), key.toByteArray(), null);
    for (String header : row[3].equals("-") ? new String[0] : row[3].split(",")) {
      String[] parts = header.split(":", -1);
      tombstone.headers().add(parts[0], Base64.getDecoder().decode(parts[1]));
    }
    return tombstone;
  }
}
END-OF:JAVA
}
