# shellcheck shell=bash disable=SC2154,SC2034
# ---- The steps. Each reads the present first: the lists of replicas are the cluster's own.
# What a later run has to know is kept in the directory $state:
#   done      the steps that are done
#   order     TOPIC PARTITION REPLICAS, as they were before the leadership was moved
#   lags      TOPIC NAME=VALUE,... that the topic had before compaction was paused
#   rebuild   TOPIC PARTITION TOPIC_ID BROKER SOURCES REPLICAS STEP, while a broker is taken out
#   dropped   exists once that broker has deleted its directories

# How long to wait for the cluster. The script can be run again to wait longer.
WAIT_SECONDS=${WAIT_SECONDS:-3600}

is_done() { grep -qxF "$PLAN_ID $1" "$state/done" 2>/dev/null; }
mark_done() { ! "$acts" || say "$PLAN_ID $1" >>"$state/done"; }

# keep NAME: replaces a file of $state with standard input, wholly or not at all.
keep() {
  cat >"$state/$1.new"
  mv "$state/$1.new" "$state/$1"
}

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
  if "$acts"; then describe; fi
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

# Reassignments of other partitions may go on; that of ours was ruled out just before.
reassign() {
  as_json "$1"
  kafka kafka-reassign-partitions --execute --additional \
    --reassignment-json-file "$work/partitions.json"
}

# Rows: TOPIC PARTITION REPLICAS.
is_assigned() {
  local replicas is_moving wanted
  look "$1"
  while read -r _ _ _ replicas _ _ is_moving _ wanted; do
    if "$is_moving" || [ "$replicas" != "$wanted" ]; then is_reached=false; fi
  done <"$work/present"
}

