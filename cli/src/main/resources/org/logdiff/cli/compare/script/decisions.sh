# shellcheck shell=bash disable=SC2154,SC2034
# ---- Deciding the saved keys, writing them and verifying them. logdiff reads the files, and leaves
# its results in $work:
#   decided    the writer's rows
#   hidden     those rows whose value the owners want, and the leader lacks
#   undecided  TOPIC PARTITION, for each partition that has a key without a decision

# Names the saved file by its content, for the owners' answers and the writer's journal.
saved_id() { say "${saved_sum// /-}"; }

# set_scope FILE, with rows TOPIC PARTITION COMPARED_OFFSET CORRECT_BROKERS.
set_scope() {
  look "$1"
  awk '{ print $1, $2, $9, $10, $3 }' "$work/present" >"$work/scope"
}

# key_step TASK OPTION...
key_step() {
  script_step "$@" "--saved=$saved_file" "--work=$work" "--store=$state/decisions.$(saved_id)" \
    ${put_back[@]+"${put_back[@]}"}
}

# with_fresh_copies all|any COMMAND...: fetches the replicas in $work/scope for one command.
with_fresh_copies() {
  local selection copies status=0
  select_partitions "$work/scope"
  copies=$(mktemp -d "${BACKUP_DIR:-$(dirname "$0")}/copies.XXXXXX") || return
  say "$copies" >"$work/copies"
  if run_logdiff collect --whole "${selection[@]}" --to "$copies" >"$work/out" || [ "$1" = any ]; then
    "${@:2}" "--copies=$copies" || status=$?
  else
    show_failure "$work/out"
    status=1
  fi
  remove_fresh_copies
  return "$status"
}

remove_fresh_copies() { [ ! -s "$work/copies" ] || rm -rf "$(<"$work/copies")" "$work/copies"; }

# take_answers ANSWER...: adds tables and lists to the earlier answers. A bad one changes nothing.
take_answers() {
  local answer options=() schemas status=0
  for answer; do options+=("--answer=$answer"); done
  key_step decide ${options[@]+"${options[@]}"} || status=$?
  if ((status == 3)); then
    has_logdiff ||
      stop "a list must be checked against the topic's other keys, which the script fetches with logdiff. Set LOGDIFF, or use the table."
    select_schemas
    status=0
    with_fresh_copies any key_step decide "${options[@]}" ${schemas[@]+"${schemas[@]}"} || status=$?
  fi
  ((status == 0)) || stop 'no key is decided by this answer, and nothing is written for it. Correct it, and run this again.'
}

# A value cannot be missed as a tombstone can, so these wait neither for a rebuild nor for the ISR.
write_hidden_keys() {
  [ -s "$work/hidden" ] && ! is_done "shown $(cksum <"$work/hidden")" || return 0
  partitions_in "$work/hidden" >"$work/hiding"
  say "In $(names "$work/hiding"), the leader lacks $(count_lines "$work/hidden") of the values that the owners have chosen, so consumers miss live keys now. These values are written before any other step."
  if "$acts"; then run_writer write "$work/hidden" "$(saved_id)"; fi
  mark_done "shown $(cksum <"$work/hidden")"
}

explain_answers() {
  cat <<'END-OF:TEXT'
The owners look in the system that the data comes from, and not in the topic. They give one of these:
  - The table, with keep, delete or accept in the column "decision". A proposal counts only with accept.
  - For each topic, a list of all keys that exist today, with one key on each line and a last line END.
END-OF:TEXT
}

# Takes the partitions out of the rows that were written, or rebuilt after the answer none.
leave_out_settled() {
  { noted sampled && noted written; } >"$work/settled"
  except "$work/settled" "$work/rows" >"$work/unsettled"
  [ -s "$work/unsettled" ]
}

