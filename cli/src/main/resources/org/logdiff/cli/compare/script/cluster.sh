# shellcheck shell=bash disable=SC2034
# ---- Asking the cluster. Every start of one of Kafka's tools takes seconds, so each question is
# asked once for all partitions. What the tools print is read as Kafka 3.2 to 4.4 print it.

set -euo pipefail
umask 077

acts=true
tools_version=0
left_out=0

say() { printf '%s\n' "$*"; }

# This ends only the shell that calls it. So it must not run inside $(...) or a pipeline, and a
# background job is started with in_background. Where "if", "!" or "||" tests a function, bash ignores
# "set -e" in all of that function, which must then check each command itself.
stop() {
  if "$acts"; then say "Stopped: $*" >&2; else say "As the cluster is now, it would stop here: $*" >&2; fi
  note_refusal "$*"
  exit 1
}

# A dry run goes on after a step that would stop, and repeats the reasons at its end. logdiff leaves
# its own reasons in $work/refused.
note_refusal() {
  ! "$acts" && [ -n "${step:-}" ] && [ -d "${work:-}" ] || return 0
  {
    say "  Step $step: $1"
    [ ! -s "$work/refused" ] || sed 's/^/    /' "$work/refused"
  } >>"$work/refusals"
  rm -f "$work/refused"
}

# For what the script cannot do: it goes on, and ends with status 1.
leave_out() {
  say "Left out: $*" >&2
  note_refusal "it leaves out $*"
  left_out=1
}

# Sets "answer". Steps read their rows from standard input, so the script's own is kept as descriptor 3.
ask() {
  say "$*"
  read -r answer <&3 || true
  answer=${answer%$'\r'}
}

# For what the script cannot check.
confirm() {
  local answer=yes
  if "$acts"; then ask "$*"$'\nType yes to go on:'; else say "It would ask: $*"; fi
  [ "$answer" = yes ] || stop 'this was not confirmed.'
}

# has LIST ID: whether a list of broker ids such as 1,2,3 has this one.
has() { [[ ",$1," == *",$2,"* ]]; }