is_led_by_first() {
  local leader replicas
  look "$1"
  while read -r _ _ leader replicas _; do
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
# it may. Wrong replicas come last, so that a failover takes another.
lead_from() {
  local topic partition leader replicas isr is_moving candidates wrong broker first rest last
  : >"$work/earlier"
  : >"$work/orders"
  with_present "$1"
  while read -r topic partition leader replicas isr _ is_moving _ candidates wrong _; do
    if has "$candidates" "$leader" && has "$candidates" "${replicas%%,*}"; then continue; fi
    ! "$is_moving" || stop "$topic-$partition is being reassigned. Run this again afterwards."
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
    say "$topic $partition $replicas" >>"$work/earlier"
    say "$topic $partition ${first#,}$rest$last" >>"$work/orders"
  done <"$work/present"
  if [ ! -s "$work/orders" ]; then
    say 'The leaders and the preferred leaders are as they should be.'
    return
  fi
  if "$acts"; then awk '!seen[$1 " " $2]++' "$state/order" "$work/earlier" | keep order; fi
  reorder "$work/orders"
}

# Rows: TOPIC PARTITION CANDIDATES WRONG NEEDS_ALL_IN_ISR. Leaders change, so each run does it anew.
move_leadership() {
  if is_done compared; then
    say 'No longer needed.'
    return
  fi
  look "$work/rows"
  awk '$5 == "true"' "$work/rows" >"$work/doubtful"
  check_all_in_sync "$work/doubtful"
  lead_from "$work/rows"
}

# Rows: TOPIC PARTITION.
restore_preferred_leaders() {
  local topic partition replicas earlier
  check_compared
  if ! "$acts"; then
    say 'It would give the replicas their earlier order, and elect the preferred leaders.'
    return
  fi
  awk 'FILENAME == ARGV[1] { ours[$1 " " $2]; next } ($1 " " $2) in ours' \
    "$work/rows" "$state/order" >"$work/earlier"
  describe
  check_all_in_sync "$work/earlier"
  while read -r topic partition _ replicas _ _ _ _ earlier; do
    if [ "$(sorted "$replicas")" = "$(sorted "$earlier")" ]; then
      say "$topic $partition $earlier"
    else
      say "$topic-$partition has moved from $earlier to $replicas meanwhile, and stays so." >&2
    fi
  done <"$work/present" >"$work/orders"
  [ ! -s "$work/orders" ] || reorder "$work/orders"
  awk 'FILENAME == ARGV[1] { ours[$1 " " $2]; next } !(($1 " " $2) in ours)' \
    "$work/rows" "$state/order" | keep order
}

configs_of() { awk -v topic="$1" '$1 "" == topic { print $4 }' "$work/topics"; }

# Sets "lags" to those that the topic itself has, as NAME=VALUE,... The description of the topic
# does not tell them from those of the brokers.
read_lags() {
  lags=
  [[ $(configs_of "$1") == *.compaction.lag.ms=* ]] || return 0
  kafka kafka-configs --describe --entity-type topics --entity-name "$1"
  grep -qF "configs for topic $1 are" "$work/out" ||
    stop "kafka-configs.sh does not describe topic $1."
  lags=$(awk '$1 ~ /^(min|max)\.compaction\.lag\.ms=[0-9]+$/ { printf "%s%s", (n++ ? "," : ""), $1 }' \
    "$work/out")
}

is_paused() { [[ $(configs_of "$1") == *,min.compaction.lag.ms=$PAUSED_LAG_MS,* ]]; }

# Rows: TOPIC. Both lags are set, since the least may not exceed the greatest.
pause_compaction() {
  local topic
  if "$acts"; then describe; fi
  while read -r topic; do
    if is_paused "$topic"; then
      say "  $topic: compaction is paused already"
      continue
    fi
    say "  $topic: min.compaction.lag.ms and max.compaction.lag.ms = $PAUSED_LAG_MS"
    "$acts" || continue
    read_lags "$topic"
    { awk -v topic="$topic" '$1 "" != topic' "$state/lags" && say "$topic ${lags:--}"; } | keep lags
    kafka kafka-configs --alter --entity-type topics --entity-name "$topic" --add-config \
      "min.compaction.lag.ms=$PAUSED_LAG_MS,max.compaction.lag.ms=$PAUSED_LAG_MS"
  done <"$work/rows"
}

# Rows: TOPIC LAGS, as the evidence has them from before a pause; those that were read count more.
resume_compaction() {
  local topic earlier saved name deleted change
  check_compared
  if "$acts"; then describe; fi
  while read -r topic earlier; do
    if ! "$acts"; then
      say "  $topic: the compaction lags as they were before the pause"
      continue
    fi
    if is_paused "$topic"; then
      saved=$(awk -v topic="$topic" '$1 "" == topic { print $2 }' "$state/lags")
      earlier=${saved:-$earlier} deleted='' change=()
      [ "$earlier" = - ] || change=(--add-config "$earlier")
      for name in min.compaction.lag.ms max.compaction.lag.ms; do
        # Kafka 3 refuses to delete a setting that the topic does not have.
        if [[ $earlier != *$name=* && $(configs_of "$topic") == *,$name=$PAUSED_LAG_MS,* ]]; then
          deleted+=,$name
        fi
      done
      [ -z "$deleted" ] || change+=(--delete-config "${deleted#,}")
      say "  $topic: ${change[*]}"
      kafka kafka-configs --alter --entity-type topics --entity-name "$topic" "${change[@]}"
    else
      say "  $topic: compaction is not paused"
    fi
    awk -v topic="$topic" '$1 "" != topic' "$state/lags" | keep lags
  done <"$work/rows"
}

# list_directories BROKER FILE: writes into $work/held those rows whose partition the broker has. It
# fails for a broker that is down, and an offline log dir lists nothing, whatever it holds.
list_directories() {
  kafka kafka-log-dirs --describe --broker-list "$1" \
    --topic-list "$(awk '!seen[$1]++ { printf "%s%s", (n++ ? "," : ""), $1 }' "$2")"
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

is_at_rest() {
  local is_moving
  look "$1"
  while read -r _ _ _ _ _ _ is_moving _; do
    ! "$is_moving" || is_reached=false
  done <"$work/present"
}

# is_in_sync BROKER FILE, with rows TOPIC PARTITION SOURCES. Until then it copies from the leader.
is_in_sync() {
  local topic partition leader isr is_moving sources
  look "$2"
  while read -r topic partition leader _ isr _ is_moving _ sources _; do
    if "$is_moving" || ! has "$isr" "$1"; then
      is_reached=false
      [ "$leader" = none ] || check_source_leads "$topic" "$partition" "$leader" "$sources"
    fi
  done <"$work/present"
}

# The second half of a rebuild, also after an interruption. It never takes a replica away.
add_broker_again() {
  local topic partition replicas broker sources whole of_step
  read -r _ _ _ broker _ _ of_step <"$state/rebuild"
  awk '{ print $1, $2, $5, $6 }' "$state/rebuild" >"$work/rebuilt"
  await "no reassignment of $(names "$work/rebuilt") is under way" is_at_rest "$work/rebuilt"
  : >"$work/short"
  : >"$work/whole"
  while read -r topic partition _ replicas _ _ _ _ sources whole; do
    if has "$replicas" "$broker"; then
      # Unless it is back already, it was never taken out, and the step is still to do.
      [ -e "$state/dropped" ] || of_step=
    elif [ "$(sorted "$replicas")" = "$(sorted "$(without "$whole" "$broker")")" ]; then
      say "$topic $partition $sources" >>"$work/short"
      say "$topic $partition $whole" >>"$work/whole"
    else
      stop "$topic-$partition had the replicas $whole, and somebody else has made that $replicas. See to its replication factor, take its line out of $state/rebuild, and run this again."
    fi
  done <"$work/present"
  if [ -s "$work/short" ]; then
    await "broker $broker has deleted its directories" has_dropped "$broker" "$work/short"
    [ -z "$of_step" ] || : >"$state/dropped"
    describe
    lead_from "$work/short" >"$work/said"
    [ ! -s "$work/orders" ] || cat "$work/said"
    show_lists 'replicas again' "$work/whole"
    reassign "$work/whole"
    await "broker $broker is in the ISR" is_in_sync "$broker" "$work/short"
  elif [ -n "$of_step" ]; then
    await "broker $broker is in the ISR" is_in_sync "$broker" "$work/rebuilt"
  fi
  [ -z "$of_step" ] || say "$of_step" >>"$state/done"
  rm -f "$state/rebuild" "$state/dropped"
}

# rebuild_by_reassignment BROKER. Rows: TOPIC PARTITION SOURCES REPLICAS_IN_THE_EVIDENCE.
rebuild_by_reassignment() {
  local broker=$1 topic partition leader replicas isr min_isr is_moving sources earlier
  check_copies_saved
  look "$work/rows"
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
      replicas+=,$broker
    else
      stop "broker $broker has no replica of $topic-$partition any more: its replicas are $replicas. Compare again for a new script."
    fi
    say "$topic $partition $broker $sources $replicas" >>"$work/record"
  done <"$work/present"
  # Taken out and in while it is down, a broker starts on its old directory.
  list_directories "$broker" "$work/record"
  show_lists 'replicas for a moment' "$work/fewer"
  if ! "$acts"; then
    say "Once broker $broker has deleted its directories, it would be added again."
    return
  fi
  rm -f "$state/dropped"
  awk -v step="$PLAN_ID $step" 'FILENAME == ARGV[1] { id[$1] = $2; next }
    { print $1, $2, id[$1], $3, $4, $5, step }' "$work/topics" "$work/record" | keep rebuild
  if [ -s "$work/fewer" ]; then
    reassign "$work/fewer"
    await "broker $broker is no replica" is_assigned "$work/fewer"
  fi
  add_broker_again
  is_done "$step" || stop "broker $broker was a replica again too early. Run this again."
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
  if ! is_done "$step moved"; then
    look "$work/rows"
    while read -r topic partition _ _ isr min_isr _; do
      ! has "$isr" "$broker" || check_isr_without "$broker" "$topic" "$partition" "$isr" "$min_isr"
    done <"$work/present"
    confirm "Is broker $broker stopped? If it runs, stop it now."
    check_cannot_lead "$broker"
    awk '{ print "  " $1 "-" $2 }' "$work/rows"
    confirm "On the host of broker $broker, move these directories out of its log dirs, and keep them. Do not start it yet. Are they moved?"
    mark_done "$step moved"
  fi
  if ! is_done "$step checked"; then
    if "$acts"; then check_cannot_lead "$broker"; fi
    mark_done "$step checked"
  fi
  confirm "Start broker $broker. Is it started?"
  if "$acts"; then await "broker $broker is in the ISR" is_in_sync "$broker" "$work/rows"; fi
}

delete_keys() {
  say "  $(awk 'END { print NR }' "$work/rows") keys, which are listed in this script"
  confirm 'Kafka has no conditional write. Are the producers of these keys stopped?'
  if "$acts"; then describe; fi
  write_tombstones
}

# For these the rows are text.
remark() { cat "$work/rows"; }

by_hand() {
  remark
  confirm 'Is this done?'
}

save_copies() {
  remark
  check_copies_saved
}

check_copies_saved() {
  is_done saved || [ -e "$work/saved" ] || confirm 'Are copies of all these replicas saved?'
  mark_done saved
  : >"$work/saved"
}

compare() {
  remark
  check_compared
}

check_compared() {
  is_done compared || [ -e "$work/compared" ] ||
    confirm 'Does a comparison of fresh copies find the replicas consistent?'
  mark_done compared
  : >"$work/compared"
}

# step NUMBER TITLE FUNCTION ARGUMENT..., with the function's rows on standard input. Without
# --execute it goes on after a step that would stop.
step() {
  local status
  step=$1
  cat >"$work/rows"
  say
  say "Step $1: $2"
  shift 2
  if is_done "$step"; then
    say 'Done in an earlier run.'
    return
  fi
  case ${BOOTSTRAP_SERVER:+connected},$1 in
    connected,* | ,remark | ,by_hand | ,save_copies | ,compare) ;;
    ,pause_compaction | ,resume_compaction) awk '{ print "  " $1 }' "$work/rows" && return ;;
    *) awk '!seen[$1 "-" $2]++ { print "  " $1 "-" $2 }' "$work/rows" && return ;;
  esac
  set +e
  (
    set -e
    left_out=0
    "$@"
    ((left_out == 0)) || exit 4
  )
  status=$?
  set -e
  if ((status == 0)); then
    [ "$1" = move_leadership ] || [ "$1" = remark ] || mark_done "$step"
  elif ((status == 4)) || ! "$acts"; then
    left_out=1
  else
    exit 1
  fi
}