# Decides what the files and the earlier answers decide.
start_deciding() {
  : >"$work/undecided"
  : >"$work/decided"
  leave_out_settled || return 0
  set_scope "$work/unsettled"
  if has_script_steps || (($#)); then
    take_answers "$@"
    write_hidden_keys
  else
    say 'The table and the lists need logdiff on this host. Set LOGDIFF to use them.'
    partitions_in "$work/unsettled" >"$work/undecided"
  fi
}

# Rows: as for set_scope.
decide_keys() {
  local answer offers_sample
  if ! are_values_saved; then
    check_values_unchanged
    say 'It would write the table of these keys, and ask for the decisions.'
    remark
    return
  fi
  start_deciding ${answers[@]+"${answers[@]}"}
  [ ! -s "$work/undecided" ] || explain_answers
  "$acts" || return 0
  offer_sample
  while [ -s "$work/undecided" ]; do
    if "$offers_sample"; then
      say 'Type none if all named keys were deleted, some if one should exist, the path of the filled table, or TOPIC=FILE for a list:'
    else
      say 'Type the path of the filled table, or TOPIC=FILE for a list:'
    fi
    answer=
    read -r answer <&3 || true
    answer=${answer%$'\r'}
    case $offers_sample,$answer in
      true,none) take_none ;;
      true,some) take_some ;;
      *, | *,yes | *,none | *,some) break ;;
      *)
        check_values_unchanged
        start_deciding "$answer"
        ;;
    esac
    offers_sample=false
  done
  finish_deciding
}

# The ACL Write is checked only now, because the answer none does without it.
finish_deciding() {
  local topics
  if [ -s "$work/undecided" ]; then
    [ -n "$(noted sampled)" ] ||
      stop 'nothing is rebuilt without the answer of the owners for each key. Run this again with --decisions FILE when you have it.'
    hold "$work/undecided" 'a sample cannot decide its keys. Run this again with --decisions FILE.'
  fi
  [ -s "$work/decided" ] || return 0
  read -ra topics <<<"$(topic_names "$work/decided" | tr -d ,)"
  run_writer may-write "${topics[@]}"
}

# Writes the decided keys of the partitions in $work/scope.
write_and_verify() {
  [ ! -s "$work/undecided" ] ||
    stop 'no key is written while others are undecided. Run this again with --decisions FILE.'
  if [ ! -s "$work/decided" ]; then
    say 'There is no key to write.'
    return
  fi
  partitions_in "$work/decided" >"$work/since"
  only "$work/since" "$work/scope" >"$work/narrowed"
  set_scope "$work/narrowed"
  check_all_in_sync "$work/scope"
  check_pause_holds
  [ -n "${put_back[*]:-}" ] || check_age_of_values
  say 'Consumers see these records as new events.'
  write_rows "$work/decided" "$(saved_id)"
  "$acts" || return 0
  if has_logdiff; then
    say 'Fetching all replicas, to verify the keys.'
    sleep 1 # a follower learns the high watermark with its next fetch
    with_fresh_copies all key_step verify ||
      stop 'the keys are written, but the script could not show that every replica serves them. Run this again, or compare again for a new script.'
  else
    say 'The leaders have these records. Without logdiff, the script cannot verify the other replicas, so compare them.'
  fi
}

# write_partitions FILE ANSWER..., with rows as for set_scope.
write_partitions() {
  are_values_saved || stop "$saved_file is gone or has changed, so no key is written. Run this again."
  set_scope "$1"
  take_answers "${@:2}"
  write_and_verify
  note written "$1"
}

# Rows: as for set_scope. Those with correct brokers are only an offer.
write_keys() {
  if ! leave_out_settled; then
    say 'There is no key to write.'
    return
  fi
  awk '$4 == "-"' "$work/unsettled" >"$work/wanted"
  awk '$4 != "-"' "$work/unsettled" >"$work/offered"
  if [ -s "$work/wanted" ]; then
    if "$acts" || are_values_saved; then
      write_partitions "$work/wanted"
    else
      say "It would write the decided keys of $(names "$work/wanted"), and verify them on every replica."
    fi
  fi
  [ ! -s "$work/offered" ] || offer_keys
}

