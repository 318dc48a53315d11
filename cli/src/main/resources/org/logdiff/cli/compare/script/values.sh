# shellcheck shell=bash disable=SC2154,SC2034
# ---- Where no replica is proven correct, a rebuild rests on the saved values and on the owners'
# answer. $state/values has PLAN_ID CHECKSUM BYTES FILE, or PLAN_ID - - - if the values were saved by hand.

# Sets "saved_sum" and "saved_file" from the note of this plan; both are empty without a note.
read_values_note() {
  local id sum bytes file
  saved_sum='' saved_file=''
  while read -r id sum bytes file; do
    if [ "$id" = "$PLAN_ID" ]; then saved_sum="$sum $bytes" saved_file=$file; fi
  done <"$state/values"
}

are_values_saved() {
  local saved_sum saved_file
  read_values_note
  [ "$saved_file" = - ] || { [ -f "$saved_file" ] && [ "$(cksum <"$saved_file")" = "$saved_sum" ]; }
}

# count_by_partition FILE: prints PARTITION COUNT for a list of --keys or of --disputed-keys.
count_by_partition() {
  LC_ALL=C awk -F '\t' '
    /^\{/ { split($0, field, /[",:]+/); count[field[3] "-" field[5]]++; next }
    { count[$1]++ }
    END { for (name in count) print name, count[name] }' "$1" | LC_ALL=C sort
}

# Rows: TOPIC PARTITION. The values come from the backup, because keys may have changed since the
# evidence was taken. --keys counts the keys that differ without any diagnosis, and so checks the list.
save_disputed_values() {
  local selection backup file status=0
  look_at_pause
  if are_values_saved; then
    say 'The values are saved.'
    return
  elif ! "$acts"; then
    say "It would write the keys on which the replicas of $(names "$work/rows") differ, with their values, into the backup."
    return
  elif ! has_logdiff || { [ ! -s "$work/backup" ] && ! back_up "$work/rows"; }; then
    say 'The script could not fetch every replica. Save the values by hand:'
    remark
    confirm 'Is that file complete?'
    say "$PLAN_ID - - -" >>"$state/values"
    return
  fi
  backup=$(cd "$(<"$work/backup")" && pwd)
  file=$backup.disputed-values.jsonl
  select_partitions "$work/rows"
  "$LOGDIFF" compare "$backup"/broker-* "${selection[@]}" --quiet --keys "$work/differing" \
    --disputed-keys "$file" </dev/null >"$work/out" 2>"$work/err" || status=$?
  if ((status == 2)) || [ ! -f "$file" ] || [ ! -f "$work/differing" ] || tool_said 'may be incomplete'; then
    show_failure "$work/err"
    stop "logdiff could not write all disputed values to $file, so nothing is rebuilt."
  fi
  count_by_partition "$work/differing" >"$work/expected-counts"
  count_by_partition "$file" >"$work/saved-counts"
  [ "$(<"$work/expected-counts")" = "$(<"$work/saved-counts")" ] ||
    stop "$file does not have every key on which the replicas differ now, so nothing is rebuilt. Compare again for a new script."
  say "$PLAN_ID $(cksum <"$file") $file" >>"$state/values"
  say "Keys with their values in $file: $(awk 'END { print NR }' "$file"). Give this whole file to the owners, whatever their answer is."
}

ask_about_keys() {
  local answer=
  remark
  if ! "$acts"; then
    say 'It would ask whether any of these keys should exist today, and rebuild only if none should.'
    return
  fi
  say 'Should any of these keys exist today? Type none if all were deleted, or some if at least one should exist:'
  read -r answer <&3 || true
  case $answer in
    none) ;;
    some) stop 'nothing is rebuilt. Have the owners write or delete each key of the saved file. Then compare again with --plan-script, and run that script.' ;;
    *) stop 'nothing is rebuilt without that answer. Run this again when the owners have looked the keys up.' ;;
  esac
}

# Days can pass before the answer, so each rebuild looks at the file again.
check_values_saved() {
  ! "$SAVES_DISPUTED_VALUES" || ! "$acts" || are_values_saved ||
    stop 'the file of the disputed values is gone or has changed, so nothing is rebuilt. Run this again, to save the values again.'
}
