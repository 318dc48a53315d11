# shellcheck shell=bash disable=SC2154,SC2034

# ---- The gate. logdiff checks the answers about the partitions in $work/gated, shows the change,
# and leaves these files in $work. The first two are empty while the change needs an approval.
#   routes     TOPIC PARTITION SOURCES REBUILT_BROKERS proven|decided
#   decided    the writer's rows
#   undecided  TOPIC PARTITION, for each partition that has a key without a decision
#   refuted    TOPIC PARTITION, for each partition whose printed rebuild would copy a wrong replica
#   unapproved the code of the change, if it needs an approval

# key_step TASK OPTION...: the answers belong to the content of the saved file, whatever its name.
key_step() {
  script_step "$@" "--saved=$saved_file" "--work=$work" "--store=$state/decisions.${saved_sum// /-}" \
    ${put_back[@]+"${put_back[@]}"}
}

# with_fresh_copies all|any COMMAND...: fetches the replicas in $work/scope for one command.
with_fresh_copies() {
  local selection copies status=1
  select_partitions "$work/scope"
  copies=$(mktemp -d "$BACKUP_DIR/copies.XXXXXX") || return
  say "$copies" >"$work/copies"
  if run_logdiff collect --whole "${selection[@]}" --to "$copies" >"$work/out" || [ "$1" = any ]; then
    "${@:2}" "--copies=$copies" && status=0
  else
    show_failure "$work/out"
  fi
  remove_fresh_copies
  return "$status"
}

remove_fresh_copies() { [ ! -s "$work/copies" ] || rm -rf "$(<"$work/copies")" "$work/copies"; }

# The journal lies beside the change file, unless a script of release 0.6.0 has begun it.
choose_journal() {
  journal=${saved_file%.jsonl}.journal
  ! grep -qs "^${saved_sum// /-} " "$state/writer/written" || journal=$state/writer
}

# ask_gate OPTION...: a refused answer changes nothing. Without logdiff, only the answer none decides.
ask_gate() {
  local schemas=(--no-copies) status=3
  if ! has_script_steps && (($# == 0)); then
    say 'The table and the lists need logdiff on this host. Set LOGDIFF to use them.'
    awk '$6 == "table"' "$work/gated" | except_noted sampled >"$work/undecided"
    return
  fi
  look "$work/gated"
  # A dry run has foreseen the new leaders, but the change file shows what consumers get today.
  awk 'FILENAME == ARGV[1] { count[$1] = $3; next } FILENAME == ARGV[2] { leader[$1, $2] = $3; next }
    { print $1, $2, $9, $10, leader[$1, $2], count[$1], $11 }' "$work"/{topics,today,present} >"$work/scope"
  sed -n "s/^$PLAN_ID //p" "$state/done" >"$work/notes"
  choose_journal
  if has_logdiff; then select_schemas; fi
  set -- decide "--writes=$writes" "--journal=$journal" "--approve=$approval" "$@" ${schemas[@]+"${schemas[@]}"}
  [ ! -t 3 ] || set -- "$@" --attended
  key_step "$@" && return || status=$?
  ((status == 3)) && with_fresh_copies any key_step "$@" && return
  [ "$writes" = offered ] || stop 'nothing is rebuilt or written for this answer.'
}

approve() {
  [ -s "$work/unapproved" ] || return 0
  [ -z "$approval" ] || say "The code $approval is that of another change."
  approval=$(<"$work/unapproved")
  say "This change needs an approval. Review its file. To approve it in a later run, add: --approve $approval"
  ! "$acts" || is_approved 'this change' || stop 'the change is not approved, so nothing is rebuilt or written for it.'
  ask_gate
  [ ! -s "$work/unapproved" ] || stop 'the change is no longer the one that was approved. Run this again.'
}

# Rows: TOPIC PARTITION COMPARED_OFFSET CORRECT_BROKERS REPAIR_SCOPE table|-.
decide_keys() {
  local answer offers_sample=false prompt
  cp "$work/rows" "$work/gated"
  if ! are_values_saved; then
    [ -z "${answers[*]:-}" ] || stop '--decisions cannot be read, because the keys are not saved.'
    "$acts" || { say 'It would show the change, and ask for the decisions that the comparison leaves open.' && remark; }
    check_values_unchanged
    return
  fi
  ask_gate ${answers[@]+"${answers[@]}"}
  if [ -s "$work/undecided" ]; then
    "$acts" || [ -z "${answers[*]:-}" ] || stop 'the answer leaves keys undecided.'
    "$acts" || return 0
    offer_sample
  fi
  while [ -s "$work/undecided" ]; do
    prompt='the path of the filled table, or TOPIC=FILE for a list:'
    ! "$offers_sample" || prompt="none if all named keys were deleted, some if one should exist, $prompt"
    ask "Type $prompt"
    case $offers_sample,$answer in
      true,none) take_none ;;
      true,some) take_some ;;
      *, | *,yes | *,none | *,some) break ;;
      *) check_values_unchanged; ask_gate "--answer=$answer" ;;
    esac
    offers_sample=false
  done
  if [ -s "$work/undecided" ]; then
    [ -n "$(noted sampled)" ] ||
      stop 'nothing is rebuilt without the answer for each key. Run this again with --decisions FILE when you have it.'
    hold "$work/undecided" 'a sample cannot decide its keys. Run this again with --decisions FILE.'
  fi
  take_routes
}

