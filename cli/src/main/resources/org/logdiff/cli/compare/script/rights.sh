# shellcheck shell=bash disable=SC2154,SC2034
# ---- Checking the ACLs before anything is changed. No tool lists a client's own rights. So each
# right is tried with a request that only reads, or that a broker rejects as invalid after it has
# authorized it (KafkaApis and ControllerApis, Kafka 3.9.1).

# acl_of TOOL ARGUMENT...: the ACL that such a call needs.
acl_of() {
  local name=${*:2}
  name=${name#*--entity-name }
  case $* in
    kafka-configs*--alter*'--entity-type topics'*) say "AlterConfigs on topic ${name%% *}" ;;
    kafka-configs*'--entity-type topics'*) say "DescribeConfigs on topic ${name%% *}" ;;
    kafka-configs*--alter*) say 'AlterConfigs on the cluster' ;;
    kafka-configs*) say 'DescribeConfigs on the cluster' ;;
    kafka-reassign-partitions* | kafka-leader-election*) say 'Alter on the cluster' ;;
    kafka-log-dirs* | kafka-cluster*) say 'Describe on the cluster' ;;
    kafka-transactions*) say 'Read on the topic' ;;
    *) say 'DescribeConfigs on the topics' ;;
  esac
}

# Rows: OPERATION TOPIC, with - for the cluster. The function "rights" names what each needs.
needed_rights() {
  rights | while read -r operation topic purpose; do
    case $purpose in
      logdiff) has_logdiff || continue ;;
      throttle) [ -n "${throttle:-}" ] || continue ;;
    esac
    say "$operation $topic"
  done | sort -u
}

show_rights() {
  awk '{ print "  " $1 " on " ($2 == "-" ? "the cluster" : "topic " $2) }' >&2
}

show_needed_rights() {
  say 'The script needs these ACLs:' >&2
  { awk '{ print "DescribeConfigs", $1 }' "$work/expected" && needed_rights; } | sort -u | show_rights
}

# kafka-topics.sh does not say for which topic it was denied.
stop_without_describe_configs() {
  local topic
  cat "$work/expected" "$work/also" >"$work/described"
  while read -r topic _; do
    try_kafka kafka-configs --describe --entity-type topics --entity-name "$topic" ||
      ! is_denied || say "$topic"
  done <"$work/described" >"$work/denied"
  show_needed_rights
  stop "this client lacks the ACL DescribeConfigs on topic $(topic_names "$work/denied")."
}

# try_right OPERATION TOPIC ANY_TOPIC
try_right() {
  case $1,$2 in
    Describe,-) try_kafka kafka-reassign-partitions --list ;;
    Alter,-)
      try_kafka kafka-leader-election --election-type preferred --topic "$3" --partition 2147483647
      ;;
    # A broker validates its own settings first, so check_throttle tries these two.
    DescribeConfigs,- | AlterConfigs,-) ;;
    AlterConfigs,*)
      try_kafka kafka-configs --alter --entity-type topics --entity-name "$2" \
        --add-config min.compaction.lag.ms=logdiff-checks-its-rights
      ;;
    Read,*) try_kafka kafka-transactions describe-producers --topic "$2" --partition 0 ;;
    Write,*) start_writer "$work/../writer" may-write "$2" >"$work/out" 2>"$work/err" ;;
  esac
}

# Looks for the tools that try or use the needed rights, so that none is missed after the first change.
check_tools() {
  local operation topic names name program
  while read -r operation topic; do
    case $operation,$topic in
      Describe,-) names='reassign-partitions log-dirs' ;;
      Alter,-) names='reassign-partitions leader-election' ;;
      Read,*) names=transactions ;;
      Write,*) find_writer && names= ;;
      *) names=configs ;;
    esac
    for name in $names; do find_tool "kafka-$name"; done
  done <"$work/needed"
}

# Tries four rights at a time, and stops with a list of all that are missing.
check_rights() {
  local operation topic any count=0
  needed_rights >"$work/needed"
  [ -s "$work/needed" ] || return 0
  check_tools
  read -r any _ <"$work/expected"
  : >"$work/missing"
  while read -r operation topic; do
    count=$((count + 1))
    in_background try_apart "$work/right-$count" "$operation" "$topic" "$any"
  done <"$work/needed" >>"$work/missing"
  join_background
  [ -s "$work/missing" ] || return 0
  say 'This client lacks these ACLs:' >&2
  sort "$work/missing" | show_rights
  say 'An administrator can grant them with:' >&2
  sort "$work/missing" | awk '{
    print "  kafka-acls.sh --bootstrap-server HOST:PORT --command-config ADMIN.PROPERTIES --add" \
      " --allow-principal User:NAME --operation " $1 ($2 == "-" ? " --cluster" : " --topic " $2) }' >&2
  if grep -q '^Alter -$' "$work/missing"; then
    say 'Some managed services grant nobody Alter on the cluster, or do not support reassignments.' >&2
    other_ways >&2
  fi
  stop 'ACLs are missing. This run has changed nothing.'
}

# try_apart DIRECTORY OPERATION TOPIC ...: prints the right if it is missing.
try_apart() {
  local work=$1
  mkdir "$work"
  touch "$work/out" "$work/err"
  try_right "${@:2}" || true
  ! is_denied || say "$2 $3"
}
