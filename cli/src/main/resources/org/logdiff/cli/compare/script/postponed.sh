# shellcheck shell=bash disable=SC2154,SC2034
# ---- The partitions that this run does not finish, while it repairs the others. Both files have the
# rows TOPIC PARTITION:
#   $work/postponed  no step is done for them, except that their topics are paused
#   $work/waiting    their repair waits for the plan's question

# except PARTITIONS FILE: prints the rows of FILE that begin with none of these partitions.
except() { awk 'FILENAME == ARGV[1] { out[$1 " " $2]; next } !(($1 " " $2) in out)' "$1" "$2"; }

# Prints the rows of a file whose partitions this run finishes.
of_finished_partitions() { except "$work/postponed" "$1" | except "$work/waiting" -; }

# The same for rows of topics. A topic stays paused for a single unfinished partition.
of_finished_topics() {
  awk 'FILENAME != ARGV[3] { out[$1]; next } !($1 in out)' "$work/postponed" "$work/waiting" "$1"
}

# find_stopped FILE [IGNORED_BROKERS]: writes TOPIC PARTITION BROKER into $work/stopped, for each
# partition of the file that has a replica on a stopped broker. Kafka's tool refuses a whole
# reassignment for one such broker (ReassignPartitionsCommand.verifyBrokerIds, Kafka 4.4.0).
find_stopped() {
  local topic partition replicas isr broker is_reached asked=${2:-} stopped=
  with_present "$1"
  while read -r topic partition _ replicas isr _; do
    for broker in ${replicas//,/ }; do
      if ! has "$isr,$asked" "$broker"; then
        asked+=,$broker is_reached=true
        is_running "$broker"
        "$is_reached" || stopped+=,$broker
      fi
      if has "$stopped" "$broker"; then
        say "$topic $partition $broker"
        break
      fi
    done
  done <"$work/present" >"$work/stopped"
}

explain_stopped() {
  say "A replica of $(names "$work/stopped") is on a broker that does not answer: $(awk '!seen[$3]++ { printf "%sbroker %s", (n++ ? ", " : ""), $3 }' "$work/stopped"). Kafka's tool cannot reassign such a partition. If a wrong replica is the leader, a clean restart of its broker hands the leadership to another member of the ISR."
}

# Once the steps have run for other partitions, this plan's backup and saved values lack the postponed
# ones. So these stay out of this script, even when their broker is back.
postpone_for_stopped_brokers() {
  local again='run this script again'
  noted postponed >"$work/postponed"
  if ! is_done compared; then
    partitions_needing_all_brokers | except "$work/postponed" - >"$work/needing"
    find_stopped "$work/needing" "$STARTED_BROKERS"
    [ ! -s "$work/stopped" ] || explain_stopped
    if [ -n "$(repaired_partitions | except "$work/postponed" - | except "$work/stopped" -)" ] && "$acts"; then
      partitions_in "$work/stopped" | note postponed
    fi
    cut -d ' ' -f 1,2 "$work/stopped" >>"$work/postponed"
  fi
  [ -s "$work/postponed" ] || return 0
  [ -z "$(repaired_partitions | except "$work/postponed" -)" ] || again='compare again with --plan-script'
  left_out=1
  postponement="the repair of $(names "$work/postponed"), which needs all brokers of the replica list. Check a stopped broker with logdiff start, start it, and $again. If that broker is gone for good, reassign its replicas while a correct replica leads."
}

# leave_out_postponed FUNCTION: takes the postponed partitions out of a step's rows. Fails if the step
# had only such rows.
leave_out_postponed() {
  [ -s "$work/postponed" ] && [ -s "$work/rows" ] || return 0
  mv "$work/rows" "$work/planned"
  case $1 in
    resume_*) of_finished_topics "$work/planned" ;;
    *) except "$work/postponed" "$work/planned" ;;
  esac >"$work/rows"
  [ -s "$work/rows" ]
}
