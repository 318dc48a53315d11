# shellcheck shell=bash disable=SC2154,SC2034
# ---- The remaining steps, and running them all. A step finds its rows in $work/rows, and its text
# for people in $work/text.

remark() { cat "$work/text"; }

# For a step on an application, which comes after all that the script does.
for_owners() {
  remark
  printf ' %s' "$step" >>"$work/for-owners"
}

# For a change by hand on which none of the script's own steps waits.
for_operator() {
  remark
  printf ' %s' "$step" >>"$work/for-operator"
}

# For a step whose result only a new comparison can use.
for_next_round() {
  remark
  leave_out 'this step. Do it, and compare again for a new script.'
}

# Rows: TOPIC PARTITION; none for a metadata log or the files of a log dir.
confirm_fault() {
  local answer question='The copy alone does not prove the fault. Has a new copy, the broker or its own files confirmed it'
  if [ ! -s "$work/rows" ]; then
    confirm "$question?"
  elif ! "$acts"; then
    confirm "$question for $(names "$work/rows")?"
  else
    ask "$question for $(names "$work/rows")?"$'\nType yes if so:'
    [ "$answer" = yes ] ||
      hold "$work/rows" 'the fault is not confirmed. Check it and run this again, or compare again for a new script.'
  fi
}

# The last step of a plan that waits for an answer. Its partitions stay as they are until the next round.
ask_question() {
  remark
  stop 'the rest of the repair depends on the answer. Run the command above for the next round, and add --plan-script FILE if it lacks that option.'
}

by_hand() {
  remark
  confirm 'The script can neither do this nor see it. Have you done it?'
}

# For a step by hand that relies on the pause.
by_hand_while_paused() {
  look_at_pause
  by_hand
}

# Rows: TOPIC PARTITION OFFSET, which the LSO must pass. The tool's sixth column has the offset at
# which a producer's open transaction begins, or None (TransactionsCommand, Kafka 4.4.0).
marker_by_hand() {
  local topic partition offset lso
  by_hand_while_paused
  while "$acts" && read -r topic partition offset; do
    if ! try_kafka kafka-transactions describe-producers --topic "$topic" --partition "$partition" ||
      ! tool_said CurrentTransactionStartOffset; then
      show_failure "$work/out" "$work/err"
      confirm "The script cannot see the open transactions of $topic-$partition. Does logdiff txns show that this one has ended?"
      continue
    fi
    lso=$(awk '$6 ~ /^[0-9]+$/ { print $6 }' "$work/out" | sort -n | sed -n 1p)
    ((${lso:-offset + 1} <= offset)) || continue
    leave_out "this step for $topic-$partition, where an open transaction still holds the LSO at offset $lso. Look at it with logdiff txns, and run this again."
    say "$topic $partition" >>"$work/unmarked"
  done <"$work/rows"
}

# start_by_hand BROKER: for a start that concerns the broker's own files, and no topic's ISR.
start_by_hand() {
  remark
  check_start "$1"
  confirm "Start broker $1 now. Has it started and caught up?"
}

look_at_pause() {
  if "$acts" && [ -s "$work/must-be-paused" ]; then describe; fi
  check_pause_holds
}

delete_keys() {
  say "  $(count_lines "$work/rows") keys, which are listed in this script"
  confirm 'Kafka has no conditional write. Are the producers of these keys stopped?'
  if "$acts"; then describe; fi
  check_pause_holds
  journal=$BACKUP_DIR/tombstones.$PLAN_ID.journal
  say "$journal" | remember journals 99
  write_tombstones
}

# Rows: TOPIC PARTITION; none if some replicas cannot be fetched.
save_copies() {
  look_at_pause
  if [ ! -s "$work/rows" ] || ! has_logdiff; then
    remark
  elif ! "$acts"; then
    say "It would fetch all replicas of $(names "$work/rows") into a new directory in $BACKUP_DIR (BACKUP_DIR)."
    : >"$work/saved"
  elif back_up "$work/rows"; then
    mark_done saved
  else
    say 'logdiff could not fetch every replica. Save the others by hand:'
    remark
  fi
  check_copies_saved
}

