# shellcheck shell=bash disable=SC2154,SC2034
# ---- The questions that take none or some: about a sample of the keys, and about the entries of
# internal topics. No answer to them ever writes a record.

# only PARTITIONS FILE: prints the rows of FILE that begin with one of these partitions.
only() { awk 'FILENAME == ARGV[1] { ours[$1 " " $2]; next } ($1 " " $2) in ours' "$1" "$2"; }

count_lines() { awk 'END { print NR }' "$1"; }

# note WORD FILE: remembers something about the partitions of a file. "noted WORD" prints them.
note() { ! "$acts" || awk -v lead="$PLAN_ID $1" '{ print lead, $1, $2 }' "$2" >>"$state/done"; }
noted() { awk -v id="$PLAN_ID" -v word="$1" '$1 == id && $2 == word { print $3, $4 }' "$state/done"; }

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
# cause. The rows of sample_keys have the partition, the key as in --keys, and its readable form.
offer_sample() {
  local keys=${saved_file%"$VALUES_ENDING"}$KEYS_ENDING
  offers_sample=false
  sample_partitions | only "$work/undecided" - >"$work/sample"
  [ -s "$work/sample" ] || return 0
  sample_keys >"$work/named"
  [ -f "$keys" ] || keys=$work/named
  LC_ALL=C awk -F '\t' '
    FILENAME == ARGV[1] { split($0, row, " "); open[row[1] "-" row[2]]; next }
    !is_list { if ($1 in open) readable[$1 "\t" $2] = $3; next }
    ($1 "\t" $2) in readable { print "    " $1 ": " readable[$1 "\t" $2] }' \
    "$work/sample" "$work/named" is_list=1 "$keys" >"$work/asked"
  if [ ! -s "$work/asked" ]; then
    say "The replicas no longer differ in the keys of the plan's sample, or these are decided. Compare again with --plan-script if you want to answer none."
    return
  fi
  say "Or they only say whether these keys should exist today. After none, the script rebuilds $(names "$work/sample") without the values that only some replicas have, and writes no key there. That loses any other key that should exist, and consumers keep the deleted keys that they have stored."
  cat "$work/asked"
  count_by_partition "$saved_file" >"$work/saved-counts"
  offers_sample=true
}

take_none() {
  mark_done "unchecked $(awk -v asked="$(count_lines "$work/asked")" '
    FILENAME == ARGV[1] { ours[$1 "-" $2]; next } $1 in ours { all += $2 }
    END { print (all > asked ? all - asked : 0), all + 0 }' "$work/sample" "$work/saved-counts")"
  note sampled "$work/sample"
  check_values_unchanged
  start_deciding
}

# The rows of sample_partitions have the brokers that hold the values, or - if a rebuild needs another
# leader.
take_some() {
  only "$state/order" "$work/sample" >"$work/hiding"
  awk '$3 != "-"' "$work/hiding" >"$work/returning"
  if [ -s "$work/returning" ]; then
    say "Moving the leadership has hidden live keys from consumers. The leadership of $(names "$work/returning") goes back now, so consumers also get the deleted keys again."
    note returned "$work/returning"
    describe
    lead_from "$work/returning"
  fi
  except "$work/returning" "$work/sample" >"$work/hiding"
  [ ! -s "$work/hiding" ] ||
    say "Consumers miss any live key that the leader of $(names "$work/hiding") lacks. Each kept value is written as soon as it is decided, also from a table that is only partly filled in."
  say 'A sample cannot say which other keys should exist, so nothing is rebuilt until each key is decided.'
}

# Each run moves the leadership again, but not where the answer some has returned it.
leave_out_returned() {
  noted sampled >"$work/settled"
  noted returned | except "$work/settled" - >"$work/returning"
  [ "$1" = move_leadership ] && [ -s "$work/returning" ] || return 0
  say "The leadership of $(names "$work/returning") stays with the replicas that have the live keys."
  except "$work/returning" "$work/rows" >"$work/planned"
  mv "$work/planned" "$work/rows"
}

# As "step", for the partitions of the answer none.
step_after_none() {
  noted sampled >"$work/settled"
  only "$work/settled" - >"$work/sampled"
  [ ! -s "$work/sampled" ] || step "$@" <"$work/sampled"
}

show_unchecked_keys() {
  local unchecked all
  [ -n "$(noted sampled)" ] || return 0
  read -r unchecked all <<<"$(noted unchecked | tail -n 1)"
  read_values_note
  say "The answer none covered a sample: nobody checked $unchecked of the $all keys. Their values are in $saved_file."
  say "To put one back: $(own_command --put-back KEY)"
}

# Rows: TOPIC PARTITION. The text names the groups and transactional ids.
ask_about_entries() {
  local answer=
  remark
  if ! "$acts"; then
    say 'It would ask whether any of these is still in use, and rebuild only if none is.'
    return
  fi
  say 'Is any of these groups or transactional ids still in use? Type none, or some if at least one is:'
  read -r answer <&3 || true
  case ${answer%$'\r'} in
    none) mark_done "$step" ;;
    some) hold "$work/rows" 'entries there are still in use. Have their owners write them again, as the question says, and then compare again with --plan-script.' ;;
    *) stop 'nothing is rebuilt without the answer none or some. Run this again when the owners have answered.' ;;
  esac
}
