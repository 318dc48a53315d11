# shellcheck shell=bash disable=SC2154,SC2034
# ---- Writing the tombstones that are listed in this script: all of them, or none.

# misdirected.sh changes these: whether a listed key counts in all partitions of its topic, how to
# get a new script, and who has chosen the keys.
watches_topics=false
again='Compare again' decided_by=${KEYS_REST_ON:-comparison}

# Notes that a check has shown a fact. misdirected.sh writes nothing without the facts that it needs.
established() { say "$1" >>"$work/facts"; }
check_facts() { :; }

choose_rows() { keys >"$work/rows"; }

# The gate saves the values, shows the change, and leaves it in $work/released.
pass_gate() {
  local backup saved=${journal%.journal}.jsonl LOGDIFF=$LOGDIFF
  [ "$LOGDIFF" = none ] || has_logdiff || ! has_script_steps || LOGDIFF=own_logdiff
  partitions_in "$work/rows" >"$work/repaired"
  has_logdiff || cp "$work/rows" "$work/released"
  has_logdiff || say 'Without logdiff, the script saves no values, writes no change file, and does not check the keys against the replicas.'
  if has_logdiff; then
    back_up "$work/repaired" || stop 'the backup is not complete, so no tombstone was written.'
    backup=$(<"$work/backup")
    script_step tombstones "--work=$work" "--copies=$backup" "--decided-by=$decided_by" "--journal=$journal" ||
      stop 'no tombstone was written.'
    [ ! -t 3 ] || confirm 'Should this change be written?'
    # shellcheck disable=SC2016
    printf 'To undo the change of all keys: cp %q %q && { logdiff %q --quiet --plan-script undo.sh || [ $? != 2 ]; } && bash undo.sh --execute --write-keys %q --put-back-all %q %q\n' \
      "$backup.jsonl" "$saved" "$backup" "$saved" "$BOOTSTRAP_SERVER" "$COMMAND_CONFIG"
    say 'To put only one value back, write --put-back KEY in place of --put-back-all.'
    describe
  elif [ "$LOGDIFF" = none ] && ! "$watches_topics"; then
    say 'With LOGDIFF=none, the backup is left to you. Keep the copies that were compared, which have the deleted values.'
  else
    confirm "Without logdiff, the script cannot make a backup. Have you saved $(topic_names "$work/repaired"), for example with logdiff collect --whole?"
  fi
  established BACKUP_IS_COMPLETE
}

# The keys that must have no new value, and the further partitions to search.
select_keys() { cp "$work/rows" "$work/keys" && touch "$work/searched"; }

# Prints TOPIC PARTITION once for each partition of some files of rows.
partitions_in() { LC_ALL=C awk '!seen[$1 " " $2]++ { print $1, $2 }' "$@"; }

# confirm_readers APPLICATIONS [QUESTION]
confirm_readers() {
  [ -z "$1" ] || confirm "These Kafka Streams applications read the keys: $1. ${2:-Are they stopped, and will they start again only with empty state directories? A table without a changelog (topology.optimization) must be restored while a replica leads that did not have the deleted keys.}"
}

# Rows: TOPIC PARTITION OFFSET HEADERS KEY delete, separated by tabs.
write_tombstones() {
  [ -s "$work/rows" ] || return 0
  confirm_readers "${STREAMS_READERS:-}"
  if "$acts"; then pass_gate; fi
  select_keys
  partitions_in "$work/rows" "$work/searched" >"$work/since"
  check_all_in_sync "$work/since"
  established ALL_REPLICAS_IN_ISR
  run_writer new-values "$work/keys" "$work/searched"
  ! "$are_keys_in_use" ||
    stop "these keys were written since the comparison. No tombstone was written. $again for a new script."
  established NO_NEWER_VALUE
  if ! "$acts"; then
    say 'None of these keys was written since the comparison.'
    return
  fi
  check_facts
  write_rows "$work/released" tombstones
  "$watches_topics" || return 0
  run_writer new-values "$work/keys" "$work/searched"
  ! "$are_keys_in_use" ||
    stop 'a producer wrote these keys while the tombstones were written. The topic has their new values, but a store that is filled from all partitions may have lost them. Have the application write them again.'
}
