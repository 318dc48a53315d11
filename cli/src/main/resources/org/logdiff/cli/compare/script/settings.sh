# shellcheck shell=bash disable=SC2154
# ---- The settings that a repair changes for a while: compaction lags, replication throttles, and
# the annotation that keeps Strimzi's Topic Operator from reverting both.

# setting_in TEXT NAME: the value in a list such as ,NAME=VALUE, or nothing.
setting_in() { ! [[ $1 =~ ,$2=([0-9]+), ]] || say "${BASH_REMATCH[1]}"; }

# own_settings topics|brokers NAME: leaves in $work/own what is set there itself, as NAME=VALUE.
own_settings() {
  kafka kafka-configs --describe --entity-type "$1" --entity-name "$2"
  grep -qF "configs for ${1%s} $2 are" "$work/out" ||
    stop "kafka-configs.sh does not describe ${1%s} $2."
  awk '$1 ~ /^[a-z.]+=/ { print $1 }' "$work/out" >"$work/own"
}

own_value() { awk -F = -v name="$1" '$1 == name { print $2 }' "$work/own"; }

is_paused() {
  local lag
  lag=$(setting_in "$(configs_of "$1")" min.compaction.lag.ms)
  ((${lag:-0} >= PAUSED_MIN_LAG_MS - 1))
}

# The pause holds the topic's earlier lags: each is added to a base, as -1 if the topic had none. So
# any later comparison or script can end it. Both lags are set, since the minimum may not exceed the
# maximum. A maximum beyond these ranges needs no change.
pause_topic() {
  local min='' max='' lags
  if [[ $(configs_of "$1") == *.compaction.lag.ms=* ]]; then
    own_settings topics "$1"
    min=$(own_value min.compaction.lag.ms) max=$(own_value max.compaction.lag.ms)
  fi
  lags=min.compaction.lag.ms=$((PAUSED_MIN_LAG_MS + ${min:--1}))
  if [ -z "$min$max" ]; then
    lags+=,max.compaction.lag.ms=$((PAUSED_MIN_LAG_MS - 1))
  elif ((${max:-0} < PAUSED_MAX_LAG_MS + PAUSED_MIN_LAG_MS)); then
    lags+=,max.compaction.lag.ms=$((PAUSED_MAX_LAG_MS + ${max:--1}))
  fi
  say "  $1: $lags"
  say "$1" | remember paused 1
  kafka kafka-configs --alter --entity-type topics --entity-name "$1" --add-config "$lags"
}

# Rows: TOPIC. Something may have reverted the pause, so each run does this again.
pause_compaction() {
  local topic
  if "$acts"; then
    describe
    remember_repair
    [ -z "${TOPIC_NAMESPACE:-}" ] || annotate_resources "$work/rows"
  fi
  while read -r topic; do
    if is_paused "$topic"; then
      say "  $topic: compaction is paused already"
      grep -qxF "$topic" "$state/paused" || has_changes ||
        say "  No script has noted that pause in $state. If an earlier round ran on another host, give a copy of its state directory as STATE_DIR, or the preferred leaders that it moved stay moved." | tee "$work/paused-elsewhere"
    elif "$acts"; then
      ! grep -qxF "$topic" "$state/paused" || say "  Something has lifted the pause of $topic. It is set again."
      # The pause protects the partitions that the plan has not compared too, whichever script ends it.
      among <(say "$topic") "$work/partitions" | except <(partitions_without_repair) - | cut -d ' ' -f 1,2 | remember repairing 2
      pause_topic "$topic"
    else
      say "  $topic: min.compaction.lag.ms and max.compaction.lag.ms of more than 3,000 years"
    fi
  done <"$work/rows"
  cp "$work/rows" "$work/must-be-paused"
}

# Writes into $work/unpaused the topics that this run has paused, and that are not paused now.
find_unpaused() {
  local topic
  while read -r topic; do
    is_paused "$topic" || say "$topic"
  done <"$work/must-be-paused" >"$work/unpaused"
}

# For each step that relies on the pause; "describe" has just run. A broker learns of a change a
# moment after the controller, so a second look decides.
check_pause_holds() {
  "$acts" || return 0
  find_unpaused
  [ -s "$work/unpaused" ] || return 0
  sleep 3
  describe
  find_unpaused
  [ -s "$work/unpaused" ] || return 0
  forget paused "$work/unpaused"
  stop "compaction of $(topic_names "$work/unpaused") is no longer paused: something has reverted the topic's settings, or the cluster ignores them. Stop whatever manages the topic, such as an operator or Terraform. For Strimzi's Topic Operator, set TOPIC_NAMESPACE to the namespace of the KafkaTopic resources, and the script pauses their reconciliation. Then run this again, which pauses compaction again."
}