# export_rows NAME COMMAND...: runs an export into a new directory, with the rows as its options.
export_rows() {
  local selection directory
  read -r -d '' -a selection <"$work/rows" || true
  if ! "$acts"; then
    say "It would save them with logdiff export, in a new directory in $BACKUP_DIR (BACKUP_DIR)."
  elif directory=$(mktemp -d "$BACKUP_DIR/$1.XXXXXX") && "${@:2}" "${selection[@]}" --out "$directory/" </dev/null; then
    say "They are saved in $directory. This step in $0 says how to put them back."
  else
    say 'logdiff could not save everything. Save the rest by hand:'
    by_hand
  fi
}

save_transactions() {
  if has_logdiff; then export_rows transactions run_logdiff export; else by_hand; fi
}

# save_tails BROKER, or - if several brokers can truncate.
save_tails() {
  local directories
  if [ "$1" != - ] && has_logdiff && directories=$(log_dirs_of "$1"); then
    export_rows tails "$LOGDIFF" export "$directories"
  else
    by_hand
  fi
}

# save_values BROKER: exports the latest values of that broker's replicas from the backup.
save_values() {
  local topic partition
  if ! has_logdiff; then
    by_hand_while_paused
  elif ! "$acts"; then
    say "It would export the values of $(names "$work/rows") on broker $1 into the backup."
  else
    while read -r topic partition; do
      if ! export_values "$1" "$topic-$partition"; then
        say "The script could not export all values of $topic-$partition. For the records of an open transaction, give --isolation read_uncommitted instead of --latest --skip-open. Save the values by hand:"
        by_hand_while_paused
        return
      fi
    done <<<"$(<"$work/rows")"
  fi
}

# export_values BROKER PARTITION: only status 0 proves that the file has every value.
export_values() {
  local file
  has_backup || back_up "$work/rows" || return
  file=$(<"$work/backup")/$2.broker-$1.values.jsonl
  say "Exporting the values of $2 on broker $1 to $file."
  "$LOGDIFF" export "${file%/*}/broker-$1" -p "$2" --latest --skip-open --out "$file" </dev/null
}

check_copies_saved() {
  is_done saved || [ -e "$work/saved" ] || confirm 'Are copies of all these replicas saved?'
  mark_done saved
  : >"$work/saved"
}

# Rows: none if the comparison needs the brokers' files, else any.
compare() {
  [ -s "$work/rows" ] || LOGDIFF=none
  has_logdiff || remark
  check_compared
}

# Covers the partitions of all rounds, and counts for this run only.
check_compared() {
  local status=2 next=${0%.sh}.next.sh
  [ ! -e "$work/compared" ] || return 0
  { repaired_partitions && among "$work/topics" "$state/repairing"; } | sort -u |
    of_finished_partitions - >"$work/repaired"
  [ ! -s "$state/replicas" ] || check_replication "$work/repaired"
  if "$acts" && [ -s "$work/repaired" ]; then
    describe
    check_all_in_sync "$work/repaired"
  fi
  if has_logdiff && [ -s "$work/repaired" ]; then
    status=0
    if "$acts"; then
      compare_replicas "$work/repaired" --plan-script "$work/next" || status=$?
    else
      say "It would compare $(names "$work/repaired") with logdiff, and go on only if the replicas are consistent."
    fi
  fi
  if ((status == 1)); then
    cp "$work/next" "$next" ||
      stop 'the comparison still finds errors. Compare again with --plan-script for the next round.'
    stop "the comparison still finds errors. The next round is in $next: read it, and run it in the same way."
  elif ((status != 0)); then
    confirm "The script could not show that the replicas are consistent. Does a comparison of fresh copies find them so?$(awk '{ printf "%s%s-%s", (NR > 1 ? ", " : " It must cover "), $1, $2 } END { if (NR) printf "." }' "$work/repaired")"
  fi
  [ -e "$work/held-back" ] || mark_done compared
  : >"$work/compared"
}

