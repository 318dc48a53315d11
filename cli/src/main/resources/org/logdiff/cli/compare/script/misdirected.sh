# shellcheck shell=bash disable=SC2034,SC2154
# ---- Tombstones that the owner confirms. These functions replace those of the same names above.

# A tombstone also deletes the key in the stores and databases that consumers fill from all
# partitions. So a new value stops the script in any partition, and in any known serialization.
watches_topics=true
again='Run logdiff key again' decided_by="the owner's list of candidates"

write_candidates() {
  say '# A tombstone for each of these values is in another partition, or has other key bytes. It may'
  say '# have been meant for the value. But if the application has moved the key on purpose, the value'
  say '# is the live one. Change keep to delete only for the values that should be gone.'
  say '# To see a value: logdiff key KEY DIR... -t TOPIC --show-keys --show-values'
  say '# DECISION TOPIC PARTITION OFFSET "KEY"'
  keys | LC_ALL=C awk -F '\t' '{ print "keep", $1, $2, $3, "\"" $5 "\"" }'
}

# Takes the rows that the owner has marked. A line names the value's offset, so the list of an
# earlier script confirms no value that was written since.
choose_rows() {
  local list=${CANDIDATES:-$0.candidates}
  if [ ! -e "$list" ]; then
    write_candidates >"$list" || stop "$list cannot be written. Name another file in CANDIDATES."
    stop "no value is confirmed yet, so nothing was deleted. Have the application's owner change keep to delete in $list, for each value that should be gone. Then run this again."
  fi
  keys >"$work/candidates"
  # The list is ASCII. An editor may add a byte order mark, the zero bytes of UTF-16 or carriage
  # returns, and a mail may quote the lines.
  LC_ALL=C tr -d '\000\273\277\357\376\377' <"$list" >"$work/saved" || stop "$list cannot be read."
  LC_ALL=C awk '{ sub(/\r$/, ""); gsub(/\r/, "\n"); print }' "$work/saved" >"$work/list"
  LC_ALL=C awk -F '\t' '
    FILENAME == ARGV[1] { row["delete " $1 " " $2 " " $3 " \"" $5 "\""] = $0; next }
    { sub(/^[ \t>]+/, ""); sub(/[ \t]+$/, "") }
    /^(#|keep |$)/ { next }
    !($0 in row) { print FNR; exit 1 }
    !seen[$0]++ { print row[$0] }' "$work/candidates" "$work/list" >"$work/rows" ||
    stop "line $(tail -n 1 "$work/rows") of $list is not a candidate of this script. Change only the first word of a line, or remove the file to get a new list."
  [ -s "$work/rows" ] || stop "no line of $list begins with delete, so nothing was deleted."
  established RECORDS_ARE_NOT_NEEDED
}

select_keys() {
  local changed
  searched_partitions >"$work/searched"
  changed=$(awk 'FILENAME == ARGV[1] { count[$1]++; next } count[$1] != $3 { print $1; exit }' \
    "$work/searched" "$work/topics")
  [ -z "$changed" ] ||
    stop "$changed has partitions that logdiff has not searched. $again, with all partitions."
  { cat "$work/rows" && other_serializations; } | LC_ALL=C sort >"$work/keys"
  # A row has the offset of its value, and the writer needs the offset at which the search ended.
  LC_ALL=C sort "$work/rows" | LC_ALL=C awk -F '\t' -v OFS='\t' '
    FILENAME == ARGV[1] { split($0, row, " "); end[row[1] " " row[2]] = row[3]; next }
    { $3 = end[$1 " " $2]; print }' "$work/searched" - >"$work/confirmed"
  mv "$work/confirmed" "$work/rows"
}

check_facts() {
  local fact facts
  facts=$(needed_facts) || stop 'the list of checks cannot be read, so no tombstone was written.'
  for fact in $facts; do
    grep -qx "$fact" "$work/facts" || stop "the check $fact was skipped, so no tombstone was written."
  done
}