# While a replica is missing or catches up, a stop would help nobody.
renew_pause() {
  local topic
  find_unpaused
  while read -r topic; do
    say "Something has reverted the pause of $topic. It is set again." >&2
    pause_topic "$topic"
  done <"$work/unpaused"
}

# resume_topic TOPIC LAGS. LAGS are from the evidence, for a pause that was set by hand and does not
# hold the earlier values.
resume_topic() {
  local name base value earlier added='' deleted='' change=()
  for name in min.compaction.lag.ms max.compaction.lag.ms; do
    value=$(setting_in "$(configs_of "$1")" "$name")
    base=$PAUSED_MIN_LAG_MS
    [[ $name == min.* ]] || base=$PAUSED_MAX_LAG_MS
    if ((${value:-0} == PAUSED_MIN_LAG_MS - 1 || ${value:-0} == base - 1)); then
      earlier=
      grep -qxF "$1" "$state/paused" || earlier=$(setting_in ",$2," "$name")
    elif ((${value:-0} >= base && ${value:-0} < base + PAUSED_MIN_LAG_MS - 1)); then
      earlier=$((value - base))
    else
      continue
    fi
    if [ -n "$earlier" ]; then added+=,$name=$earlier; else deleted+=,$name; fi
  done
  [ -z "$added" ] || change+=(--add-config "${added#,}")
  [ -z "$deleted" ] || change+=(--delete-config "${deleted#,}")
  say "  $1: ${change[*]:-there is no pause of logdiff to end}"
  [ -z "$added$deleted" ] ||
    kafka kafka-configs --alter --entity-type topics --entity-name "$1" "${change[@]}"
}

# resume_topics FILE, with rows TOPIC [LAGS].
resume_topics() {
  local topic lags
  [ -s "$1" ] || return 0
  describe
  while read -r topic lags; do resume_topic "$topic" "$lags"; done <"$1"
  forget paused "$1"
}

# set_throttle topics|brokers NAME SETTING VALUE. A list of replicas is added to the earlier one.
set_throttle() {
  local earlier value=$4
  own_settings "$1" "$2"
  cp "$state/throttle" "$work/throttle"
  earlier=$({ cat "$state/throttle" && say "$1 $2 $3 $(own_value "$3")"; } |
    awk -v key="$1 $2 $3" '$1 " " $2 " " $3 == key && !n++ { print $4 }')
  if [ "$earlier" = null ]; then
    say "  broker $2 has a $3 whose value it does not show. That rate stays, and applies instead."
    return
  fi
  [ "$earlier" != '*' ] || return 0
  [ "$1" = brokers ] || value="[${earlier:+$earlier,}$4]"
  say "$1 $2 $3 $earlier" | remember throttle 3
  try_kafka kafka-configs --alter --entity-type "$1" --entity-name "$2" --add-config "$3=$value" && return
  if is_denied || tool_said 'All sensitive broker config'; then keep throttle cat "$work/throttle"; fi
  stop_after kafka-configs --alter --entity-type "$1" --entity-name "$2"
}

# The --throttle of kafka-reassign-partitions.sh is not used: it overwrites the throttles that others
# have set, and its --verify deletes them. Only the broker that copies is limited.
throttle_broker() {
  [ -n "$throttle" ] || return 0
  say "  broker $1 copies at most $throttle bytes per second"
  set_throttle brokers "$1" follower.replication.throttled.rate "$throttle"
}

# throttle_replicas BROKER FILE, with rows TOPIC PARTITION.
throttle_replicas() {
  local topic replicas
  [ -n "$throttle" ] || return 0
  awk -v broker="$1" '{ list[$1] = list[$1] "," $2 ":" broker }
    END { for (topic in list) print topic, substr(list[topic], 2) }' "$2" >"$work/throttled"
  while read -r topic replicas; do
    set_throttle topics "$topic" follower.replication.throttled.replicas "$replicas"
  done <"$work/throttled"
}

remove_throttle() {
  local type name setting earlier
  [ -s "$state/throttle" ] || return 0
  while read -r type name setting earlier; do
    if [ -n "$earlier" ]; then
      [ "$type" = brokers ] || earlier="[$earlier]"
      kafka kafka-configs --alter --entity-type "$type" --entity-name "$name" \
        --add-config "$setting=$earlier"
    elif ! try_kafka kafka-configs --alter --entity-type "$type" --entity-name "$name" \
      --delete-config "$setting"; then
      # The tool of Kafka 3 refuses to delete a setting that is not there.
      tool_said 'Invalid config\(s\)' ||
        stop_after kafka-configs --alter --entity-type "$type" --entity-name "$name"
    fi
  done <"$state/throttle"
  keep throttle true
}

# A broker validates its own settings before the ACLs are checked, so an invalid request shows
# nothing. This sets the rate of one broker, and takes it back.
check_throttle() {
  local broker
  if [ -z "$throttle" ] || [ -s "$state/throttle" ] || ! "$acts"; then return; fi
  broker=$(awk '$3 ~ /^[0-9]+$/ { print $3; exit }' "$work/partitions")
  [ -n "$broker" ] || return 0
  set_throttle brokers "$broker" follower.replication.throttled.rate "$throttle"
  remove_throttle
}