# Rows: TOPIC LAGS, where LAGS are those that the evidence shows before a pause.
resume_compaction() {
  check_compared
  check_other_partitions
  end_pause
}

# A pause that no script has noted may protect any partition of its topic.
check_other_partitions() {
  local topic
  while read -r topic _; do
    if is_paused "$topic" && ! grep -qxF "$topic" "$state/paused"; then say "$topic"; fi
  done <"$work/rows" >"$work/unexplained"
  among "$work/unexplained" "$work/partitions" | except "$work/repaired" - >"$work/uncompared"
  if [ ! -s "$work/uncompared" ]; then
    return
  elif ! "$acts"; then
    say "It would first compare $(names "$work/uncompared"), which the pause may protect too."
  elif ! has_logdiff || ! compare_replicas "$work/uncompared"; then
    confirm "The pause may also protect $(names "$work/uncompared"), and the script could not show that those replicas are consistent. Does a comparison of fresh copies find them so?"
  fi
}

# resume_after_marker NEEDS_COMPARISON. No comparison shows whether a marker that was written by hand
# has the right type.
resume_after_marker() {
  [ ! -s "$work/unmarked" ] || stop "compaction stays paused until the marker is written in $(names "$work/unmarked")."
  confirm "Are all replicas in the ISR, and does the application's team confirm that consumers get the right records?"
  if "$1"; then
    resume_compaction
  else
    end_pause
    [ -e "$work/held-back" ] || mark_done compared # or a later run would pause the topics again
  fi
}

end_pause() {
  if ! "$acts"; then
    awk '{ print "  " $1 ": the compaction lags as they were before the pause" }' "$work/rows"
    return
  fi
  : >"$work/must-be-paused"
  resume_topics "$work/rows"
}

# It covers the partitions of earlier rounds too.
restore_preferred_leaders() {
  check_compared
  if "$acts"; then
    among "$work/topics" "$state/order" | of_finished_partitions - >"$work/visible"
    restore_order "$work/visible"
  else
    say 'It would give the replicas their earlier order, and elect the preferred leaders.'
  fi
}

# The operator would revert whatever is still changed, so the rest is undone first.
resume_reconciliation() {
  check_compared
  if "$acts" && grep -q ' - -$' "$state/resources"; then remark; fi # they were annotated by hand
  of_finished_topics "$work/topics" >"$work/finished"
  if "$acts"; then undo_changes "$work/finished"; fi
}

# undo_changes TOPICS: undoes what any round has changed in these topics.
undo_changes() {
  local is_undoing=true
  cp "$1" "$work/undone"
  : >"$work/must-be-paused"
  remove_throttle
  among "$work/undone" "$state/order" >"$work/moved"
  restore_order "$work/moved"
  among "$work/undone" "$state/paused" >"$work/resumed"
  resume_topics "$work/resumed"
  resume_resources "$work/undone"
  check_replication "$work/undone"
  forget replicas "$work/undone"
  forget repairing "$work/undone"
  forget topics "$work/undone"
}

# The steps of this plan undo its own changes. Those of earlier rounds are undone here.
finish_rounds() {
  [ ! -s "$work/postponed" ] || return 0
  if [ -s "$work/waiting" ]; then
    : >"$work/waiting"
    rm -f "$work/compared"
  fi
  if has_changes; then
    say
    if "$acts"; then
      say 'Undoing the changes of earlier rounds.'
    else
      say 'It would end by undoing what earlier runs have paused or moved.'
    fi
    check_compared
  fi
  if "$acts"; then undo_changes "$work/topics"; fi
}

