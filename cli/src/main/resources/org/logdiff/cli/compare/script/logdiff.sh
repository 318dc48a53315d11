# shellcheck shell=bash disable=SC2154
# ---- The steps that are logdiff's own. They only read the cluster.

# The program. With LOGDIFF=none the script shows these steps, and asks whether they are done.
LOGDIFF=${LOGDIFF:-logdiff}
BACKUP_DIR=${BACKUP_DIR:-$(dirname "$0")}
[[ $BACKUP_DIR == /* ]] || BACKUP_DIR=$PWD/${BACKUP_DIR#./}
BACKUP_DIR=${BACKUP_DIR%/.}

has_logdiff() { [ "$LOGDIFF" != none ] && command -v "$LOGDIFF" >/dev/null; }

# run_logdiff ARGUMENT...: runs it against the cluster, and shows its output.
run_logdiff() {
  local options=(--bootstrap-server "$BOOTSTRAP_SERVER") further=()
  [ -z "$COMMAND_CONFIG" ] || options+=(--command-config "$COMMAND_CONFIG")
  # logdiff takes no limit below 1 MiB per second.
  [ -z "${throttle:-}" ] || options+=(--io-nice $((throttle > 1048576 ? throttle : 1048576)))
  read -ra further <<<"${FETCH_OPTIONS:-}"
  "$LOGDIFF" "$@" "${options[@]}" ${further[@]+"${further[@]}"} </dev/null 2>&1 | sed 's/^/  | /'
}

# Sets the array "selection" to logdiff's options for the rows TOPIC PARTITION of a file.
select_partitions() {
  local topic partition
  selection=()
  while read -r topic partition _; do selection+=("--partition=$topic-$partition"); done <"$1"
}

# back_up FILE: fetches whole copies of all replicas of the partitions. Fails unless it got all.
# $work/backup names the last whole backup, because the variables of a step end with that step.
back_up() {
  local selection backup
  select_partitions "$1"
  backup=$(mktemp -d "$BACKUP_DIR/backup.XXXXXX") || return
  say "Fetching all replicas into $backup."
  [ -z "${HAS_STEPS:-}" ] || mark_done "backup $backup" # only the script of a plan has a state
  run_logdiff collect --whole "${selection[@]}" --to "$backup" || return
  say "$backup" >"$work/backup"
  cp "$1" "$work/backed-up"
}

# compare_replicas FILE [OPTION...]: compares the partitions, and has logdiff's exit status.
# It updates the state file that the plan came from, which ends the alerts of a proven repair.
compare_replicas() {
  local selection file=${LOGDIFF_STATE:-$PLAN_STATE_FILE}
  select_partitions "$1"
  if [ "$file" != none ]; then
    if [ -f "$file" ] && [ -w "$file" ] && [ -w "$(dirname "$file")" ]; then
      selection+=("--state=$file")
    else
      say "The state file $file is not here, or you may not write to it, so its findings stay until a run with that file compares these partitions. LOGDIFF_STATE can name the file."
    fi
  fi
  known_findings >"$work/known"
  [ ! -s "$work/known" ] || selection+=(--known "$work/known")
  say 'Comparing the replicas on the running brokers.'
  run_logdiff compare --require-all-replicas "${selection[@]}" ${STATEMENTS[@]+"${STATEMENTS[@]}"} "${@:2}"
}

# Prints the log dirs of a broker if this host has them: BROKER_LOG_DIR_2 for broker 2, or else
# BROKER_LOG_DIRS, or else BROKER_LOG_DIR. Several are joined by commas. Fails unless
# meta.properties names that broker.
log_dirs_of() {
  local name=BROKER_LOG_DIR_$1 directories
  directories=${!name:-${BROKER_LOG_DIRS:-${BROKER_LOG_DIR:-}}}
  grep -qsE "^(node|broker)\.id=$1\$" "${directories%%,*}/meta.properties" && say "$directories"
}

# check_start BROKER: simulates the start of a stopped broker, if its files can be seen from here.
check_start() {
  local directories
  if ! has_logdiff || ! directories=$(log_dirs_of "$1"); then
    confirm "The script cannot check the start of broker $1, which takes logdiff and that broker's log dirs in BROKER_LOG_DIR_$1. On the broker's host, run: logdiff start LOG_DIR --bootstrap-server HOST:PORT. Does it report no loss but those that the plan names?"
  elif ! "$acts"; then
    say "It would run logdiff start on $directories."
  elif ! run_logdiff start "$directories"; then
    confirm "logdiff start does not call the start of broker $1 safe. Do you accept all that it reports?"
  fi
}

# The work on the saved values needs no cluster. If LOGDIFF names no program, the installation that
# wrote this script does that work, provided that it is on this host.
has_script_steps() { has_logdiff || { [ -x "$LOGDIFF_JAVA" ] && [ -e "${LOGDIFF_CLASS_PATH%%:*}" ]; }; }

own_logdiff() { "$LOGDIFF_JAVA" -XX:+UseSerialGC -cp "$LOGDIFF_CLASS_PATH" org.logdiff.cli.Main "$@"; }

# script_step TASK OPTION...
script_step() {
  has_script_steps || stop 'the saved values can only be read with logdiff. Put it on the PATH, or name it in LOGDIFF.'
  local LOGDIFF=$LOGDIFF
  has_logdiff || LOGDIFF=own_logdiff
  "$LOGDIFF" --script-step "$@" </dev/null
}
