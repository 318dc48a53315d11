# shellcheck shell=bash disable=SC2154,SC2034,SC2016
# ---- The state directory. All scripts for one cluster share it, so that the last round of a repair
# can undo what the first has changed:
#   done       PLAN_ID STEP, for each step that is done, or a partition that is rebuilt or postponed
#   topics     TOPIC TOPIC_ID, for the topics in the files below
#   repairing  TOPIC PARTITION, which must be consistent before anything is undone
#   order      TOPIC PARTITION REPLICAS, as they were before the leadership was first moved
#   replicas   TOPIC PARTITION REPLICAS, of which the repair must leave as many
#   paused     TOPIC, whose compaction a script has paused
#   resources  TOPIC NAMESPACE NAME EARLIER_ANNOTATION, for each KafkaTopic that was paused
#   throttle   topics|brokers NAME SETTING EARLIER_VALUE, for each throttle that is set
#   values     see the steps that save the disputed values
#   decisions.*  the owners' answers about one file of saved values
#   journals   the path of each journal of the writer; release 0.6.0 had one, in the directory writer
#   rebuild    TOPIC PARTITION TOPIC_ID BROKER SOURCES REPLICAS STEP, while a broker is taken out
#   dropped    exists once that broker has deleted its directories

STATE_FILES=('done' topics repairing order replicas paused resources throttle values journals)

is_done() { grep -qxF "$PLAN_ID $1" "$state/done"; }
mark_done() { ! "$acts" || say "$PLAN_ID $1" >>"$state/done"; }

# keep NAME COMMAND...: replaces a file of $state with the command's output, wholly or not at all.
keep() {
  "${@:2}" >"$state/$1.new"
  mv "$state/$1.new" "$state/$1"
}

# remember NAME COLUMNS: adds the rows on standard input to a file of $state. A row whose first
# COLUMNS fields are there already is dropped, so the file keeps the state before the first round.
remember() {
  keep "$1" awk -v columns="$2" \
    '{ key = ""; for (i = 1; i <= columns; i++) key = key " " $i } !seen[key]++' "$state/$1" -
}

# forget NAME TOPICS: takes the rows of these topics out of a file of $state.
forget() {
  keep "$1" awk 'FILENAME == ARGV[1] { ours[$1]; next } !($1 in ours)' "$2" "$state/$1"
}

# Notes the partitions of this plan, before its first change.
remember_repair() {
  among "$work/expected" "$work/topics" | awk '{ print $1, $2 }' | remember topics 1
  repaired_partitions | remember repairing 2
  only "$state/repairing" "$work/partitions" | awk '$7 == "false" { print $1, $2, $4 }' | remember replicas 2
}

state_root() { say "${XDG_STATE_HOME:-${HOME:-.}/.local/state}/logdiff"; }

# kill -0 alone fails for a process of another user too.
has_process() { kill -0 "$1" 2>/dev/null || [ -d "/proc/$1" ] || ps -p "$1" >/dev/null 2>&1; }

# A process id means something only on one host, and in one container of that host.
this_place() {
  local place
  place="${HOSTNAME:-host}-$(readlink /proc/self/ns/pid 2>/dev/null || true)"
  say "${place//[^A-Za-z0-9-]/}"
}

# may_run PLACE PID: whether another script can still be running. Nothing here can show that a script
# in another place has ended. Release 0.2.0 notes no place.
may_run() {
  [ "${1:-$(this_place)}" != "$(this_place)" ] || { [ "$2" != $$ ] && has_process "$2"; }
}

# process_name PLACE PID
process_name() {
  if [ "${1:-$(this_place)}" = "$(this_place)" ]; then
    say "process $2"
  else
    say "process $2 of another host or container ($1)"
  fi
}