# step NUMBER TITLE FUNCTION ARGUMENT..., with the function's rows and its indented text on standard
# input. Without --execute it goes on after a step that would stop.
step() {
  local status
  step=$1
  cat >"$work/input"
  LC_ALL=C awk '/^ /' "$work/input" >"$work/text"
  LC_ALL=C awk '/^[^ ]/' "$work/input" >"$work/rows"
  say
  say "Step $1: $2"
  shift 2
  if is_done "$step"; then
    say 'Done in an earlier run.'
    return
  elif is_repeated "$1" && is_done compared && ! [[ $1 == *_keys && -n ${answers[*]:-} ]]; then
    say 'No longer needed.'
    return
  elif ! leave_out_postponed "$1"; then
    say "Left out, because the repair of $(names "$work/postponed") has to wait."
    left_out=1
    return
  elif [ -z "$BOOTSTRAP_SERVER" ]; then
    remark
    [ -s "$work/text" ] ||
      awk '{ name = $1 ($2 ~ /^[0-9]+$/ ? "-" $2 : "") } !seen[name]++ { print "  " name }' "$work/rows"
    return
  fi
  leave_out_returned "$1"
  set +e
  (
    set -e
    left_out=0
    "$@"
    say "$left_out" >"$work/left-out"
  )
  status=$?
  set -e
  if ((status == 0)) && [ "$(<"$work/left-out")" = 0 ]; then
    is_repeated "$1" || [[ $1 =~ ^(remark|for_owners|for_operator)$ ]] ||
      [[ -e $work/held-back && -s $work/rows ]] || mark_done "$step"
  elif ((status == 0)) || ! "$acts"; then
    left_out=1
  else
    exit 1
  fi
}

# The cluster or an operator can undo these steps, producers can write more records, and the owners
# can answer anew, so each run does them again.
is_repeated() { [[ $1 =~ ^(move_leadership|pause_compaction|pause_reconciliation|save_transactions|save_disputed_values|decide_keys|finish_keys)$ ]]; }

finish() {
  remove_fresh_copies
  [ ! -e "$work/held-back" ] || cat "$work/held-back" >&2
  [ -z "$postponement" ] || say "Left out: $postponement" >&2
  if "$is_locked"; then
    show_changes >&2
    show_way_back
    rm -f "$state/lock"
  fi
  rm -rf "$work"
}

usage() {
  say 'usage: bash FILE [--execute | --restore] [--throttle BYTES_PER_SECOND] [--decisions [TOPIC=]FILE]...' >&2
  say '                 [--approve CODE] [--write-keys SAVED_VALUES [--only NAME]...] [--put-back KEY | --put-back-all] [HOST:PORT [CLIENT.PROPERTIES]]' >&2
  say 'BOOTSTRAP_SERVER and COMMAND_CONFIG stand in for the last two. --execute, --restore, --decisions, --write-keys and --put-back need a cluster.' >&2
  say 'The throttle is a number, or a number with K, M or G, as in 50M.' >&2
  exit 2
}