# Whatever ends the script, it says what it has left changed.
finish() {
  if "$acts" && [ -s "$state/rebuild" ]; then
    say "A rebuild is not finished: $(names "$state/rebuild") can have a replica too few. Run this script again." >&2
  fi
  if "$acts" && [ -s "$state/lags" ]; then
    say "Compaction is still paused, and the logs grow: $(awk '{ printf "%s%s", (NR > 1 ? ", " : ""), $1 }' "$state/lags"). The earlier settings are in $state/lags." >&2
  fi
  rm -rf "$work"
  ! "$is_locked" || rm -f "$state/lock"
}

# Two runs at a time would take each other's rebuild for an interrupted one.
open_state() {
  local other
  mkdir -p "$state" || stop "$state cannot be made. Set STATE_DIR to a directory that can."
  other=$(cat "$state/lock" 2>/dev/null || true)
  if [ -n "$other" ] && ! kill -0 "$other" 2>/dev/null; then rm "$state/lock"; fi
  (set -C && say $$ >"$state/lock") 2>/dev/null ||
    stop "process $other runs this script already. If it does not, remove $state/lock."
  is_locked=true
  touch "$state/order" "$state/lags"
}

check_state_is_of_cluster() {
  if [ -s "$state/order" ] || [ -s "$state/lags" ] || [ -s "$state/rebuild" ]; then
    [ "$(cat "$state/cluster")" = "$cluster" ] ||
      stop "$state tells of unfinished work on another cluster. Set STATE_DIR to another directory."
  fi
  if "$acts"; then say "$cluster" | keep cluster; fi
}

