# shellcheck shell=bash disable=SC2154
# ---- Writing tombstones. Kafka has no conditional write, so the log is read before and after.

# How long a consumer waits for the next record.
READ_TIMEOUT_MS=${READ_TIMEOUT_MS:-15000}

# Stands for the null value, to the console producer and from the console consumer.
null=null-$$-$RANDOM$RANDOM

# Separates the fields that the console consumer prints. No key can foresee it.
separator=sep-$$-$RANDOM$RANDOM$RANDOM-

# misdirected.sh changes these: whether a listed key counts in all partitions of its topic, how the
# consumer prints keys, and how to get a new script.
watches_topics=false
key_settings=()
again='Compare again'

# Notes that a check has shown a fact. misdirected.sh writes nothing without the facts that it needs.
established() { say "$1" >>"$work/facts"; }

choose_rows() { keys >"$work/rows"; }

# The evidence proves that these keys were deleted, so their values need no backup.
back_up_before_tombstones() {
  if has_logdiff && ! back_up "$work/repaired"; then
    say 'The backup has failed. The tombstones do not need it, so the script goes on.' >&2
  fi
}

# Parts $work/rows into the keys that the console producer sends to their own partition, and the
# others. Kafka's partitioner takes the key's murmur2 hash modulo the number of partitions.
select_keys() {
  local message
  : >"$work/keys"
  keys=$work/keys LC_ALL=C awk -F '\t' '
    FILENAME == ARGV[1] { split($0, topic, " "); count[topic[1]] = topic[3]; next }
    $4 % count[$1] == $2 { print >ENVIRON["keys"]; next }
    { elsewhere[$1 "-" $2]++ }
    END {
      for (partition in elsewhere) {
        print elsewhere[partition], (elsewhere[partition] == 1 ? "key" : "keys"), "of", partition
      }
    }' "$work/topics" "$work/rows" >"$work/elsewhere"
  while read -r message; do
    leave_out "$message, which the console producer would send to another partition. Another partitioner has placed them, or partitions were added. Rebuild the replica, or delete them with the application's own producer."
  done <"$work/elsewhere"
}

# The partitions of $work/keys, as rows TOPIC PARTITION OFFSET_OF_THE_COMPARISON.
partitions_of_keys() { LC_ALL=C awk -F '\t' '!seen[$1 " " $2]++ { print $1, $2, $3 }' "$work/keys"; }

# recognise KEYS TOPIC PARTITION FROM END FILE reads the console consumer's output from FILE.pipe,
# for the keys that the file KEYS lists for this partition, or for any partition if TOPIC is empty:
#   FILE.records  OFFSET value|tombstone KEY VALUE, separated by tabs
#   FILE.next     the offset after the last record that was read, or -1
# The consumer prints a key's own bytes, so another key may hold line breaks. It cannot imitate the
# beginning of a record, which has two separators.
recognise() {
  local unbuffered=()
  [[ $(awk -W version 2>&1 </dev/null) != mawk* ]] || unbuffered=(-W interactive)
  # shellcheck disable=SC2016
  next=$6.next LC_ALL=C awk ${unbuffered[@]+"${unbuffered[@]}"} -F "$separator" \
    -v topic="$2" -v partition="$3" -v from="$4" -v end="$5" -v null="$null" \
    -v whole="$watches_topics" '
    BEGIN { last = -2 }
    FILENAME == ARGV[1] {
      split($0, row, "\t")
      if (topic == "" || (row[1] "" == topic && (row[2] == partition || whole == "true"))) listed[row[5]]
      next
    }
    NF >= 3 && $1 ~ /Partition:[0-9]+$/ && $2 ~ /^Offset:[0-9]+$/ {
      last = substr($2, 8)
      if (last + 0 >= from + 0 && NF == 4 && $3 in listed) {
        print last "\t" ($4 == null ? "tombstone" : "value") "\t" $3 "\t" $4
      }
      if (last + 1 >= end + 0) exit
    }
    END { printf "%.0f\n", last + 1 >ENVIRON["next"] }' "$1" "$6.pipe" >"$6.records"
}