read_arguments() {
  local given=()
  acts=false restores=false only_writes=false throttle='' given_values='' writes=needed approval=''
  answers=() put_back=() only_names=()
  while (($#)); do
    if [[ $1 =~ ^--(decisions|approve|only|write-keys|put-back|throttle)$ ]] && (($# > 1)); then set -- "$1=$2" "${@:3}"; fi
    case $1 in
      --execute) acts=true ;;
      --restore) acts=true restores=true ;;
      --only=*) only_names+=("$1") ;;
      --decisions=*) answers+=("--answer=${1#*=}") ;;
      --approve=*) approval=${1#*=} ;;
      --write-keys=*) only_writes=true given_values=${1#*=} ;;
      --put-back=* | --put-back-all) only_writes=true put_back+=("$1") ;;
      --throttle=*)
        [[ ${1#*=} =~ ^([1-9][0-9]{0,11})([KMG]?)$ ]] || usage
        case ${BASH_REMATCH[2]} in
          K) throttle=$((BASH_REMATCH[1] << 10)) ;;
          M) throttle=$((BASH_REMATCH[1] << 20)) ;;
          G) throttle=$((BASH_REMATCH[1] << 30)) ;;
          *) throttle=${1#*=} ;;
        esac
        ;;
      -*) usage ;;
      *) given+=("$1") ;;
    esac
    shift
  done
  if ! [[ $BATCH_PARTITIONS =~ ^[1-9][0-9]{0,8}$ ]]; then
    say "BATCH_PARTITIONS must be a positive number, but is $BATCH_PARTITIONS." >&2
    exit 2
  fi
  BOOTSTRAP_SERVER=${given[0]:-${BOOTSTRAP_SERVER:-}}
  COMMAND_CONFIG=${given[1]:-${COMMAND_CONFIG:-}}
  if "$only_writes"; then
    writes=all
    if [ -z "$BOOTSTRAP_SERVER" ] || "$restores" || [ -n "${put_back[1]:-}" ]; then usage; fi
  elif [ -n "${only_names[*]:-}" ] || { [ -n "${answers[*]:-}" ] && { [ -z "$BOOTSTRAP_SERVER" ] || "$restores"; }; }; then
    usage
  elif [ -n "${answers[*]:-}" ] && [ -z "$(key_partitions)" ]; then
    stop 'this plan decides no key, so --decisions would not be read. To correct an earlier repair, add --write-keys with its saved file.'
  elif ! "$HAS_STEPS" && { [ -z "$BOOTSTRAP_SERVER" ] || [ ! -d "${STATE_DIR:-$(state_root)}" ]; }; then
    say 'There is nothing to do.'
    exit 0
  fi
  if [ -n "${given[2]:-}" ] || { "$acts" && [ -z "$BOOTSTRAP_SERVER" ]; }; then usage; fi
}

restore() {
  if has_changes; then
    show_changes
    confirm 'Unless the replicas are repaired, a wrong one can lead again, and compaction can remove what it still lacks. Undo these changes now?'
  fi
  undo_changes "$work/topics"
  say 'The changes that the scripts have noted are undone.'
}

main() {
  read_arguments "$@"
  is_locked=false postponement=
  begin
  trap finish EXIT
  state=$work/state
  mkdir "$state"
  touch "$state/done" "$state/values" "$work/must-be-paused" "$work/postponed"
  waiting_partitions >"$work/waiting"
  if [ -n "$BOOTSTRAP_SERVER" ]; then
    connect
    open_state
    check_topics
    forget_recreated_topics
    for_each_journal resume_writer
  fi
  if "$only_writes"; then
    only_write_keys
    "$acts" || say 'Nothing was changed. Add --execute to write the decided keys.'
    exit "$left_out"
  fi
  if [ -s "$state/rebuild" ]; then
    say "An earlier run was interrupted in the rebuild of $(names "$state/rebuild"). That comes first."
    cp "$state/paused" "$work/must-be-paused"
    if "$acts"; then add_broker_again; fi
    : >"$work/must-be-paused"
  fi
  if "$restores"; then
    restore
    exit 0
  fi
  if [ -n "$BOOTSTRAP_SERVER" ] && ! is_done compared; then
    check_rights
    check_throttle
  fi
  [ -z "$BOOTSTRAP_SERVER" ] || postpone_for_stopped_brokers
  steps
  [ -z "$BOOTSTRAP_SERVER" ] || finish_rounds
  say
  omissions
  if ! "$acts"; then
    [ -n "$BOOTSTRAP_SERVER" ] || say 'No cluster was asked: give HOST:PORT to have the steps checked.'
    ((left_out == 0)) || say 'Nothing was changed. A step above would stop, or be left out.'
    [ ! -s "$work/refusals" ] || awk '!seen[$0]++' "$work/refusals"
    ((left_out)) || say 'Nothing was changed. Add --execute to carry out the plan.'
  elif ((left_out == 0)) && [ -s "$work/for-operator" ]; then
    say "The plan is carried out only as far as the script can do that. These steps are left to you:$(cat "$work"/for-o*)."
  elif ((left_out == 0)) && [ -s "$work/for-owners" ]; then
    say "The plan is carried out on the cluster. The steps for the applications are still to be done:$(<"$work/for-owners")."
  elif ((left_out == 0)); then
    say 'The plan is carried out.'
  fi
  exit "$left_out"
}
