# shellcheck shell=bash disable=SC2154,SC2034
# ---- The questions about a sample of the keys, about a framework's application, and about the entries
# of internal topics. No answer to them ever writes a record.

# only PARTITIONS FILE: prints the rows of FILE that begin with one of these partitions.
only() { awk 'FILENAME == ARGV[1] { ours[$1 " " $2]; next } ($1 " " $2) in ours' "$1" "$2"; }

count_lines() { awk 'END { print NR }' "$1"; }

# note WORD: remembers the rows on standard input, which begin with a partition. "noted WORD" prints them.
note() { sed "s/^/$PLAN_ID $1 /" >>"$state/done"; }
noted() { sed -n "s/^$PLAN_ID $1 //p" "$state/done"; }

except_noted() { noted "$1" >"$work/noted-$1" && except "$work/noted-$1" -; }

# hold FILE REASON: this run goes on without these partitions, and the next run does its steps again
# for them. That cannot be done with a step that starts a broker.
hold() {
  partitions_needing_all_brokers >"$work/needing"
  [ -z "$(except "$work/needing" "$1")" ] || stop "the repair of $(names "$1") has to wait, because $2"
  partitions_in "$1" >>"$work/postponed"
  say "Left out: the repair of $(names "$1"), because $2" >>"$work/held-back"
  leave_out "the repair of $(names "$1"), because $2"
}

# Sets "offers_sample". A key that was written after the evidence was taken says nothing about the
# cause. The rows of sample_keys have the partition, the key's id in quotes, and its readable form.
offer_sample() {
  sample_partitions | only "$work/undecided" - | except_noted route >"$work/sample"
  [ -s "$work/sample" ] && [ ! -s "$work/second-cause" ] || return 0
  sample_keys | only "$work/sample" - | while read -r topic partition id key; do
    ! grep -qF "$id" "$saved_file" || say "    $topic-$partition: $key"
  done >"$work/asked"
  [ -s "$work/asked" ] || return 0
  say "Or they only say whether these keys should exist today. After none, the script rebuilds $(names "$work/sample") without the values that only some replicas have, and writes no key there. That loses any other key that should exist, and consumers keep the deleted keys that they have stored."
  cat "$work/asked"
  sampled_keys=$(saved_counts | only "$work/sample" - | awk '{ all += $3 } END { print all + 0 }')
  offers_sample=true
}

# The rows of sample_partitions are TOPIC PARTITION LEADERS_AFTER_SOME SOURCES HOLDERS.
take_none() {
  mark_done "unchecked $((sampled_keys - $(count_lines "$work/asked"))) of the $sampled_keys keys"
  awk '{ print $1, $2, $4, $5, "decided" }' "$work/sample" | note route
  note sampled <"$work/sample"
  check_values_unchanged
  ask_gate
}

# The holders cannot lead if a rebuild needs another leader.
take_some() {
  only "$state/order" "$work/sample" | awk '$3 != "-" { print $1, $2, $3 }' >"$work/returning"
  if [ -s "$work/returning" ]; then
    say "Moving the leadership has hidden live keys from consumers. The leadership of $(names "$work/returning") goes back now, so consumers also get the deleted keys again."
    note returned <"$work/returning"
    describe
    lead_from "$work/returning"
  fi
  say 'A sample cannot say which other keys should exist, so nothing is rebuilt until each key is decided. Until then, consumers miss any live key that the leader lacks; --put-back KEY writes one at once.'
}

# Each run moves the leadership again, but not where an answer has chosen the leader.
leave_out_returned() {
  { noted returned && noted route | awk '$5 == "decided" && $4 != "-"'; } >"$work/returning"
  [ "$1" = move_leadership ] && [ -s "$work/returning" ] || return 0
  say "The leadership of $(names "$work/returning") stays with the replicas that have the live keys."
  except "$work/returning" "$work/rows" >"$work/planned"
  mv "$work/planned" "$work/rows"
}

show_way_back() {
  [ -n "$(noted route)" ] || [ -s "$work/decided" ] || return 0
  "$only_writes" || are_values_saved || return 0
  noted unchecked | sed -n '$s/^[1-9].*/The answer none covered a sample: nobody checked &./p'
  [ -n "${put_back[*]:-}" ] || say "To undo the change of all keys: $(way_back --put-back-all)"
  say "If a decision was wrong, run this again with a corrected table or list after --decisions. To put one value back: $(way_back --put-back KEY)"
}

# Rows: TOPIC PARTITION, of one framework's application.
ask_about_application() {
  local answer=yes
  remark
  [ ! -s "$work/second-cause" ] ||
    say "The answers about other topics contradict the likelier history. There may be a second cause here too."
  if "$acts"; then ask $'Should the application keep what these replicas have?\nType yes to go on:'; fi
  if [ "$answer" != yes ]; then
    hold "$work/rows" 'nobody has accepted what the replicas have.'
  elif are_values_saved && { "$acts" || [ ! -s "$work/undecided" ]; }; then
    note accepted <"$work/rows"
    rm -f "$work/shown"
    ask_gate
    take_routes
  fi
}

# Rows: TOPIC PARTITION SOURCES. The text names the groups and transactional ids.
ask_about_entries() {
  local answer=
  remark
  if ! "$acts"; then
    say 'It would ask whether any of these is still in use, and rebuild only if none is.'
    return
  fi
  gate_rebuild ASK "$work/rows"
  ask 'Is any of these groups or transactional ids still in use? Type none, or some if at least one is:'
  case $answer in
    none) mark_done "$step" ;;
    some) hold "$work/rows" 'entries there are still in use. Have their applications write them again, as the question says, and then compare again with --plan-script.' ;;
    *) stop 'nothing is rebuilt without the answer none or some. Run this again when you know it.' ;;
  esac
}