# in_background COMMAND...: runs up to four commands at a time. join_background must follow.
background=()
in_background() {
  "$@" &
  background+=($!)
  ((${#background[@]} < 4)) || join_background
}

# A "wait" without a process id succeeds even if a job has failed.
join_background() {
  local job has_failed=false
  for job in ${background[@]+"${background[@]}"}; do wait "$job" || has_failed=true; done
  background=()
  ! "$has_failed" || stop 'a check in the background has failed, so its result is unknown.'
}

# Sets "program" to the path of one of Kafka's tools. Some distributions leave out the .sh.
find_tool() {
  program=$(command -v "$1.sh" || command -v "$1") ||
    stop "$1.sh is not on the PATH. Add the bin directory of Kafka to it."
}

# option OLD NEW: Kafka 4.2 renamed options (KIP-1147), and 5.0 is to remove the old names.
option() { if ((tools_version >= 402)); then say "$2"; else say "$1"; fi; }

# Sets the array "call" to a tool, the cluster's address and the client's properties.
prepare_call() {
  local program config=--command-config
  find_tool "$1"
  call=("$program")
  case $1 in
    kafka-cluster)
      call+=(cluster-id)
      config=$(option --config "$config")
      ;;
    kafka-leader-election) config=$(option --admin.config "$config") ;;
  esac
  call+=(--bootstrap-server "$BOOTSTRAP_SERVER")
  [ -z "$COMMAND_CONFIG" ] || call+=("$config" "$COMMAND_CONFIG")
}

# The output of a failed tool, without stack traces.
show_failure() { awk '!/^[ \t]+(at |\.\.\. )/ && NF && ++n <= 12 { print "  " $0 }' "$@" >&2; }

# try_kafka TOOL ARGUMENT...: runs the tool, and leaves its output in $work/out and $work/err.
try_kafka() {
  prepare_call "$1"
  "${call[@]}" "${@:2}" </dev/null >"$work/out" 2>"$work/err"
}

# Whether the output of the last tool matches a regular expression, in any case.
tool_said() { grep -qiE "$1" "$work/out" "$work/err"; }

is_denied() { tool_said 'AuthorizationException|authorization failed|not authorized'; }

# kafka TOOL ARGUMENT...: like try_kafka, but stops the script if the tool fails.
kafka() { try_kafka "$@" || stop_after "$@"; }

stop_after() {
  show_failure "$work/out" "$work/err"
  ! tool_said 'AuthenticationException' ||
    stop "the cluster refuses the login. Check the user, the password and the certificates in ${COMMAND_CONFIG:-CLIENT.PROPERTIES}."
  ! is_denied || stop "$1.sh was denied access. It needs the ACL $(acl_of "$@")."
  stop "$1.sh failed."
}

# The writer runs with the kafka-clients of these tools.
check_version() {
  local program major minor pattern=$'(^|\n)([0-9]+)\\.([0-9]+)\\.[0-9]+(-ccs|-ce)?'
  find_tool kafka-topics
  if ! "$program" --version </dev/null >"$work/out" 2>"$work/err" ||
    ! [[ $(<"$work/out") =~ $pattern ]]; then
    show_failure "$work/out" "$work/err"
    stop "$program --version does not tell a version. Kafka's tools 3.2 or later are needed."
  fi
  major=${BASH_REMATCH[2]} minor=${BASH_REMATCH[3]}
  # Confluent Platform 7.2 is Kafka 3.2, and 8.0 is 4.0.
  [ -z "${BASH_REMATCH[4]}" ] || major=$((major - 4))
  tools_version=$((major * 100 + minor))
  ((tools_version >= 302)) ||
    stop "$program is older than Kafka 3.2. Put newer tools on the PATH; they work with older brokers."
}

check_cluster() {
  kafka kafka-cluster
  cluster=$(awk '/^Cluster ID: / { print $3 }' "$work/out")
  [ -n "$cluster" ] || stop 'kafka-cluster.sh tells no cluster id.'
  [ "$CLUSTER_ID" = - ] || [ "$CLUSTER_ID" = "$cluster" ] ||
    stop "$BOOTSTRAP_SERVER is of cluster $cluster, but the replicas were of cluster $CLUSTER_ID."
}

# The topics in the first column of some files, as the regular expression that Kafka's tools take.
topic_pattern() {
  awk '!seen[$1]++ { gsub(/\./, "[.]", $1); printf "%s%s", (n++ ? "|" : ""), $1 }' "$@"
}

# The topics in the first column of a file, for a sentence.
topic_names() { awk '!seen[$1]++ { printf "%s%s", (n++ ? ", " : ""), $1 }' "$1"; }

# among TOPICS FILE: prints the rows of FILE whose topic is in the first column of TOPICS.
among() { awk 'FILENAME == ARGV[1] { ours[$1]; next } $1 in ours' "$1" "$2"; }

# A topic's settings as ,NAME=VALUE,...,
configs_of() { awk -v topic="$1" '$1 "" == topic { print $4 }' "$work/topics"; }

# Checks the id of each topic in $work/expected. Writes down the present state of these topics and
# of those in $work/also, with - for an empty field:
#   $work/topics      TOPIC ID PARTITIONS CONFIGS
#   $work/partitions  TOPIC PARTITION LEADER REPLICAS ISR MIN_ISR IS_BEING_REASSIGNED ELR
describe() {
  local problem
  if ! try_kafka kafka-topics --describe --if-exists \
    --topic "$(topic_pattern "$work/expected" "$work/also")"; then
    ! is_denied || stop_without_describe_configs
    stop_after kafka-topics
  fi
  : >"$work/topics"
  topics=$work/topics awk -F '\t' '
    function field(name) { return value[name] == "" ? "-" : value[name] }
    {
      split("", value)
      for (i = 1; i <= NF; i++) {
        if (colon = index($i, ": ")) value[substr($i, 1, colon - 1)] = substr($i, colon + 2)
      }
    }
    "PartitionCount" in value {
      # Configs has all that differs from the default, also what is set for the brokers.
      configs = "," field("Configs") ","
      min_isr = 1
      if (match(configs, /,min\.insync\.replicas=[0-9]+/)) {
        min_isr = substr(configs, RSTART + 21, RLENGTH - 21)
      }
      print field("Topic"), field("TopicId"), field("PartitionCount"), configs >ENVIRON["topics"]
    }
    "Partition" in value && "Isr" in value {
      print field("Topic"), field("Partition"), field("Leader"), field("Replicas"), field("Isr"),
        min_isr, ("Adding Replicas" in value ? "true" : "false"),
        ("Elr" in value ? field("Elr") "," field("LastKnownElr") : "unknown")
    }' "$work/out" | tee "$work/today" >"$work/partitions"
  problem=$(awk '
    FILENAME == ARGV[1] { id[$1] = $2; next }
    !($1 in id) {
      print "the cluster has no topic " $1 ", or this client lacks the ACL Describe on topic " $1 "."
      exit
    }
    $2 != "-" && $2 != id[$1] {
      print "the id of topic " $1 " is " id[$1] ", but the replicas were of topic id " $2 "."
      exit
    }' "$work/topics" "$work/expected")
  [[ $problem != *ACL* ]] || show_needed_rights
  [ -z "$problem" ] || stop "$problem"
}

# Each row of a file that begins with TOPIC PARTITION, with the present put in behind these two.
with_present() {
  awk '
    FILENAME == ARGV[1] { present[$1 " " $2] = $3 " " $4 " " $5 " " $6 " " $7 " " $8; next }
    !(($1 " " $2) in present) { print $1 "-" $2; exit 1 }
    { $2 = $2 " " present[$1 " " $2]; print }' "$work/partitions" "$1" >"$work/present" ||
    stop "the cluster has no partition $(tail -n 1 "$work/present")."
}

# A replica that is out of the ISR can miss what is written now, and copies the faults of whoever
# is the leader when it catches up.
check_all_in_sync() {
  local topic partition replicas isr is_moving broker
  with_present "$1"
  while read -r topic partition _ replicas isr _ is_moving _; do
    ! "$is_moving" || stop "$topic-$partition is being reassigned. Run this again afterwards."
    for broker in ${replicas//,/ }; do
      has "$isr" "$broker" ||
        stop "broker $broker is not in the ISR of $topic-$partition. Run this again when it is."
    done
  done <"$work/present"
}

# Checks that the tools will do, and that this is the cluster whose replicas were compared.
connect() {
  [ -z "$COMMAND_CONFIG" ] || [ -r "$COMMAND_CONFIG" ] || stop "$COMMAND_CONFIG cannot be read."
  check_version
  check_cluster
}

check_topics() {
  local unknown
  [ -s "$work/expected" ] || [ -s "$work/also" ] || return 0
  describe
  unknown=$(awk '$2 == "-" && !seen[$1]++ { printf "%s%s", (n++ ? ", " : ""), $1 }' "$work/expected")
  [ -z "$unknown" ] ||
    confirm "The replicas had no topic id of $unknown. Were they of cluster $cluster, and has no such topic been deleted and created again since?"
}

begin() {
  exec 3<&0
  work=$(mktemp -d)
  trap 'rm -rf "$work"' EXIT
  trap 'exit 130' INT
  trap 'exit 143' TERM HUP
  topic_ids >"$work/expected"
  touch "$work/also" "$work/topics" "$work/partitions"
}