usage() {
  say 'usage: bash FILE [--execute] [HOST:PORT [CLIENT.PROPERTIES]]' >&2
  say 'BOOTSTRAP_SERVER and COMMAND_CONFIG stand in for the last two. --execute needs a cluster.' >&2
  exit 2
}

main() {
  local argument given=()
  acts=false
  for argument; do
    case $argument in
      --execute) acts=true ;;
      -*) usage ;;
      *) given+=("$argument") ;;
    esac
  done
  BOOTSTRAP_SERVER=${given[0]:-${BOOTSTRAP_SERVER:-}}
  COMMAND_CONFIG=${given[1]:-${COMMAND_CONFIG:-}}
  if [ -n "${given[2]:-}" ] || { "$acts" && [ -z "$BOOTSTRAP_SERVER" ]; }; then usage; fi
  state=${STATE_DIR:-$0.state}
  is_locked=false
  begin
  trap finish EXIT
  if "$acts"; then open_state; fi
  [ ! -s "$state/rebuild" ] || awk '{ print $1, $3 }' "$state/rebuild" >>"$work/expected"
  if [ -n "$BOOTSTRAP_SERVER" ]; then
    connect
    check_state_is_of_cluster
  fi
  if [ -s "$state/rebuild" ]; then
    say "An earlier run was interrupted in the rebuild of $(names "$state/rebuild"). That comes first."
    if "$acts"; then add_broker_again; fi
  fi
  steps
  say
  omissions
  if ! "$acts"; then
    [ -n "$BOOTSTRAP_SERVER" ] || say 'No cluster was asked: give HOST:PORT to have the steps checked.'
    say 'Nothing was changed. Add --execute to carry out the plan.'
  elif ((left_out == 0)); then
    say 'The plan is carried out.'
  fi
  exit "$left_out"
}