PAUSE_ANNOTATION=strimzi.io/pause-reconciliation

kube() {
  kubectl --namespace "$@" </dev/null >"$work/out" 2>"$work/err" || {
    show_failure "$work/out" "$work/err"
    ! tool_said 'forbidden' ||
      stop "kubectl $2 was denied access. It needs the rights get, list, watch and patch on kafkatopics in the namespace $1."
    ! tool_said 'timed out waiting for the condition' ||
      stop "Strimzi's Topic Operator has not confirmed the pause of ${*: -1}. Check that the operator is running, and that the resource's label strimzi.io/cluster names this cluster. Then run this again."
    stop "kubectl $2 failed."
  }
}

# annotate_resources FILE: pauses the KafkaTopic of each topic in the file. One with another topic id
# belongs to another Kafka cluster. One that somebody else has paused is left alone.
# The operator changes nothing for a resource with strimzi.io/managed=false, or for the younger of two
# resources of one topic, whose status has the reason ResourceConflict. Neither gets the condition
# ReconciliationPaused (BatchingTopicController.updateStatusForSuccess, since Strimzi's pull request
# 10481 of August 2024, and validateSingleManagingResource).
annotate_resources() {
  local topic name role earlier
  kube "$TOPIC_NAMESPACE" get kafkatopics.kafka.strimzi.io --output \
    'jsonpath={range .items[*]}{.metadata.name}|{.spec.topicName}|{.status.topicId}|{.metadata.annotations.strimzi\.io/pause-reconciliation}|{.metadata.annotations.strimzi\.io/managed}|{.status.conditions[*].reason}{"\n"}{end}'
  among "$1" "$work/topics" | awk 'FILENAME == "-" { id[$1] = $2; next }
    { split($0, field, "|"); topic = field[2] == "" ? field[1] : field[2] }
    topic in id && (field[3] == "" || field[3] == id[topic]) {
      role = field[5] == "false" ? "unmanaged" : field[6] == "ResourceConflict" ? "conflicting" : "managing"
      print topic, field[1], role, field[4]
      found[topic]
    }
    END { for (topic in id) if (!(topic in found)) print topic, "-" }' - "$work/out" >"$work/resources"
  while read -r topic name role earlier; do
    if [ "$name" = - ]; then
      say "  $topic: no KafkaTopic in the namespace $TOPIC_NAMESPACE manages this topic"
    elif [ "$role" = unmanaged ]; then
      say "  $topic: KafkaTopic $name has strimzi.io/managed=false, so the operator reverts nothing for it"
    elif [ "$earlier" != true ]; then
      say "  $topic: KafkaTopic $name gets $PAUSE_ANNOTATION=true"
      say "$topic $TOPIC_NAMESPACE $name $earlier" | remember resources 3
      kube "$TOPIC_NAMESPACE" annotate --overwrite "kafkatopics.kafka.strimzi.io/$name" "$PAUSE_ANNOTATION=true"
      [ "$role" = conflicting ] ||
        kube "$TOPIC_NAMESPACE" wait --for=condition=ReconciliationPaused --timeout=5m "kafkatopics.kafka.strimzi.io/$name"
    fi
  done <"$work/resources"
}

# Rows: TOPIC. kubectl is run only if the user has named the namespace.
pause_reconciliation() {
  if "$acts"; then remember_repair; fi
  if [ -z "${TOPIC_NAMESPACE:-}" ]; then
    [ "$(among "$state/resources" "$work/rows")" != "$(<"$work/rows")" ] || return 0
    say '  With TOPIC_NAMESPACE set, the script does this itself with kubectl.'
    by_hand
    awk '{ print $1, "-", "-" }' "$work/rows" | remember resources 1
  elif "$acts"; then
    annotate_resources "$work/rows"
  else
    say "It would annotate the KafkaTopic resources of $(topic_names "$work/rows") in the namespace $TOPIC_NAMESPACE."
  fi
}

# resume_resources TOPICS
resume_resources() {
  local topic namespace name earlier
  among "$1" "$state/resources" >"$work/resources"
  while read -r topic namespace name earlier; do
    if [ "$name" = - ]; then
      say "  $topic: now remove the annotation $PAUSE_ANNOTATION that you gave its KafkaTopic."
    else
      say "  $topic: KafkaTopic $name is reconciled again"
      if [ -n "$earlier" ]; then earlier="=$earlier"; else earlier=-; fi
      kube "$namespace" annotate --overwrite "kafkatopics.kafka.strimzi.io/$name" "$PAUSE_ANNOTATION$earlier"
    fi
  done <"$work/resources"
  forget resources "$1"
}
