# shellcheck shell=bash disable=SC2154,SC2034,SC2016
# ---- Moving leaders and rebuilding replicas. Each step reads the present state first, and takes the
# lists of replicas from the cluster.

# How long to wait for the cluster. The script can be run again to wait longer.
WAIT_SECONDS=${WAIT_SECONDS:-3600}

# The partitions of a file of rows, the first ten by name.
names() {
  awk 'NR <= 10 { printf "%s%s-%s", (NR > 1 ? ", " : ""), $1, $2 }
    END { if (NR > 10) printf " and %d more", NR - 10 }' "$1"
}

# A list of broker ids without one of them.
without() {
  local list=",$1,"
  list=${list/,$2,/,}
  list=${list#,}
  say "${list%,}"
}

sorted() { tr , '\n' <<<"$1" | sort -n | tr '\n' ,; }

# Without --execute the first description stands, with what the steps would have changed in it.
look() {
  if "$acts"; then
    describe
    report_writes
  fi
  with_present "$1"
}

# await WHAT TEST ARGUMENT...: the test sets is_reached.
await() {
  local what=$1 deadline=$((SECONDS + WAIT_SECONDS)) pause=1
  shift
  say "Waiting until $what."
  while true; do
    is_reached=true
    "$@"
    ! "$is_reached" || return 0
    ((SECONDS < deadline)) ||
      stop "waited $WAIT_SECONDS seconds (WAIT_SECONDS) until $what. Run this again to wait longer."
    sleep "$pause"
    ((pause >= 30)) || pause=$((pause * 2))
  done
}

# Rows: TOPIC PARTITION REPLICAS.
as_json() {
  awk '
    BEGIN { printf "{\"version\":1,\"partitions\":[" }
    { printf "%s\n{\"topic\":\"%s\",\"partition\":%s,\"replicas\":[%s]}", (NR > 1 ? "," : ""), $1, $2, $3 }
    END { print "]}" }' "$1" >"$work/partitions.json"
}

show_lists() { awk -v what="$1" '{ print "  " $1 "-" $2 ": " what " " $3 }' "$2"; }

# Reassignments of other partitions may go on; that of ours was ruled out just before. After a
# timeout or a broker's failure a second try can succeed, so only a refusal gives up the repair.
reassign() {
  as_json "$1"
  if try_kafka kafka-reassign-partitions --execute --additional \
    --reassignment-json-file "$work/partitions.json"; then
    return
  elif tool_said 'Unknown broker id'; then
    reassign_with_stopped_broker "$1"
    return
  elif [ -s "$state/rebuild" ] && tool_said 'Timed out waiting for a node assignment'; then
    # The tool has waited for a broker that was dead, but not yet fenced.
    if "${may_retry:-false}"; then
      has_tool_timed_out=true
      return
    fi
    show_failure "$work/out" "$work/err"
    describe
    report_writes
    stop 'a broker has not answered, and may have just died. Run this again now: it adds the missing replicas even while another broker is down.'
  fi
  if "${is_undoing:-false}" ||
    tool_said 'Timeout|timed out|(correct|active) controller|alive|registered|does not host|in progress' ||
    ! { is_denied || tool_said 'Error reassigning partition|Unsupported|not support|PolicyViolation'; }; then
    stop_after kafka-reassign-partitions
  fi
  show_failure "$work/out" "$work/err"
  say 'The cluster refuses the reassignment. The script undoes its changes.' >&2
  [ ! -s "$state/rebuild" ] || add_broker_again
  undo_changes "$work/expected"
  other_ways >&2
  stop 'the cluster refuses reassignments. Assignments and settings are as they were before the repair.'
}

# has_all LIST IDS
has_all() {
  local broker
  for broker in ${2//,/ }; do has "$1" "$broker" || return; done
}

# A test for "await", with rows TOPIC PARTITION REPLICAS. Kafka takes a replica away only while all
# others are in the ISR (PartitionReassignmentReplicas), so the wait also ends if one of them is not.
is_assigned() {
  local replicas isr is_moving wanted
  look "$1"
  while read -r _ _ _ replicas isr _ is_moving _ wanted _; do
    if "$is_moving"; then ! has_all "$isr" "$wanted"; else [ "$replicas" = "$wanted" ]; fi || is_reached=false
  done <"$work/present"
}

is_led_by_first() {
  local topic partition leader replicas isr
  look "$1"
  while read -r topic partition leader replicas isr _; do
    has "$isr" "${replicas%%,*}" ||
      stop "broker ${replicas%%,*} was to lead $topic-$partition, but has left the ISR. Run this again."
    [ "$leader" = "${replicas%%,*}" ] || is_reached=false
  done <"$work/present"
}

# Gives the replicas of each row TOPIC PARTITION REPLICAS that order, and elects the first.
reorder() {
  show_lists 'replicas in the order' "$1"
  if ! "$acts"; then
    awk 'FILENAME == ARGV[1] { order[$1 " " $2] = $3; next }
      ($1 " " $2) in order { $3 = $4 = order[$1 " " $2]; sub(/,.*/, "", $3) } { print }' \
      "$1" "$work/partitions" >"$work/foreseen"
    mv "$work/foreseen" "$work/partitions"
    return
  fi
  reassign "$1"
  await 'the replicas have that order' is_assigned "$1"
  kafka kafka-leader-election --election-type preferred --path-to-json-file "$work/partitions.json"
  await 'the first replica is the leader' is_led_by_first "$1"
}

# Rows: TOPIC PARTITION CANDIDATES [WRONG]. Candidates in the ISR come first, and the leader stays if
# it may. Wrong replicas come last, so that a failover takes another. A row can end in short=BROKERS:
# their election would delete records, so they go last even if the leader is right. Before that,
# compared=BROKERS names the only brokers from which the leadership may be taken.
lead_from() {
  local topic partition leader replicas isr is_moving candidates wrong more broker first rest last
  : >"$work/earlier"
  : >"$work/orders"
  with_present "$1"
  while read -r topic partition leader replicas isr _ is_moving _ candidates wrong more; do
    if [[ $more == *short=* ]]; then
      wrong+=,${more##*short=}
    elif has "$candidates" "$leader" && has "$candidates" "${replicas%%,*}"; then
      continue
    fi
    # A stopped broker cannot take over, and Kafka's tool refuses a list that has one.
    if has "$candidates" "$leader" && ! has "$isr" "${replicas%%,*}"; then continue; fi
    ! "$is_moving" || stop "$topic-$partition is being reassigned. Run this again afterwards."
    [[ ! $more =~ compared=([0-9,]+) ]] || ! has "$replicas" "$leader" || has "${BASH_REMATCH[1]}" "$leader" ||
      stop "broker $leader leads $topic-$partition, and was not compared. Compare again with that broker. If you cannot, add --cannot-answer, and the output of kafka-topics.sh --describe after --config."
    first='' rest='' last=''
    for broker in ${replicas//,/ }; do
      if has "$wrong" "$broker"; then
        last+=,$broker
      elif ! has "$candidates" "$broker" || ! has "$isr" "$broker"; then
        rest+=,$broker
      elif [ "$broker" = "$leader" ]; then
        first=,$broker$first
      else
        first+=,$broker
      fi
    done
    [ -n "$first" ] ||
      stop "the ISR of $topic-$partition is $isr, and has none of the brokers $candidates that are to lead."
    [[ ${first#,}$rest$last != "$replicas" || ${replicas%%,*} != "$leader" ]] || continue
    say "$topic $partition $replicas" >>"$work/earlier"
    say "$topic $partition ${first#,}$rest$last" >>"$work/orders"
  done <"$work/present"
  if [ ! -s "$work/orders" ]; then
    say 'The leaders and the preferred leaders are as they should be.'
    return
  fi
  # During a rebuild the lists lack a broker, and the rebuild restores them itself.
  if "$acts" && [ ! -s "$state/rebuild" ]; then
    remember_repair
    remember order 2 <"$work/earlier"
  fi
  reorder "$work/orders"
}

# Rows: TOPIC PARTITION CANDIDATES WRONG NEEDS_ALL_IN_ISR [short=BROKERS].
# Leaders change, so each run does it anew.
move_leadership() {
  local topic partition leader candidates
  look "$work/rows"
  find_stopped "$work/rows"
  except "$work/stopped" "$work/rows" >"$work/movable"
  # A replica that a later step starts would copy the faults of a wrong leader.
  partitions_needing_all_brokers >"$work/needing"
  except "$work/movable" "$work/rows" | except "$work/needing" - | except "$work/waiting" - >"$work/starting"
  with_present "$work/starting"
  [ ! -s "$work/stopped" ] || explain_stopped
  while read -r topic partition leader _ _ _ _ _ candidates _; do
    has "$candidates" "$leader" ||
      stop "the leader of $topic-$partition is $leader, and none of the brokers $candidates that are to lead. Run this again when one of them leads."
  done <"$work/present"
  awk '$5 == "true"' "$work/movable" >"$work/doubtful"
  check_all_in_sync "$work/doubtful"
  [ ! -s "$work/movable" ] || lead_from "$work/movable"
}

# restore_order FILE, with rows of $state/order: gives the replicas the order that they had before round one.
restore_order() {
  local topic partition leader replicas earlier
  [ -s "$1" ] || return 0
  describe
  check_all_in_sync "$1"
  while read -r topic partition leader replicas _ _ _ _ earlier; do
    if [ "$(sorted "$replicas")" != "$(sorted "$earlier")" ]; then
      say "$topic-$partition has moved from $earlier to $replicas meanwhile, and stays so." >&2
    elif [ "$replicas" != "$earlier" ] || [ "$leader" != "${earlier%%,*}" ]; then
      say "$topic $partition $earlier"
    fi
  done <"$work/present" >"$work/orders"
  [ ! -s "$work/orders" ] || reorder "$work/orders"
  keep order except "$1" "$state/order"
}

# list_directories BROKER FILE: writes into $work/held those rows whose partition the broker has. It
# fails for a broker that is down, and an offline log dir lists nothing, whatever it holds.
list_directories() {
  if ! try_kafka kafka-log-dirs --describe --broker-list "$1" \
    --topic-list "$(awk '!seen[$1]++ { printf "%s%s", (n++ ? "," : ""), $1 }' "$2")"; then
    ! tool_said 'brokers do not exist' ||
      stop "broker $1 is down, and a reassignment rebuilds only a running broker. Check it with logdiff start, start it, and run this again."
    stop_after kafka-log-dirs
  fi
  grep -q '"logDir":' "$work/out" || stop "kafka-log-dirs.sh lists no log dir of broker $1."
  ! grep -q '"error":"' "$work/out" || stop "a log dir of broker $1 is offline. Repair that first."
  tr '{},' '[\n*]' <"$work/out" >"$work/fields"
  awk 'FILENAME == ARGV[1] { field[$0]; next } ("\"partition\":\"" $1 "-" $2 "\"") in field' \
    "$work/fields" "$2" >"$work/held"
}

has_dropped() {
  list_directories "$1" "$2"
  [ ! -s "$work/held" ] || is_reached=false
}

check_source_leads() {
  has "$4" "$3" ||
    stop "the leader of $1-$2 is $3, but only the brokers $4 are known to be correct. Compare again for a new script."
}

# check_isr_without BROKER TOPIC PARTITION ISR MIN_ISR
check_isr_without() {
  local broker count=0
  for broker in ${4//,/ }; do
    [ "$broker" = "$1" ] || [ "$broker" = - ] || count=$((count + 1))
  done
  ((count >= $5)) ||
    stop "without broker $1, $2-$3 has $count in-sync replicas, and min.insync.replicas is $5: producers with acks=all would fail. Bring another replica into the ISR, or lower min.insync.replicas meanwhile."
}

# is_in_sync BROKER FILE, with rows TOPIC PARTITION [SOURCES]. Until then the broker copies from the leader.
is_in_sync() {
  local topic partition leader isr is_moving sources
  look "$2"
  renew_pause
  while read -r topic partition leader _ isr _ is_moving _ sources _; do
    if "$is_moving" || ! has "$isr" "$1"; then
      is_reached=false
      [ "$leader" = none ] || [ -z "$sources" ] || check_source_leads "$topic" "$partition" "$leader" "$sources"
    fi
  done <"$work/present"
}

# has_copied BROKER FILE, with rows TOPIC PARTITION SOURCES. If another broker has taken over, the copy
# may have that broker's faults, and does not count. Older controllers leave the reassignment open
# for as long as any replica is down.
has_copied() {
  local topic partition leader replicas isr is_moving sources
  look "$2"
  renew_pause
  while read -r topic partition leader replicas isr _ is_moving _ sources _; do
    if ! has "$sources,$1,none" "$leader"; then
      rm -f "$state/dropped"
      stop "the leader of $topic-$partition is $leader, but only the brokers $sources are known to be correct, so broker $1 may have copied a wrong log. Run this again when one of them is in the ISR, which repeats the rebuild."
    fi
    if ! has "$isr" "$1" || { "$is_moving" && has_all "$isr" "$replicas"; }; then is_reached=false; fi
  done <"$work/present"
}

# Takes the partitions without a source in the ISR out of $work/short and $work/whole, so that they
# do not keep the others of their batch waiting.
leave_out_sourceless() {
  local name
  awk '{ for (i = split($9, ids, ","); i; i--) if ($3 != "none" && index("," $5 ",", "," ids[i] ",")) next; print }' \
    "$work/present" >"$work/sourceless"
  for name in short whole; do
    except "$work/sourceless" "$work/$name" >"$work/rest"
    mv "$work/rest" "$work/$name"
  done
}

# The second half of a rebuild, also after an interruption. It never takes a replica away.
add_broker_again() {
  local topic partition replicas is_moving broker sources whole of_step is_undoing=true
  local is_retry=${has_tool_timed_out:-false} has_tool_timed_out=false are_all_sources=true
  read -r _ _ _ broker _ _ of_step <"$state/rebuild"
  awk '{ print $1, $2, $5, $6 }' "$state/rebuild" >"$work/rebuilt"
  look "$work/rebuilt"
  : >"$work/short"
  : >"$work/whole"
  while read -r topic partition _ replicas _ _ is_moving _ sources whole; do
    if has "$replicas" "$broker"; then
      # Unless it is back already, it was never taken out, and the step is still to do.
      [ ! -e "$state/dropped" ] || continue
      of_step=
      # The earlier list cancels a removal that still waits.
      if "$is_moving" && [ "$(sorted "$replicas")" = "$(sorted "$whole")" ]; then
        say "$topic $partition $whole" >>"$work/whole"
      fi
    elif "$is_moving"; then
      stop "$topic-$partition is being reassigned. Run this again afterwards."
    elif [ "$(sorted "$replicas")" = "$(sorted "$(without "$whole" "$broker")")" ]; then
      has_all "$sources" "$replicas" || are_all_sources=false
      say "$topic $partition $sources" >>"$work/short"
      say "$topic $partition $whole" >>"$work/whole"
    else
      stop "$topic-$partition had the replicas $whole, and somebody else has made that $replicas. See to its replication factor, take its line out of $state/rebuild, and run this again."
    fi
  done <"$work/present"
  : >"$work/sourceless"
  if [ -s "$work/short" ]; then
    await "broker $broker has deleted its directories" has_dropped "$broker" "$work/short"
    [ -z "$of_step" ] || : >"$state/dropped"
    look "$work/short"
    renew_pause
    leave_out_sourceless
    lead_from "$work/short" >"$work/said"
    [ ! -s "$work/orders" ] || cat "$work/said"
  fi
  if [ -s "$work/whole" ]; then
    show_lists 'replicas again' "$work/whole"
    if "$is_retry"; then
      send_lists "$work/whole" 'the broker that is down'
    else
      # A dead source still seems to lead until it is fenced, and then a wrong replica would be copied.
      may_retry=$are_all_sources reassign "$work/whole"
    fi
  fi
  if "$has_tool_timed_out"; then
    # The replicas can have changed during that wait, so they are checked again.
    say "A broker has not answered Kafka's tool, and may have just died. The script sends the lists to the controller itself."
    add_broker_again
    return
  fi
  [ ! -s "$work/sourceless" ] ||
    stop "no correct replica of $(names "$work/sourceless") is in the ISR, so broker $broker would copy a log that may be wrong. Start the broker that is down, and run this again. Until then, only a lower min.insync.replicas lets the remaining replicas accept writes."
  [ -z "$of_step" ] || cp "$work/rebuilt" "$work/short"
  [ ! -s "$work/short" ] || await "broker $broker is in the ISR" has_copied "$broker" "$work/short"
  [ -z "$of_step" ] || cut -d ' ' -f 7- "$state/rebuild" >>"$state/done"
  rm -f "$state/rebuild" "$state/dropped"
  remove_throttle
}

# Setting the throttle takes a while, in which leaders and ISRs must not have changed.
check_unchanged() {
  cp "$work/present" "$work/checked"
  look "$1"
  [ "$(<"$work/present")" = "$(<"$work/checked")" ] ||
    stop "the leader or the ISR of $(names "$1") has just changed. Run this again."
}

# rebuild_by_reassignment BROKER. Rows: TOPIC PARTITION SOURCES REPLICAS_IN_THE_EVIDENCE.
# A partition has a replica fewer meanwhile, so a batch begins only when the one before is in the ISR.
rebuild_by_reassignment() {
  local total first
  follow_routes "$1"
  check_copies_saved
  noted '[0-9][0-9a-z]*' | awk -v broker="$1" '$3 == broker' >"$work/built"
  except "$work/built" "$work/rows" >"$work/unbuilt"
  gate_rebuild REASSIGN "$work/unbuilt" "$1"
  total=$(count_lines "$work/unbuilt")
  for ((first = 1; first <= total; first += BATCH_PARTITIONS)); do
    ((total <= BATCH_PARTITIONS)) ||
      say "Batch $(((first - 1) / BATCH_PARTITIONS + 1)) of $(((total - 1) / BATCH_PARTITIONS + 1)):"
    sed -n "$first,$((first + BATCH_PARTITIONS - 1))p" "$work/unbuilt" >"$work/batch"
    rebuild_batch "$1"
  done
}

# rebuild_batch BROKER, for the rows in $work/batch.
rebuild_batch() {
  local broker=$1 topic partition leader replicas isr min_isr is_moving sources earlier
  check_values_unchanged
  look "$work/batch"
  check_pause_holds
  : >"$work/fewer"
  : >"$work/record"
  while read -r topic partition leader replicas isr min_isr is_moving _ sources earlier; do
    ! "$is_moving" || stop "$topic-$partition is being reassigned. Run this again afterwards."
    check_source_leads "$topic" "$partition" "$leader" "$sources"
    if has "$replicas" "$broker"; then
      check_isr_without "$broker" "$topic" "$partition" "$isr" "$min_isr"
      say "$topic $partition $(without "$replicas" "$broker")" >>"$work/fewer"
    elif [ "$(sorted "$replicas,$broker")" = "$(sorted "$earlier")" ]; then
      confirm "$topic-$partition has the replicas $replicas, and had $earlier. Was a rebuild interrupted, so that broker $broker is to be added again?"
      replicas=$earlier
    else
      stop "broker $broker has no replica of $topic-$partition any more: its replicas are $replicas. Compare again for a new script."
    fi
    say "$topic $partition $broker $sources $replicas" >>"$work/record"
  done <"$work/present"
  # Taken out and in while it is down, a broker starts on its old directory.
  list_directories "$broker" "$work/record"
  show_lists 'replicas for a moment' "$work/fewer"
  say "Until broker $broker has caught up, these partitions have one replica fewer, and a further failure can stop their writes."
  if ! "$acts"; then
    say "Once broker $broker has deleted its directories, it would be added again."
    note "$step" <"$work/record"
    return
  fi
  cut -d ' ' -f 1,2,5 "$work/record" | remember replicas 2
  remember_repair
  throttle_replicas "$broker" "$work/record"
  throttle_broker "$broker"
  if [ -n "$throttle" ]; then check_unchanged "$work/batch"; fi
  rm -f "$state/dropped"
  keep rebuild awk -v step="$PLAN_ID $step" 'FILENAME == ARGV[1] { id[$1] = $2; next }
    { print $1, $2, id[$1], $3, $4, $5, step, $1, $2, $3 }' "$work/topics" "$work/record"
  if [ -s "$work/fewer" ]; then
    reassign "$work/fewer"
    await "broker $broker is no replica" is_assigned "$work/fewer"
  fi
  add_broker_again
  read -r topic partition _ <"$work/batch"
  is_done "$step $topic $partition $broker" || stop "broker $broker has not left all replica lists, so it is not rebuilt yet. Run this again when all replicas are in the ISR."
}

# A broker that is in the ISR or the ELR can be elected with its empty log (KIP-966).
check_cannot_lead() {
  local topic partition leader isr sources elr is_elr_shown=true
  look "$work/rows"
  while read -r topic partition leader _ isr _ _ elr sources _; do
    check_source_leads "$topic" "$partition" "$leader" "$sources"
    if has "$isr" "$1" || has "$elr" "$1"; then
      stop "broker $1 is in the ISR or the ELR of $topic-$partition. It must not start without that directory. Run this again when it is in neither."
    fi
    [ "$elr" != unknown ] || is_elr_shown=false
  done <"$work/present"
  "$is_elr_shown" ||
    confirm "These tools are too old to show the ELR. Are the brokers older than 4.0, or is broker $1 in no ELR?"
}

# rebuild_on_disk BROKER. Rows: TOPIC PARTITION SOURCES.
rebuild_on_disk() {
  local broker=$1 topic partition isr min_isr
  follow_routes "$broker" stopped
  if ! is_done "$step moved"; then
    gate_rebuild MOVE "$work/rows" "$broker"
    look "$work/rows"
    check_pause_holds
    while read -r topic partition _ _ isr min_isr _; do
      ! has "$isr" "$broker" || check_isr_without "$broker" "$topic" "$partition" "$isr" "$min_isr"
    done <"$work/present"
    confirm "Is broker $broker stopped? If it runs, stop it now."
    check_cannot_lead "$broker"
    have_directories_moved "$broker"
    mark_done "$step moved"
  fi
  if ! is_done "$step checked"; then
    check_start "$broker"
    if "$acts"; then
      throttle_replicas "$broker" "$work/rows"
      check_cannot_lead "$broker"
      check_pause_holds
    fi
    mark_done "$step checked"
  fi
  await_start "$broker"
  awk -v broker="$broker" '{ print $1, $2, broker }' "$work/rows" | note "$step"
}

# rebuild BROKER, with the rows of rebuild_by_reassignment. The broker was stopped when the evidence
# was taken. If it has been started since, a reassignment saves a restart.
rebuild() {
  local is_reached=true
  is_running "$1"
  if "$is_reached" && ! is_done "$step moved"; then
    rebuild_by_reassignment "$1"
  else
    rebuild_on_disk "$1"
  fi
}

# rebuild_by_hand REASSIGN|MOVE BROKER. Rows: TOPIC PARTITION SOURCES, of which some are not known.
rebuild_by_hand() {
  [ ! -s "$work/rows" ] || follow_routes "$2" stopped
  gate_rebuild "$1" "$work/rows" "$2"
  awk '$3 != "-"' "$work/rows" | show_lists 'the leader must be one of the brokers' -
  by_hand_while_paused
}

# is_moved LOG_DIRS: whether none of these log dirs has a partition of $work/rows, or its cleaner entry.
is_moved() {
  local topic partition directory directories
  IFS=, read -ra directories <<<"$1"
  while read -r topic partition _; do
    for directory in "${directories[@]}"; do
      [ ! -e "$directory/$topic-$partition" ] || is_reached=false
      ! grep -qs "^${topic//./[.]} $partition " "$directory/cleaner-offset-checkpoint" || is_reached=false
    done
  done <"$work/rows"
}

have_directories_moved() {
  local directories
  say "On the host of broker $1, move these directories out of its log dirs, and keep them. Do not start the broker yet."
  awk '{ print "  " $1 "-" $2 }' "$work/rows"
  say "Also run this there, with BROKER_LOG_DIR set to each log dir. Otherwise the cleaner can bring deleted keys back."
  say "  ${RESET_CLEANER/NAMES/$(awk '{ printf "%s%s-%s", (NR > 1 ? " " : ""), $1, $2 }' "$work/rows")}"
  confirm 'Are they moved, and has that command succeeded?'
  if "$acts" && directories=$(log_dirs_of "$1"); then
    await "the directories have left $directories, and its cleaner-offset-checkpoint" is_moved "$directories"
  fi
}

# Only a running broker takes a change of its own settings.
is_running() { try_kafka kafka-log-dirs --describe --broker-list "$1" --topic-list - || is_reached=false; }

# await_start BROKER. Rows: TOPIC PARTITION [SOURCES].
await_start() {
  if ! "$acts"; then
    say "It would tell you to start broker $1, and wait until that broker is in the ISR."
    return
  fi
  say "Start broker $1 now, unless it is running."
  if [ -s "$state/throttle" ] && [ -n "$throttle" ]; then
    await "broker $1 is running" is_running "$1"
    throttle_broker "$1"
  fi
  await "broker $1 is in the ISR" is_in_sync "$1" "$work/rows"
  remove_throttle
}

# catch_up BROKER. Rows: TOPIC PARTITION.
catch_up() {
  look "$work/rows"
  check_pause_holds
  await_start "$1"
}

# start_broker BROKER. Rows: TOPIC PARTITION.
start_broker() {
  remark
  if ! is_done "$step checked"; then
    check_copies_saved
    check_start "$1"
    look "$work/rows"
    check_pause_holds
    mark_done "$step checked"
  fi
  await_start "$1"
}
