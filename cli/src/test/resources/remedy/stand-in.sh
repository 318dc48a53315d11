#!/usr/bin/env bash
# Stands in for one of Kafka's tools, kubectl or logdiff: it hands the call to the test's StandIns.
[ "${0##*/}" != sleep ] || exit 0
call=${0%/bin/*}/calls/$$
printf '%s\0' "${0##*/}" "$@" >"$call.arguments"
exec 5<>"/dev/tcp/127.0.0.1/$STAND_IN_PORT"
echo "$call" >&5
read -r status <&5
[ ! -s "$call.err" ] || cat "$call.err" >&2
[ ! -s "$call.out" ] || cat "$call.out"
exit "$status"