offer_keys() {
  local answer=
  say "Consumers may have read a wrong replica of $(names "$work/offered"), and a rebuild does not correct what they have stored. The script can write each key that differed again, as the correct replicas have it. Consumers will see these records as new events."
  if ! "$acts"; then
    say 'It would ask whether to do that, and go on in either case.'
    return
  elif has_logdiff && are_values_saved; then
    say 'Answer yes to write these keys, or anything else to go on without:'
    read -r answer <&3 || true
  fi
  if [ "$answer" = yes ]; then
    write_partitions "$work/offered" ${answers[@]+"${answers[@]}"}
  elif are_values_saved; then
    say "These keys are not written. To write them later: $(own_command --write-keys "$saved_file")"
  else
    say "These keys are not written. To write them later, compare the backup with --disputed-keys FILE --also-decided, and run: $(own_command --write-keys FILE)"
  fi
}

# Prints this script's command for the same cluster, with other options.
own_command() {
  printf bash
  printf ' %q' "$0" --execute "$@" "$BOOTSTRAP_SERVER" ${COMMAND_CONFIG:+"$COMMAND_CONFIG"}
}

# Once a tombstone is compacted away, nothing shows that its key was deleted after the file was saved.
check_age_of_values() {
  local topic settings retention_ms
  LC_ALL=C awk -F '\t' '$NF == "write" && !seen[$1]++ { print $1 }' "$work/decided" >"$work/names"
  while read -r topic; do
    settings=$(configs_of "$topic") retention_ms=86400000
    ! [[ $settings =~ ,delete\.retention\.ms=([0-9]{1,13}) ]] || retention_ms=${BASH_REMATCH[1]}
    if ! [[ $settings =~ ,min\.compaction\.lag\.ms=[0-9]{14} ]] &&
      [ -n "$(find "$saved_file" -mmin +$((retention_ms / 60000)))" ]; then
      confirm "$saved_file is older than the delete.retention.ms of $topic, and compaction is not paused. A key that was deleted since could come back. Should the kept keys of $topic still exist today?"
    fi
  done <"$work/names"
}

# For --write-keys and --put-back, which do no step of the plan. What the plan has proven holds only
# for the file that its script has saved.
only_write_keys() {
  local own_sum
  are_values_saved || [ -n "$given_values" ] ||
    stop 'this script has no saved values here. Name their file with --write-keys FILE.'
  own_sum=$saved_sum saved_file=${given_values:-$saved_file}
  [[ $saved_file == /* ]] || saved_file=$PWD/$saved_file
  check_saved_file || stop 'no key is written.'
  saved_sum=$(cksum <"$saved_file")
  [ -s "$work/saved-partitions" ] || stop "$saved_file has no key of an application's topic."
  awk 'FILENAME == ARGV[1] { id[$1] = $2; next } { print $1, ($4 == "-" && $1 in id ? id[$1] : $4) }' \
    "$work/expected" "$work/saved-partitions" | sort -u >"$work/saved-topics"
  mv "$work/saved-topics" "$work/expected"
  check_topics
  : >"$work/planned"
  [ "$saved_sum" != "$own_sum" ] || key_partitions >"$work/planned"
  except "$work/planned" "$work/saved-partitions" | awk '{ print $1, $2, $3, "-" }' >"$work/rows"
  only "$work/saved-partitions" "$work/planned" >>"$work/rows"
  set_scope "$work/rows"
  take_answers ${answers[@]+"${answers[@]}"}
  if [ -s "$work/undecided" ]; then
    explain_answers
    say "Then run: $(own_command --write-keys "$saved_file" --decisions FILE)"
    if "$acts"; then leave_out 'the undecided keys.'; fi
    : >"$work/undecided"
  fi
  write_and_verify
}
