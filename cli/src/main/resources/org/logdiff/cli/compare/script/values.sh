# shellcheck shell=bash disable=SC2154,SC2034
# ---- Where no replica is proven correct, a rebuild rests on the saved values and on the owners'
# answer. $state/values has the rows PLAN_ID CHECKSUM BYTES FILE, of which a plan's last one counts.

# The files of a backup's disputed values and of their keys have the backup's name, and these endings.
VALUES_ENDING=.disputed-values.jsonl
KEYS_ENDING=.disputed-keys.txt

# Sets "saved_sum" and "saved_file" from the note of this plan; both are empty without a note.
read_values_note() {
  local id sum bytes file
  saved_sum='' saved_file=''
  while read -r id sum bytes file; do
    if [ "$id" = "$PLAN_ID" ]; then saved_sum="$sum $bytes" saved_file=$file; fi
  done <"$state/values"
}

are_values_saved() {
  read_values_note
  [ -f "$saved_file" ] && [ "$(cksum <"$saved_file")" = "$saved_sum" ]
}

# count_by_partition FILE: prints PARTITION COUNT for a list of --keys or of --disputed-keys. A line
# of JSON that was cut short does not count.
count_by_partition() {
  LC_ALL=C awk -F '\t' '
    /^\{"topic":.*\]\}$/ { split(substr($0, 1, 320), field, /[",:]+/); count[field[3] "-" field[5]]++ }
    /^[^{]/ { count[$1]++ }
    END { for (name in count) print name, count[name] }' "$1" | LC_ALL=C sort
}

# check_counts FILE COUNTS ADVICE: COUNTS has the least number of keys of each partition.
check_counts() {
  local short
  count_by_partition "$1" >"$work/saved-counts"
  short=$(awk 'FILENAME == ARGV[1] { saved[$1] = $2; next }
    saved[$1] + 0 < $2 + 0 { print saved[$1] + 0 " of the " $2 " keys of " $1; exit }' \
    "$work/saved-counts" "$2")
  [ -z "$short" ] || stop "$1 has only $short, so nothing is rebuilt. $3"
}

# write_values BACKUP FILE KEYS: fails unless logdiff has written both lists in full. Fetched copies
# can prove a cause that the plan's evidence left open, and the rebuild must not depend on that.
write_values() {
  local selection status=0
  select_partitions "$work/rows"
  "$LOGDIFF" compare "$1"/broker-* "${selection[@]}" --quiet --disputed-keys "$2" --also-decided \
    --keys "$3" </dev/null >"$work/out" 2>"$work/err" || status=$?
  [[ $status == [013] ]] && [ -f "$2" ] && [ -f "$3" ] && ! tool_said 'list may be incomplete'
}

# Only the earlier backup still has the values of a replica that was rebuilt since. The checksum
# shows that this backup is whole. A file that somebody has edited stays.
restore_values() {
  local backup=${saved_file%"$VALUES_ENDING"} file
  [ -d "$backup" ] && has_logdiff || return
  write_values "$backup" "$work/values" "$work/keys" || return
  [ "$(cksum <"$work/values")" = "$saved_sum" ] || return
  file=$backup$VALUES_ENDING
  [ ! -e "$file" ] || mv "$file" "$(mktemp "$file.changed.XXXXXX")" || return
  cp "$work/values" "$file" && are_values_saved
}

# Whether this run has made a backup with all partitions of $work/rows.
has_backup() {
  local topic partition copies
  [ -s "$work/backup" ] || return
  while read -r topic partition _; do
    copies=("$(<"$work/backup")"/broker-*/"$topic-$partition")
    [ -d "${copies[0]}" ] || return
  done <"$work/rows"
}

# Keys may have been written since the evidence was taken, so the backup says how many differ.
save_values_of_backup() {
  local backup
  backup=$(cd "$(<"$work/backup")" && pwd)
  saved_file=$backup$VALUES_ENDING
  if ! write_values "$backup" "$saved_file" "$backup$KEYS_ENDING"; then
    show_failure "$work/err"
    stop "logdiff could not write all disputed values to $saved_file, so nothing is rebuilt. Run this again. With LOGDIFF=none, you can save the values by hand."
  fi
  count_by_partition "$backup$KEYS_ENDING" >"$work/counts"
  check_counts "$saved_file" "$work/counts" 'Run this again.'
}

save_values_by_hand() {
  say 'The script cannot fetch every replica with logdiff. Save the values by hand:'
  remark
  say 'Type the path of that file on this host:'
  saved_file=
  read -r saved_file <&3 || true
  [ -f "$saved_file" ] || stop 'nothing is rebuilt without the file of the disputed values. Run this again when it is here.'
  [[ $saved_file == /* ]] || saved_file=$PWD/$saved_file
  awk '{ print $1 "-" $2, $3 }' "$work/rows" >"$work/counts"
  check_counts "$saved_file" "$work/counts" 'Write it from the copies that the plan was made from, or compare again for a new script.'
}

# Rows: TOPIC PARTITION KEYS_IN_THE_EVIDENCE.
save_disputed_values() {
  look_at_pause
  if are_values_saved; then
    say "The values are saved in $saved_file."
    return
  elif ! "$acts"; then
    say "It would write the keys on which the replicas of $(names "$work/rows") differ, with their values, into a file beside the backup."
    return
  elif [ -n "$saved_file" ]; then
    if restore_values; then
      say "$saved_file was gone or had changed, and is written again from its backup."
      return
    fi
    say "$saved_file is gone or has changed, so the values are saved again."
    ! is_done rebuilding ||
      say 'The rebuild has begun, so the new file may lack values of the earlier one. The owners need the earlier file.'
  fi
  if has_logdiff && { has_backup || back_up "$work/rows"; }; then
    save_values_of_backup
  else
    save_values_by_hand
  fi
  say "$PLAN_ID $(cksum <"$saved_file") $saved_file" >>"$state/values"
  say "Keys with their values in $saved_file: $(awk 'END { print NR }' "$saved_file"). Give a copy of this whole file to the owners, whatever their answer is."
}

# A key that was written after the evidence was taken says nothing about the cause.
leave_out_written_keys() {
  local keys=${saved_file%"$VALUES_ENDING"}$KEYS_ENDING
  [ -f "$keys" ] || return 0
  LC_ALL=C awk 'FILENAME == ARGV[1] { asked[$0]; next } { sub(/\t/, ": "); delete asked[$0] }
    END { for (key in asked) print "    " key }' "$work/rows" "$keys" | LC_ALL=C sort >"$work/written"
  [ -s "$work/written" ] || return 0
  [ "$(wc -l <"$work/written")" -lt "$(wc -l <"$work/rows")" ] ||
    stop 'the replicas no longer differ in any of these keys, so the answer would say nothing about the other keys. Compare again with --plan-script, and run that script.'
  say 'Leave these keys out of the answer. They were written after the comparison, and the replicas now agree on them:'
  cat "$work/written"
}

# Rows: "PARTITION: KEY".
ask_about_keys() {
  local answer=
  remark
  if ! "$acts"; then
    say 'It would ask whether any of these keys should exist today, and rebuild only if none should.'
    return
  fi
  read_values_note
  leave_out_written_keys
  say 'Should any of the keys exist today? Type none if all were deleted, or some if at least one should exist:'
  read -r answer <&3 || true
  case $answer in
    none) ;;
    some) stop "nothing is rebuilt. Have the owners write a value or a tombstone for each key in $saved_file, while all replicas are in the ISR. Then compare again with --plan-script, and run that script, even if the comparison finds nothing." ;;
    *) stop 'nothing is rebuilt without the answer none. Run this again when the owners have looked the keys up.' ;;
  esac
}

# Days can pass before the answer, so each rebuild looks at the file again.
check_values_saved() {
  "$SAVES_DISPUTED_VALUES" && "$acts" || return 0
  are_values_saved ||
    stop "$saved_file is gone or has changed, so the rebuild does not begin. Run this again, which saves the disputed values again."
  mark_done rebuilding
}
