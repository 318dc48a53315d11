# shellcheck shell=bash disable=SC2154
# ---- Running it.

main() {
  if (($# < 1 || $# > 2)) || [[ $1 == -* ]]; then
    say 'usage: sh FILE HOST:PORT [CLIENT.PROPERTIES]' >&2
    exit 2
  fi
  BOOTSTRAP_SERVER=$1
  COMMAND_CONFIG=${2:-${COMMAND_CONFIG:-}}
  export BOOTSTRAP_SERVER COMMAND_CONFIG
  begin
  journal=$0.journal
  [[ $journal == /* ]] || journal=$PWD/$journal
  [ -w "$(dirname "$0")" ] || journal=${TMPDIR:-/tmp}/logdiff-journal.$UID.$(cksum <"$0" | tr ' ' -)
  [ ! -e "$journal" ] || [ -O "$journal" ] || stop "$journal belongs to another user. Run this as that user."
  trap 'show_interrupted_write >&2; rm -rf "$work"' EXIT
  omissions
  choose_rows
  if [ -s "$work/rows" ]; then
    connect
    check_topics
    established SAME_TOPIC
    resume_writer
    check_rights
    write_tombstones
    if has_logdiff && ! "$watches_topics" && ((left_out == 0)) &&
      ! compare_replicas "$work/repaired"; then
      stop 'the tombstones are written, but the new comparison is not clean. Follow its plan.'
    fi
  fi
  exit "$left_out"
}
