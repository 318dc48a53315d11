#!/usr/bin/env bash
# Stands in for one of Kafka's tools: see ReplayedTools.
home=${0%/bin/*}
tool=${0##*/}
[ "$tool" != sleep ] || exit 0
changes=0
[ ! -e "$home/count" ] || changes=$(<"$home/count")
printf '%s\n' "$tool $*" >>"$home/calls"
[ "$1" != --version ] || tool=version
answer=$home/answers/$tool.$changes
if [ -e "$answer.fails" ]; then
  echo 'org.apache.kafka.common.errors.TimeoutException: Timed out' >&2
  exit 1
fi
null=null
for argument; do
  case $argument in
    null.literal=*) null=${argument#*=} ;;
    *.json) json=$(tr -d '\n' <"$argument") ;;
  esac
done
case "$tool $*" in
  kafka-console-producer*)
    printf '%s\n' "$@" >"$home/producer-arguments"
    cat >"$home/produced"
    change=produce
    ;;
  kafka-reassign*) change=${json##*\"replicas\":} change="reassign ${change%%\}*}" ;;
  kafka-leader-election*) change=elect ;;
  *--alter*) change="$*" change=${change#*--entity-name } ;;
esac
if [ -n "${change:-}" ]; then
  printf '%s\n' "$change" >>"$home/changes"
  echo $((changes + 1)) >"$home/count"
fi
[ ! -e "$answer.err" ] || cat "$answer.err" >&2
[ ! -e "$answer.out" ] || sed "s/null-[0-9]*-[0-9]*/$null/" "$answer.out"