# A partition keeps its first route. The ACL Write is checked only now, because a rebuild does without it.
take_routes() {
  local topics
  approve
  if [ -s "$work/decided" ]; then
    read -ra topics <<<"$(topic_names "$work/decided" | tr -d ,)"
    run_writer may-write "${topics[@]}"
  fi
  [ ! -e "$work/routes" ] || except_noted route <"$work/routes" | note route
  noted route | awk '$5 == "decided" && $4 != "-"' | except "$work/postponed" - >"$work/leading"
  [ ! -s "$work/leading" ] || is_done compared || lead_from "$work/leading"
}

# follow_routes BROKER [stopped]: leaves in $work/rows the rebuilds that the answers allow, with their sources.
follow_routes() {
  if [ -e "$work/routes" ] && "$acts" && [ -n "$(only "$work/gated" "$work/rows" | except "$work/routes" -)" ]; then
    stop "the rebuild of $(names "$work/rows") has not passed the check of its keys."
  fi
  mark_done rebuilding
  mv "$work/rows" "$work/planned"
  noted route | awk -v broker=",$1," -v stopped="${2:-}" '
    !is_row { if ($5 == "decided") { sources[$1, $2] = $3; rebuilt[$1, $2] = "," $4 "," }; next }
    ($1, $2) in sources { if (!stopped && !index(rebuilt[$1, $2], broker)) next; $3 = sources[$1, $2] }
    { print }' - is_row=1 "$work/planned" >"$work/rows"
  [ -s "$work/rows" ] || say 'The answers have made this rebuild unnecessary.'
}

# Does what the routes need beyond the plan's rebuilds. These can take hours, so the gate looks again.
finish_keys() {
  local broker brokers
  noted route | awk '$5 == "decided"' | only "$work/rows" - >"$work/routed"
  brokers=$(awk '$4 != "-" { gsub(/,/, "\n", $4); print $4 }' "$work/routed" | sort -un)
  for broker in $brokers; do
    awk '{ print $1, $2, $3, "-" }' "$work/routed" >"$work/rows"
    rebuild_by_reassignment "$broker"
  done
  if [ -s "$work/decided" ]; then
    are_values_saved || stop "$saved_file is gone or has changed, so no key is written. Run this again."
    ask_gate
  elif ! "$acts" && [ ! -s "$work/routes" ]; then
    say 'It would write keys only where no replica has all that was decided.'
    return
  fi
  write_decided
}