# consume FILE ARGUMENT...: starts the console consumer on FILE.pipe, and sets "consumer" to its pid.
consume() {
  prepare_call kafka-console-consumer
  rm -f "$1.pipe"
  mkfifo "$1.pipe"
  "${call[@]}" "${@:2}" --isolation-level read_uncommitted --timeout-ms "$READ_TIMEOUT_MS" \
    </dev/null >"$1.pipe" 2>"$1.err" &
  consumer=$!
}

# Sets "sample" to options that make the console consumer print a record for each listed key, with
# the key's row number as its offset. The consumer gets these records as its line separator, which
# it prints in the same way as a key (DefaultMessageFormatter.writeTo, Kafka 3.9.1).
prepare_sample() {
  local column=6 break='\\n'
  # Only from Kafka 3.4 on can the separator come from a file (KIP-840).
  ((tools_version >= 304)) || column=5 break='\n'
  LC_ALL=C awk -F '\t' -v gap="$separator" -v column="$column" -v next_line="$break" '
    BEGIN { printf "line.separator=%s", next_line }
    { printf "Partition:0%sOffset:%d%s%s%sv%s", gap, NR, gap, $column, gap, next_line }' \
    "$work/keys" >"$work/sample.properties"
  if ((tools_version >= 304)); then
    sample=(--formatter-config "$work/sample.properties")
  else
    sample=(--property "$(head -c 100000 "$work/sample.properties")")
  fi
}

# A key that the script would overlook in the consumer's output could have a new value, which its
# tombstone would delete. So the real consumer prints each key once, and only the keys that
# "recognise" finds there stay in $work/keys.
keep_recognised_keys() {
  local file=$work/sample topic partition sample consumer property message
  property=$(option --property --formatter-property)
  prepare_sample
  partitions_of_keys >"$work/since"
  # The consumer prints its line separator only after a record, and a partition may have none.
  while read -r topic partition _; do
    consume "$file" --topic "$topic" --partition "$partition" --offset earliest --max-messages 1 \
      "$property" print.offset=true "$property" print.value=false "${sample[@]}"
    recognise "$work/keys" '' 0 0 999999999999 "$file"
    wait "$consumer" || true
    [ "$(<"$file.next")" = -1 ] || break
  done <"$work/since"
  [ "$(<"$file.next")" != -1 ] || show_failure "$file.err"
  : >"$work/recognised"
  recognised=$work/recognised LC_ALL=C awk -F '\t' '
    FILENAME == ARGV[1] { seen[$1 "\t" $3]; next }
    (FNR "\t" $5) in seen { print >ENVIRON["recognised"]; next }
    { print "the key \"" $5 "\" of " $1 "-" $2 }' "$file.records" "$work/keys" >"$work/overlooked"
  if "$watches_topics" && [ -s "$work/overlooked" ]; then
    stop "the script did not recognise $(head -n 1 "$work/overlooked") in the console consumer's output, and so could miss a new value. No tombstone was written. Use the tools of Kafka 3.4 or later."
  fi
  while IFS= read -r message; do
    leave_out "$message, since the script did not recognise it in the console consumer's output, and so could miss a new value. Rebuild the replica, or delete the key with the application's own producer."
  done <"$work/overlooked"
  mv "$work/recognised" "$work/keys"
}

# ranges FROM TO: gives each row TOPIC PARTITION OFFSET of a file the leader's high watermark.
ranges() {
  kafka kafka-get-offsets --topic "$(topic_pattern "$1")"
  awk '
    FILENAME == ARGV[1] { if (split($0, part, ":") == 3) end[part[1] " " part[2]] = part[3]; next }
    !(($1 " " $2) in end) { print $1 "-" $2; exit 1 }
    { print $1, $2, $3, end[$1 " " $2] }' "$work/out" "$1" >"$2" || {
    show_failure "$work/err"
    stop "kafka-get-offsets.sh does not tell where $(tail -n 1 "$2") ends."
  }
}

