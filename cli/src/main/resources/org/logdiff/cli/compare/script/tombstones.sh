# shellcheck shell=bash disable=SC2154,SC2034
# ---- Writing the tombstones that are listed in this script: all of them, or none.

# misdirected.sh changes these: whether a listed key counts in all partitions of its topic, and how
# to get a new script.
watches_topics=false
again='Compare again'

# Notes that a check has shown a fact. misdirected.sh writes nothing without the facts that it needs.
established() { say "$1" >>"$work/facts"; }
check_facts() { :; }

choose_rows() { keys >"$work/rows"; }

# The evidence proves that these keys were deleted, so their values need no backup.
back_up_before_tombstones() {
  if has_logdiff && ! back_up "$work/repaired"; then
    say 'The backup has failed. The tombstones do not need it, so the script goes on.' >&2
  fi
}

# Writes the keys that must have no new value, and the further partitions in which to look for one.
select_keys() {
  cp "$work/rows" "$work/keys"
  : >"$work/searched"
}

# Prints TOPIC PARTITION once for each partition of some files of rows.
partitions_in() { LC_ALL=C awk '!seen[$1 " " $2]++ { print $1, $2 }' "$@"; }

# Rows: TOPIC PARTITION OFFSET HEADERS KEY delete, separated by tabs.
write_tombstones() {
  [ -s "$work/rows" ] || return 0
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
  write_rows "$work/rows" tombstones
  "$watches_topics" || return 0
  run_writer new-values "$work/keys" "$work/searched"
  ! "$are_keys_in_use" ||
    stop 'a producer wrote these keys while the tombstones were written. The topic has their new values, but a store that is filled from all partitions may have lost them. Have the application write them again.'
}
