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
  omissions
  keys >"$work/rows"
  if [ -s "$work/rows" ]; then
    connect
    write_tombstones
  fi
  exit "$left_out"
}