# read_range TOPIC PARTITION FROM END writes the files of "recognise" as $work/TOPIC-PARTITION.*.
# The console consumer cannot be told where to end, and ends with status 0 whatever goes wrong. It
# starts some offsets early, so that it shows a record even if only transaction markers follow.
read_range() {
  local file=$work/$1-$2 property setting consumer settings=()
  property=$(option --property --formatter-property)
  for setting in print.partition=true print.offset=true print.key=true "null.literal=$null" \
    "key.separator=$separator" ${key_settings[@]+"${key_settings[@]}"} \
    value.deserializer=org.apache.kafka.common.serialization.BytesDeserializer; do
    settings+=("$property" "$setting")
  done
  consume "$file" --topic "$1" --partition "$2" --offset $(($3 > 100 ? $3 - 100 : 0)) \
    "${settings[@]}" "$(option --consumer-property --command-property)" auto.offset.reset=earliest
  recognise "$work/keys" "$1" "$2" "$3" "$4" "$file"
  kill "$consumer" 2>/dev/null || true
  wait "$consumer" || true
}

# Reads each range TOPIC PARTITION FROM END of a file. One consumer can seek in one partition only,
# so four run at a time.
read_ranges() {
  local topic partition from end
  while read -r topic partition from end; do
    : >"$work/$topic-$partition.records"
    : >"$work/$topic-$partition.err"
    if ((end > from)); then
      say -1 >"$work/$topic-$partition.next"
      in_background read_range "$topic" "$partition" "$from" "$end"
    else
      say "$end" >"$work/$topic-$partition.next"
    fi
  done <"$1"
  join_background
}

# No consumer shows transaction markers. The last offsets are taken for markers only if the
# consumer worked, then got nothing more, and the leader knows a transactional producer for each.
check_read_to_end() {
  local file=$work/$1-$2 next producers
  next=$(<"$file.next")
  ((next < $4)) || return 0
  if ((next >= 0)) && grep -q TimeoutException "$file.err"; then
    ((next >= $3)) || next=$3
    kafka kafka-transactions describe-producers --topic "$1" --partition "$2"
    producers=$(awk '$1 ~ /^[0-9]+$/ && $3 >= 0 { n++ } END { print n + 0 }' "$work/out")
    (($4 - next > producers)) || return 0
  fi
  show_failure "$file.err"
  stop "$1-$2 could not be read up to offset $(($4 - 1)), so a key may have been written since the comparison. No tombstone was written. If the cluster is slow, set READ_TIMEOUT_MS above $READ_TIMEOUT_MS; else compare again for a new script."
}

# A tombstone since the comparison is no obstacle, and may be of an earlier run. Nor is it enough:
# its transaction may have been aborted.
check_not_written_since() {
  local topic partition from end
  ranges "$work/since" "$work/before"
  while read -r topic partition from end; do
    ((end >= from)) ||
      stop "$topic-$partition ends at offset $end, but the replicas reached $from. $again for a new script."
  done <"$work/before"
  read_ranges "$work/before"
  while read -r topic partition from end; do
    LC_ALL=C awk -F '\t' -v name="$topic-$partition" '
      $2 == "value" { at[$3] = $1; note[$3] = "" }
      $2 == "tombstone" && $3 in at { note[$3] = ", and deleted at offset " $1 }
      END { for (key in at) print "  " name ": " key " was written at offset " at[key] note[key] }
    ' "$work/$topic-$partition.records"
  done <"$work/before" >"$work/written"
  if [ -s "$work/written" ]; then
    cat "$work/written" >&2
    stop "these keys were written since the comparison. No tombstone was written. $again for a new script."
  fi
  while read -r topic partition from end; do
    check_read_to_end "$topic" "$partition" "$from" "$end"
  done <"$work/before"
}

