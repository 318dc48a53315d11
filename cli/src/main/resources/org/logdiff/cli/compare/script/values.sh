# shellcheck shell=bash disable=SC2154,SC2034
# ---- Where no replica is proven correct, a rebuild rests on the saved values and on the owners'
# answer. $state/values has the rows PLAN_ID CHECKSUM BYTES FILE, of which a plan's last one counts.

# The file of a backup's disputed values has the backup's name, and this ending.
VALUES_ENDING=.disputed-values.jsonl

# Also sets "saved_sum" and "saved_file" from the note of this plan; both are empty without a note.
are_values_saved() {
  local sum bytes
  read -r sum bytes saved_file <<<"$(sed -n "s/^$PLAN_ID //p" "$state/values" | tail -n 1)"
  saved_sum=${sum:+$sum $bytes}
  [ -f "$saved_file" ] && [ "$(cksum <"$saved_file")" = "$saved_sum" ]
}

# Prints TOPIC PARTITION COUNT for the saved file. A line does not count if it was cut short.
saved_counts() {
  LC_ALL=C awk -F '\t' '
    /^\{"topic":.*\]\}$/ { split(substr($0, 1, 320), field, /[",:]+/); count[field[3] " " field[5]]++ }
    END { for (name in count) print name, count[name] }' "$saved_file"
}

# Names the first partition of $work/rows that had more keys in the evidence.
shortfall() {
  saved_counts | awk '!is_row { saved[$1, $2] = $3; next }
    saved[$1, $2] + 0 < $3 + 0 { print saved[$1, $2] + 0 " of the " $3 " keys of " $1 "-" $2; exit }' - is_row=1 "$work/rows"
}

# Sets the array "schemas" to the options that decode keys: those of the comparison, if their files
# are on this host, and the cluster's topic _schemas, if this client can read one.
select_schemas() {
  local option replica
  schemas=()
  for option in ${SCHEMA_OPTIONS[@]+"${SCHEMA_OPTIONS[@]}"}; do
    if [[ $option == --schemas=* && ! -e ${option#*=} ]]; then
      say "${option#*=} is not on this host, so its schemas decode no key."
      schemas=()
      break
    fi
    schemas+=("$option")
  done
  if mkdir "$work/schemas" 2>/dev/null; then
    run_logdiff collect --partition=_schemas-0 --whole --to "$work/schemas" >/dev/null || true
  fi
  for replica in "$work"/schemas/broker-*/_schemas-0; do
    [ ! -d "$replica" ] || schemas+=("--schemas-in-evidence=$replica")
  done
}

# write_values BACKUP FILE: fails unless the file has each value in which the backup's replicas differ.
# Fetched copies can prove a cause that the plan's evidence left open, and the rebuild must not depend on that.
write_values() {
  local selection schemas status=0 keys=$1.disputed-keys.txt
  select_schemas
  select_partitions "$work/rows"
  "$LOGDIFF" compare "$1"/broker-* "${selection[@]}" --quiet --disputed-keys "$2" --also-decided \
    --keys "$keys" ${schemas[@]+"${schemas[@]}"} </dev/null >"$work/out" 2>"$work/err" || status=$?
  [[ $status == [013] ]] && [ -f "$2" ] && [ -f "$keys" ] && ! tool_said 'list may be incomplete' &&
    script_step check "--saved=$2" "--work=$work" "--copies=$1" "--keys=$keys" && return
  show_failure "$work/err"
  return 1
}

# Only the earlier backup still has the values of a replica that was rebuilt since. The checksum
# shows that this backup is whole. A file that somebody has edited stays.
restore_values() {
  local backup=${saved_file%"$VALUES_ENDING"} file
  [ -d "$backup" ] && has_logdiff || return
  write_values "$backup" "$work/values" || return
  [ "$(cksum <"$work/values")" = "$saved_sum" ] || return
  file=$backup$VALUES_ENDING
  [ ! -e "$file" ] || mv "$file" "$(mktemp "$file.changed.XXXXXX")" || return
  cp "$work/values" "$file" && are_values_saved
}

# Whether this run has made a backup with all partitions of $work/rows.
has_backup() { [ -s "$work/backup" ] && [ -z "$(except "$work/backed-up" "$work/rows")" ]; }

save_values_by_hand() {
  say 'The script cannot fetch every replica with logdiff. Save the values by hand:'
  remark
  ask 'Type the path of that file on this host:'
  saved_file=$answer
  [ -f "$saved_file" ] || stop 'nothing is rebuilt without the file of the disputed values. Run this again when it is here.'
  [[ $saved_file == /* ]] || saved_file=$PWD/$saved_file
  [ -z "$(shortfall)" ] ||
    stop "$saved_file has only $(shortfall), so nothing is rebuilt. Write it from the copies that the plan was made from, or compare again for a new script."
  has_script_steps || return 0
  script_step check "--saved=$saved_file" "--work=$work" || stop 'nothing is rebuilt without a whole file of the disputed values.'
  awk '$4 != "-" { print $1, $4 }' "$work/saved-partitions" | among "$work/rows" - >>"$work/expected"
  describe
}

# Rows: TOPIC PARTITION KEYS_IN_THE_EVIDENCE, which is 0 if no rebuild waits for the keys. Without
# SAVES_DISPUTED_VALUES, a backup by hand is enough, because all rebuilds are proven.
save_disputed_values() {
  look_at_pause
  if are_values_saved; then
    say "The values are saved in $saved_file."
    return
  elif ! "$acts" && { [ -z "${answers[*]:-}" ] || ! has_logdiff; }; then
    say "It would write the keys on which the replicas of $(names "$work/rows") differ, with their values, into a file beside the backup."
    return
  elif [ -n "$saved_file" ]; then
    if restore_values; then
      say "$saved_file was gone or had changed, and is written again from its backup."
      return
    fi
    say "$saved_file is gone or has changed, so the values are saved again."
    ! is_done rebuilding ||
      say 'The rebuild has begun, so the new file may lack values of the earlier one. Decide the keys by the earlier file.'
  fi
  if has_logdiff && { has_backup || { can_still_back_up && back_up "$work/rows"; }; }; then
    saved_file=$(<"$work/backup")$VALUES_ENDING
    write_values "$(<"$work/backup")" "$saved_file" ||
      stop "logdiff could not write all disputed values to $saved_file, so nothing is rebuilt. Run this again. With LOGDIFF=none, you can save the values by hand."
    if "$acts"; then mkdir -p "${saved_file%.jsonl}.journal"; else rm -rf "$(<"$work/backup")"; fi
    [ ! -e "$work/paused-elsewhere" ] || [ -z "$(shortfall)" ] ||
      confirm "Only $(shortfall) still differ, and another run may have paused compaction. If it was interrupted while it wrote keys, only its STATE_DIR and journal can finish that. Has no such run written keys?"
  elif "$SAVES_DISPUTED_VALUES"; then
    save_values_by_hand
  else
    say 'The script cannot fetch every replica, so it saves no keys now. Each rebuild says what is saved of its replicas.'
    return
  fi
  say "$PLAN_ID $(cksum <"$saved_file") $saved_file" >>"$state/values"
  say "Keys with their values in $saved_file: $(count_lines "$saved_file"). Keep this file."
}

can_still_back_up() { "$SAVES_DISPUTED_VALUES" || ! "$acts" || { [ ! -e "$work/saved" ] && ! is_done rebuilding; }; }

# Days can pass before the answer, so each rebuild looks at the file again.
check_values_unchanged() {
  are_values_saved || ! "$acts" || { [ -z "$saved_file" ] && ! "$SAVES_DISPUTED_VALUES"; } ||
    stop "$saved_file is gone or has changed, so the rebuild does not begin. Run this again, which saves the disputed values again."
}