# take_lock DIRECTORY: two scripts that both found the lock stale would remove each other's new lock.
# So each first leaves a claim under its own name, and goes on only if it sees no other claim.
take_lock() {
  local own claim other place
  own=$1/claim.$(this_place).$$
  : >"$own" || stop "$1 cannot be written. Set STATE_DIR to a directory that can."
  for claim in "$1"/claim.*; do
    [ "$claim" != "$own" ] || continue
    other=${claim##*.}
    place=${claim#"$1"/claim}
    place=${place%.*}
    if may_run "${place#.}" "$other"; then
      rm -f "$own"
      stop "$(process_name "${place#.}" "$other") is starting a repair of this cluster. If it is not, remove $claim."
    fi
    rm -f "$claim"
  done
  other=$(cat "$1/lock" 2>/dev/null || true)
  place=$(awk -v pid="$other" '$1 == pid { print $2 }' "$1/lock.place" 2>/dev/null || true)
  if [ -n "$other" ] && ! may_run "$place" "$other"; then rm -f "$1/lock"; fi
  if ! (set -C && say $$ >"$1/lock") 2>/dev/null; then
    rm -f "$own"
    stop "$(process_name "$place" "$other") repairs this cluster already. If it does not, remove $1/lock."
  fi
  rm -f "$1/lock.place"
  say "$$ $(this_place)" >"$1/lock.place"
  rm -f "$own"
}

# Without --execute the steps work on a copy. Two runs at a time would take each other's rebuild for
# an interrupted one.
open_state() {
  local kept=${STATE_DIR:-$(state_root)/${cluster//[^A-Za-z0-9_-]/_}} name
  if "$acts"; then
    mkdir -p "$kept" || stop "$kept cannot be made. Set STATE_DIR to a directory that can."
    take_lock "$kept"
    state=$kept
    is_locked=true
  elif [ -d "$kept" ]; then
    cp -R "$kept/." "$state"
  fi
  journal=$state/writer
  for name in "${STATE_FILES[@]}"; do touch "$state/$name"; done
  if [ -s "$state/topics" ] && [ "$(cat "$state/cluster")" != "$cluster" ]; then
    stop "$kept holds unfinished work on another cluster. Set STATE_DIR to another directory."
  fi
  keep cluster say "$cluster"
  [ ! -s "$state/rebuild" ] || awk '{ print $1, $3 }' "$state/rebuild" >>"$work/expected"
  # The scripts of earlier releases note the replicas only in these two files.
  remember replicas 2 <"$state/order"
  [ ! -s "$state/rebuild" ] || cut -d ' ' -f 1,2,6 "$state/rebuild" | remember replicas 2
  cp "$state/topics" "$work/also"
}

# What was noted for a topic says nothing about a new topic of the same name.
forget_recreated_topics() {
  local name
  awk 'FILENAME == ARGV[1] { id[$1] = $2; next } $1 in id && id[$1] != $2' \
    "$work/topics" "$state/topics" >"$work/recreated"
  for name in repairing order replicas paused topics; do forget "$name" "$work/recreated"; done
}

# Whether some round has left a change in a topic that this client can see.
has_changes() { [ -n "$(cat "$state"/{order,paused,resources} | among "$work/topics" -)" ]; }

for_each_journal() {
  local journal
  while IFS= read -r journal; do "$1"; done <<<"$(say "$state/writer" | sort -u - "$state/journals")"
}

# However the script ends, it says what is still changed.
show_changes() {
  for_each_journal show_interrupted_write
  if [ -s "$state/rebuild" ]; then
    say "A rebuild is not finished: $(names "$state/rebuild") can have a replica too few. Run this script again, with the address of a running broker."
  fi
  failing_writes
  [ ! -s "$state/throttle" ] || say 'The replication throttle is still set.'
  [ ! -s "$state/paused" ] ||
    say "Compaction is still paused, and the logs grow: $(topic_names "$state/paused")."
  [ ! -s "$state/order" ] || say "The preferred leaders are still moved: $(names "$state/order")."
  [ ! -s "$state/resources" ] ||
    say "Strimzi's reconciliation is still paused: $(topic_names "$state/resources")."
  [ -z "$(cat "$state"/{throttle,paused,order,resources})" ] ||
    say "This script or that of a later comparison undoes these changes once the replicas are consistent; with --restore it does so at once. The earlier state is in $state: on another host, give a copy as STATE_DIR."
}