# A line that a full disk has cut short would be written as a value.
produce() {
  local property
  prepare_call kafka-console-producer
  property=$(option --property --reader-property)
  LC_ALL=C awk -F '\t' -v topic="$1" -v null="$null" '$1 "" == topic { print $5 "\t" null }' \
    "$work/keys" >"$work/lines" || return
  # With --sync it ends at the first record that fails. Each record would then wait a second for
  # others, which is this tool's default of linger.ms (ConsoleProducer, Kafka 3.9.1).
  if ! "${call[@]}" --topic "$1" --sync --request-required-acks all \
    "$(option --producer-property --command-property)" linger.ms=0 \
    "$property" parse.key=true "$property" "null.marker=$null" \
    <"$work/lines" >"$work/out" 2>"$work/err"; then
    show_failure "$work/out" "$work/err"
    ! is_denied || say "This client lacks the ACL Write on topic $1." >&2
    return 1
  fi
}

# Says what has become of each key since the check. A value that a tombstone has deleted is saved,
# because compaction will remove it.
read_back() {
  local topic partition saved=$0.overwritten
  awk '{ print $1, $2, $4 }' "$work/before" >"$work/checked"
  ranges "$work/checked" "$work/after"
  read_ranges "$work/after"
  : >"$work/problems"
  : >"$work/overwritten"
  while read -r topic partition _; do
    into=$work LC_ALL=C awk -F '\t' -v topic="$topic" -v partition="$partition" '
      function problem(text) { print "  " name ": " text >>(ENVIRON["into"] "/problems") }
      BEGIN { name = topic "-" partition }
      FILENAME == ARGV[1] && $2 == "value" { at[$3] = $1; value[$3] = $4 }
      FILENAME == ARGV[1] && $2 == "tombstone" {
        deleted[$3]
        if ($3 in at) {
          problem($3 " was written at offset " at[$3] ", and the tombstone at offset " $1 " deleted that value")
          print name "\t" at[$3] "\t" $3 "\t" value[$3] >>(ENVIRON["into"] "/overwritten")
          delete at[$3]
        }
      }
      FILENAME == ARGV[2] && $1 "" == topic && $2 == partition {
        if (!($5 in deleted)) problem("no tombstone of " $5 " was read back")
        else written++
        rows++
      }
      END {
        for (key in at) problem(key " was written at offset " at[key] ", and has that value now")
        if (rows) print written + 0, (written == 1 ? "deletion" : "deletions"), "written to", name, "and read back."
      }
    ' "$work/$topic-$partition.records" "$work/keys"
  done <"$work/after"
  [ -s "$work/problems" ] || return 0
  cat "$work/problems" >&2
  if [ -s "$work/overwritten" ]; then
    cat "$work/overwritten" 2>/dev/null >>"$saved" || {
      saved=$(mktemp)
      cat "$work/overwritten" >"$saved"
    }
    stop "a producer wrote between the check and the tombstones. Write these values again: they are in $saved, with \\xNN in a value for a backslash and for each byte that is not printable ASCII."
  fi
  stop "the log does not end with a tombstone for each key. $again."
}

# Rows: TOPIC PARTITION LOG_END_OFFSET HASH KEY KEY_AS_IN_A_PROPERTIES_FILE, separated by tabs.
write_tombstones() {
  local topic failed=
  if [ -n "$COMMAND_CONFIG" ] &&
    grep -Eq '^[[:space:]]*(partitioner\.(class|ignore\.keys)|group\.id)' "$COMMAND_CONFIG"; then
    stop "$COMMAND_CONFIG sets a partitioner or a group.id. Give a copy without these."
  fi
  select_keys
  [ ! -s "$work/keys" ] || keep_recognised_keys
  [ -s "$work/keys" ] || return 0
  partitions_of_keys >"$work/since"
  check_all_in_sync "$work/since"
  established ALL_REPLICAS_IN_ISR
  check_not_written_since
  established NO_NEWER_VALUE
  if ! "$acts"; then
    say 'None of these keys was written since the comparison.'
    return
  fi
  awk '!seen[$1]++ { print $1 }' "$work/since" >"$work/names"
  while read -r topic; do
    produce "$topic" || failed=$topic
    [ -z "$failed" ] || break
  done <"$work/names"
  [ -z "$failed" ] || say "The producer failed for $failed." >&2
  read_back
  [ -z "$failed" ] || stop 'the producer failed. Run this again.'
}
