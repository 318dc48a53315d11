#!/usr/bin/env bash
# Builds the project if it has changed, resolves the jars of the Kafka releases, and runs a program of it.
#   verification/brokers/launch.sh PATTERN CLASS [ARGUMENT...]
# PATTERN selects the folders in releases whose jars are needed, and CLASS lies below org.logdiff.brokers.
# tools/capture-samples and tools/drill call this.
set -euo pipefail
cd "$(dirname "$0")/../.."
pattern=$1
program=$2
shift 2
target="$PWD/verification/brokers/target"
tools/build-verification
properties=("-Dlogdiff.launcher=${LOGDIFF:-$PWD/bin/logdiff}")
for pom in verification/brokers/releases/$pattern/pom.xml; do
  release="$(basename "$(dirname "$pom")")"
  jars="$target/$release-classpath"
  if [ ! "$jars" -nt "$pom" ]; then
    mvn -q -B -f "$pom" dependency:build-classpath -Dmdep.outputFile="$jars"
    touch "$jars"
  fi
  properties+=("-Dlogdiff.$release=$(cat "$jars")")
done
python=${PYTHON:-/usr/bin/python3}
if "$python" -c 'import confluent_kafka' 2>/dev/null; then
  properties+=("-Dlogdiff.python=$python")
fi
exec "${JAVA_HOME:+$JAVA_HOME/bin/}java" -Xmx512m "${properties[@]}" \
  -cp "$target/classes:$(cat "$target/verification-classpath")" "org.logdiff.brokers.$program" "$@"
