# shellcheck shell=bash disable=SC2034,SC2154
# ---- Tombstones that the owner confirms. These functions replace those of the same names above.

# A tombstone also deletes the key in the stores and databases that consumers fill from all
# partitions. So a new value stops the script in any partition, and in any known serialization.
watches_topics=true
again='Run logdiff key again' decided_by=candidates

choose_rows() {
  keys >"$work/rows"
  searched_partitions >"$work/searched"
  run_writer confirm "$work/rows" "${CANDIDATES:-$0.candidates}" "$work/searched"
  ! "$are_keys_in_use" || stop 'no value is confirmed yet, so nothing was deleted.'
  established RECORDS_ARE_NOT_NEEDED
}

select_keys() {
  local changed
  changed=$(awk 'FILENAME == ARGV[1] { count[$1]++; next } count[$1] != $3 { print $1; exit }' \
    "$work/searched" "$work/topics")
  [ -z "$changed" ] ||
    stop "$changed has partitions that logdiff has not searched. $again, with all partitions."
  { cat "$work/rows" && other_serializations; } | LC_ALL=C sort >"$work/keys"
}

check_facts() {
  local fact facts
  facts=$(needed_facts) || stop 'the list of checks cannot be read, so no tombstone was written.'
  for fact in $facts; do
    grep -qx "$fact" "$work/facts" || stop "the check $fact was skipped, so no tombstone was written."
  done
}
