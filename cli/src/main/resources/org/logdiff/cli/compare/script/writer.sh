# shellcheck shell=bash disable=SC2154
# ---- Starting the writer, which is the only part of the script that produces records. Its classes
# are in the function writer_jar, and its source is logdiff's package org.logdiff.cli.writer. It
# notes its records in the directory $journal, to recognise them after an interruption.

# How long a consumer waits for the next record, and the writer for an open transaction.
READ_TIMEOUT_MS=${READ_TIMEOUT_MS:-15000}
WRITER_CLASS=org.logdiff.cli.writer.KeyWriter

# try_writer COMMAND...: keeps the command in $work/writer if the writer starts with it.
try_writer() {
  "$@" "$WRITER_CLASS" </dev/null >"$work/out" 2>>"$work/writer.err" &&
    grep -q 'The writer is ready' "$work/out" && printf '%s\n' "$@" "$WRITER_CLASS" >"$work/writer"
}

# try_java JAVA CLASS_PATH. CLASSPATH and KAFKA_OPTS may have a login plug-in and its settings.
try_java() {
  local options
  read -ra options <<<"${KAFKA_OPTS:-}"
  [ -x "$1" ] && try_writer "$1" -Xmx160m -XX:+UseSerialGC ${options[@]+"${options[@]}"} \
    -cp "$work/writer.jar:$2${CLASSPATH:+:$CLASSPATH}"
}

# Kafka's own launcher comes first, because the login is known to work there.
find_writer() {
  local program runtime
  [ ! -s "$work/writer" ] || return 0
  [[ $READ_TIMEOUT_MS,${WAIT_SECONDS:-0} =~ ^[0-9]+,[0-9]+$ ]] ||
    stop 'READ_TIMEOUT_MS and WAIT_SECONDS must be numbers.'
  writer_jar | base64 -d >"$work/writer.jar" || stop 'the writer cannot be unpacked with base64 -d.'
  : >"$work/writer.err"
  if program=$(command -v kafka-run-class.sh || command -v kafka-run-class); then
    ! try_writer env "CLASSPATH=$work/writer.jar${CLASSPATH:+:$CLASSPATH}" "$program" || return 0
  fi
  ! try_java "$LOGDIFF_JAVA" "$LOGDIFF_CLASS_PATH" || return 0
  if has_logdiff && runtime=$("$LOGDIFF" --script-step runtime </dev/null); then
    ! try_java "${runtime%%$'\n'*}" "${runtime#*$'\n'}" || return 0
  fi
  show_failure "$work/writer.err"
  stop 'the writer does not start. It needs kafka-run-class.sh on the PATH and Java 17 or later in JAVA_HOME, or else logdiff on this host.'
}

# run_writer TASK OPERAND...: stops the script if the writer fails. Sets "are_keys_in_use" if keys
# have new values, or wait for an open transaction.
run_writer() {
  local status=0
  find_writer
  start_writer "$work/writer" "$@" 2>"$work/err" || status=$?
  are_keys_in_use=false
  ((status != 3)) || are_keys_in_use=true status=0
  ((status != 0)) || return 0
  show_failure "$work/err"
  stop 'the writer has failed. Run this again when the cause is gone.'
}

# start_writer COMMAND_FILE TASK OPERAND...
start_writer() {
  local word words=()
  while IFS= read -r word; do words+=("$word"); done <"$1"
  "${words[@]}" "$BOOTSTRAP_SERVER" "${COMMAND_CONFIG:-/dev/null}" "$journal" "$READ_TIMEOUT_MS" \
    "${WAIT_SECONDS:-3600}" "${@:2}" </dev/null
}

# write_rows FILE JOB
write_rows() {
  if "$acts"; then run_writer write "$1" "$2"; else run_writer dry-run "$1" "$2"; fi
  ! "$are_keys_in_use" ||
    stop 'the other keys are written, but those of an open transaction may still need their records. Run this again when that transaction has ended; logdiff txns shows it.'
}

# A record of the interrupted run may hide a producer's record, which compaction would then remove.
resume_writer() { if "$acts" && has_open_batch; then run_writer resume; fi; }

has_open_batch() { set -- "$journal"/batch-* && [[ -e $1 || -e $journal/batch ]]; }

show_interrupted_write() {
  ! has_open_batch ||
    say "A write is not finished, and may hide a producer's newer record. Run this script again soon, and keep $journal until then."
}
