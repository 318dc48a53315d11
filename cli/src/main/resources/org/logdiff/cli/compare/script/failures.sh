# shellcheck shell=bash disable=SC2154,SC2034,SC2016
# ---- A broker that fails during the repair, and the replicas that a partition can lose by that.

# Prints a warning if the last description has a repaired partition that accepts no writes.
failing_writes() {
  [ -s "$work/today" ] && [ -s "$state/repairing" ] || return 0
  only "$state/repairing" "$work/today" | awk '{ in_sync = split($5, ids, ",") }
    $3 == "none" || (in_sync < $6 && in_sync < split($4, ids, ","))' >"$work/failing"
  [ ! -s "$work/failing" ] ||
    say "Writes with acks=all fail in $(names "$work/failing"), because too few replicas are in sync. Start any broker that is down, after checking it with logdiff start."
}

# Says when writes begin to fail, and when that has ended.
report_writes() {
  local now before=
  now=$(failing_writes)
  [ ! -e "$work/reported" ] || before=$(<"$work/reported")
  [ "$now" = "$before" ] || say "${now:-Writes are accepted again.}" >&2
  say "$now" >"$work/reported"
}

# reassign_with_stopped_broker FILE, after Kafka's tool has refused a list with a broker that is down.
# The controller accepts such a list, so the stopped broker keeps its replica. That is only for lists
# that take no replica away.
reassign_with_stopped_broker() {
  local stopped
  stopped=$(awk 'sub(/.*Unknown broker id /, "") { print $1 + 0; exit }' "$work/out" "$work/err")
  describe
  report_writes
  "${is_undoing:-false}" ||
    stop "broker $stopped is down, and has a replica of a partition in this step. Check it with logdiff start, start it, and run this again."
  say "Broker $stopped is down, so Kafka's tool refuses these lists. The script sends them to the controller itself."
  send_lists "$1" "broker $stopped"
}

# send_lists FILE STOPPED_BROKER_IN_WORDS
send_lists() {
  (run_writer reassign "$1") ||
    stop "the lists could not be sent. Start $2, or give kafka-reassign-partitions.sh the lists above without that broker. Then run this again."
}

# check_replication TOPICS: stops for a partition that has fewer replicas than before the repair. The
# answer is not yes, which a pipe may give to every question.
check_replication() {
  local answer='' unfinished=/dev/null
  # A dry run leaves an interrupted rebuild as it is, but a real run would have finished it.
  [ ! -s "$state/rebuild" ] || unfinished=$state/rebuild
  among "$1" "$state/replicas" | except "$unfinished" - >"$work/counted"
  [ -s "$work/counted" ] || return 0
  look "$work/counted"
  awk 'split($4, ids, ",") < split($9, ids, ",") { print $1, $2, $9, $4 }' "$work/present" >"$work/reduced"
  [ -s "$work/reduced" ] || return 0
  say 'These partitions have fewer replicas than before the repair:'
  awk '{ print "  " $1 "-" $2 ": " $4 " instead of " $3 }' "$work/reduced"
  if "$acts"; then
    as_json "$work/reduced"
    keep earlier-replicas.json cat "$work/partitions.json"
    prepare_call kafka-reassign-partitions
    say 'A new replica copies the leader. While these brokers run and a correct replica leads, this command adds them again:'
    say " $(printf ' %q' "${call[@]}" --execute --additional --reassignment-json-file "$state/earlier-replicas.json")"
    ask 'Type accept to keep the lower replication factor, or anything else to stop:'
  fi
  [ "$answer" = accept ] || stop "replicas of $(names "$work/reduced") are missing. Add them, and run this again."
  keep replicas except "$work/reduced" "$state/replicas"
  cut -d ' ' -f 1,2,4 "$work/reduced" | remember replicas 2
}