# write_decided [QUESTION_ABOUT_READERS]
write_decided() {
  approve
  if [ ! -s "$work/decided" ]; then
    say 'There is no key to write.'
    return
  fi
  confirm_readers "$(<"$work/readers")" "${1:-}"
  only "$work/decided" "$work/scope" >"$work/since"
  cp "$work/since" "$work/scope"
  check_all_in_sync "$work/scope"
  check_pause_holds
  has_logdiff || check_log_as_consumer
  say "$journal" | remember journals 99
  write_rows "$work/decided" "${saved_sum// /-}"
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

# Without fresh copies, the gate has seen neither compaction nor the records of an earlier run.
check_log_as_consumer() {
  run_writer gaps "$work/scope"
  ! "$are_keys_in_use" || ! grep -q 'write$' "$work/decided" ||
    confirm 'Some offsets since the comparison have no record, so a key that was deleted since could come back. Should all kept keys still exist today?'
  [ -d "$journal" ] || run_writer dry-run "$work/decided" -
  [ -d "$journal" ] || [ ! -s "$work/decided.skipped" ] ||
    confirm "Without the journal $journal, an earlier run's records pass for a producer's. Is this the first run that writes these keys?"
}

# Rows: as for decide_keys. A sample decides no key, so its partitions are not offered.
offer_keys() {
  local answer='' writes=all options
  except_noted sampled <"$work/rows" >"$work/gated"
  [ -s "$work/gated" ] || return 0
  remark
  if ! "$acts"; then
    say 'It would ask whether to do that, and go on in either case.'
    return
  elif ! are_values_saved; then
    say "These keys are not written. To write them later, compare the backup with --disputed-keys FILE --also-decided, and run: $(own_command --write-keys FILE)"
    return
  fi
  ! has_logdiff || { writes=offered ask_gate; ask 'Answer yes to write these keys, or anything else to go on without:'; }
  if [ "$answer" = yes ]; then
    ask_gate
    write_decided 'Have they restored their stores since the repair?'
  else
    read -ra options <<<"--only $(topic_names "$work/gated" | sed 's/,/ --only/g')"
    say "These keys are not written. To write them later: $(own_command --write-keys "$saved_file" "${options[@]}")"
  fi
}

# Prints this script's command for the same cluster, with other options.
own_command() { printf bash && printf ' %q' "$0" --execute "$@" "$BOOTSTRAP_SERVER" ${COMMAND_CONFIG:+"$COMMAND_CONFIG"}; }

way_back() { own_command --write-keys "$saved_file" ${only_names[@]+"${only_names[@]}"} "$@"; }

# For --write-keys and --put-back, which do no step of the plan. What the plan has proven holds only
# for the file that its script has saved.
only_write_keys() {
  local undo=() again
  [ "${put_back[*]:-}" != --put-back-all ] || undo=(--undo)
  are_values_saved || [ -n "$given_values" ] ||
    stop 'this script has no saved values here. Name their file with --write-keys FILE.'
  saved_file=${given_values:-$saved_file}
  [[ $saved_file == /* ]] || saved_file=$PWD/$saved_file
  key_partitions >"$work/planned"
  if [ "$saved_sum" != "$(cksum <"$saved_file")" ]; then
    saved_sum=$(cksum <"$saved_file") PLAN_ID=none
    key_partitions | awk '{ $3 = $4 = "-"; print }' >"$work/planned"
  fi
  script_step select "--saved=$saved_file" "--work=$work" ${only_names[@]+"${only_names[@]}"} || stop 'no key is written.'
  check_topics
  ask_gate ${undo[@]+"${undo[@]}"} ${answers[@]+"${answers[@]}"}
  if [ -n "${undo[*]:-}" ] && [ -s "$work/unapproved" ] && [ -z "${answers[*]:-}" ]; then
    say "To put back only what fits a list of the keys that exist today, run this instead: $(way_back --put-back-all --decisions TOPIC=FILE)"
  fi
  if [ -s "$work/undecided" ]; then
    again=$(way_back --decisions FILE)
    "$acts" || again=${again/ --execute/}
    say "Then run: $again"
    if "$acts"; then leave_out 'the undecided keys.'; fi
  fi
  # The plan checks an answer with this dry run, also while a wrong replica must stay stopped.
  if ! "$acts" && [[ -n ${answers[*]:-} && -s $work/refuted && ! -s $work/undecided ]]; then
    say "DO NOT REBUILD $(names "$work/refuted") BY HAND: the answer shows that a replica which the plan copies is wrong."
    say "This script rebuilds from a replica that is right, or else writes the keys. Run it instead of the remaining steps: $(own_command "${answers[@]/#--answer=/--decisions=}")"
    exit 1
  elif ! "$acts" && [ -n "${answers[*]:-}" ] && ! (check_all_in_sync "$work/scope") 2>/dev/null; then
    approve
    say 'No key can be written until all replicas are in the ISR. Start no broker for that before the plan says so.'
    return
  fi
  write_decided 'Have they restored their stores since the repair, or are they stopped until they do?'
  if [[ ${put_back[*]:-} == --put-back=* ]] && [[ ! -s $work/decided || -s $work/decided.skipped || -s $work/decided.expired ]]; then
    stop 'the saved value is not put back, because the key has a newer record, or retention has passed it.'
  fi
}
