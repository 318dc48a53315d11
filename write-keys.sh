#!/usr/bin/env bash
# Carries out the plan that logdiff 0.5.0 made at 2026-12-31T13:17:49.491Z.
#
#   1. Move the leadership of foo-0 to broker 1
#   2. Pause compaction of foo
#   3. Back up all replicas of foo-0
#   4. Save the 3 keys
#   5. Have the owners decide the keys, or list the keys that exist
#   6. Write the decided keys again
#   7. Compare again
#   8. Resume compaction
#   9. Restore the preferred leader
#
#     bash FILE HOST:PORT [CLIENT.PROPERTIES]             checks, and shows what it would do
#     bash FILE --execute HOST:PORT [CLIENT.PROPERTIES]   does it; --throttle 50M limits a rebuild
#     bash FILE --restore HOST:PORT [CLIENT.PROPERTIES]   gives up, and undoes the changes
#
#     --decisions [TOPIC=]FILE   the owners' table, or their list of the keys that exist
#     --write-keys SAVED_VALUES  only decides, writes and verifies the keys of that file
#     --put-back KEY             only writes the saved value of one key again
#
# It needs Kafka's tools 3.2 or later on the PATH, and runs logdiff if that is there too. It checks
# its ACLs first and the cluster before each step, and stops with status 1 if something is not as
# the step needs it. It shows what it can neither do nor see, and asks you to confirm. After a stop
# or an interruption, run it again. All scripts for one cluster keep their progress and the
# cluster's earlier state in STATE_DIR.
#
# Settings, as environment variables:
#     BACKUP_DIR        where the backups go; they need space for all replicas (default: beside FILE)
#     STATE_DIR         default: a directory for the cluster in ~/.local/state/logdiff
#     BATCH_PARTITIONS  how many partitions a reassignment rebuilds at a time (default: 10)
#     WAIT_SECONDS      how long to wait for a replica to catch up (default: 3600)
#     READ_TIMEOUT_MS   how long a consumer waits for a record or an open transaction (default: 15000)
#     LOGDIFF           the logdiff program, or none to run its steps yourself
#     FETCH_OPTIONS     more options for logdiff, such as --class-path for a login plug-in
#     LOGDIFF_STATE     the state file that the last comparison updates, or none
#     BROKER_LOG_DIRS   the log dirs of a stopped broker on this host, joined by commas
#     TOPIC_NAMESPACE   under Strimzi, the namespace of the KafkaTopic resources
#
# The function "steps" below has the partitions, brokers and keys of each step. Read as far as the
# line "The rest is the same in every script of this kind and release."

# shellcheck disable=SC2016,SC1112,SC2317,SC2329
[ -n "${BASH_VERSION:-}" ] || exec bash "$0" "$@"

PLAN_STATE_FILE='none'
PLAN_ID=9f05e098-5a8c-420f-b781-81133224ca93
HAS_STEPS=true
SCHEMA_OPTIONS=()
PAUSED_MIN_LAG_MS=100000000000000
PAUSED_MAX_LAG_MS=200000000000000
steps() {
  step 1 'Move the leadership of foo-0 to broker 1' move_leadership <<'END-OF:ROWS'
foo 0 1,3 2 false
END-OF:ROWS
  step 2 'Pause compaction of foo' pause_compaction <<'END-OF:ROWS'
foo
END-OF:ROWS
  step 3 'Back up all replicas of foo-0' save_copies <<'END-OF:ROWS'
  Fetch whole copies from the running brokers. Copy a stopped broker's directories before it
  starts. A slim copy is not a backup:
      logdiff collect --whole --bootstrap-server "$BOOTSTRAP_SERVER" \
        --command-config "${COMMAND_CONFIG:-/dev/null}" -p foo-0 \
        --to "$(mktemp -d "${BACKUP_DIR:?}"/fetched.XXXXXX)"
foo 0
END-OF:ROWS
  step 4 'Save the 3 keys' save_disputed_values <<'END-OF:ROWS'
  This writes each key on which the logs of foo-0 differ, with the record of each replica. It
  needs whole copies, and not slim ones:
      logdiff /tmp/junit-4673338900728313387/copies/broker-1 \
        /tmp/junit-4673338900728313387/copies/broker-2 \
        /tmp/junit-4673338900728313387/copies/broker-3 --also-decided -p foo-0 \
        --disputed-keys disputed-values.jsonl --plan-script write-keys.sh
  The file must have a line for each of the 3 keys, and logdiff must not call it incomplete.
  If that command reads copies from before the pause of compaction, other keys may differ by now.
  In that case, give it the backup's directories instead, and add --also-decided.
foo 0 3
END-OF:ROWS
  step 5 'Have the owners decide the keys, or list the keys that exist' decide_keys <<'END-OF:ROWS'
  The owners fill in a table, or list the keys that exist.
  Or they say whether any of these keys should exist today:
    foo-0: third
    foo-0: größe \ 'x' $(y)
    foo-0: second
foo 0 8 -
END-OF:ROWS
  step_after_none 5.1 'Let a replica without the deleted keys lead' move_leadership <<'END-OF:ROWS'
foo 0 1,3 2 false
END-OF:ROWS
  step_after_none 5.2 'Rebuild the replicas with the deleted keys on broker 2' rebuild_by_reassignment 2 <<'END-OF:ROWS'
foo 0 1,3 2,1,3
END-OF:ROWS
  step 6 'Write the decided keys again' write_keys <<'END-OF:ROWS'
foo 0 8 -
END-OF:ROWS
  step 7 'Compare again' compare <<'END-OF:ROWS'
  Wait until all replicas are in the ISR:
      logdiff --bootstrap-server "$BOOTSTRAP_SERVER" \
        --command-config "${COMMAND_CONFIG:-/dev/null}" -p foo-0
foo 0
END-OF:ROWS
  step 8 'Resume compaction' resume_compaction <<'END-OF:ROWS'
foo -
END-OF:ROWS
  step 9 'Restore the preferred leader' restore_preferred_leaders <<'END-OF:ROWS'
foo 0
END-OF:ROWS
  return 0
}
SAVES_DISPUTED_VALUES=true
key_partitions() {
  cat <<'END-OF:ROWS'
foo 0 8 -
END-OF:ROWS
}
sample_partitions() {
  cat <<'END-OF:ROWS'
foo 0 2
END-OF:ROWS
}
sample_keys() {
  cat <<'END-OF:ROWS'
foo-0	third	third
foo-0	größe \ 'x' $(y)	größe \ 'x' $(y)
foo-0	second	second
END-OF:ROWS
}
CLUSTER_ID='O3IgtqWmTB2ivtQPBCpRkw'
topic_ids() {
  cat <<'END-OF:ROWS'
foo D7x3JZauTUa5_UsYMm_J4w
END-OF:ROWS
}
known_findings() {
  cat <<'END-OF:ROWS'
END-OF:ROWS
}
repaired_partitions() {
  cat <<'END-OF:ROWS'
foo 0
END-OF:ROWS
}
waiting_partitions() {
  cat <<'END-OF:ROWS'
END-OF:ROWS
}
partitions_needing_all_brokers() {
  cat <<'END-OF:ROWS'
foo 0
END-OF:ROWS
}
STARTED_BROKERS=-
BATCH_PARTITIONS=${BATCH_PARTITIONS:-10}
rights() {
  cat <<'END-OF:ROWS'
Alter -
AlterConfigs - throttle
AlterConfigs foo
AlterConfigs foo throttle
Describe -
Read foo logdiff
END-OF:ROWS
}
other_ways() {
  cat <<'END-OF:ROWS'
Without reassignments, these ways are left:
  foo-0: no replica is known to be correct. Write the lost tombstones with the script of --remedy-script, and have the owner write the keys of --disputed-keys.
END-OF:ROWS
}
omissions() {
  return 0
}
LOGDIFF_JAVA='/usr/lib/jvm/java-17-openjdk-amd64/bin/java'
LOGDIFF_CLASS_PATH='/tmp/wt/writer/cli/target/test-classes:/tmp/wt/writer/cli/target/classes:/tmp/wt/writer/analysis/target/classes:/root/.m2/repository/com/dynatrace/hash4j/hash4j/0.31.0/hash4j-0.31.0.jar:/root/.m2/repository/org/yaml/snakeyaml/2.7/snakeyaml-2.7.jar:/tmp/wt/writer/format/target/classes:/root/.m2/repository/org/xerial/snappy/snappy-java/1.1.10.12/snappy-java-1.1.10.12.jar:/tmp/wt/writer/live/target/classes:/root/.m2/repository/org/apache/kafka/kafka-clients/4.4.0/kafka-clients-4.4.0.jar:/root/.m2/repository/org/bitbucket/b_c/jose4j/0.9.7/jose4j-0.9.7.jar:/root/.m2/repository/info/picocli/picocli/4.7.7/picocli-4.7.7.jar:/root/.m2/repository/org/jline/jline-reader/3.30.17/jline-reader-3.30.17.jar:/root/.m2/repository/org/jline/jline-terminal/3.30.17/jline-terminal-3.30.17.jar:/root/.m2/repository/org/jline/jline-native/3.30.17/jline-native-3.30.17.jar:/root/.m2/repository/me/tongfei/progressbar/0.10.2/progressbar-0.10.2.jar:/root/.m2/repository/com/fasterxml/jackson/core/jackson-databind/2.23.1/jackson-databind-2.23.1.jar:/root/.m2/repository/com/fasterxml/jackson/core/jackson-annotations/2.23/jackson-annotations-2.23.jar:/root/.m2/repository/com/fasterxml/jackson/core/jackson-core/2.23.1/jackson-core-2.23.1.jar:/root/.m2/repository/com/networknt/json-schema-validator/2.0.8/json-schema-validator-2.0.8.jar:/root/.m2/repository/com/ethlo/time/itu/1.14.0/itu-1.14.0.jar:/root/.m2/repository/org/slf4j/slf4j-api/2.0.20/slf4j-api-2.0.20.jar:/root/.m2/repository/org/slf4j/slf4j-nop/2.0.20/slf4j-nop-2.0.20.jar:/root/.m2/repository/org/apache/commons/commons-compress/1.28.0/commons-compress-1.28.0.jar:/root/.m2/repository/commons-codec/commons-codec/1.23.0/commons-codec-1.23.0.jar:/root/.m2/repository/commons-io/commons-io/2.22.0/commons-io-2.22.0.jar:/root/.m2/repository/org/apache/commons/commons-lang3/3.22.0/commons-lang3-3.22.0.jar:/root/.m2/repository/org/tukaani/xz/1.13/xz-1.13.jar:/root/.m2/repository/com/github/luben/zstd-jni/1.6.0-2/zstd-jni-1.6.0-2.jar:/root/.m2/repository/at/yawk/lz4/lz4-java/1.16.0/lz4-java-1.16.0.jar:/root/.m2/repository/org/commonmark/commonmark/0.33.0/commonmark-0.33.0.jar:/root/.m2/repository/org/apache/avro/avro/1.12.2/avro-1.12.2.jar:/root/.m2/repository/com/google/protobuf/protobuf-java/4.37.1/protobuf-java-4.37.1.jar:/root/.m2/repository/com/squareup/wire/wire-schema-jvm/7.2.2/wire-schema-jvm-7.2.2.jar:/root/.m2/repository/com/squareup/okio/okio-jvm/3.18.2/okio-jvm-3.18.2.jar:/root/.m2/repository/com/squareup/wire/wire-runtime-jvm/7.2.2/wire-runtime-jvm-7.2.2.jar:/root/.m2/repository/org/jetbrains/kotlin/kotlin-stdlib/2.0.21/kotlin-stdlib-2.0.21.jar:/tmp/wt/writer/samples/target/classes:/tmp/wt/writer/verification/brokers/target/classes:/root/.m2/repository/org/apache/kafka/kafka_2.13/4.4.0/kafka_2.13-4.4.0.jar:/root/.m2/repository/org/scala-lang/scala-library/2.13.18/scala-library-2.13.18.jar:/root/.m2/repository/org/apache/kafka/kafka-server-common/4.4.0/kafka-server-common-4.4.0.jar:/root/.m2/repository/org/pcollections/pcollections/4.0.2/pcollections-4.0.2.jar:/root/.m2/repository/org/apache/kafka/kafka-group-coordinator-api/4.4.0/kafka-group-coordinator-api-4.4.0.jar:/root/.m2/repository/org/apache/kafka/kafka-group-coordinator/4.4.0/kafka-group-coordinator-4.4.0.jar:/root/.m2/repository/org/apache/kafka/kafka-transaction-coordinator/4.4.0/kafka-transaction-coordinator-4.4.0.jar:/root/.m2/repository/org/apache/kafka/kafka-metadata/4.4.0/kafka-metadata-4.4.0.jar:/root/.m2/repository/org/apache/kafka/kafka-storage-api/4.4.0/kafka-storage-api-4.4.0.jar:/root/.m2/repository/org/apache/kafka/kafka-tools-api/4.4.0/kafka-tools-api-4.4.0.jar:/root/.m2/repository/org/apache/kafka/kafka-raft/4.4.0/kafka-raft-4.4.0.jar:/root/.m2/repository/org/apache/kafka/kafka-storage/4.4.0/kafka-storage-4.4.0.jar:/root/.m2/repository/com/github/ben-manes/caffeine/caffeine/3.2.0/caffeine-3.2.0.jar:/root/.m2/repository/org/apache/kafka/kafka-server/4.4.0/kafka-server-4.4.0.jar:/root/.m2/repository/commons-validator/commons-validator/1.10.1/commons-validator-1.10.1.jar:/root/.m2/repository/commons-beanutils/commons-beanutils/1.11.0/commons-beanutils-1.11.0.jar:/root/.m2/repository/commons-digester/commons-digester/2.1/commons-digester-2.1.jar:/root/.m2/repository/commons-logging/commons-logging/1.3.5/commons-logging-1.3.5.jar:/root/.m2/repository/commons-collections/commons-collections/3.2.2/commons-collections-3.2.2.jar:/root/.m2/repository/org/apache/logging/log4j/log4j-api/2.25.5/log4j-api-2.25.5.jar:/root/.m2/repository/org/apache/logging/log4j/log4j-core/2.25.5/log4j-core-2.25.5.jar:/root/.m2/repository/org/apache/kafka/kafka-coordinator-common/4.4.0/kafka-coordinator-common-4.4.0.jar:/root/.m2/repository/org/hdrhistogram/HdrHistogram/2.2.2/HdrHistogram-2.2.2.jar:/root/.m2/repository/org/apache/kafka/kafka-share-coordinator/4.4.0/kafka-share-coordinator-4.4.0.jar:/root/.m2/repository/net/sourceforge/argparse4j/argparse4j/0.7.0/argparse4j-0.7.0.jar:/root/.m2/repository/com/fasterxml/jackson/datatype/jackson-datatype-jdk8/2.21.7/jackson-datatype-jdk8-2.21.7.jar:/root/.m2/repository/com/fasterxml/jackson/dataformat/jackson-dataformat-yaml/2.21.7/jackson-dataformat-yaml-2.21.7.jar:/root/.m2/repository/net/sf/jopt-simple/jopt-simple/5.0.4/jopt-simple-5.0.4.jar:/root/.m2/repository/com/yammer/metrics/metrics-core/2.2.0/metrics-core-2.2.0.jar:/root/.m2/repository/org/scala-lang/scala-reflect/2.13.18/scala-reflect-2.13.18.jar:/root/.m2/repository/com/typesafe/scala-logging/scala-logging_2.13/3.9.6/scala-logging_2.13-3.9.6.jar:/root/.m2/repository/com/google/re2j/re2j/1.8/re2j-1.8.jar:/root/.m2/repository/org/apache/kafka/kafka-tools/4.4.0/kafka-tools-4.4.0.jar:/root/.m2/repository/org/apache/kafka/connect-runtime/4.4.0/connect-runtime-4.4.0.jar:/root/.m2/repository/org/apache/kafka/connect-api/4.4.0/connect-api-4.4.0.jar:/root/.m2/repository/jakarta/ws/rs/jakarta.ws.rs-api/3.1.0/jakarta.ws.rs-api-3.1.0.jar:/root/.m2/repository/org/apache/kafka/connect-json/4.4.0/connect-json-4.4.0.jar:/root/.m2/repository/com/fasterxml/jackson/module/jackson-module-blackbird/2.21.7/jackson-module-blackbird-2.21.7.jar:/root/.m2/repository/org/apache/kafka/connect-transforms/4.4.0/connect-transforms-4.4.0.jar:/root/.m2/repository/com/fasterxml/jackson/jakarta/rs/jackson-jakarta-rs-json-provider/2.21.7/jackson-jakarta-rs-json-provider-2.21.7.jar:/root/.m2/repository/com/fasterxml/jackson/jakarta/rs/jackson-jakarta-rs-base/2.21.7/jackson-jakarta-rs-base-2.21.7.jar:/root/.m2/repository/com/fasterxml/jackson/module/jackson-module-jakarta-xmlbind-annotations/2.21.7/jackson-module-jakarta-xmlbind-annotations-2.21.7.jar:/root/.m2/repository/jakarta/xml/bind/jakarta.xml.bind-api/3.0.1/jakarta.xml.bind-api-3.0.1.jar:/root/.m2/repository/com/sun/activation/jakarta.activation/2.0.1/jakarta.activation-2.0.1.jar:/root/.m2/repository/jakarta/activation/jakarta.activation-api/2.1.0/jakarta.activation-api-2.1.0.jar:/root/.m2/repository/org/glassfish/jersey/containers/jersey-container-servlet/3.1.10/jersey-container-servlet-3.1.10.jar:/root/.m2/repository/org/glassfish/jersey/containers/jersey-container-servlet-core/3.1.10/jersey-container-servlet-core-3.1.10.jar:/root/.m2/repository/jakarta/inject/jakarta.inject-api/2.0.1/jakarta.inject-api-2.0.1.jar:/root/.m2/repository/org/glassfish/jersey/core/jersey-common/3.1.10/jersey-common-3.1.10.jar:/root/.m2/repository/jakarta/annotation/jakarta.annotation-api/2.1.1/jakarta.annotation-api-2.1.1.jar:/root/.m2/repository/org/glassfish/hk2/osgi-resource-locator/1.0.3/osgi-resource-locator-1.0.3.jar:/root/.m2/repository/org/glassfish/jersey/core/jersey-server/3.1.10/jersey-server-3.1.10.jar:/root/.m2/repository/org/glassfish/jersey/core/jersey-client/3.1.10/jersey-client-3.1.10.jar:/root/.m2/repository/jakarta/validation/jakarta.validation-api/3.0.2/jakarta.validation-api-3.0.2.jar:/root/.m2/repository/org/glassfish/jersey/inject/jersey-hk2/3.1.10/jersey-hk2-3.1.10.jar:/root/.m2/repository/org/glassfish/hk2/hk2-locator/3.0.6/hk2-locator-3.0.6.jar:/root/.m2/repository/org/glassfish/hk2/external/aopalliance-repackaged/3.0.6/aopalliance-repackaged-3.0.6.jar:/root/.m2/repository/org/glassfish/hk2/hk2-api/3.0.6/hk2-api-3.0.6.jar:/root/.m2/repository/org/glassfish/hk2/hk2-utils/3.0.6/hk2-utils-3.0.6.jar:/root/.m2/repository/org/javassist/javassist/3.30.2-GA/javassist-3.30.2-GA.jar:/root/.m2/repository/javax/xml/bind/jaxb-api/2.3.1/jaxb-api-2.3.1.jar:/root/.m2/repository/javax/activation/javax.activation-api/1.2.0/javax.activation-api-1.2.0.jar:/root/.m2/repository/javax/activation/activation/1.1.1/activation-1.1.1.jar:/root/.m2/repository/org/eclipse/jetty/jetty-server/12.0.39/jetty-server-12.0.39.jar:/root/.m2/repository/org/eclipse/jetty/jetty-http/12.0.39/jetty-http-12.0.39.jar:/root/.m2/repository/org/eclipse/jetty/jetty-io/12.0.39/jetty-io-12.0.39.jar:/root/.m2/repository/org/eclipse/jetty/ee10/jetty-ee10-servlet/12.0.39/jetty-ee10-servlet-12.0.39.jar:/root/.m2/repository/jakarta/servlet/jakarta.servlet-api/6.0.0/jakarta.servlet-api-6.0.0.jar:/root/.m2/repository/org/eclipse/jetty/jetty-security/12.0.39/jetty-security-12.0.39.jar:/root/.m2/repository/org/eclipse/jetty/jetty-session/12.0.39/jetty-session-12.0.39.jar:/root/.m2/repository/org/eclipse/jetty/ee10/jetty-ee10-servlets/12.0.39/jetty-ee10-servlets-12.0.39.jar:/root/.m2/repository/org/eclipse/jetty/jetty-util/12.0.39/jetty-util-12.0.39.jar:/root/.m2/repository/org/eclipse/jetty/jetty-client/12.0.39/jetty-client-12.0.39.jar:/root/.m2/repository/org/eclipse/jetty/jetty-alpn-client/12.0.39/jetty-alpn-client-12.0.39.jar:/root/.m2/repository/io/github/classgraph/classgraph/4.8.179/classgraph-4.8.179.jar:/root/.m2/repository/org/apache/maven/maven-artifact/3.9.16/maven-artifact-3.9.16.jar:/root/.m2/repository/org/codehaus/plexus/plexus-utils/3.6.1/plexus-utils-3.6.1.jar:/root/.m2/repository/io/swagger/core/v3/swagger-annotations/2.2.52/swagger-annotations-2.2.52.jar:/root/.m2/repository/com/fasterxml/jackson/dataformat/jackson-dataformat-csv/2.21.7/jackson-dataformat-csv-2.21.7.jar:/root/.m2/repository/org/junit/jupiter/junit-jupiter/6.1.3/junit-jupiter-6.1.3.jar:/root/.m2/repository/org/junit/jupiter/junit-jupiter-api/6.1.3/junit-jupiter-api-6.1.3.jar:/root/.m2/repository/org/opentest4j/opentest4j/1.3.0/opentest4j-1.3.0.jar:/root/.m2/repository/org/junit/platform/junit-platform-commons/6.1.3/junit-platform-commons-6.1.3.jar:/root/.m2/repository/org/apiguardian/apiguardian-api/1.1.2/apiguardian-api-1.1.2.jar:/root/.m2/repository/org/jspecify/jspecify/1.0.0/jspecify-1.0.0.jar:/root/.m2/repository/org/junit/jupiter/junit-jupiter-params/6.1.3/junit-jupiter-params-6.1.3.jar:/root/.m2/repository/org/junit/jupiter/junit-jupiter-engine/6.1.3/junit-jupiter-engine-6.1.3.jar:/root/.m2/repository/org/junit/platform/junit-platform-engine/6.1.3/junit-platform-engine-6.1.3.jar:/root/.m2/repository/com/tngtech/archunit/archunit/1.5.1/archunit-1.5.1.jar:/tmp/dev/extra/commons-csv-1.14.1.jar:/tmp/dev/out:/tmp/dev/lib/junit-platform-launcher-6.1.3.jar'

# ==== The rest is the same in every script of this kind and release.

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
  exit 1
}

# For what the script cannot do: it goes on, and ends with status 1.
leave_out() {
  say "Left out: $*" >&2
  left_out=1
}

# For what the script cannot check. Steps read their rows from standard input, so the script's own
# is kept as descriptor 3.
confirm() {
  local answer=
  if ! "$acts"; then
    say "It would ask: $*"
    return
  fi
  say "$*"
  say 'Type yes to go on:'
  read -r answer <&3 || true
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
    }' "$work/out" >"$work/partitions"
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

# ---- The steps that are logdiff's own. They only read the cluster.

# The program. With LOGDIFF=none the script shows these steps, and asks whether they are done.
LOGDIFF=${LOGDIFF:-logdiff}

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
  backup=$(mktemp -d "${BACKUP_DIR:-$(dirname "$0")}/backup.XXXXXX") || return
  say "Fetching all replicas into $backup."
  run_logdiff collect --whole "${selection[@]}" --to "$backup" || return
  say "$backup" >"$work/backup"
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
  run_logdiff compare --require-all-replicas "${selection[@]}" "${@:2}"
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

# script_step TASK OPTION...
script_step() {
  has_script_steps || stop 'the saved values can only be read with logdiff. Put it on the PATH, or name it in LOGDIFF.'
  if has_logdiff; then
    "$LOGDIFF" --script-step "$@" </dev/null
  else
    "$LOGDIFF_JAVA" -XX:+UseSerialGC -cp "$LOGDIFF_CLASS_PATH" org.logdiff.cli.Main --script-step "$@" </dev/null
  fi
}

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
resume_writer() { if "$acts" && [ -e "$journal/batch" ]; then run_writer resume; fi; }

show_interrupted_write() {
  [ ! -e "$journal/batch" ] ||
    say "A write is not finished, and may hide a producer's newer record. Run this script again soon, and keep $journal until then."
}

# ---- Writing the tombstones that are listed in this script: all of them, or none.

# misdirected.sh changes these: whether a listed key counts in all partitions of its topic, and how
# to get a new script.
watches_topics=false
again='Compare again'

# Notes that a check has shown a fact. misdirected.sh writes nothing without the facts that it needs.
established() { say "$1" >>"$work/facts"; }
check_facts() { :; }

choose_rows() { keys >"$work/rows"; }

# The evidence proves that these keys were deleted, so their values need no backup.
back_up_before_tombstones() {
  if has_logdiff && ! back_up "$work/repaired"; then
    say 'The backup has failed. The tombstones do not need it, so the script goes on.' >&2
  fi
}

# Writes the keys that must have no new value, and the further partitions in which to look for one.
select_keys() {
  cp "$work/rows" "$work/keys"
  : >"$work/searched"
}

# Prints TOPIC PARTITION once for each partition of some files of rows.
partitions_in() { LC_ALL=C awk '!seen[$1 " " $2]++ { print $1, $2 }' "$@"; }

# Rows: TOPIC PARTITION OFFSET HEADERS KEY delete, separated by tabs.
write_tombstones() {
  [ -s "$work/rows" ] || return 0
  select_keys
  partitions_in "$work/rows" "$work/searched" >"$work/since"
  check_all_in_sync "$work/since"
  established ALL_REPLICAS_IN_ISR
  run_writer new-values "$work/keys" "$work/searched"
  ! "$are_keys_in_use" ||
    stop "these keys were written since the comparison. No tombstone was written. $again for a new script."
  established NO_NEWER_VALUE
  if ! "$acts"; then
    say 'None of these keys was written since the comparison.'
    return
  fi
  check_facts
  write_rows "$work/rows" tombstones
  "$watches_topics" || return 0
  run_writer new-values "$work/keys" "$work/searched"
  ! "$are_keys_in_use" ||
    stop 'a producer wrote these keys while the tombstones were written. The topic has their new values, but a store that is filled from all partitions may have lost them. Have the application write them again.'
}

# ---- The state directory. All scripts for one cluster share it, so that the last round of a repair
# can undo what the first has changed:
#   done       PLAN_ID STEP, for each step that is done, or a partition that is rebuilt or postponed
#   topics     TOPIC TOPIC_ID, for the topics in the files below
#   repairing  TOPIC PARTITION, which must be consistent before anything is undone
#   order      TOPIC PARTITION REPLICAS, as they were before the leadership was first moved
#   paused     TOPIC, whose compaction a script has paused
#   resources  TOPIC NAMESPACE NAME EARLIER_ANNOTATION, for each KafkaTopic that was paused
#   throttle   topics|brokers NAME SETTING EARLIER_VALUE, for each throttle that is set
#   values     see the steps that save the disputed values
#   decisions.*  the owners' answers about one file of saved values
#   writer     the writer's journal
#   rebuild    TOPIC PARTITION TOPIC_ID BROKER SOURCES REPLICAS STEP, while a broker is taken out
#   dropped    exists once that broker has deleted its directories

STATE_FILES=('done' topics repairing order paused resources throttle values)

is_done() { grep -qxF "$PLAN_ID $1" "$state/done"; }
mark_done() { ! "$acts" || say "$PLAN_ID $1" >>"$state/done"; }

# keep NAME COMMAND...: replaces a file of $state with the command's output, wholly or not at all.
keep() {
  "${@:2}" >"$state/$1.new"
  mv "$state/$1.new" "$state/$1"
}

# remember NAME COLUMNS: adds the rows on standard input to a file of $state. A row whose first
# COLUMNS fields are there already is dropped, so the file keeps the state before the first round.
remember() {
  keep "$1" awk -v columns="$2" \
    '{ key = ""; for (i = 1; i <= columns; i++) key = key " " $i } !seen[key]++' "$state/$1" -
}

# forget NAME TOPICS: takes the rows of these topics out of a file of $state.
forget() {
  keep "$1" awk 'FILENAME == ARGV[1] { ours[$1]; next } !($1 in ours)' "$2" "$state/$1"
}

# Notes the partitions of this plan, before its first change.
remember_repair() {
  among "$work/expected" "$work/topics" | awk '{ print $1, $2 }' | remember topics 1
  repaired_partitions | remember repairing 2
}

state_root() { say "${XDG_STATE_HOME:-${HOME:-.}/.local/state}/logdiff"; }

# kill -0 alone fails for a process of another user too.
has_process() { kill -0 "$1" 2>/dev/null || [ -d "/proc/$1" ] || ps -p "$1" >/dev/null 2>&1; }

# A process id means something only on one host, and in one container of that host.
this_place() {
  local place
  place="${HOSTNAME:-host}-$(readlink /proc/self/ns/pid 2>/dev/null || true)"
  say "${place//[^A-Za-z0-9-]/}"
}

# may_run PLACE PID: whether another script can still be running. Nothing here can show that a script
# in another place has ended. Release 0.2.0 notes no place.
may_run() {
  [ "${1:-$(this_place)}" != "$(this_place)" ] || { [ "$2" != $$ ] && has_process "$2"; }
}

# process_name PLACE PID
process_name() {
  if [ "${1:-$(this_place)}" = "$(this_place)" ]; then
    say "process $2"
  else
    say "process $2 of another host or container ($1)"
  fi
}

# take_lock DIRECTORY: two scripts that both found the lock stale would remove each other's new lock.
# So each first leaves a claim under its own name, and goes on only if it sees no other claim.
take_lock() {
  local own claim other place
  own=$1/claim.$(this_place).$$
  : >"$own" || stop "$1 cannot be written. Set STATE_DIR to a directory that can."
  for claim in "$1"/claim.*; do
    [ "$claim" != "$own" ] || continue
    other=${claim##*.}
    place=${claim#"$1"/claim}
    place=${place%.*}
    if may_run "${place#.}" "$other"; then
      rm -f "$own"
      stop "$(process_name "${place#.}" "$other") is starting a repair of this cluster. If it is not, remove $claim."
    fi
    rm -f "$claim"
  done
  other=$(cat "$1/lock" 2>/dev/null || true)
  place=$(awk -v pid="$other" '$1 == pid { print $2 }' "$1/lock.place" 2>/dev/null || true)
  if [ -n "$other" ] && ! may_run "$place" "$other"; then rm -f "$1/lock"; fi
  if ! (set -C && say $$ >"$1/lock") 2>/dev/null; then
    rm -f "$own"
    stop "$(process_name "$place" "$other") repairs this cluster already. If it does not, remove $1/lock."
  fi
  rm -f "$1/lock.place"
  say "$$ $(this_place)" >"$1/lock.place"
  rm -f "$own"
}

# Without --execute the steps work on a copy. Two runs at a time would take each other's rebuild for
# an interrupted one.
open_state() {
  local kept=${STATE_DIR:-$(state_root)/${cluster//[^A-Za-z0-9_-]/_}} name
  if "$acts"; then
    mkdir -p "$kept" || stop "$kept cannot be made. Set STATE_DIR to a directory that can."
    take_lock "$kept"
    state=$kept
    is_locked=true
  elif [ -d "$kept" ]; then
    cp -R "$kept/." "$state"
  fi
  journal=$state/writer
  for name in "${STATE_FILES[@]}"; do touch "$state/$name"; done
  if [ -s "$state/topics" ] && [ "$(cat "$state/cluster")" != "$cluster" ]; then
    stop "$kept holds unfinished work on another cluster. Set STATE_DIR to another directory."
  fi
  keep cluster say "$cluster"
  [ ! -s "$state/rebuild" ] || awk '{ print $1, $3 }' "$state/rebuild" >>"$work/expected"
  cp "$state/topics" "$work/also"
}

# What was noted for a topic says nothing about a new topic of the same name.
forget_recreated_topics() {
  local name
  awk 'FILENAME == ARGV[1] { id[$1] = $2; next } $1 in id && id[$1] != $2' \
    "$work/topics" "$state/topics" >"$work/recreated"
  for name in repairing order paused topics; do forget "$name" "$work/recreated"; done
}

# Whether some round has left a change in a topic that this client can see.
has_changes() { [ -n "$(cat "$state"/{order,paused,resources} | among "$work/topics" -)" ]; }

# However the script ends, it says what is still changed.
show_changes() {
  show_interrupted_write
  if [ -s "$state/rebuild" ]; then
    say "A rebuild is not finished: $(names "$state/rebuild") can have a replica too few. Run this script again."
  fi
  [ ! -s "$state/throttle" ] || say 'The replication throttle is still set.'
  [ ! -s "$state/paused" ] ||
    say "Compaction is still paused, and the logs grow: $(topic_names "$state/paused")."
  [ ! -s "$state/order" ] || say "The preferred leaders are still moved: $(names "$state/order")."
  [ ! -s "$state/resources" ] ||
    say "Strimzi's reconciliation is still paused: $(topic_names "$state/resources")."
  [ -z "$(cat "$state"/{throttle,paused,order,resources})" ] ||
    say "This script or that of a later comparison undoes these changes once the replicas are consistent; with --restore it does so at once. The earlier state is in $state: on another host, give a copy as STATE_DIR."
}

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
        say "  No script has noted that pause in $state. If an earlier round ran on another host, give a copy of its state directory as STATE_DIR, or the preferred leaders that it moved stay moved."
    elif "$acts"; then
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

# ---- Moving leaders and rebuilding replicas. Each step reads the present state first, and takes the
# lists of replicas from the cluster.

# How long to wait for the cluster. The script can be run again to wait longer.
WAIT_SECONDS=${WAIT_SECONDS:-3600}

# The partitions of a file of rows, the first ten by name.
names() {
  awk 'NR <= 10 { printf "%s%s-%s", (NR > 1 ? ", " : ""), $1, $2 }
    END { if (NR > 10) printf " and %d more", NR - 10 }' "$1"
}

# A list of broker ids without one of them.
without() {
  local list=",$1,"
  list=${list/,$2,/,}
  list=${list#,}
  say "${list%,}"
}

sorted() { tr , '\n' <<<"$1" | sort -n | tr '\n' ,; }

# Without --execute the first description stands, with what the steps would have changed in it.
look() {
  if "$acts"; then describe; fi
  with_present "$1"
}

# await WHAT TEST ARGUMENT...: the test sets is_reached.
await() {
  local what=$1 deadline=$((SECONDS + WAIT_SECONDS)) pause=1
  shift
  say "Waiting until $what."
  while true; do
    is_reached=true
    "$@"
    ! "$is_reached" || return 0
    ((SECONDS < deadline)) ||
      stop "waited $WAIT_SECONDS seconds (WAIT_SECONDS) until $what. Run this again to wait longer."
    sleep "$pause"
    ((pause >= 30)) || pause=$((pause * 2))
  done
}

# Rows: TOPIC PARTITION REPLICAS.
as_json() {
  awk '
    BEGIN { printf "{\"version\":1,\"partitions\":[" }
    { printf "%s\n{\"topic\":\"%s\",\"partition\":%s,\"replicas\":[%s]}", (NR > 1 ? "," : ""), $1, $2, $3 }
    END { print "]}" }' "$1" >"$work/partitions.json"
}

show_lists() { awk -v what="$1" '{ print "  " $1 "-" $2 ": " what " " $3 }' "$2"; }

# Reassignments of other partitions may go on; that of ours was ruled out just before. After a
# timeout or a broker's failure a second try can succeed, so only a refusal gives up the repair.
reassign() {
  as_json "$1"
  if try_kafka kafka-reassign-partitions --execute --additional \
    --reassignment-json-file "$work/partitions.json"; then
    return
  fi
  if "${is_undoing:-false}" ||
    tool_said 'Timeout|timed out|(correct|active) controller|alive|registered|unknown broker|does not host|in progress' ||
    ! { is_denied || tool_said 'Error reassigning partition|Unsupported|not support|PolicyViolation'; }; then
    stop_after kafka-reassign-partitions
  fi
  show_failure "$work/out" "$work/err"
  say 'The cluster refuses the reassignment. The script undoes its changes.' >&2
  [ ! -s "$state/rebuild" ] || add_broker_again
  undo_changes "$work/expected"
  other_ways >&2
  stop 'the cluster refuses reassignments. Assignments and settings are as they were before the repair.'
}

# Rows: TOPIC PARTITION REPLICAS.
is_assigned() {
  local replicas is_moving wanted
  look "$1"
  while read -r _ _ _ replicas _ _ is_moving _ wanted; do
    if "$is_moving" || [ "$replicas" != "$wanted" ]; then is_reached=false; fi
  done <"$work/present"
}

is_led_by_first() {
  local leader replicas
  look "$1"
  while read -r _ _ leader replicas _; do
    [ "$leader" = "${replicas%%,*}" ] || is_reached=false
  done <"$work/present"
}

# Gives the replicas of each row TOPIC PARTITION REPLICAS that order, and elects the first.
reorder() {
  show_lists 'replicas in the order' "$1"
  if ! "$acts"; then
    awk 'FILENAME == ARGV[1] { order[$1 " " $2] = $3; next }
      ($1 " " $2) in order { $3 = $4 = order[$1 " " $2]; sub(/,.*/, "", $3) } { print }' \
      "$1" "$work/partitions" >"$work/foreseen"
    mv "$work/foreseen" "$work/partitions"
    return
  fi
  reassign "$1"
  await 'the replicas have that order' is_assigned "$1"
  kafka kafka-leader-election --election-type preferred --path-to-json-file "$work/partitions.json"
  await 'the first replica is the leader' is_led_by_first "$1"
}

# Rows: TOPIC PARTITION CANDIDATES [WRONG]. Candidates in the ISR come first, and the leader stays if
# it may. Wrong replicas come last, so that a failover takes another.
lead_from() {
  local topic partition leader replicas isr is_moving candidates wrong broker first rest last
  : >"$work/earlier"
  : >"$work/orders"
  with_present "$1"
  while read -r topic partition leader replicas isr _ is_moving _ candidates wrong _; do
    if has "$candidates" "$leader" && has "$candidates" "${replicas%%,*}"; then continue; fi
    # A stopped broker cannot take over, and Kafka's tool refuses a list that has one.
    if has "$candidates" "$leader" && ! has "$isr" "${replicas%%,*}"; then continue; fi
    ! "$is_moving" || stop "$topic-$partition is being reassigned. Run this again afterwards."
    first='' rest='' last=''
    for broker in ${replicas//,/ }; do
      if has "$wrong" "$broker"; then
        last+=,$broker
      elif ! has "$candidates" "$broker" || ! has "$isr" "$broker"; then
        rest+=,$broker
      elif [ "$broker" = "$leader" ]; then
        first=,$broker$first
      else
        first+=,$broker
      fi
    done
    [ -n "$first" ] ||
      stop "the ISR of $topic-$partition is $isr, and has none of the brokers $candidates that are to lead."
    say "$topic $partition $replicas" >>"$work/earlier"
    say "$topic $partition ${first#,}$rest$last" >>"$work/orders"
  done <"$work/present"
  if [ ! -s "$work/orders" ]; then
    say 'The leaders and the preferred leaders are as they should be.'
    return
  fi
  # During a rebuild the lists lack a broker, and the rebuild restores them itself.
  if "$acts" && [ ! -s "$state/rebuild" ]; then
    remember_repair
    remember order 2 <"$work/earlier"
  fi
  reorder "$work/orders"
}

# Rows: TOPIC PARTITION CANDIDATES WRONG NEEDS_ALL_IN_ISR. Leaders change, so each run does it anew.
move_leadership() {
  local topic partition leader candidates
  look "$work/rows"
  find_stopped "$work/rows"
  except "$work/stopped" "$work/rows" >"$work/movable"
  # A replica that a later step starts would copy the faults of a wrong leader.
  partitions_needing_all_brokers >"$work/needing"
  except "$work/movable" "$work/rows" | except "$work/needing" - | except "$work/waiting" - >"$work/starting"
  with_present "$work/starting"
  [ ! -s "$work/stopped" ] || explain_stopped
  while read -r topic partition leader _ _ _ _ _ candidates _; do
    has "$candidates" "$leader" ||
      stop "the leader of $topic-$partition is $leader, and none of the brokers $candidates that are to lead. Run this again when one of them leads."
  done <"$work/present"
  awk '$5 == "true"' "$work/movable" >"$work/doubtful"
  check_all_in_sync "$work/doubtful"
  [ ! -s "$work/movable" ] || lead_from "$work/movable"
}

# restore_order FILE, with rows of $state/order: gives the replicas the order that they had before round one.
restore_order() {
  local topic partition leader replicas earlier
  [ -s "$1" ] || return 0
  describe
  check_all_in_sync "$1"
  while read -r topic partition leader replicas _ _ _ _ earlier; do
    if [ "$(sorted "$replicas")" != "$(sorted "$earlier")" ]; then
      say "$topic-$partition has moved from $earlier to $replicas meanwhile, and stays so." >&2
    elif [ "$replicas" != "$earlier" ] || [ "$leader" != "${earlier%%,*}" ]; then
      say "$topic $partition $earlier"
    fi
  done <"$work/present" >"$work/orders"
  [ ! -s "$work/orders" ] || reorder "$work/orders"
  keep order except "$1" "$state/order"
}

# list_directories BROKER FILE: writes into $work/held those rows whose partition the broker has. It
# fails for a broker that is down, and an offline log dir lists nothing, whatever it holds.
list_directories() {
  kafka kafka-log-dirs --describe --broker-list "$1" \
    --topic-list "$(awk '!seen[$1]++ { printf "%s%s", (n++ ? "," : ""), $1 }' "$2")"
  grep -q '"logDir":' "$work/out" || stop "kafka-log-dirs.sh lists no log dir of broker $1."
  ! grep -q '"error":"' "$work/out" || stop "a log dir of broker $1 is offline. Repair that first."
  tr '{},' '[\n*]' <"$work/out" >"$work/fields"
  awk 'FILENAME == ARGV[1] { field[$0]; next } ("\"partition\":\"" $1 "-" $2 "\"") in field' \
    "$work/fields" "$2" >"$work/held"
}

has_dropped() {
  list_directories "$1" "$2"
  [ ! -s "$work/held" ] || is_reached=false
}

check_source_leads() {
  has "$4" "$3" ||
    stop "the leader of $1-$2 is $3, but only the brokers $4 are known to be correct. Compare again for a new script."
}

# check_isr_without BROKER TOPIC PARTITION ISR MIN_ISR
check_isr_without() {
  local broker count=0
  for broker in ${4//,/ }; do
    [ "$broker" = "$1" ] || [ "$broker" = - ] || count=$((count + 1))
  done
  ((count >= $5)) ||
    stop "without broker $1, $2-$3 has $count in-sync replicas, and min.insync.replicas is $5: producers with acks=all would fail. Bring another replica into the ISR, or lower min.insync.replicas meanwhile."
}

is_at_rest() {
  local is_moving
  look "$1"
  while read -r _ _ _ _ _ _ is_moving _; do
    ! "$is_moving" || is_reached=false
  done <"$work/present"
}

# is_in_sync BROKER FILE, with rows TOPIC PARTITION [SOURCES]. Until then the broker copies from the leader.
is_in_sync() {
  local topic partition leader isr is_moving sources
  look "$2"
  renew_pause
  while read -r topic partition leader _ isr _ is_moving _ sources _; do
    if "$is_moving" || ! has "$isr" "$1"; then
      is_reached=false
      [ "$leader" = none ] || [ -z "$sources" ] || check_source_leads "$topic" "$partition" "$leader" "$sources"
    fi
  done <"$work/present"
}

# The second half of a rebuild, also after an interruption. It never takes a replica away.
add_broker_again() {
  local topic partition replicas broker sources whole of_step is_undoing=true
  read -r _ _ _ broker _ _ of_step <"$state/rebuild"
  awk '{ print $1, $2, $5, $6 }' "$state/rebuild" >"$work/rebuilt"
  await "no reassignment of $(names "$work/rebuilt") is under way" is_at_rest "$work/rebuilt"
  : >"$work/short"
  : >"$work/whole"
  while read -r topic partition _ replicas _ _ _ _ sources whole; do
    if has "$replicas" "$broker"; then
      # Unless it is back already, it was never taken out, and the step is still to do.
      [ -e "$state/dropped" ] || of_step=
    elif [ "$(sorted "$replicas")" = "$(sorted "$(without "$whole" "$broker")")" ]; then
      say "$topic $partition $sources" >>"$work/short"
      say "$topic $partition $whole" >>"$work/whole"
    else
      stop "$topic-$partition had the replicas $whole, and somebody else has made that $replicas. See to its replication factor, take its line out of $state/rebuild, and run this again."
    fi
  done <"$work/present"
  if [ -s "$work/short" ]; then
    await "broker $broker has deleted its directories" has_dropped "$broker" "$work/short"
    [ -z "$of_step" ] || : >"$state/dropped"
    describe
    renew_pause
    lead_from "$work/short" >"$work/said"
    [ ! -s "$work/orders" ] || cat "$work/said"
    show_lists 'replicas again' "$work/whole"
    reassign "$work/whole"
    await "broker $broker is in the ISR" is_in_sync "$broker" "$work/short"
  elif [ -n "$of_step" ]; then
    await "broker $broker is in the ISR" is_in_sync "$broker" "$work/rebuilt"
  fi
  [ -z "$of_step" ] || cut -d ' ' -f 7- "$state/rebuild" >>"$state/done"
  rm -f "$state/rebuild" "$state/dropped"
  remove_throttle
}

# Setting the throttle takes a while, in which leaders and ISRs must not have changed.
check_unchanged() {
  cp "$work/present" "$work/checked"
  look "$1"
  [ "$(<"$work/present")" = "$(<"$work/checked")" ] ||
    stop "the leader or the ISR of $(names "$1") has just changed. Run this again."
}

# rebuild_by_reassignment BROKER. Rows: TOPIC PARTITION SOURCES REPLICAS_IN_THE_EVIDENCE.
# A partition has a replica fewer meanwhile, so a batch begins only when the one before is in the ISR.
rebuild_by_reassignment() {
  local total first
  check_copies_saved
  awk -v step="$PLAN_ID $step" -v broker="$1" \
    'FILENAME == ARGV[1] { done[$0]; next } !((step " " $1 " " $2 " " broker) in done)' \
    "$state/done" "$work/rows" >"$work/unbuilt"
  total=$(awk 'END { print NR }' "$work/unbuilt")
  for ((first = 1; first <= total; first += BATCH_PARTITIONS)); do
    ((total <= BATCH_PARTITIONS)) ||
      say "Batch $(((first - 1) / BATCH_PARTITIONS + 1)) of $(((total - 1) / BATCH_PARTITIONS + 1)):"
    sed -n "$first,$((first + BATCH_PARTITIONS - 1))p" "$work/unbuilt" >"$work/batch"
    rebuild_batch "$1"
  done
}

# rebuild_batch BROKER, for the rows in $work/batch.
rebuild_batch() {
  local broker=$1 topic partition leader replicas isr min_isr is_moving sources earlier
  check_values_saved
  look "$work/batch"
  check_pause_holds
  : >"$work/fewer"
  : >"$work/record"
  while read -r topic partition leader replicas isr min_isr is_moving _ sources earlier; do
    ! "$is_moving" || stop "$topic-$partition is being reassigned. Run this again afterwards."
    check_source_leads "$topic" "$partition" "$leader" "$sources"
    if has "$replicas" "$broker"; then
      check_isr_without "$broker" "$topic" "$partition" "$isr" "$min_isr"
      say "$topic $partition $(without "$replicas" "$broker")" >>"$work/fewer"
    elif [ "$(sorted "$replicas,$broker")" = "$(sorted "$earlier")" ]; then
      confirm "$topic-$partition has the replicas $replicas, and had $earlier. Was a rebuild interrupted, so that broker $broker is to be added again?"
      replicas=$earlier
    else
      stop "broker $broker has no replica of $topic-$partition any more: its replicas are $replicas. Compare again for a new script."
    fi
    say "$topic $partition $broker $sources $replicas" >>"$work/record"
  done <"$work/present"
  # Taken out and in while it is down, a broker starts on its old directory.
  list_directories "$broker" "$work/record"
  show_lists 'replicas for a moment' "$work/fewer"
  if ! "$acts"; then
    say "Once broker $broker has deleted its directories, it would be added again."
    return
  fi
  remember_repair
  throttle_replicas "$broker" "$work/record"
  throttle_broker "$broker"
  if [ -n "$throttle" ]; then check_unchanged "$work/batch"; fi
  rm -f "$state/dropped"
  keep rebuild awk -v step="$PLAN_ID $step" 'FILENAME == ARGV[1] { id[$1] = $2; next }
    { print $1, $2, id[$1], $3, $4, $5, step, $1, $2, $3 }' "$work/topics" "$work/record"
  if [ -s "$work/fewer" ]; then
    reassign "$work/fewer"
    await "broker $broker is no replica" is_assigned "$work/fewer"
  fi
  add_broker_again
  read -r topic partition _ <"$work/batch"
  is_done "$step $topic $partition $broker" || stop "broker $broker was a replica again too early. Run this again."
}

# A broker that is in the ISR or the ELR can be elected with its empty log (KIP-966).
check_cannot_lead() {
  local topic partition leader isr sources elr is_elr_shown=true
  look "$work/rows"
  while read -r topic partition leader _ isr _ _ elr sources _; do
    check_source_leads "$topic" "$partition" "$leader" "$sources"
    if has "$isr" "$1" || has "$elr" "$1"; then
      stop "broker $1 is in the ISR or the ELR of $topic-$partition. It must not start without that directory. Run this again when it is in neither."
    fi
    [ "$elr" != unknown ] || is_elr_shown=false
  done <"$work/present"
  "$is_elr_shown" ||
    confirm "These tools are too old to show the ELR. Are the brokers older than 4.0, or is broker $1 in no ELR?"
}

# rebuild_on_disk BROKER. Rows: TOPIC PARTITION SOURCES.
rebuild_on_disk() {
  local broker=$1 topic partition isr min_isr
  if ! is_done "$step moved"; then
    check_values_saved
    look "$work/rows"
    check_pause_holds
    while read -r topic partition _ _ isr min_isr _; do
      ! has "$isr" "$broker" || check_isr_without "$broker" "$topic" "$partition" "$isr" "$min_isr"
    done <"$work/present"
    confirm "Is broker $broker stopped? If it runs, stop it now."
    check_cannot_lead "$broker"
    have_directories_moved "$broker"
    mark_done "$step moved"
  fi
  if ! is_done "$step checked"; then
    check_start "$broker"
    if "$acts"; then
      throttle_replicas "$broker" "$work/rows"
      check_cannot_lead "$broker"
      check_pause_holds
    fi
    mark_done "$step checked"
  fi
  await_start "$broker"
}

# rebuild BROKER, with the rows of rebuild_by_reassignment. The broker was stopped when the evidence
# was taken. If it has been started since, a reassignment saves a restart.
rebuild() {
  local is_reached=true
  is_running "$1"
  if "$is_reached" && ! is_done "$step moved"; then
    rebuild_by_reassignment "$1"
  else
    rebuild_on_disk "$1"
  fi
}

# is_moved LOG_DIRS: whether none of these log dirs has a partition of $work/rows.
is_moved() {
  local topic partition directory directories
  IFS=, read -ra directories <<<"$1"
  while read -r topic partition _; do
    for directory in "${directories[@]}"; do
      [ ! -e "$directory/$topic-$partition" ] || is_reached=false
    done
  done <"$work/rows"
}

have_directories_moved() {
  local directories
  say "On the host of broker $1, move these directories out of its log dirs, and keep them. Do not start the broker yet."
  awk '{ print "  " $1 "-" $2 }' "$work/rows"
  confirm 'Are they moved?'
  if "$acts" && directories=$(log_dirs_of "$1"); then
    await "the directories have left $directories" is_moved "$directories"
  fi
}

# Only a running broker takes a change of its own settings.
is_running() { try_kafka kafka-log-dirs --describe --broker-list "$1" --topic-list - || is_reached=false; }

# await_start BROKER. Rows: TOPIC PARTITION [SOURCES].
await_start() {
  if ! "$acts"; then
    say "It would tell you to start broker $1, and wait until that broker is in the ISR."
    return
  fi
  say "Start broker $1 now, unless it is running."
  if [ -s "$state/throttle" ] && [ -n "$throttle" ]; then
    await "broker $1 is running" is_running "$1"
    throttle_broker "$1"
  fi
  await "broker $1 is in the ISR" is_in_sync "$1" "$work/rows"
  remove_throttle
}

# catch_up BROKER. Rows: TOPIC PARTITION.
catch_up() {
  look "$work/rows"
  check_pause_holds
  await_start "$1"
}

# start_broker BROKER. Rows: TOPIC PARTITION.
start_broker() {
  remark
  if ! is_done "$step checked"; then
    check_copies_saved
    check_start "$1"
    look "$work/rows"
    check_pause_holds
    mark_done "$step checked"
  fi
  await_start "$1"
}

# ---- The partitions that this run does not finish, while it repairs the others. Both files have the
# rows TOPIC PARTITION:
#   $work/postponed  no step is done for them, except that their topics are paused
#   $work/waiting    their repair waits for the plan's question

# except PARTITIONS FILE: prints the rows of FILE that begin with none of these partitions.
except() { awk 'FILENAME == ARGV[1] { out[$1 " " $2]; next } !(($1 " " $2) in out)' "$1" "$2"; }

# Prints the rows of a file whose partitions this run finishes.
of_finished_partitions() { except "$work/postponed" "$1" | except "$work/waiting" -; }

# The same for rows of topics. A topic stays paused for a single unfinished partition.
of_finished_topics() {
  awk 'FILENAME != ARGV[3] { out[$1]; next } !($1 in out)' "$work/postponed" "$work/waiting" "$1"
}

# find_stopped FILE [IGNORED_BROKERS]: writes TOPIC PARTITION BROKER into $work/stopped, for each
# partition of the file that has a replica on a stopped broker. Kafka's tool refuses a whole
# reassignment for one such broker (ReassignPartitionsCommand.verifyBrokerIds, Kafka 4.4.0).
find_stopped() {
  local topic partition replicas isr broker is_reached asked=${2:-} stopped=
  with_present "$1"
  while read -r topic partition _ replicas isr _; do
    for broker in ${replicas//,/ }; do
      if ! has "$isr,$asked" "$broker"; then
        asked+=,$broker is_reached=true
        is_running "$broker"
        "$is_reached" || stopped+=,$broker
      fi
      if has "$stopped" "$broker"; then
        say "$topic $partition $broker"
        break
      fi
    done
  done <"$work/present" >"$work/stopped"
}

explain_stopped() {
  say "A replica of $(names "$work/stopped") is on a broker that does not answer: $(awk '!seen[$3]++ { printf "%sbroker %s", (n++ ? ", " : ""), $3 }' "$work/stopped"). Kafka's tool cannot reassign such a partition. If a wrong replica is the leader, a clean restart of its broker hands the leadership to another member of the ISR."
}

# Once the steps have run for other partitions, this plan's backup and saved values lack the postponed
# ones. So these stay out of this script, even when their broker is back.
postpone_for_stopped_brokers() {
  local again='run this script again'
  awk -v id="$PLAN_ID" '$1 == id && $2 == "postponed" { print $3, $4 }' "$state/done" >"$work/postponed"
  if ! is_done compared; then
    partitions_needing_all_brokers | except "$work/postponed" - >"$work/needing"
    find_stopped "$work/needing" "$STARTED_BROKERS"
    [ ! -s "$work/stopped" ] || explain_stopped
    if [ -n "$(repaired_partitions | except "$work/postponed" - | except "$work/stopped" -)" ] && "$acts"; then
      awk -v id="$PLAN_ID" '{ print id, "postponed", $1, $2 }' "$work/stopped" >>"$state/done"
    fi
    cut -d ' ' -f 1,2 "$work/stopped" >>"$work/postponed"
  fi
  [ -s "$work/postponed" ] || return 0
  [ -z "$(repaired_partitions | except "$work/postponed" -)" ] || again='compare again with --plan-script'
  left_out=1
  postponement="the repair of $(names "$work/postponed"), which needs all brokers of the replica list. Check a stopped broker with logdiff start, start it, and $again. If that broker is gone for good, reassign its replicas while a correct replica leads."
}

# leave_out_postponed FUNCTION: takes the postponed partitions out of a step's rows. Fails if the step
# had only such rows.
leave_out_postponed() {
  [ -s "$work/postponed" ] && [ -s "$work/rows" ] || return 0
  mv "$work/rows" "$work/planned"
  case $1 in
    resume_*) of_finished_topics "$work/planned" ;;
    *) except "$work/postponed" "$work/planned" ;;
  esac >"$work/rows"
  [ -s "$work/rows" ]
}

# ---- Where no replica is proven correct, a rebuild rests on the saved values and on the owners'
# answer. $state/values has the rows PLAN_ID CHECKSUM BYTES FILE, of which a plan's last one counts.

# The files of a backup's disputed values and of their keys have the backup's name, and these endings.
VALUES_ENDING=.disputed-values.jsonl
KEYS_ENDING=.disputed-keys.txt

# Sets "saved_sum" and "saved_file" from the note of this plan; both are empty without a note.
read_values_note() {
  local id sum bytes file
  saved_sum='' saved_file=''
  while read -r id sum bytes file; do
    if [ "$id" = "$PLAN_ID" ]; then saved_sum="$sum $bytes" saved_file=$file; fi
  done <"$state/values"
}

are_values_saved() {
  read_values_note
  [ -f "$saved_file" ] && [ "$(cksum <"$saved_file")" = "$saved_sum" ]
}

# count_by_partition FILE: prints PARTITION COUNT for a file of --disputed-keys. A line does not
# count if it was cut short.
count_by_partition() {
  LC_ALL=C awk -F '\t' '
    /^\{"topic":.*\]\}$/ { split(substr($0, 1, 320), field, /[",:]+/); count[field[3] "-" field[5]]++ }
    END { for (name in count) print name, count[name] }' "$1" | LC_ALL=C sort
}

# check_counts FILE COUNTS ADVICE: COUNTS has the least number of keys of each partition.
check_counts() {
  local short
  count_by_partition "$1" >"$work/saved-counts"
  short=$(awk 'FILENAME == ARGV[1] { saved[$1] = $2; next }
    saved[$1] + 0 < $2 + 0 { print saved[$1] + 0 " of the " $2 " keys of " $1; exit }' \
    "$work/saved-counts" "$2")
  [ -z "$short" ] || stop "$1 has only $short, so nothing is rebuilt. $3"
}

# check_saved_file OPTION...: reads each line of the saved file, and lists its partitions.
check_saved_file() { script_step check "--saved=$saved_file" "--work=$work" "$@"; }

# Sets the array "schemas" to the options that decode keys: those of the comparison, if their files
# are on this host, and the cluster's topic _schemas, if this client can read one.
select_schemas() {
  local option replica
  schemas=()
  for option in ${SCHEMA_OPTIONS[@]+"${SCHEMA_OPTIONS[@]}"}; do
    if [[ $option == --schemas=* && ! -e ${option#*=} ]]; then
      say "${option#*=} is not on this host, so its schemas decode no key."
      schemas=()
      break
    fi
    schemas+=("$option")
  done
  if mkdir "$work/schemas" 2>/dev/null; then
    run_logdiff collect --partition=_schemas-0 --whole --to "$work/schemas" >/dev/null || true
  fi
  for replica in "$work"/schemas/broker-*/_schemas-0; do
    [ ! -d "$replica" ] || schemas+=("--schemas-in-evidence=$replica")
  done
}

# write_values BACKUP FILE KEYS: fails unless logdiff has written both lists in full. Fetched copies
# can prove a cause that the plan's evidence left open, and the rebuild must not depend on that.
write_values() {
  local selection schemas status=0
  select_schemas
  select_partitions "$work/rows"
  "$LOGDIFF" compare "$1"/broker-* "${selection[@]}" --quiet --disputed-keys "$2" --also-decided \
    --keys "$3" ${schemas[@]+"${schemas[@]}"} </dev/null >"$work/out" 2>"$work/err" || status=$?
  [[ $status == [013] ]] && [ -f "$2" ] && [ -f "$3" ] && ! tool_said 'list may be incomplete'
}

# Only the earlier backup still has the values of a replica that was rebuilt since. The checksum
# shows that this backup is whole. A file that somebody has edited stays.
restore_values() {
  local backup=${saved_file%"$VALUES_ENDING"} file
  [ -d "$backup" ] && has_logdiff || return
  write_values "$backup" "$work/values" "$work/keys" || return
  [ "$(cksum <"$work/values")" = "$saved_sum" ] || return
  file=$backup$VALUES_ENDING
  [ ! -e "$file" ] || mv "$file" "$(mktemp "$file.changed.XXXXXX")" || return
  cp "$work/values" "$file" && are_values_saved
}

# Whether this run has made a backup with all partitions of $work/rows.
has_backup() {
  local topic partition copies
  [ -s "$work/backup" ] || return
  while read -r topic partition _; do
    copies=("$(<"$work/backup")"/broker-*/"$topic-$partition")
    [ -d "${copies[0]}" ] || return
  done <"$work/rows"
}

# Fails unless the file has each value in which the replicas of the backup differ.
save_values_of_backup() {
  local backup
  backup=$(cd "$(<"$work/backup")" && pwd) || return
  saved_file=$backup$VALUES_ENDING
  if ! write_values "$backup" "$saved_file" "$backup$KEYS_ENDING"; then
    show_failure "$work/err"
    return 1
  fi
  check_saved_file "--copies=$backup" "--keys=$backup$KEYS_ENDING"
}

save_values_by_hand() {
  say 'The script cannot fetch every replica with logdiff. Save the values by hand:'
  remark
  say 'Type the path of that file on this host:'
  saved_file=
  read -r saved_file <&3 || true
  [ -f "$saved_file" ] || stop 'nothing is rebuilt without the file of the disputed values. Run this again when it is here.'
  [[ $saved_file == /* ]] || saved_file=$PWD/$saved_file
  awk '{ print $1 "-" $2, $3 }' "$work/rows" >"$work/counts"
  check_counts "$saved_file" "$work/counts" 'Write it from the copies that the plan was made from, or compare again for a new script.'
  has_script_steps || return 0
  check_saved_file || stop 'nothing is rebuilt without a whole file of the disputed values.'
  awk '$4 != "-" { print $1, $4 }' "$work/saved-partitions" | among "$work/rows" - >>"$work/expected"
  describe
}

# Rows: TOPIC PARTITION KEYS_IN_THE_EVIDENCE, which is 0 if no rebuild waits for the keys. Without
# SAVES_DISPUTED_VALUES, the file only serves the offer to write the keys again.
save_disputed_values() {
  look_at_pause
  if are_values_saved; then
    say "The values are saved in $saved_file."
    return
  elif ! "$acts"; then
    say "It would write the keys on which the replicas of $(names "$work/rows") differ, with their values, into a file beside the backup."
    return
  elif [ -n "$saved_file" ]; then
    if restore_values; then
      say "$saved_file was gone or had changed, and is written again from its backup."
      return
    fi
    say "$saved_file is gone or has changed, so the values are saved again."
    ! is_done rebuilding ||
      say 'The rebuild has begun, so the new file may lack values of the earlier one. The owners need the earlier file.'
  fi
  if ! "$SAVES_DISPUTED_VALUES"; then
    if ! has_logdiff || ! has_backup || ! save_values_of_backup; then
      say 'The keys are not saved. The rebuild does not need them, so the script goes on.'
      return
    fi
  elif has_logdiff && { has_backup || back_up "$work/rows"; }; then
    save_values_of_backup ||
      stop "logdiff could not write all disputed values to $saved_file, so nothing is rebuilt. Run this again. With LOGDIFF=none, you can save the values by hand."
  else
    save_values_by_hand
  fi
  say "$PLAN_ID $(cksum <"$saved_file") $saved_file" >>"$state/values"
  say "Keys with their values in $saved_file: $(count_lines "$saved_file"). Keep this file."
}

# Days can pass before the answer, so each rebuild looks at the file again.
check_values_saved() {
  "$SAVES_DISPUTED_VALUES" || return 0
  check_values_unchanged
  mark_done rebuilding
}

check_values_unchanged() {
  "$acts" || return 0
  are_values_saved ||
    stop "$saved_file is gone or has changed, so the rebuild does not begin. Run this again, which saves the disputed values again."
}

# ---- Deciding the saved keys, writing them and verifying them. logdiff reads the files, and leaves
# its results in $work:
#   decided    the writer's rows
#   hidden     those rows whose value the owners want, and the leader lacks
#   undecided  TOPIC PARTITION, for each partition that has a key without a decision

# Names the saved file by its content, for the owners' answers and the writer's journal.
saved_id() { say "${saved_sum// /-}"; }

# set_scope FILE, with rows TOPIC PARTITION COMPARED_OFFSET CORRECT_BROKERS.
set_scope() {
  look "$1"
  awk '{ print $1, $2, $9, $10, $3 }' "$work/present" >"$work/scope"
}

# key_step TASK OPTION...
key_step() {
  script_step "$@" "--saved=$saved_file" "--work=$work" "--store=$state/decisions.$(saved_id)" \
    ${put_back[@]+"${put_back[@]}"}
}

# with_fresh_copies all|any COMMAND...: fetches the replicas in $work/scope for one command.
with_fresh_copies() {
  local selection copies status=0
  select_partitions "$work/scope"
  copies=$(mktemp -d "${BACKUP_DIR:-$(dirname "$0")}/copies.XXXXXX") || return
  say "$copies" >"$work/copies"
  if run_logdiff collect --whole "${selection[@]}" --to "$copies" >"$work/out" || [ "$1" = any ]; then
    "${@:2}" "--copies=$copies" || status=$?
  else
    show_failure "$work/out"
    status=1
  fi
  remove_fresh_copies
  return "$status"
}

remove_fresh_copies() { [ ! -s "$work/copies" ] || rm -rf "$(<"$work/copies")" "$work/copies"; }

# take_answers ANSWER...: adds tables and lists to the earlier answers. A bad one changes nothing.
take_answers() {
  local answer options=() schemas status=0
  for answer; do options+=("--answer=$answer"); done
  key_step decide ${options[@]+"${options[@]}"} || status=$?
  if ((status == 3)); then
    has_logdiff ||
      stop "a list must be checked against the topic's other keys, which the script fetches with logdiff. Set LOGDIFF, or use the table."
    select_schemas
    status=0
    with_fresh_copies any key_step decide "${options[@]}" ${schemas[@]+"${schemas[@]}"} || status=$?
  fi
  ((status == 0)) || stop 'no key is decided by this answer, and nothing is written for it. Correct it, and run this again.'
}

# A value cannot be missed as a tombstone can, so these wait neither for a rebuild nor for the ISR.
write_hidden_keys() {
  [ -s "$work/hidden" ] && ! is_done "shown $(cksum <"$work/hidden")" || return 0
  partitions_in "$work/hidden" >"$work/hiding"
  say "The leaders of $(names "$work/hiding") lack values that the owners have chosen, so consumers miss live keys now: $(count_lines "$work/hidden"). These values come first."
  if "$acts"; then run_writer write "$work/hidden" "$(saved_id)"; fi
  mark_done "shown $(cksum <"$work/hidden")"
}

explain_answers() {
  cat <<'END-OF:TEXT'
The owners look in the system that the data comes from, and not in the topic. They give one of these:
  - The table, with keep, delete or accept in the column "decision". A proposal counts only with accept.
  - For each topic, a list of all keys that exist today, with one key on each line.
END-OF:TEXT
}

# Takes the partitions out of the rows that were written, or rebuilt after the answer none.
leave_out_settled() {
  { noted sampled && noted written; } >"$work/settled"
  except "$work/settled" "$work/rows" >"$work/unsettled"
  [ -s "$work/unsettled" ]
}

# Decides what the files and the earlier answers decide.
start_deciding() {
  : >"$work/undecided"
  : >"$work/decided"
  leave_out_settled || return 0
  set_scope "$work/unsettled"
  if has_script_steps || (($#)); then
    take_answers "$@"
    write_hidden_keys
  else
    say 'The table and the lists need logdiff on this host. Set LOGDIFF to use them.'
    partitions_in "$work/unsettled" >"$work/undecided"
  fi
}

# Rows: as for set_scope.
decide_keys() {
  local answer offers_sample
  if ! are_values_saved; then
    check_values_unchanged
    say 'It would write the table of these keys, and ask for the decisions.'
    remark
    return
  fi
  start_deciding ${answers[@]+"${answers[@]}"}
  [ ! -s "$work/undecided" ] || explain_answers
  "$acts" || return 0
  offer_sample
  while [ -s "$work/undecided" ]; do
    if "$offers_sample"; then
      say 'Type none if all named keys were deleted, some if one should exist, the path of the filled table, or TOPIC=FILE for a list:'
    else
      say 'Type the path of the filled table, or TOPIC=FILE for a list:'
    fi
    answer=
    read -r answer <&3 || true
    answer=${answer%$'\r'}
    case $offers_sample,$answer in
      true,none) take_none ;;
      true,some) take_some ;;
      *, | *,yes | *,none | *,some) break ;;
      *)
        check_values_unchanged
        start_deciding "$answer"
        ;;
    esac
    offers_sample=false
  done
  finish_deciding
}

# The ACL Write is checked only now, because the answer none does without it.
finish_deciding() {
  local topics
  if [ -s "$work/undecided" ]; then
    [ -n "$(noted sampled)" ] ||
      stop 'nothing is rebuilt without the answer of the owners for each key. Run this again with --decisions FILE when you have it.'
    hold "$work/undecided" 'a sample cannot decide its keys. Run this again with --decisions FILE.'
  fi
  [ -s "$work/decided" ] || return 0
  read -ra topics <<<"$(topic_names "$work/decided" | tr -d ,)"
  run_writer may-write "${topics[@]}"
}

# Writes the decided keys of the partitions in $work/scope.
write_and_verify() {
  [ ! -s "$work/undecided" ] ||
    stop 'no key is written while others are undecided. Run this again with --decisions FILE.'
  if [ ! -s "$work/decided" ]; then
    say 'There is no key to write.'
    return
  fi
  partitions_in "$work/decided" >"$work/since"
  only "$work/since" "$work/scope" >"$work/narrowed"
  set_scope "$work/narrowed"
  check_all_in_sync "$work/scope"
  check_pause_holds
  [ -n "${put_back[*]:-}" ] || check_age_of_values
  say 'Consumers see these records as new events.'
  write_rows "$work/decided" "$(saved_id)"
  "$acts" || return 0
  if has_logdiff; then
    say 'Fetching all replicas, to verify the keys.'
    sleep 1 # a follower learns the high watermark with its next fetch
    with_fresh_copies all key_step verify ||
      stop 'the keys are written, but the script could not show that every replica serves them. Run this again, or compare again for a new script.'
  else
    say 'The leaders have these records. Without logdiff, the script cannot verify the other replicas, so compare them.'
  fi
}

# write_partitions FILE ANSWER..., with rows as for set_scope.
write_partitions() {
  are_values_saved || stop "$saved_file is gone or has changed, so no key is written. Run this again."
  set_scope "$1"
  take_answers "${@:2}"
  write_and_verify
  note written "$1"
}

# Rows: as for set_scope. Those with correct brokers are only an offer.
write_keys() {
  if ! leave_out_settled; then
    say 'There is no key to write.'
    return
  fi
  awk '$4 == "-"' "$work/unsettled" >"$work/wanted"
  awk '$4 != "-"' "$work/unsettled" >"$work/offered"
  if [ -s "$work/wanted" ]; then
    if "$acts" || are_values_saved; then
      write_partitions "$work/wanted"
    else
      say "It would write the decided keys of $(names "$work/wanted"), and verify them on every replica."
    fi
  fi
  [ ! -s "$work/offered" ] || offer_keys
}

offer_keys() {
  local answer=
  say "Consumers may have read a wrong replica of $(names "$work/offered"), and a rebuild does not correct what they have stored. The script can write each key that differed again, as the correct replicas have it. Consumers will see these records as new events."
  if ! "$acts"; then
    say 'It would ask whether to do that, and go on in either case.'
    return
  elif has_logdiff && are_values_saved; then
    say 'Answer yes to write these keys, or anything else to go on without:'
    read -r answer <&3 || true
  fi
  if [ "$answer" = yes ]; then
    write_partitions "$work/offered" ${answers[@]+"${answers[@]}"}
  elif are_values_saved; then
    say "These keys are not written. To write them later: $(own_command --write-keys "$saved_file")"
  else
    say "These keys are not written. To write them later, compare the backup with --disputed-keys FILE --also-decided, and run: $(own_command --write-keys FILE)"
  fi
}

# Prints this script's command for the same cluster, with other options.
own_command() {
  printf bash
  printf ' %q' "$0" --execute "$@" "$BOOTSTRAP_SERVER" ${COMMAND_CONFIG:+"$COMMAND_CONFIG"}
}

# Once a tombstone is compacted away, nothing shows that its key was deleted after the file was saved.
check_age_of_values() {
  local topic settings retention_ms
  LC_ALL=C awk -F '\t' '$NF == "write" && !seen[$1]++ { print $1 }' "$work/decided" >"$work/names"
  while read -r topic; do
    settings=$(configs_of "$topic") retention_ms=86400000
    ! [[ $settings =~ ,delete\.retention\.ms=([0-9]{1,13}) ]] || retention_ms=${BASH_REMATCH[1]}
    if ! [[ $settings =~ ,min\.compaction\.lag\.ms=[0-9]{14} ]] &&
      [ -n "$(find "$saved_file" -mmin +$((retention_ms / 60000)))" ]; then
      confirm "$saved_file is older than the delete.retention.ms of $topic, and compaction is not paused. A key that was deleted since could come back. Should the kept keys of $topic still exist today?"
    fi
  done <"$work/names"
}

# For --write-keys and --put-back, which do no step of the plan. What the plan has proven holds only
# for the file that its script has saved.
only_write_keys() {
  local own_sum
  are_values_saved || [ -n "$given_values" ] ||
    stop 'this script has no saved values here. Name their file with --write-keys FILE.'
  own_sum=$saved_sum saved_file=${given_values:-$saved_file}
  [[ $saved_file == /* ]] || saved_file=$PWD/$saved_file
  check_saved_file || stop 'no key is written.'
  saved_sum=$(cksum <"$saved_file")
  [ -s "$work/saved-partitions" ] || stop "$saved_file has no key of an application's topic."
  awk 'FILENAME == ARGV[1] { id[$1] = $2; next } { print $1, ($4 == "-" && $1 in id ? id[$1] : $4) }' \
    "$work/expected" "$work/saved-partitions" | sort -u >"$work/saved-topics"
  mv "$work/saved-topics" "$work/expected"
  check_topics
  : >"$work/planned"
  [ "$saved_sum" != "$own_sum" ] || key_partitions >"$work/planned"
  except "$work/planned" "$work/saved-partitions" | awk '{ print $1, $2, $3, "-" }' >"$work/rows"
  only "$work/saved-partitions" "$work/planned" >>"$work/rows"
  set_scope "$work/rows"
  take_answers ${answers[@]+"${answers[@]}"}
  if [ -s "$work/undecided" ]; then
    explain_answers
    say "Then run: $(own_command --write-keys "$saved_file" --decisions FILE)"
    if "$acts"; then leave_out 'the undecided keys.'; fi
    : >"$work/undecided"
  fi
  write_and_verify
}

# ---- The questions that take none or some: about a sample of the keys, and about the entries of
# internal topics. No answer to them ever writes a record.

# only PARTITIONS FILE: prints the rows of FILE that begin with one of these partitions.
only() { awk 'FILENAME == ARGV[1] { ours[$1 " " $2]; next } ($1 " " $2) in ours' "$1" "$2"; }

count_lines() { awk 'END { print NR }' "$1"; }

# note WORD FILE: remembers something about the partitions of a file. "noted WORD" prints them.
note() { ! "$acts" || awk -v lead="$PLAN_ID $1" '{ print lead, $1, $2 }' "$2" >>"$state/done"; }
noted() { awk -v id="$PLAN_ID" -v word="$1" '$1 == id && $2 == word { print $3, $4 }' "$state/done"; }

# hold FILE REASON: this run goes on without these partitions, and the next run does its steps again
# for them. That cannot be done with a step that starts a broker.
hold() {
  partitions_needing_all_brokers >"$work/needing"
  [ -z "$(except "$work/needing" "$1")" ] || stop "the repair of $(names "$1") has to wait, because $2"
  partitions_in "$1" >>"$work/postponed"
  say "Left out: the repair of $(names "$1"), because $2" >>"$work/held-back"
  leave_out "the repair of $(names "$1"), because $2"
}

# Sets "offers_sample". A key that was written after the evidence was taken says nothing about the
# cause. The rows of sample_keys have the partition, the key as in --keys, and its readable form.
offer_sample() {
  local keys=${saved_file%"$VALUES_ENDING"}$KEYS_ENDING
  offers_sample=false
  sample_partitions | only "$work/undecided" - >"$work/sample"
  [ -s "$work/sample" ] || return 0
  sample_keys >"$work/named"
  [ -f "$keys" ] || keys=$work/named
  LC_ALL=C awk -F '\t' '
    FILENAME == ARGV[1] { split($0, row, " "); open[row[1] "-" row[2]]; next }
    !is_list { if ($1 in open) readable[$1 "\t" $2] = $3; next }
    ($1 "\t" $2) in readable { print "    " $1 ": " readable[$1 "\t" $2] }' \
    "$work/sample" "$work/named" is_list=1 "$keys" >"$work/asked"
  if [ ! -s "$work/asked" ]; then
    say "The replicas no longer differ in the keys of the plan's sample, or these are decided. Compare again with --plan-script if you want to answer none."
    return
  fi
  say "Or they only say whether these keys should exist today. After none, $(names "$work/sample") is rebuilt without the values that only some replicas have, and no key is written. That loses any other key that should exist, and consumers keep the deleted keys that they have stored."
  cat "$work/asked"
  count_by_partition "$saved_file" >"$work/saved-counts"
  offers_sample=true
}

take_none() {
  mark_done "unchecked $(awk -v asked="$(count_lines "$work/asked")" '
    FILENAME == ARGV[1] { ours[$1 "-" $2]; next } $1 in ours { all += $2 }
    END { print (all > asked ? all - asked : 0), all + 0 }' "$work/sample" "$work/saved-counts")"
  note sampled "$work/sample"
  check_values_unchanged
  start_deciding
}

# The rows of sample_partitions have the brokers that hold the values, or - if a rebuild needs another
# leader.
take_some() {
  only "$state/order" "$work/sample" >"$work/hiding"
  awk '$3 != "-"' "$work/hiding" >"$work/returning"
  if [ -s "$work/returning" ]; then
    say "Moving the leadership has hidden live keys from consumers. The leadership of $(names "$work/returning") goes back now, so consumers also get the deleted keys again."
    note returned "$work/returning"
    describe
    lead_from "$work/returning"
  fi
  except "$work/returning" "$work/sample" >"$work/hiding"
  [ ! -s "$work/hiding" ] ||
    say "Consumers miss any live key that the leader of $(names "$work/hiding") lacks. Each kept value is written as soon as it is decided, also from a table that is only partly filled in."
  say 'A sample cannot say which other keys should exist, so nothing is rebuilt until each key is decided.'
}

# Each run moves the leadership again, but not where the answer some has returned it.
leave_out_returned() {
  noted sampled >"$work/settled"
  noted returned | except "$work/settled" - >"$work/returning"
  [ "$1" = move_leadership ] && [ -s "$work/returning" ] || return 0
  say "The leadership of $(names "$work/returning") stays with the replicas that have the live keys."
  except "$work/returning" "$work/rows" >"$work/planned"
  mv "$work/planned" "$work/rows"
}

# As "step", for the partitions of the answer none.
step_after_none() {
  noted sampled >"$work/settled"
  only "$work/settled" - >"$work/sampled"
  [ ! -s "$work/sampled" ] || step "$@" <"$work/sampled"
}

show_unchecked_keys() {
  local unchecked all
  [ -n "$(noted sampled)" ] || return 0
  read -r unchecked all <<<"$(noted unchecked | tail -n 1)"
  read_values_note
  say "The answer none covered a sample: nobody checked $unchecked of the $all keys. Their values are in $saved_file."
  say "To put one back: $(own_command --put-back KEY)"
}

# Rows: TOPIC PARTITION. The text names the groups and transactional ids.
ask_about_entries() {
  local answer=
  remark
  if ! "$acts"; then
    say 'It would ask whether any of these is still in use, and rebuild only if none is.'
    return
  fi
  say 'Is any of these groups or transactional ids still in use? Type none, or some if at least one is:'
  read -r answer <&3 || true
  case ${answer%$'\r'} in
    none) mark_done "$step" ;;
    some) hold "$work/rows" 'entries there are still in use. Have their owners write them again, as the question says, and then compare again with --plan-script.' ;;
    *) stop 'nothing is rebuilt without the answer none or some. Run this again when the owners have answered.' ;;
  esac
}

# ---- The remaining steps, and running them all. A step finds its rows in $work/rows, and its text
# for people in $work/text.

remark() { cat "$work/text"; }

# For a step on an application, which comes after all that the script does.
for_owners() {
  remark
  printf ' %s' "$step" >>"$work/for-owners"
}

# For a step whose result only a new comparison can use.
for_next_round() {
  remark
  leave_out 'this step. Do it, and compare again for a new script.'
}

# The last step of a plan that waits for an answer. Its partitions stay as they are until the next round.
ask_question() {
  remark
  stop 'the rest of the repair depends on the answer. Run the command above for the next round, and add --plan-script FILE if it lacks that option.'
}

by_hand() {
  remark
  confirm 'The script can neither do this nor see it. Have you done it?'
}

# For a step by hand that relies on the pause.
by_hand_while_paused() {
  look_at_pause
  by_hand
}

# start_by_hand BROKER: for a start that concerns the broker's own files, and no topic's ISR.
start_by_hand() {
  remark
  check_start "$1"
  confirm "Start broker $1 now. Has it started and caught up?"
}

look_at_pause() {
  if "$acts" && [ -s "$work/must-be-paused" ]; then describe; fi
  check_pause_holds
}

delete_keys() {
  say "  $(awk 'END { print NR }' "$work/rows") keys, which are listed in this script"
  confirm 'Kafka has no conditional write. Are the producers of these keys stopped?'
  if "$acts"; then describe; fi
  check_pause_holds
  write_tombstones
}

# Rows: TOPIC PARTITION; none if some replicas cannot be fetched.
save_copies() {
  look_at_pause
  if [ ! -s "$work/rows" ] || ! has_logdiff; then
    remark
  elif ! "$acts"; then
    say "It would fetch all replicas of $(names "$work/rows") into a new directory in ${BACKUP_DIR:-$(dirname "$0")} (BACKUP_DIR)."
    : >"$work/saved"
  elif back_up "$work/rows"; then
    mark_done saved
  else
    say 'logdiff could not fetch every replica. Save the others by hand:'
    remark
  fi
  check_copies_saved
}

# save_values BROKER: exports the latest values of that broker's replicas from the backup.
save_values() {
  local topic partition
  if ! has_logdiff; then
    by_hand_while_paused
  elif ! "$acts"; then
    say "It would export the values of $(names "$work/rows") on broker $1 into the backup."
  else
    while read -r topic partition; do
      if ! export_values "$1" "$topic-$partition"; then
        say "The script could not export all values of $topic-$partition. For the records of an open transaction, give --isolation read_uncommitted instead of --latest --skip-open. Save the values by hand:"
        by_hand_while_paused
        return
      fi
    done <<<"$(<"$work/rows")"
  fi
}

# export_values BROKER PARTITION: makes a backup first, unless this run has one with that replica.
export_values() {
  local backup file
  if [ ! -s "$work/backup" ] || [ ! -d "$(<"$work/backup")/broker-$1/$2" ]; then
    back_up "$work/rows" || return
  fi
  backup=$(<"$work/backup")
  file=$backup/$2.broker-$1.values.jsonl
  say "Exporting the values of $2 on broker $1 to $file."
  # Only status 0 proves that the file has every value.
  "$LOGDIFF" export "$backup/broker-$1" -p "$2" --latest --skip-open --out "$file" </dev/null
}

check_copies_saved() {
  is_done saved || [ -e "$work/saved" ] || confirm 'Are copies of all these replicas saved?'
  mark_done saved
  : >"$work/saved"
}

# Rows: none if the comparison needs the brokers' files, else any.
compare() {
  [ -s "$work/rows" ] || LOGDIFF=none
  has_logdiff || remark
  check_compared
}

# Covers the partitions of all rounds, and counts for this run only.
check_compared() {
  local status=2 next=${0%.sh}.next.sh
  [ ! -e "$work/compared" ] || return 0
  { repaired_partitions && among "$work/topics" "$state/repairing"; } | sort -u |
    of_finished_partitions - >"$work/repaired"
  if "$acts" && [ -s "$work/repaired" ]; then
    describe
    check_all_in_sync "$work/repaired"
  fi
  if has_logdiff && [ -s "$work/repaired" ]; then
    status=0
    if "$acts"; then
      compare_replicas "$work/repaired" --plan-script "$work/next" || status=$?
    else
      say "It would compare $(names "$work/repaired") with logdiff, and go on only if the replicas are consistent."
    fi
  fi
  if ((status == 1)); then
    cp "$work/next" "$next" ||
      stop 'the comparison still finds errors. Compare again with --plan-script for the next round.'
    stop "the comparison still finds errors. The next round is in $next: read it, and run it in the same way."
  elif ((status != 0)); then
    confirm "The script could not show that the replicas are consistent. Does a comparison of fresh copies find them so?$(awk '{ printf "%s%s-%s", (NR > 1 ? ", " : " It must cover "), $1, $2 } END { if (NR) printf "." }' "$work/repaired")"
  fi
  [ -e "$work/held-back" ] || mark_done compared
  : >"$work/compared"
}

# Rows: TOPIC LAGS, where LAGS are those that the evidence shows before a pause.
resume_compaction() {
  check_compared
  if ! "$acts"; then
    awk '{ print "  " $1 ": the compaction lags as they were before the pause" }' "$work/rows"
    return
  fi
  : >"$work/must-be-paused"
  resume_topics "$work/rows"
}

# It covers the partitions of earlier rounds too.
restore_preferred_leaders() {
  check_compared
  if "$acts"; then
    among "$work/topics" "$state/order" | of_finished_partitions - >"$work/visible"
    restore_order "$work/visible"
  else
    say 'It would give the replicas their earlier order, and elect the preferred leaders.'
  fi
}

# The operator would revert whatever is still changed, so the rest is undone first.
resume_reconciliation() {
  check_compared
  if "$acts" && grep -q ' - -$' "$state/resources"; then remark; fi # they were annotated by hand
  of_finished_topics "$work/topics" >"$work/finished"
  if "$acts"; then undo_changes "$work/finished"; fi
}

# undo_changes TOPICS: undoes what any round has changed in these topics.
undo_changes() {
  local is_undoing=true
  cp "$1" "$work/undone"
  : >"$work/must-be-paused"
  remove_throttle
  among "$work/undone" "$state/order" >"$work/moved"
  restore_order "$work/moved"
  among "$work/undone" "$state/paused" >"$work/resumed"
  resume_topics "$work/resumed"
  resume_resources "$work/undone"
  forget repairing "$work/undone"
  forget topics "$work/undone"
}

# The steps of this plan undo its own changes. Those of earlier rounds are undone here.
finish_rounds() {
  [ ! -s "$work/postponed" ] || return 0
  if [ -s "$work/waiting" ]; then
    : >"$work/waiting"
    rm -f "$work/compared"
  fi
  if has_changes; then
    say
    say 'Undoing the changes of earlier rounds.'
    check_compared
  fi
  if "$acts"; then undo_changes "$work/topics"; fi
}

# step NUMBER TITLE FUNCTION ARGUMENT..., with the function's rows and its indented text on standard
# input. Without --execute it goes on after a step that would stop.
step() {
  local status
  step=$1
  cat >"$work/input"
  LC_ALL=C awk '/^ /' "$work/input" >"$work/text"
  LC_ALL=C awk '/^[^ ]/' "$work/input" >"$work/rows"
  say
  say "Step $1: $2"
  shift 2
  if is_done "$step"; then
    say 'Done in an earlier run.'
    return
  elif is_repeated "$1" && is_done compared; then
    say 'No longer needed.'
    return
  elif ! leave_out_postponed "$1"; then
    say "Left out, because the repair of $(names "$work/postponed") has to wait."
    left_out=1
    return
  elif [ -z "$BOOTSTRAP_SERVER" ]; then
    remark
    [ -s "$work/text" ] ||
      awk '{ name = $1 ($2 ~ /^[0-9]+$/ ? "-" $2 : "") } !seen[name]++ { print "  " name }' "$work/rows"
    return
  fi
  leave_out_returned "$1"
  set +e
  (
    set -e
    left_out=0
    "$@"
    say "$left_out" >"$work/left-out"
  )
  status=$?
  set -e
  if ((status == 0)) && [ "$(<"$work/left-out")" = 0 ]; then
    is_repeated "$1" || [[ $1 == remark || $1 == for_owners ]] ||
      [[ -e $work/held-back && -s $work/rows ]] || mark_done "$step"
  elif ((status == 0)) || ! "$acts"; then
    left_out=1
  else
    exit 1
  fi
}

# The cluster or an operator can undo these steps, and the owners can answer anew, so each run does them again.
is_repeated() { [[ $1 =~ ^(move_leadership|pause_compaction|pause_reconciliation|save_disputed_values|decide_keys)$ ]]; }

finish() {
  remove_fresh_copies
  [ ! -e "$work/held-back" ] || cat "$work/held-back" >&2
  [ -z "$postponement" ] || say "Left out: $postponement" >&2
  if "$is_locked"; then
    show_changes >&2
    "$only_writes" || show_unchecked_keys
    rm -f "$state/lock"
  fi
  rm -rf "$work"
}

usage() {
  say 'usage: bash FILE [--execute | --restore] [--throttle BYTES_PER_SECOND] [--decisions [TOPIC=]FILE]...' >&2
  say '                 [--write-keys SAVED_VALUES] [--put-back KEY] [HOST:PORT [CLIENT.PROPERTIES]]' >&2
  say 'BOOTSTRAP_SERVER and COMMAND_CONFIG stand in for the last two. --execute, --restore, --write-keys and --put-back need a cluster.' >&2
  say 'The throttle is a number, or a number with K, M or G, as in 50M.' >&2
  exit 2
}

read_arguments() {
  local given=()
  acts=false restores=false only_writes=false throttle='' given_values='' answers=() put_back=()
  while (($#)); do
    case $1 in
      --execute) acts=true ;;
      --restore) acts=true restores=true ;;
      --decisions | --write-keys | --put-back)
        (($# > 1)) || usage
        case $1 in
          --decisions) answers+=("$2") ;;
          --write-keys) only_writes=true given_values=$2 ;;
          *) only_writes=true put_back+=("--put-back=$2") ;;
        esac
        shift
        ;;
      --throttle)
        shift
        [[ ${1:-} =~ ^([1-9][0-9]{0,11})([KMG]?)$ ]] || usage
        case ${BASH_REMATCH[2]} in
          K) throttle=$((BASH_REMATCH[1] << 10)) ;;
          M) throttle=$((BASH_REMATCH[1] << 20)) ;;
          G) throttle=$((BASH_REMATCH[1] << 30)) ;;
          *) throttle=$1 ;;
        esac
        ;;
      -*) usage ;;
      *) given+=("$1") ;;
    esac
    shift
  done
  if ! [[ $BATCH_PARTITIONS =~ ^[1-9][0-9]{0,8}$ ]]; then
    say "BATCH_PARTITIONS must be a positive number, but is $BATCH_PARTITIONS." >&2
    exit 2
  fi
  BOOTSTRAP_SERVER=${given[0]:-${BOOTSTRAP_SERVER:-}}
  COMMAND_CONFIG=${given[1]:-${COMMAND_CONFIG:-}}
  if "$only_writes"; then
    if [ -z "$BOOTSTRAP_SERVER" ] || "$restores" || [ -n "${put_back[1]:-}" ]; then usage; fi
  elif ! "$HAS_STEPS" && { [ -z "$BOOTSTRAP_SERVER" ] || [ ! -d "${STATE_DIR:-$(state_root)}" ]; }; then
    say 'There is nothing to do.'
    exit 0
  fi
  if [ -n "${given[2]:-}" ] || { "$acts" && [ -z "$BOOTSTRAP_SERVER" ]; }; then usage; fi
}

restore() {
  if has_changes; then
    show_changes
    confirm 'Unless the replicas are repaired, a wrong one can lead again, and compaction can remove what it still lacks. Undo these changes now?'
  fi
  undo_changes "$work/topics"
  say 'The changes that the scripts have noted are undone.'
}

main() {
  read_arguments "$@"
  is_locked=false postponement=
  begin
  trap finish EXIT
  state=$work/state
  mkdir "$state"
  touch "$state/done" "$state/values" "$work/must-be-paused" "$work/postponed"
  waiting_partitions >"$work/waiting"
  if [ -n "$BOOTSTRAP_SERVER" ]; then
    connect
    open_state
    check_topics
    forget_recreated_topics
    resume_writer
  fi
  if "$only_writes"; then
    only_write_keys
    "$acts" || say 'Nothing was changed. Add --execute to write the decided keys.'
    exit "$left_out"
  fi
  if [ -s "$state/rebuild" ]; then
    say "An earlier run was interrupted in the rebuild of $(names "$state/rebuild"). That comes first."
    cp "$state/paused" "$work/must-be-paused"
    if "$acts"; then add_broker_again; fi
    : >"$work/must-be-paused"
  fi
  if "$restores"; then
    restore
    exit 0
  fi
  if [ -n "$BOOTSTRAP_SERVER" ] && ! is_done compared; then
    check_rights
    check_throttle
  fi
  [ -z "$BOOTSTRAP_SERVER" ] || postpone_for_stopped_brokers
  steps
  [ -z "$BOOTSTRAP_SERVER" ] || finish_rounds
  say
  omissions
  if ! "$acts"; then
    [ -n "$BOOTSTRAP_SERVER" ] || say 'No cluster was asked: give HOST:PORT to have the steps checked.'
    say 'Nothing was changed. Add --execute to carry out the plan.'
  elif ((left_out == 0)) && [ -s "$work/for-owners" ]; then
    say "The plan is carried out on the cluster. The steps for the applications are still to be done:$(<"$work/for-owners")."
  elif ((left_out == 0)); then
    say 'The plan is carried out.'
  fi
  exit "$left_out"
}

writer_jar() {
  cat <<'END-OF:ROWS'
UEsDBBQACAgIAAAAISgAAAAAAAAAAAAAAAAqAAAAb3JnL2xvZ2RpZmYvY2xpL3dyaXRlci9CYXRj
aCRBdHRlbXB0LmNsYXNzjVZZcxNHEP5G18ryGiNZCOMDU2BAByBMwhFkCNiE2IpsCCZOMLnW0khe
vN4VuyuO3Hfykre85BfkhVSFqthOmar8gPyoJD2za1m2hUuumpnWbPfXX/f09Piffzf+BnAFP8UQ
QFBBSEUYEYb9D7RHWt7QzFr+Di9bdoUhMq6bunuVIZjOzHchii4FMRXdUBlGLbuWN6xaRa9W82VD
zz+2dZfb+QnNLS+NXnddvlJ3yXKZP2VIlLbA51xbN2sFAbdPRS/2k5+KXuMOabOi2E6o6BPb3a6+
QtvaSn3GEfsHVKRwkNR1Z9KqEyxbENuHVAwIddWwHpP6rWrV4a74MKRiWMJbckvBCMPhl9Auca3C
bSf8n/8XI/tjIjOjDAPp3fSLxYViMTOv4ATDwZ1fJxq6QWgxHEdQTBkVWeSIiFavc5MSe7oNYmbX
lg9TiOI0xdolkPIC6SzDULr4cn2heE4oviIUF/ZWPK/iAi4yRF3L+8iQTO82Id3XcFlBQcU4rmyr
lk2zsFM3dDrEdJvgpjP320G+jmsKrquYwCTDvi2FkiUAu+qa7XBPPtAuY8UY3sBNBW+qmMI0Q3xL
ZcKyDK6ZVBUSpPmzLc5Cgm7EWyIRJYbL6VInpd3mvAoCZlbFLdymfC5pztKkVeEMmU4RpwXAHRVz
uEvFwh82NMNhKHRo3sLn1uIDXibABYaQx6G3pJt8trGyyO272qLBxZ20ypoxr9m6+O1vhtwlnVye
6MwjlcEMd5esym3N1lY4KZCtojvTZsmqya5BBHrmXK28PKPVfRcBzRUpofrt0Ed31WqYFe9aE0OD
AqFik8cqT6vNTeoQOVLVuVEhzn1tqlPyn95RMS2JZdb2vuZ/kmZFhtic1bDL/KYuYo5Jz2eEMlXG
LHWpKcuhhkQQQ3txJYqbvXg/lbDruLZW91Lu9EbgxOCioeCRisd4wjCyxcZumKJ7+qx8E7pSi5so
DM9bA9PNR9Yyz3uKU5pZMbgzWrKs5Ua9sDs3uw3vPq3zG9wp23rdtexWhUlDc5w2GPf39r7tfvm5
jeIThjF6UQreg1FoeSAK3qNQaH0ECl7j76WipNFDI04jSaOfxiA1h2nT5LZkyEXp+qWh4DuG4x0l
R8EP9KjsrUqn6CnjLL0qAbrjESTEK0pSQryAcu3zV3ri5Drg/x6W6z4a9BiR9Tsk/Ywg2QMns+tg
2dwqlOyRVfRkU6FVxLMHIqtIZlPKKvqzqa5VDD4n1QDmpWNG8xDepXkKioDAe7gHSElQYlISpAJS
ErRCUhLEIlIS1DxbQa4LCyQfikhGvTT6aKRoDNAYltD38T4BC+Y3CUy4iGf/xGASR375FUroN4SC
z2gz2MJxRHL0+MR9jh/IJAR6r4nND/GRj/k2qQWFrxeI3iNchUYPDeEjSaN/ZB1H/9iRg2MSPyWj
HG7mYBgfU0TUpKDhog//hMCFxewLHL+3TjknD2tIJ07RJDyt4cymHG+Rk2sY25T7W/YHSV7Dqzv5
nGyJd9bnE8Miyj6Lr+mb4DqWTZwKrOFSSQSbC57Lhc79hau5sJwjNN/IKVKOinlb4Eep+oDzNF+g
urqEfnrSD+MyVVWB/lkYp+q80JKUMUqBqNAoMqiAE424+E/BpzNGq6CqZDdQBHZGM9QSjeJHE6eH
sdrGfAZ41pH5HGq++ThpC47RbG6Djv8l9l4c0ebhRrEEXTrubsaR94mExanuFUXYh6GnFA+axoGm
cc/vHRn3tTWOd2acal6jVtrJvbK3ZTzQ1nN/Z56H2xoPdmIcxrLUMrAiVxN1Wk8g4ndAr/953c/r
fV7n8/reQ7nLYNPpRfEUn+IzfI4v8CW+oish+mOA9k18Q9X8Lb7Hjzj0P1BLBwiNLzoUdAUAAOIM
AABQSwMEFAAICAgAAAAhKAAAAAAAAAAAAAAAACIAAABvcmcvbG9nZGlmZi9jbGkvd3JpdGVyL0Jh
dGNoLmNsYXNztVeJextHFf+NZWlleV3LspM4qUnb4KSynESpyxGqNGA7pJFR4hAFg2sKXUsree2V
Vl2t0oarQGkpV4FytBzlvmlLA7UdO7S0HAVKue/7/jf4eG93JUvW2hZ88H1azezOvDe/997vvZl5
+l+rjwO4Hv8MoQ0+Ce0y/AgIhOeVc0pcV4r5+Bk1Y5hZgcARrahZRwV80aGpDgTRISEkoxOywIBh
5uO6kc9quVw8o2vxW03NUs34mGJl5khi3pgViKTWlKYtUyvmE6zmMhndCAt0lBTT0izNKApEU6xQ
KSmZOTW+oOQWlHjGKBSMYvysUdIyp6szbQURGb0MQrJ4LJnlb9tkbMcOgS5SkFlQs5O5XFm1BMQE
j+6UsQuXCwQVy1ILJatMBjvgKpamx1Na2UpIeJbAjvWIxyqanlXNEAbgC+JKge695Y66X0jCngbv
Tc7OqxkrhEHslbBPxtWICuxrzToBv22SQF90qNl5rDTGzhu2Y5IM4QAOSojLOIRrBHrWBJJFS82r
JrnonKJX1MmcwPZosl6lO4N0XovnSHgu63iewGVrM1JGMS/QG52oF+OPJHMYL5BwnYwEjjQY7wCl
0OYMs8C+JhpdHZ1JrXdPwtO6ARyV8UK8iKinlEpqkYQPRJsnNsu6QUp0YgzjEo7JeDGOV42pRZjU
li1TVQoCl1fdaw86X1kXNYkI5ccJGUlMUDgIh35e4IqG+blKMcPhih93O7RwCiclnJIxidNVFjXr
prAVlJLA4eim2jbGFsIZpCWclfEyTJEZTfPGDV0n/xomMVyaNyiBORy7vcytTbXRv0LGNG4koYzz
WeBQdDOZoeaYcgBfKeMmJnzQMpzQcEheLeNmKGR8njNyWyMRXeEgiPWig6mlysiBUPvLJV0jgagH
B5JDM14MOgBNxjwWCAAVl7JKLOcFPTiU5GQqcPErcm54rTDFuVGScQtMp1iVVScnPBVOsBctGRWc
E2gvL2gU54Fa8njyTOBEhKrweXbPazYkWbpCHNTsVD2D18l4Pd4gIFuGGwu7bCQ8CVWT3DT6IaqP
b2RHvEngZg/LWq3MzZIT60ssu/QOvEXCnTLuYpoMbraNDI46xZrcqWtFNYi7iSGhCHx4O7PsHQIj
zraxkQKvKsPi75JxD95NHJlTynPjRlYVuGorTUkWfK+Me/E+qiPqLRVFpxS7dgsxj8JHOdaR1vJF
xaqYtPDhdT46sqnCqksSRxPkFQd6d4qcc6pSmFXNs8qsrvK+a2QUfUoxNX53P7Zbcxoh3r05YMqF
RuHzpaqC8EnVmjOyFHCloJIEKbv7/0qXll0xNMXmqbcRU/x2mq4rXg73tjLczyQjowI5TdWz1On1
KDFE2SaUTZM4OMfWA/CctyWohlJTRyFhNB6v3CGBWHSo1QjYhwja5CINdcd2lsB1TR//A2Z26Uph
NqsMckwGD7Gy1mQ98pUiqyp8pNzXmgqBUNqomBn1uMakDdmjB1mtQOcptWydVDlTOM7Vc254zDAs
KotKyWF4uTuA5RAuYkXCqoxL+LrAnjVgWvGcsaDGU7aJJKHkFK6jdEroLNS/PVMfOlfIWeCEUszq
ankwZRgLlZJHJmwkyNn43w06S24uO9Q8Oq7oepq8nAjjcQqBFxmbP5H7nuBN5UkZD+HhMB6mD9/m
wv8dGR/HUzYdPA51LYU3jKfC+P7683F14SB+EMIzfK35IaXvGn1HTVM5zxwO48d0Omugdm2Mcf80
hJ/h5xJ+IeOX+BVtyWtrmJWipRVUdy2XKVTLZ6vkEbjwv4w4h+SYWs6YWol36boJ47pSLnvomNki
+J6nrt8I7KfLWqJ2F0u4l6pEw0UqUb04ddMRkZ4uenro6aOnn44jyWJRNW1gXEIlN1wS/iqwtyWf
SPg7bU6bT6WcdSbTXSVIByfQoSXC91HqRfhOabe97jtdB+2WLn500no/9dvwAXuMjjq0mX+QevdQ
K1F7ZWwZIja8CCm2fxFdsQOL6Iltb19EX2xnYBH9F2iOD/fRf4B0gda6n/6P0hvJ4kP4MGD3GIuw
e4ymze4xHp/dY0Ttdo8xBfAR6lfn7yJsAXyU+tv8pIaXAImChECDcA14gP4/higJMfwHCDyL5y9h
YHoZuyNXBB/DVdO+2KOQ0tPt1HQt4dnpab/TG7qI/enpAL30pKclavouYiS9hOcv4Xp661/BqMAq
bgBW8JI2KoAvXcHL2/AEDtOEJcw8YkO4z/Yq2zFKwMZwHON0Xh+1PeJYk3c9EqR0/wRJMNQnEbL9
MRPzreBVttLIbNsSsqlLCE4P+0YuYXB6uH1k2D9yEXPL0IcDI8MS9Y2YDSu0grKPwN3qglvFbSCE
r3URji3j9kdqQdqHDvq/AT04gT2YwEE6mo/gJN0tThHgSXo7jRtp7H7bvzYsfJJCApKYwKfwaTJj
LTg89plaBD5Lc26qReAaanmOFFvF24A1D9XzxFEjuV7pIdYNe4i/E3iwJfF78TlX/AjNZvTB2PAq
3rORvGNhsEbTID6PL9gLd9bsiLtAmCnSZlb4XTV07sQXPYS7WhPu9Vy5pzXh7fhSTbitJtz3UEvC
u/Bll5L1K/e3srJDgAfDId7XXASjLoIdbgrGlvBmypbIW9enjKN2vE7tDnzFJowfF+xZX8XXqG2n
sTvwKPWi8LvFzSltTmFzylpjUVukdoQkl4j/j+Eb+Kbb+xa+a/e+h6fxI/yEOBTEr/Fb/A6/xx/w
R/zJTuU2Wi+IP6Mff8Hf8A/s/DdQSwcINSHCnA8IAAAlFAAAUEsDBBQACAgIAAAAISgAAAAAAAAA
AAAAAAAxAAAAb3JnL2xvZ2RpZmYvY2xpL3dyaXRlci9CYXRjaFdyaXRlciRQcm9kdWNlZC5jbGFz
c5VUa08TQRQ90wdbYKFQAQUUEIu2RVjwrQWURwyQgkQIJvpp2Q7twnYHd7cY/5MmkkhM+OAP8EcZ
7+xuoYZS4MPO4+455947d+b++XvyG8AsltoQQVRBTEUcLQxde/qhrlm6XdLec0M4RYaWGdM2vTmG
aCa73YoEWhW0qWiHyjAunJJmiVLR3N3VDMvUvjimxx1tQfeM8gd/nd5wRLFqcKkkdndd7jGwVanT
qSKJLgalwl1XL3GGkcIFemsBIp+ioFMqbqCHIeGJTc8x7RLDfOYiYqNA8tnCWZaBhC/cp+ImbpFw
WXfLi6JIAU1dU3hF6gyoGMRtSpd/ruqWy7BwPZW66N7t7HHDy2c/MqQzq5edTnabIRYEniyYNl+v
Vna4s6XvWGRJFYShW9u6Y8p9aIx5ZZMCnLhWfHRL1rhXFsUN3dErnP6RRE+mwan6d2aFoTfTOCcm
ZFznfvm0VYZR0rwkZYa2TVF1DP7WlPl01QU8KXWpmuvc9ZaF6ynQSPLyRKlwtavftSCE53qOfhAk
7CZb8LgNT/BUwTMVz/GCYfgsfKdqe2aFh2mEFIbWnZoKw1H9SZj2odjnWgBc1u2ixd10QYj96kH+
/GGeJ259PeBL3DUc88ATTj1g0dJdt4HGp+be/3sZYTESeMXQGbzcfPhSk/Ro6etgUFdsmzu+O06p
JmqXRMEbhrErpapggWGoOZRqEoAxRY0jQo8sgpRsQbIfyC5CcwvZ4rhD4xDt1hBFjOZk7hdYbvgY
Sm7iGB1HPnXYhzMa+zFC4wiBCYq7GAX8lZRm/kqKR3GP1q0RMksT0E0tKE0A6WmaZglVcidkx4+G
HgI1JfTQTY1mrAG9F/h2Jfog7of0GULL80jkxk8IfAG/L8CcJpjAA2R8x+3IhkoaYSQjnvsJ5XuT
MOKhDHUZ5E7J7JTc0ewIauQ4xn3UQ0z48yRVFuhEJKxqUNNp38bwiGqZwEvkKd9Zv+YR2k9iDgN4
jXksov8fUEsHCDImkT3qAgAA0wYAAFBLAwQUAAgICAAAACEoAAAAAAAAAAAAAAAAKAAAAG9yZy9s
b2dkaWZmL2NsaS93cml0ZXIvQmF0Y2hXcml0ZXIuY2xhc3OtWgl8VNXVP+fNTN5k8oAQ1mHLAAGS
SUJQFjFhEQKUxIQgQRBcH8lLMjKZCTMTEG3pplRbW1u1tqDFirW0X1u3SiCgVbtoa/datbZ2sVVb
u9q9IMr3P/e9mcxMJmG05Ufm3XeXc88593+2O/PUm8e+QkRLtVU+0silk9sgDxUwFV9p7jRrwmak
s6Zl25VWW4KpYEkoEkosY3KVV2zSycs0Wk3qTYTCNWvNeFerlfCRTq5CKiJDpxEGjaRRTDOisc6a
cLSzPdTRUdMWDtXsioUSVqxmpZlo69qs2kx6Z68Vj1vtTKOaBqiCYp1QG21QCY3BrDgmhaIRpkDT
EFRb7Rlq2TiDxtMEJs822Ypp2lCLFCtqid+gSTQZSxLRnlAb08yhlmyU8Q29YSte56OpNE2nUoMC
NB27DM8ZpAhbZrsVi0M15RVD0W+y5yimZgrlsmGETk720Wyao1O5QRUUZJoynLhMhT1mLBFKKJ6C
Didmj9nWZdVsNzu2mzVt0e7uaMQWdX1yruKoSnaoZirPd5FwVmPQPDqLaQQmt2232ls6OuJWQuGp
UYjON2gBLQRfViQ1xo0+jJxj0GI6l8kdxxDTnPI0jDSF4om6rRVpPS09sqUZrpOldQYtEUCXxKx4
IhqzWnZaMVFDworI8DKDltN5OG/FE9OE8lyEKjbJGa80qJ5W4fyujPbG0D3s+TXac8DDGnqHTmsN
aqDGocHRmCRZ0AEri+N0ppcPj1bhqYmadVpnUAuth4SDGYcuQ/H1kNyK2HreqtMGpjFqZiha09Cy
+qo2S03WaSOkH7D61kQsFOlc2RsKA1k+aiWXlzaDKzMQs9qisfZAW7Q33B6IRBOBbVbA0WggEQ3I
3C0GbaWLIYzZ06NOrNpRaxrpuopBXc5udULiUiFxWdZK2xUNs9JLVzBptQFRzTaD2gh7uzoFSGPL
KwYT0qkjw9XZxGT7LoNCdCWTNxG1O7MpOEL46AIKi8/sZhqXS0icUpR6dNphUEzAn77b7njCwrrR
bb2xGE5oY6jbag6Fw6F4ESWoV6edBu2iq5hGZqIdeo0nYpaJpZPL04Fv98rWeNSVwLFfbdA19E7A
GwcR3s20anhQ2d64rjGdaEdvpE0AUrPGadQV0R56t07vMei99L4kaAYzAM13mz1Mi8uHpTa0ALLP
tQZdR3shcSJqi16SIbEyfvEt1xt0g8zzmsBhd09CqfBDBt1IHxa3EbraUvhvkO6bDPoofQxzRVgT
ToFpfAbVBqcfHNxCt+r0cYNuy7KwhtRSvcuMr7OuSsjcTxq0TyDnjqBDp9uHtvdmBAOz09LpU0xl
wx1J2QpbIB/tpzsN+rSA0rXd2i3vBw26WzBV0B7qhHeTrnsM+qx0FSUApnjC7O5pjuv0uaEZcUKH
57Tzz0d30BcF0F9impQD0I2NWxsbKzaJHu8z6H56AOyY7e1Z6E8a6lZxf1826CHxfe64udMqokPU
J+78CNPleYeP7CM/U9gsa4U91QmT/eIFjgl7DTkcgI8epkd0+opBjwp6ZuZBFSceVcEJen08aZuK
ZlNUfMdj9DWDvi5nUBhGxyYz3GuJUp8w6En6JryTCRIV5Y1DipBx7EqGpwz6Nn0HilYhcU55w/Au
MU227xn0ffoBWO4wQ+HemJWN9FSEK6Qf0dM6/digZ+hZptlDnUtDPBo2ZU2TtdNCfCnesHrFqssv
XFff0tzcsHHj6lXD5QSZi+sECj+RmP88U2v+UMiTekVjCTH9zKAX6OcSidok0DHV5+UBczrA+mgk
3tttxdSZ/NKgX9GLotlobLUp6VQgp59LLZJIUES/MegllY4gzLdfGDHbtkeiu8JWe6fVrtMrg1Lq
ZrPHRy+TqwTZ+asG/Z7+ADNKWOIIA+U5mUS0bw+1mQlLuc8/GfRn+ovKKsIqzz43J5MDi4YLJy76
q2jzb0xz06mAxzPqaw/9UqT/p0H/on/DMmJmm9V+vrU7nqW2bFryXkQn6KROrxt0SpzwiIxRHEAo
vhqGslsQ/KZBpwW+IxUqU5j0MbOms8tgN3syTLbZTHRJnAohBfaUw7E1YjfWDfZyIbQGP9sqJjc6
Q9dSlUAaLjLY4BHgKGzGE/UAoeRA7Spzy5zcmC2SzqOSWZjqWxGLmbvFsfl4JLmEhRKDxwgLXnic
mDBRxOPoJp3HZygA/TpPzCAF8mWrZU0RT+BJBk+WeFSAFAjaFsJT4Q95Giz8DHlVMkPiAFPlmS2m
bH0s2t6LQ/VxKc8weKaKS7ajhPfjGcLObIPnCDtesGP7RUyuMDjIlTjHbjskDptVO2GzThzqQTHD
k3IQNQbPY+znU7NWdJpynGMGFQnKAnm+wQsYVcZoc5cZSmyMmZG4qfAKLLrhljd5+Rw4sR5bnlg8
sN2yelSCi/AXSHRZgbjZbaF3dzwQ7Qh4GXXJyIAZt4faYqEeJXCdwUsEroBnQ6Qp2ikc3+nj5Xye
zisMXsn1SWNX6m6IJKxOVQjvFMW0dIinzohYzgwxB15t8Bp+B4Db05sYSLDSzy2vwy0hNzfApBnB
uTsvv5iF47ccljeo2iGuzKfJ4GZeh1ODe2lvgfakIt6Yd/RozHcvOfY7eL3BFwgmjXB0F/ynXV/6
uJU36nyhwZvkrKafsdZHwEO6h+NcoQobydjlYO/ReUtGItwUiqDATXpwvkg8uIcvEV1fyrQ22+UN
8oB5ilaCUHK5EL0ii6h4nbdPVGfUTtdwG1Np7iCTSt59bHGHzp0Gd3EI5cig4FEfDYcBtaicrQe1
lHjTabmKltREiRa83eAwo4LQ2+xupnnlw63JAW5kFxw1uId3wD4hdmsCKUTyWqEy73SjolGiR9zg
hIQOVDRXlZCXd4rSdzGZg5SeLyjznShi7Db4ar4G7kksheld//NcqfEtGJOX38V0YyAwK14bMANJ
NwkHGU1Y6AyYiYDt9vFSFdhmJXZZcjEA56iuWAJmpF29qQ3mBjaimSQyJ568XAjFU1cKprjzqkA8
ilWgHUrIoBCQqBuIRqy5yLn53eJS3yNevzEdC5KSy/0cv8/g9/O1kkKbKIPLcxQ2F+dwmZsQdXmv
wR+QMqcgZnVHd1pevoHp5kBgLYoZxUd0VwTy28IpFhEa5gY2hxJdgQxHUaVmOwIicshbCE49Fuvt
Qd4QiPVGAm1mxLlRaYc/BVu9oXgXxjpi0W5oLmDt6DXDaTQGDmBuCRXyNi/fCFc+xOGc8Sw2m3aQ
640AzmogMRAeMw42AC8YgFxW+1zR7kcMvok/isAuFY9QSaszpBCtWdUbM527g0N8s8G38K2oUVUE
hl1uCyPqn5c3qhtzEa7Y6uXbmK4flmtoDJ/AD3QbDgeiOJpA+eYVDRsvb11d37JuVWtFVUondigf
gGS3uTvQFWq30vQ6MDigMan85Sh9ZPEnDd7H+5HuokboNu3kcE55LqANhqMg7w6DPyXI87ZFIwlY
QbyI7+RP63yXeJ+DTpV2ZqNlKisf0sCTGRWiJJKxz6Dy54OSYnzW4EOyd1Fyb+SPkr583uD/kzsV
L6Dr1LZF/EWDv8T3IpSH4vaekr80Dp9RpCrcM7O2VRi6H2bI0yQNvk/C9pcNfogPy1cCcskhmh26
sksSGrrmTs6AvM0trRsv39ByIdDAxA3It6WOSZiOuC4iSWELW0OdETOhSuqZmTFgyeDDXAbC7UOy
l/zKYvj73jy+iKjYhBhRH2235FuUUMRa19u9zYpttO2rpCnaZoY3mbGQvDud7kRXSPCRT+6HAK56
cfZOqi7pUHYKyDQ21/0CHELm/rt7kjycnUViyZkOSbSZ65p+CMX7Unfc4HdhdlWQx26iVjh/qWWB
Bvirtu1IqBzuK/PmRJ2OZV8VnBmHkk4VmjGrHscriuat0H8kuqtZEqmOUEyuANz2vf6svC7DUCfk
K3qmfYoOL30basv5ncwQZ+RCEIU/y48huQ3uskKSUlbnAdxUaYqF4zKTYrtSrpOv5JBMtAgPo7LS
ZmhbXVagcoirSJVMIQvbBir+oujAt0rqO5cVkd0tPdL2xKK98gXIubk2zqGM7NxFlNOQuTbXqrwP
cv6ZaeXgYP1/x0H2OQjJ5W8JjLko6N0h+E35ZmbRWxEqWUcrEs63BUx7yv9nSq54Wyp2b1e3YW4B
ItPOrLoip9lkXyv9L44F2HUqAyYtEQVDiPPR5KVuHgUCquihWU9JuzJvfzIEp+JMx4TN7m3tZtnA
/UHZIqaL325JlkeKhCjm7Jlx5Ve2MEuiHOV3XtRLkhIlr0fLFmRRznFbkBflyQ7lwdfOZfNV6jT8
xU5ee3hA27oK55LD2gY4GPw9fNnZWV8SKg7ysrZ00XIQPku+acmf0giHkvzKoGyeqOXMcp85kvta
o72xNmtNSNKF4jQ8zxWJETzWgfFmS1I1SahWRqOJOCqYnmYr0RVtj48q0Eb4tJHaKF0rNrTRWgnT
jAH9hiI7o9utmibFOFaYHaZciKDGLepOf/tOesXrLLI3WIuCB8kjUsDo9t6eumG9VcZCSeHe3qC9
5fBrKwaP1pvhcCsUV1fM00Z5tHGoPLTxhlag6cXaRGUn/+1hFWuThvgicxM2nCIbTjU0t+Ypxn96
YJSHa4u1GW8BZFtxmmVCZpahaZqrmA+Cbrl0VBj8Jp/GcKW8VRl8it/A21x5qzH4JL+O3cqKNdtW
8tst2/OC3gKht9Dg//AJ0Csv1hYzteRz9TvgfPOAvNEQiVixejjJuOSu+opkmHXb36B6VPqDQiJJ
FHMcN6xr5yGjzQururaSadrwU5Er2pNpHhWRhuLNS5O4j48Q81G8adxPJfLjMrRL5FdW6jmeJqhn
BVWr5ySarJ4jaRTWHVPrjoPaAlqI9lj8efhhjDyC1p3kIjee5wSxR/A46VuOUOFh8gUrD1NxsOow
jQ1WH6aJwco+mnKYZgSr+mjWYaqU59zDdPYDirj8KG82FapPN83AtnOwTTn5wdI0CqK3kuZSFS2i
an4Us4L2lvwYP07y7xwlEquWCKOploiB+pW/ymeRSzF7A96loi0NVrr6aFFzsI9qhZOlwYeouI9W
4DG2j1YLUy7F1Hjy4PMs0uls+cUWFUMH02ihYiJgk0oxUcpf46+DCZ0m0vf5GxDrCUVBc8aeTI19
E2PfQq8bPRc4+n0KjH6bCtASRldjlYgzRnE4iDlbYyMVA+eCTC3kr1NMGfYym6mBTUBuOZ3naOFG
9AlTC3Em5++jecfpgi3HqRUHd2HJpj66CBth5JKSy9FGw3yMLLT6qPMIbX9Utnenbb8MMi2HVlao
7W1pF6Z0slBpgpUmbNYWKvmZvyM6Jl4wSBHfBYnFkErxqhk0gnzof+0oRVZW9hMQHpx+jHYT9dO7
NHy8n6nWY6vmA7UF/oJ++iAyZN3v6aePYMjr9/bTzUz7aLG0PsH0GO2vLfQXHKc7tvgL++iAfNwl
H5+ZAjJnj6XPH6Ev9NO9Gm0+dPrrGbp/EI8Zoh2hftgF6q5FheMK5Q2bHqRaf8E4fVzhFc6jn45q
2O4Ov7ePjo8rdF4f66Ov9tE3+ulbLtp8bSEfOv1Y5iYy/bv3p9TcSPLLplXQ0WqaSmtgC++gGlpL
66iBNtH5dDE10RXUTBG8J3DSu2gDXUetdBttpHvoQnoWzxdoM/2eLlJH1AF9rqPZ/D3+PixuH9Xz
D+AexPZeSx3baw6UpfVD/hFOxE1/5KdxeC7w8DQ/hFEPOHmKbkCrAPw8zj8GFR27buVn+FnyqiO3
TeQ1B/z2yidTK5+jAgWDcnKfxpF7dSrSKcFufMhTp1uITtKyN2i6Tg/zSVo5CCs/AWdLkkbjmg7K
I4D661xLJhe3H+SLg8nzepB+2E/PuQgOx4FK8Bj9VDD0C41gYr8+Ti8D/r9tdkYVzo7R72TGHzWq
OkavSfPvmAxv8Y911f30H8GU+wGBzMAub6hdjjKd4w5W93MBEmh3H/tqC47zyC1HuLhWdy3yYmA0
Uz+PBTwL/YUOPPdKS+DJE2p9VX5fP/tl0hSFoNoif0FGF5fWGn7jCRrrN/p4ur+oj8tuPUAFh04/
KNNmsYOz8e5bb6dC9yLvIZop06fJ9HLBO1ZU3bqPRvh1v5EE+06/3s/VTPvJCPr1Pp57iErGeffh
TaQ4+xDEvZb50Jv3pDmMMbxowGOM4cUDjiIF4L00HZ+XIBJdSlPoMjjyy+FNr4DTMgHfbQBxG0Dc
jjeLrgQ8t1MXXU0huhZvN+PtdgrTAeqmxwHxpylKr1APnaAddAqHNAo4GUe9XEk7eSFdxYtpN6+k
q/l8uobX0zt5C+3hrXQJX0HvVeDvgRd/mrbx8/xTtF6hFv4ZvwDP9DhM59P8c5hGLQf4F/xLAMuk
E/wrtFzg5Fl+EeB3g59v8q/RVwCuHuXfAPw6eHuYX4KReAHDy/hlibUCQscFixksADDtHV5J7fDb
1A6/ww423VdTdH9PujKNdVR0CmTfoC6dTuD/afjaQtgJ269u9XBM5U1ar/MEne7QuXTif6j0JGkl
I06LncgCMSVPRkB4KWk4WK6rgNrlwL8paQ6uZVMrHd92VuXUpD/r49r9NLkqvWPp1KO8rJ9XiUtz
waV9u2rAQmB8ykqqKo/xWqI+Pn8ghgSVc/8AdHc9YusNwMcHEeY/BHd3AxzfR+DGboL7+hh10oFU
4C+hxcpliWvpclyWF3i6QbmsYri5P8j5paKvPfZcauyPGBPdjib3m1SinM0JPgvaKUxXj9zwOynO
LeiTNGB+oLKPW2BRlX43bKhSTGg/TYNwE/t4w34qlu7PoHszunU37MX1xVQmUaI0fBdQdxCJyd2w
gLvSUpn5Kdc7n/8EbLJqzQTmNNUKwlm7FdcF5Kp2IWfU5KdFTkDfI714TjnOF8HNbG1O6ryy6hhf
rFRedX+KEztufw56+Tw4eTAtl5mS4mKKsgFkrDRW2UB6LjNFoTc59rscucyf8WfwCIe768GdR3Fn
o6rWDfbeCECJx/gyxZzfnc2dBKSjSP8eS9NROnd/kcxUtV5UOipEyvMa+HRn8PkXZK3sjL2KsWw+
/4q/Zl7n5FxPYmYBnq0ZQYBNJ9U4yu39fKX43nEq4VAuv9KeOzf53s8RmRkL+D0iXi/W8lVeyk4o
n6CZ2G4eomAznhvoh0rMBWqsNSVmK/8N0ZtV6+8OFFr5H/xPCDGT5vHzUIInlVqpHv5XppHLD4Xs
Y2CfY+R7K1Vm1FzlBJ6tVU7cKV0necgYfmfBI6RtcYk4rVvc1SpgHGjd4kFr+lHe09rH78WYzxno
5+s0UBltr73ehbWYcOj03cFgpaPBD6YnazARRIylAy7Azvt/DCg+gzziOWSpz1A9/QRh4XkEhRdg
+j9HPvOLFEwnUSNylxcUTPamdLVXOeP0RHOvcqN2oglQnSIdXvJ1uuRkDsD+G38LEEBsINwLaAv1
zbZMH/Kk66N0QAXqxEt9pkrf+MP9/DEPYudMiY5j+OP2KjV9i1st7uNPJDNoGwzTcCREL9I4+g2w
/iK830socV6G9/stxH81LaPenBJ0s0K8LZaH+HXaNCBNsU8KXcdr9Thea0IwAB76+XZNAntlwO/u
5wPuNEjaFvddpE7fw24/SLO4CQpipFoCO1atpFeakOaVkMmPx+4o253d90A02X1WUJziAbX9PvIr
z3ngOJduAR9H+G47ZGTz8jCej6A2fTSNl1nK5km1XlO+SVpJXmZl8lIGXk4hatq8fAEExLCXJXlx
kiqP3/MEQSEeyZ5up9GVzvA9wuoY+83WXSaTtiv/EsLJvSiY76Ol9ECa/S5TrpNU61cOo8tSjC6z
GcXauSoJ8SiWC0k7RdUI3aOKNbkXcRj/OwgKQnag4EgxzsulzHmCLgtW+Qv6+HPJIDxd5PjCPlpj
d2cNpiqOJKn7NIVviVz7qEQM2hl4QEuX1Ybox8HvbZD1E0jYPolaYh9Sl/1A2KeU3MuUdnekILpD
BWCRe4cKyprqm6mqB2mJBjygaGowOKcG8BKfoh6dlxf75KbIUcAKrJDVI4KIqksrBw7CLoAL1CZt
aXYyIqX8EXASiKPFmtxfOeTWQBiZVRJUwRHH7jPhrDOuIWyal6XRLEkJVpKiWYCcyqa5FocpcPCJ
MqtL+/jB+7NorU6LsL4ULZ8qp1i1pBRzkVvzykqtUPPZBs2lWhGpgg1lsEsbo43VJqiWX5usTVOt
Ui2gTXf6Zjp9s7U5+LNbwVSr2mmN0eZpZzl981N9i7RztHOx19ng+Q6ardXSRFjhIa2O/DyBTmhL
Cgq5lIq0pTSJ70T/soJCbbm2Qqsn//8DUEsHCKvuejI6GAAAVDkAAFBLAwQUAAgICAAAACEoAAAA
AAAAAAAAAAAAJAAAAG9yZy9sb2dkaWZmL2NsaS93cml0ZXIvRXNjYXBlZC5jbGFzc31U31MTVxT+
LtmwIVkwBgNqk4iomB9o2mJpSyAtiSDRILZBUPCBJSxhbcjSzVLhpU/+A+1bnzq1D7zWdiYy2uGh
06c+9q/pdDrS725gwBo6O3PP/XHud77vnHP3j9cv9wCMYdGPNnhUKBq8aBcIPta/0tNVvVZJzyw/
NsqOQPuoWTOdrIAnnphT4RPoPXIqObZZq+Q2zeqKYfuhwi+BAgJKvJCYkxudGrpwijD6xoZRWxGI
xPOJ4gkImQ6cRkhFt4YzCAvELLuSrlqVFXN1NV2umukntukYdnqiXtY3DIJ5piYeCISbeJuOWU1P
GVuTlr2uOxkfegXaHm1JFucki/MC1+Jvhc6czMaPCKIqYhouoE+gu0UUgYBjcXXTrJhOXSB9PMC4
K1lfrhqZXKL1viTXr+ESLgv4HKsZX+BM/G1W9B3AVRVxDQkk36jV4bX2qlGrOGturQrSfVDDNVwX
8Ncd3Xbq86Y87GmRhEJiQap9V8N7eF+gc9W21o/Jih6/kl/T7ZLx5aZRKxuZQqEZ6YaGDzBMCmWe
jjvNDsj78RE+VjGiIYPRQ8puBsdtW9+uS39rY3tmVUCNL+YKicWcpJHV8Ak+ZfUsHvQe5uI/9ZWO
OQ156dj5hMruM612Xq8bDJ63VmhOFc2acXdzfdmwZ2W6BUJFq6xX53TblOuDTcVZM0mlr/j/7ZaR
qVvMtagMIQy9zNSKnIB3edsxCNe2mJPQxhaTce7EHiP3kqOXv5jWN1w2KqZbVygh4XxmvUmGoRak
mhZURIGxZWf6Rqmh+Xb9JWvTLhuTppSrHei5Li+z3qf5DwAEzstHx5nCNf8G3LnJVZpW0HqTLyCe
c9KGCY7t7mYnJjlqTQfcwhRtB2tXOLj8Jzz0BB68gvowufcCHcXk9OBe1jOshJXoM2QHw8rQsDfs
Dfb9gAjN1z8iTPPoe3Slwt5vG9DmdxD6GcFUqKeBs2FvA+/MP1XEzv5vqQYu/kRsj8snxocEBOGn
nBhCGEI3spQzzXUJZ12effSNUdBt3CFbskKR5+Cdu/xmyPmei6TsE8Cr4jMVKkdBdf8gJf5G11+8
18Fbnzf1iR6qk0j3kg1c+dVX9Ix5slE5f4aRZKgn2kBqWElFnraJsPIdgsmodymqLu0ivQNfkqdD
38xG5Ymq7kBRlrI7+7+nIrv48EhXkuyAKNXFGPkCAlTRjYvs/X6OlzCCy8z7FWoacDXeIJ8IUtQ8
y0KSGZXdp1VZE6lWEOUWfyBzrGOAEeY587i6b6P9NQKu3n1clfoH3AW7Sdp9wh3b87j2Drfxhqtg
mhT4mNvDBup3u4NZ3sVYA+O/IPjcbbejLgpwfOh21sK/UEsHCNEh9fvyAwAAmgYAAFBLAwQUAAgI
CAAAACEoAAAAAAAAAAAAAAAAJAAAAG9yZy9sb2dkaWZmL2NsaS93cml0ZXIvSm91cm5hbC5jbGFz
c61ZCXgb13H+hwS5IPQkUdQJWZao0yBAiros2aQukqIk0rxEUqRFxZaXwJJcEQQQYKHDjpLYuU/n
TpT0Si+1TdrKik1Rch31dJrUva+07pXed927ad04Mw8LECABkulXfeLu230z8+b4Z968xde+dffL
AI7QZ3woQ7kBj0IFKgnVF81LZmPUjI039o5etMIOofKwHbOdo4TyQN1QFbyoMuBTWAZF2BxPjjdG
4+MRe2ysMRy1Gy8nbcdKNnbG08mYGSVURewkS4knrxLWdGnhMTveOGZHrcY+05lo9mIFoWLUdMIT
y1CNVQZqFFZjDaFmPjXBSFqpePSSRQgEumZ1HXCSdmy8ua7YCqLyOoX1om+VXugkz3nhZ2mirmPF
hOQ+hU1Cssx9J0QGNhN2Fso0HV5rNO1YjULRkn3yoRZbDWxT2I4dhNWFTEKaIqwKJy3TsU64PrHl
XX+gmNLnu5a0anGLvdhF8ETj4UkDAcKGQpLehBXrTTh2nM0OImSgXqEBuwm1hXQDjhmLmMnILD1j
oa2/vWWwnbCtazHiZpG+R2GviK4Y7u8YbPdhPw4YeFDhIA4R7s+JCE+YsZgVTWnj2jIPbEGchRH6
luSgvIXzfFJMcLOo8bBCE5oZAU7yahc7iqEcKMUn85rpiMJRSZKKcDSeYnAcz8aZOTp626+ELa2A
gVbC+rngbE3b0YiV9KEF5V6wC3easbgzYSVrMzlTa6dqU44djdYm07EYM9Retp2JWqE/pXAaHex9
M8FWRggNpbE/f8VmEfGIiOiaw5nJ8EU4exR60UfwOvHMJCdyYD4L0x5Dv1SRAcLaYvoNGTg7D4xd
dmwyEzZJoGGFR3GODbWu2CmHk2PfkmI/K6S5bkTknFd4Ex4jKE63SEs0ygSSaruKSnNtSbPvWVLK
YUsu4AkDpsIowoRNJWpcq5QSBkPCTKa4Hu0JzJVT17UQJy9jYczAuMIE7Gy509wZW6R8lsXH5lS6
wpgVkGuJkwpRTLFa1lTC4aK7LlCU1ECck3hWbEc0ao2b0ZbkeHrKijl5WH4zYXseXSxiXelNO71j
rfF0LJLKEXrBDl4mII6YU+a4FRE8pAUPlwjBInjIezM4kYxfNkejXM6GvLiSLdO7Y9ZlicWTCk8J
Aj2OdcWRqnJN4a1SVVYN9p/taeN6dKH90Y6BwY6eUz4u5G9XeBrPsAe0twmPFI16KYUWqmgC4XfO
g3BbPHE1W0/fjfcYeK/C+/D+kvV0lp4d1jLY293RdqG7d2iBojrL0Szo/qDCh/Bh9sdUXDbCcwvY
t3De5Mktuo8Y+AhbUQLEvWNjKcsZsBwfnkW5xOnjCp/AJ7lS8GYl6GNA1ATmZdcyfBqfMXBd4bP4
HGFF4TTnfsrhrGUE31fAm3krseJbcw03L9+t8D34Xg0L4astIB9Lx8JiWGNf0orYYd50eeHP4/sN
/IDCD+KHsgV6vmzWgD3AFhIeDiwscSH9CDcUfgQ/KlU7LDlCaAmUKgg5XzYXtaEtHktxWia1CV9Q
+CJ+nHeusXiy3ZQKVFtUzRxT3ZAE5ycVbkoSlV+Mj8rzLYUv4XlONS5fjp1BYzCQKVlmguVajZPm
2KTZGI5PTbG4wXjCDvdlaXWNnFa4LSINR+Y6IpJ8dxTu4kU2OpG0xmxO5SeKpf4SF1nKJseuLsNL
4uovE7rmL5bdykrKKvRaq53zm+D6pxV+Bj/LG4nr7H7m55TbVtTjebzSKAfx8wq/IHWqsqWvr73n
hOTuVxR+EV/lVxErakl1Wl98TxoS4l9SeAW/zJUsmtm/Ghfdv+aisBy/Klnya7M76aIemIV3DTz4
DYXfxG+xCtx6RHk72btUMSfdgcbs7yj8Lr7O4JsyE4SHinovx7CQPRW4IfKOGPiDbO9VuIP48Cr+
SOGP8SeE5WYkMpBOMBJTKYu7pg2BknvOnxKIW60/x18Y+EuFv8JfEzbO7wbdDpJDsZL3Jt4GE2kn
WzWO5QUnxzDM+S2LtF51cu2nax+T5Qvgdvlv8XcG/l7hH/CPhK35wrjBcGZ3g8wzK1FxdvDkhYdY
0655xC4Rg/g1/LOBf1H4V/xbwfEu28x5xy1H1EtJC1xaUN35Vh/+A/9p4L9kf/0md4HFzGClAudb
Bb778T8Kr+N/+Q0nT5ih7gmMyMQbXDGIFJVRebb8a4W64qJOlW6nMuOibWQn5yVVKKokgwHFIZYl
OztF8mtUpchHyzi9olZsXM6LfGbtkInlilbQShafSo+mXMvXBjqK9rGv0SpFNbSaBacSUdspftbs
qDtfnHmtonW0nuBLOVzJUsO26FHUlBEv8SG0rHa3sN2naJOwebnD10xe4sMn+XxUS1sN2qZoO/HB
csdCPeWOlszOyw6I6y1FO6BTROxS9ADxYdCwUx2xrvi4nhmRmaCikMxU2ilpCDhObfEIh2uldM09
6alRKzkoGObdnE9CZnTITNry7L70OBM2Y6e21N7mfgpoFh/MQr9NTlA6/VilcPbEt2WRkxvnNGdB
eLLbTLir+3INKOvgS8fG7JidmpBsJ57dlOf0/nTMsaesHH2zQU3ZJC9KwGAZsMdjppNOsqiDRfvo
wwu3+EdZY0/KlC5ta8nNP0NaN8T5tzCJZBLXsgndoYiZ7LpMmFPSOy7aW0gA54GQ4C+5ZxIS/8+7
9xJ09Jcs/5yHS12bzz2FWL2ayOK1oZT8w/MVPsog4UPzrqWtyrGWXVk35pJA1VFzajRi7nA/KO14
UG99i7qgSFkRcFQkM73H6iLz89c6MNu9ljh0ZUUXFeeRjmO+1P2EB5YmdYTrh8ucweqOfYSe76Q9
6yrcGeY9a5+M2Unp/avnTooFpszMUWKvPg4uGoIF8zBbZLUGHku34LuWxjFPnz2EuoULw+xq7FLf
ABfTsHVSo0y5lXW32M4+aI3HHQa0mei2nIl4JLWyksZ9NEG2QRcVTVK04MBvxy7FJ63GLq0Oc5hj
pvuZdtlU/tMr+TFzmTILnOZ2JGqldnTF45PpxMIRLGCUZPy/TWaWXJi3bv5smxmNDrBLm6spNmcr
zn5OGWFvJfgAQ29WZNJotfx3StAOMe0lob2s6DF6vJqufgdRHKqmp+ZkkSu3xErXZKW3KnqUzlXT
2wnbA4tnBrM9I2zvUDREw9W0vprePfv5q9S3P/cVM79XmN+naIAGq+kDxZO+WOFg1g8J64cV9VJf
NX1Evj+VqGeqg7f0ZBunaUp6T8P1kEGfyH5yXwxyBn2K98yFSXmvzBBjD59OywA+EtXIbxc8qpHf
BPR9k76v4L8KfBVE9TwaY0qh3xa8DQqGXoARDNUsv4OVZXgBa3m8wR1vfI6pyqiBr+uYH7iPz02b
UIX7sRabsRVbaLee09KokfZA/m3TWhCPdtFe5pc1n2d+oRoKPg+j/CXcP4MtwzKu2akXq3gJD5wr
v4W6gXOeW2gcmMG+rtA0HvoKdvLt8Is4du5FtJy7jbaaE9M4KZzT6JxG922cuRe6KdZrPbexL4Dt
vP4Otn4XHsBOhPi6DwEcRB0GEcrTecjVOcRv99F+9s8BfvKCXseggf30ID952JJjAB3EFK8htnyB
3wl3K2uxlm0ZnMHQdayWpxmMzODxGURuoHIGF2925Sku86xzTZL1Z8VDt+Hc03K2stYx955w7diI
Sr7u4cjtZU/v47k9PLufLTuQ0387+/8QPaQ93ZqxROu/DOWbWw1Yxw16eNYEatbBPMxER+ioG5Y0
L1MuDtChuKxD0V3PHr96C2+ZwdvqRWnPS3iHxOZdHJUPDM9iQk7RwMOQHxzWoxlBHNa61WZE5vAQ
wgo6xioo1vc4X8sK/NqSU+brzCcoG30Rz7LDPtrNenzsDjgV7uK7gDv4vjLU38UPy/DHysCzP8F/
z/HfCzOY6XHd3OSp93sa7uKngGncY/03+j3s7lv4ObYnE6OXZ20IwsfX4xzzFvZpK/u5jVFzgrHS
ztqdwiM4jRF0wESntu1ARsOcbaOubV6MUCu1cVQOoh536QTbcowj9Aq1w5NvL/x0MmMvPck0Vfzm
mmtvkydU38CWNFWI1jlgPS5PM/haU6W/0l9xF7/iukLGvy7j3+ax5y5+z/WLv/JlBP2Vd/D7hBuo
bTLkxbrcC9Xk9Rt+7zT+0G/c83tussoB9OAxvIoIJhmIr7LC4prdDCSgm1XswSr0Ygv6mPIMA7If
RzDAThnkmbPM2YcnMazdcxoG0/Sz2ac0gK/lHHUNN9kppEdfotMa+NdwWzuqCo52nofXiWrnVVAH
z0sRyUjrRKWG9il43uAFDQNeA68Z9Ihc8ay+fh5k4NU3UC1zRaZ5UlN4v1mAQJ981nMrY0R+Mpa6
lU1ZTtWab/AlJIkrg/rsG4bUzRyKKrVh5/PQv0ubCz0Sc3U11OaW8YpP4xkX86/Lj9N8PxOsnFMB
z1XUSxXsYUT8WegW/mYa/zSNf29gLP93w8vY3sBV8QY2NXn4YXXmQTVV+D3+Coms595zvJCfoXiI
rT7C4D7B90xp2cwxAi5wCX+CKUwujqNMF2bKCxzJiDYiyM7x45AuimLOGerWGwmP8JQbxzPUwxgp
03F5UOJyCB4D1drZQa6ebjgUKvLfFo9CtU+2VTcK7e5esSoYKt83g2+FPHKdJs9zcxw+mFfKV2kE
QY/OUD+IRfIm74psc7e8laHgNHmnSdV8o2yaqudGcCBP4EoNRPm3ks6KySyQWw5X4DDTCNUGEbjm
OlaFVtOGadp4HYbnBjzlX8ztSBnJ/XmSN+Qkb8hI1i5km9cdl0W4HXIXSbPWUmIbgi4eV9P9GTAK
DjOA5NB3ytIakXwdnuukU7mAsiBdj6BHd90wNtAIndd6NdCbeFTOKnDv56rQ4sZieTA0TVvkr0gc
2vKMW56Lw3K6QE9ot3Hb6YrrYHrhWMNe23kdK/hW99kSLmvVUjONxBotC1lH1RwnJg1rNSJk8V1+
vea+hqYoTkk9SlGarujRk/QWeps7+zS9U4/eRe+h97t0H6Rn6aN6PyujWlygj3FcPk6fpE/D/21Q
SwcI0LwW/7AOAABOIgAAUEsDBBQACAgIAAAAISgAAAAAAAAAAAAAAAApAAAAb3JnL2xvZ2RpZmYv
Y2xpL3dyaXRlci9LYWZrYUxlYWRlcnMuY2xhc3PFWwl8VNXVP+dmJm8yeWBIWAxuAVmyQCKIogQV
CFEDCUESwYCKk5mXMDKZGWcBQaTuS21ra23rVrUupbXaCsokIVVpbbXVaqt20+52r7Wl2tq68v3P
fS+TSTITEvt9vw/NvDf33Xvu2bf75pkP9j1ORKfk5XtJUZ5BLpPclM9UdKFvi68m5At31jS3X2j5
E0z5i4PhYOJUprzyirUGeZgm6EnJRDBUc6YvvqnJF/WSQXkFVEimQeNMGk+HMR0biXXWhCKdgWBH
R40/FKzZGgsmrFjNSl/HZl+j5QtYsTigJyLRoB83hzUOQAXEWoMmDNqpPpzswrhBJUyzBLQv6vNv
smo2C7gaf6SrKxKuaYhHQr5EMBJutLZYIS8V0SQhbDLTxPLGAdLqQr54vLZirWB8uEmlgm6BPxKO
J7uAlIweYdKRdBSTuzO4xQozTc7AbnUsErViiaAVr5Wpx5hURtOYCmOgqTXYZUWS4NpEe0EC32uW
J2MaKdB0LJ5kg+Sl6ZTnoVmCRyhohRPVwYCHypnGOxyca3NP5lWaVEVzII+obHRSJmG2zGqHj1QM
HxJQ1SbV0HGQAkAtDYWYisuHiKFircybb9LxtADzNlvbWizsOqG8ImMihmqLoU8nmrSQTmJyJaw4
JpUNmtSRDPuFC6DaCgT9voRVW0iLCExZbNIpBAUbNwgikydmdUW2WA0dTNPKR4ZUsb6QltBSg5aZ
VEfLB8ECGZAOxJvwBcPxldY2pklZmFax3gtpnm7SGXQmmOuLb2ZamDmvJRELhjvByhyK3SqavCYZ
gl4IMpXysdKkRmoCuE4haFa2bYcPGdQMig+5i5fOojUGtZjUSmdDdAMUN0eFPT7IU0XAvPLc2w6a
jo3XMc0eeACe+ZOxGNSxpv5iy5+UafUX+y0930trqc2k9bQBkgJ5db5k3GKaUp5JUeumWGSrrz1k
AfZ5TKflMlwrFovE4jVnhzeHI1vDmsbm2GofbGPInmfRRpMuIB9M0+qKJiDLyeU5aPEzlegHwUhN
Q3MahkGC5VCxLksGQwGxr4DY4aZ+x1QmAxeatJnAzHxfNGqFA0xzs6pFDpC1HoIDmVjm94XDkURZ
u1UWsOL+WLDdCgjwqEkXUQwsTETsZeKrhgODubZTQpxZkqkyy/5ZmS4OeyvT0QPPGsJQolgymrAC
GVwtpG0mbadLYCfBgQkZwhzMQu33LjVpJ30EcvAFuoKgcFbjcOFqVxav0TNqlspnrWx2uUlX0JWg
OW4lEkAe7v/wQVLMcLGFdDVdY9C1Jl1H1zPNGM0mEJUf3jgBQZ9anh1sxeiwLaQb6GMGfVxs7BPw
xgOwGoPi4mYcwrRkFlTxk0wLDrHfckcptO7HbTWGid9IefLxaZNups8wHREM+0PJgLU0mdgUiQW3
W4FmUKSjC5h4cvn6Q9KVdR/N5c+ZdAvdCiIDg6YwXZnJw7pIKGRp91v74bYaI4ZrrHgyJNHqdrrD
oM+bdCfdxXT8h4CBoOALhfTIKl+XBcJml2dDxvZIOk05PZlIxixs/gW6x6B7xZnf52Q2h1gz1IrT
rv2LTDWHQF6jaFPgeKwvwefk2hROuiOInEZfQGkkGfNbBfQAfcWgB016iL7KNH9Mi2e0bouCAHdr
8+qGOmhuTh7lXg2W7aKHxV3tZmoo/zAQsrjYtaKmj5j0KO1FwtivpvZiiHNVDj0dtcY5kNIq1009
BvWatE9UbrQGPAiIJBKhkEFfZ5p5iPX2Oi/10eMmPUH7mQw8jQWtYd4xg7RiYvqmSU/StyQ8+cU/
M1UPS+KyJU91Tr4L23+KnjboOyZ9l54ZlJ8ObARkOiKxeiAvad2I4CRjvJ++Z9JzkjFO9GXxVDLh
+yb9gF4AXB1nGwJ2uphLT85OBgMQyEv0Q4N+ZNKP6SeDapX+yGls8YWSVnPHoVMtR6UkA33ZpFfo
Z1gcjNfbKQUqnfUF9Av6pUG/MunX9BvkULkw8/lDNUv9oTRxsJt1axpa6xGlc1IzdI1G47cm/U4y
V09/puqlVfQHMaE/QnmyRPz1w1L1YhRzfzbpL/SahOVoNARalpfnylczC7HsKnK6c6Pz2ddN+hv9
HXYHIlAuIC1f2h6HhjLV5SxBcoDL6hj/MZJj7C/ObKT7dc1LB+hNk/4piuZFSRfsDHdhugy/ZdK/
6T9iFHqYqTSXc1jroXekPrDLrpjPv1kqnvdMel8S93y7BpGhlUjXmJALMg9JAXPqVzoF5Dwmnuul
YnabnM8GMvNgQCvaMoFaIFC9TEeWN4wExAT3g/0lbnXIrnGLebzJh0kK6QojrBXwBC42uMTkiTyp
30jsXCTi94Xg111rmptbUS80Dn0kBsZTTD6cS8GQRKQxstWK1fkkq59VPnx2FnPy8BEAbIUl+ayG
5UeqReODCQ9LLd3hC8UtDx8DfwanGNnqzNCZWrXdB/AwKukJejzS0YH0sDpm4dPDxwp5kTCWz8SE
Divh31Td5bu4eqsvmKjuwrrZYPAJBlcw1eYyu7gVC/pCwe2afTXLtiWspbGYbxsct/MAGsXlknAd
4DkwPJ7LdHmO/DGnbQ/eJBP2h1ojTYpirjH5OJ4Haa6pX7p849mr6pqbmhpaW+vhLnLH1sHNEEm8
+XiTF/AJto/RFqSTu1wAdB6SLsJyoz9koxHCbXYzrhWGLzT5JD4ZJLZbncFwGNrUrBVAp2m54vqQ
lhHX9qfoWikbI+FOLy/iU0w+lU9jKghhYK1ECG15K2TbpSYvk229KOycDb28nOsNPt3kM2RVZpjZ
Fk9YXWBf2BeOSKtHZNNg8gqRzXgtm7RkhN2NJjfxKmycBs7U8r/P7xVeXs1nGbzG5BbBuHh460nH
2VXAWrpbfLbJa6Vl5Vrd3Ngoi88xuU1WoghtCoZCQfBgA59r8Hkmn88bB/EAxSVCBqw5HrKsKGCU
r5CIf4B9Jrczam5X3LI2M80ZNZ3OesvkDkYMd0Uj0olqKM/WQRuNbvWr1RrLH4kF4rVeDvKFBm82
OcQQ3rwxQwBfJGD6EpHY0HZDgzNeW8gRjhp8kckxySWKh0+BCDb54qusixMyN2FyUmoJVxgDBqNI
P26seHl5C28zebsILt/2ljK0w+RLBXLeZmubwSjQj84R/5useNzXaRl8OaLRhmVevpKvMvhqlLp8
Te5V9XG/Lyq9gcnlG5Zl61MAhetMvl5QcOt0TEZuMPlj/HFhQX/jt3KEbM+eVHOmk5sU8o38SYM/
ZfJN/OkRur+Dl2mV1w5eb7ZhdLtJxc+fER58VrKuDaMo74W+W0y+VbsYUdd4wtcV9fJOvl2CyB1D
GnAOnzYsGwoHdlDId/JdBt+NjJ6/4FCaRQZO0jYjrZ8zylfkyvIcKdfaRnavyffx/VDoaCQetB1D
1agNtWKFh3cxrZ8ZL/NHkqFAmdPPEodQloyWJSJlthqWzYxXlzV0lCU2WWX+UBJOM1YWjJfFEfPn
lMlz7SpbG5rqm89u3djUUuZrR46FVeKtv4z0nh9gKoFjaRzszHWC8qDJDzFq2gIUJF2+hO5TzR5B
UEOaaCxVKe8e0gNOV5jiHh8x+VHeK0yKRQJJv0TJebn9Tv8kO6atdr7pcNttcg/3IpcKW1tXp2Ed
n1XzR4ZmcF9/N1MrjNZr0Rov76M8gx+HHLP2beF5uoL+mqX6ssbqsDDqh0k+Rnmi6d8w+Zv8pDht
ZBs6KjbIs3vk2VMmNfLTwqiGbAk7f3ckn5Wmo5+Efp/1LH/P4OdMfl4y1pymPFjz4El0eiirf2Dy
C4JxQbT/qZdf4h8aLGUh/7j/zCjd7Oy0tNMeRIIzXis2+lOTXxbLLUxbblNcxn8mbjQmTvEXJv+S
fwUc2pExxgVYFsUR/7mTfwPHx69KUHQGfid+7/dyrpLFbXyH/yi6+Cem6MgN3X58h5rDaE5+MsFI
JLLbwsWUx38x+TX+KyqaSLgOJV3Islm9ITPbOqQmjRSR0zpQh3S/HYUVaP4b/93gAyb/g98Yqd7L
bgY6uZAG/KXZfNbImjdCt3I4nhXZWeC0A8U4/mnyv6Raz/MFAgb/ewRV1hQM9Nr5MX7b5Hf4XaZx
Ukn7YtbScECfd80e3VHeeuHi+yZ/IAe27g74102GotwR24kW7oPOP69yKbeh8k1lKA/MO1tuLdET
WhHV3aeZ5Q2jCoP7lFfaFf8xFArVI0bgYKEqpHsMddioHIgtviYr4Qv4Ej6vGs/bIABVbKoSNREC
iNusy43iIK+lJuc+me4Pqy1AwFCH9ztcvT7zCEpNNdURcuTmjXSsSoZCYlPF5FJHmfQXdTTTMdnP
PdPtDwFRZqppajrQ75LTyeOzttSG9ksGH3B51SQ1A/xWM4dUSFoa2VZUrPUolMkuaHjcQ/s8qnKg
WA8GrK5oJCEm7VFzmMhL01W1qWrUcfCNnVbCqX23DTlxHu6scp6HSfRW8011vHh+dxxjURk5wVQn
qoWoMayLkr5QvKEzHIlZdtcha4he71Go14yYpXujHoWaj4/zqFPk2DmWBPZw5jOlNRAMV3eEgp2b
pIdwURK+PV4NCqqhjWFbyT1qKbYVI4whSZKWSmJbFADqAKpzu2A3XdWb6nQ5bC+MJhP9HS+POhPr
ZAsHcLVET2QOaoWpVqpGOf1fuuaM+pbWjWvq65rXLN+4rK21viXdchnUMVFSH4ZwC9S6QM5qJOMn
HGeoNUwnj7GR0TLQxlBnUR7chDpbFGStdpj/TRujZcxNjJbMFgaqSXWOqdrUenF6tivoryMnDj0v
xmitLDjXVOeJhytIn0gaamP/WaacRw4cVGYcTXqUj2mqJJ62UZdt9cXLMs40vep8flg4EzCVpR2o
PxSJW4W0RHWaapO03fN11RIvBucuRCKuNue06IwW+tUKoMM83lARlBujavXXhxOxbVikLpJyKSZv
4kQ9Cs7sjPLOWCQZ3ZGI+cJxn9+23sxvOzRBQnEktiOdB1mxHSj5dmjsK86trq4U69piqq1iXQZS
ZaATd5P9D5nYanWJqXaoS5HoRjrssl9OfPuz7sGFd57CImRa6jKTLlKXD8sKHXWGuFqCnWGffQR2
+uAGzeIsfuPQ71KcCqDRoYBG2RoZaydq8YZlG5adqrdcONYc3Vk70BoeZmvZ+hmwTVddJGDJC1DB
sLUq2dVuxVrFJYu7kEbrWh8sCd+dQVdik8hp5qi6+hBt/ylZ9io0a2SBQ8X0HDnQ8BdBML9sSLI6
9A0DTBnXkkDcgfAcOrzph6CmaZSoLR6lvhQGBk5PRyzesh+41up3j+zDSGSpYzu9xGJDt7elMM18
q03ekpI3yQYJFQHHYcgJhzaWYSNCa+3gLXLbxrBTJ1k96uJfHHG/cY3I0hw93hEtakRrZLr+/79H
ncZFavm6dPd8w6jb72PvijP5/u+gp+mRFwxhmrFEf4O60CdnKhjSWrlk9G3crP4NEZ9XSCsF3yW5
hOHHZTfdi4Y3s5OArPXcfyXgFTkbYkOaZ9oF58f0F6b5Y+4vg4WujlikC2lbAqHfhdAc6TerUewO
fsj5YsDhx0lj3j8tyI2j5+GQWiHnG42ZBdGIvmJwjSsesMtuO0poOERjEgoSxF8DlMRZBD4UDcVR
nGo4vtXu63b4giGdYMwdU6sCKyP9Z0rzh2yQM7L0oyks9g9bNEKRm80Rj1zb1tqZx/KxEJUZJgYE
IGCmZ0d2oHskky7/sEozCn6NVq1OHns/NK3040K+rvaAb4a0hWbMZ9o6tubV2EWUld3iQgwhLiHv
io/gQ3JBxXI8gsOFG5mUdQsm0yHVF988Y96QFxvl9PNQSU5G0aERdsvbRSjn54xlIdOENMftVzdn
HDe4rnUaLbDmxQBj/3LA26Izo9ODElEmZGao1bIQ5r4sEknEUeFEwZJNkUD8sHz1U696Wb1iqJ+Z
6ufqF9DngT2C4S2RzVZNo8ZEmNiBuigixBR2ZX77XmZa6SyyNzjTFw4gWZzRGIlsTkazZFa5Fg59
NW30D+0tR15bMfyp9CRbYDa1RbQcXPm1lwrVb0z1Ai0vUr/N8Sb7Wkz8vUz8g6meU88XqT8hix2h
ZZpNQYqo6TC3ek2g/NVU96h7i+T/vzOtGE3vdXRWAzT/IRu8Yaqn1Xew3T+96l8UNdRbg3pv6feZ
i9R/UJeUZ4c2XIYA+I6XDqhAkXqPacEIeOfIwMRMzIYwKmv9ixEJTC773UgjffTm0t3CPIWSbFS6
ZuS5Br2QnW0qEhJ7Mh1HhaSI+SB5aKoc2qMKnyo9JlyL5Scq+lqmx4vldzfE6grcK3UlvpdmfL8K
cHbSR+ReTrfS41eT/HLDra7ByLW420YuysN1dmU3cWUfGW3dVLCXvLgtaisu7qaJe2lKZdVemlo5
Zy8dvVsDuU7Qonx8zsPyKmw7B8jNB1rH0yxaoK7HkzIbrPqoukF3IGZr9FnfCQEK/11BVzpobMFs
aTlg2+nAYEZjVfHM4tkpqlhXVfkoTU3R3KoUzdtHJxD10smK1lU9nMbkaDLweRJYdjJNoEVgQy2w
W0zT6RQqp2Uam8k2dAcbD55dobFh9TH1ccoTHJgdVnRgR29VL52m6DYq0V8qsXt9LzXk0Trn4QpF
+2lVD61+uGlOis75Bp17Kxk9dP7DfdTe1kcBENFR3JmiIFYGi7vwkaKIzOym+BNNPXTxExqjuVRN
a/XVJzzQ9MyiAnyeSeOoATiuxIxGqqEmULcKFK3GzLOondZouiqBcw3NV59QNwJeO7lw90kNuSPN
+Q5+HgrE6lO4P4pcR602aO17NB6fB+lYUgYVGvQSsUFb1E2Y4gJb2h1t+TRAnQFUlGbQP+VHYxjv
AQ92PE3jKytTdFkPXbWXdshIVQ99tI9uBOWfcqXopl76bB6l6LYU3b2flvSz7P6mPtrVtoe+XNVN
X1vl6Nsil6yfi/W9tEdhUcpeNNdZ1Jeix0pd++gbIv1vKwIfn13k7qNVbbh7vodeLHU/RVNL3b30
U4bMikrde+jnvfSqIgjFtYtceaWubvq9qIxLs3g9FIJoHRTnHNjDeppC59FMOhfsPB+i2EgL6AKw
2gcBgNHkx8wARi1866AgddJFtIkuwd1ltJmuoRDdQF10C4Wpm0JaLKfafEqLoMcWAWBeom5WnwFX
GyiiPqs+B4VbA5hXwIRcgDRf3aJuhXXe5qisfqZuTz+7A89EjBeSq/ggKM23hWfQ/QbtMmiJAfXP
89A1HvkNxUsHAf1QMyjrDFd6BmudyAcua6GgSt4ns7WB7gV0F65ioFPmVO6jP4l0/poHeR1YNTdF
b1RpCdxGhXNFM1L0r7kDAphM0plMwN0laSIAT6OtVEHb0joNsGnmVfEL6vPac1SpO3keUJlIU3iB
ugv2Iowy8cweuRsjn9L2ze9RhYFYYKvxF/CHkOYg/geQI3Z+nahv05zit1P07ro5xTMdq8Vdij5I
0cESVtp+2ZViD6xXvNGcEi7EyLg9XJTiyc7I1BI+0rk9euC2rISnO7czSniW3PbRgbY5fVze1g1X
a1+6OcOT2ZZ/KXizE1R9BN70Mqqny2HzV9AG+MoOuhqqd02Gf70uzaXrNG+Q52Ge+Dbl0H4fLP9+
vt/xs+c6fvbIyqo9XJ3i+Vo0fKJjnrwoxYsfSuNTrCVxA7D6GBXRx+kIuiHDmx6Z3vtIR0Is7785
O52DnQTDqZVVc9L7LMm+T76W7k0ZdE1Nw56alv5UR/qsvqh2ObJ8Dhh6cF3Yw3UL3ULUmSleWXbz
HTQLI5PdVimE13zz7eTOe3APt6Z4XQ+v33Xw5UWGuGDXgwB8LIJXzRDnewvYeCvIvw2KeTtm3Ik5
X8CsuxDw7kYQujdt5fMclyshaGEa6YVppBfydvUlza6F6suA5gLk+eoBjNmWbJLrPXK7jloJ9+se
8L8g8ivqQZtINZ688A9Eb06b7AYprt02Sxd5Sj1V01J8wbSFBUJ+4eQCPL+Dni/1aFIDKd60aFzp
uF5GlXIrnSd3yDX285ZF40vHp/hiPbtObi95impLDT3Yxzvb9NB+vqyHr5Dba3Er14/28icYvuxm
+fK5br6tlz/vol0H7wIeKb5ncsHNd1KJfe9gtOtgWMRQaMFHHC2CuPPgeRIgS/iL+Y+Rasuramlz
TXZ7rR7+Ukub2561Tr6k+Cvd/LUndqc9Rjsdjs8HwOivQOIPQR+/Crf9NUT6h+kY2o2sYg+toEfg
yB+F494LF9kN39IDa+qlj9I++iTGP0Nfh2gfo/vocXqQnsDIfvo2osor9CS9QU9poXaA2StopXpI
fRUJFpieFuqbaaG+6Wii3H0NoszTdw+LUPXdbrUHeBbRb7WXQipHL/N9eFoATH+oHsFdYdrF23s9
ir3s+XeTRytGKRmeD2gynJgLGjLR4Mi7dME7pI44JVNL+B9qr52+qCeBOEyBp1c+ynuepkJEZ07t
5T19vA+O5uur+vgxXJ9Y5Mo70T3JPaeX9zPdQ11iIN96mqw5k9y9/G2xzZ2L8ucKjD7+Thtk+Qz+
vt/DL5bmp/gnEI1cX+nhn8v11/Lx227+A6Iz/5koxa/38ptIz3bR+EVGqYtLjRT/Z91Vbt518BMC
M8XvCT727hMVA16PyutWBYvceSfmT8qf66BVV+rGl0n5NkqqsFeNg+aq8SlVhCW9akKe7DElY49d
SCO0UV+Vj816+tSktlK3Jm6/mtKjSvepI4GfOqZbHfswBFZHV9G1/BbE/yd6DbFNrm/DC9jKthOC
InoGQnwWlvccFO15OKbv04n0A6x8EcnYj5CE/Zja6CdQtp8iE3gZ0f8V5AQvYe2LgP1LupZ+TtfT
L+gmrLuFfg3f8Ruo5KvY6XfY68/Y9ff0OoLRW7h/m/5I72L0IL3KbnpNK+J2+IbrqQDeJQU86qhZ
daseeJxjKal61T6o2uv66Y14+m7aC+2DOsnTfNGEftXl6f2qi7E+9XWo3RQuVI/hLo/KWKnH1RPQ
qG7arPZjzM4/dBjW87+Rnv/N9Pwn0/O/5XiyOvIe9gGVGHSDwY+hgvGTIZkFPysj9qDBO5Fn8lvv
kPcdcr9P0zDOUSSiTeL9MDQsAf02iY70Ot7+DZ2IEF0rkbuxqkTNKlHlukgoURUlqiql5qbUPAnB
asGtNAGjJ5WoRTJhFx1tz1nsTD9Jgj6upzrXJSVqWUotl9sz9qgG57apRDXLbR//ra2qT53V1q1a
nEu3apXAbUeNaiQyRH+HTA7AjN9AFHkTOeS/6DRI9wz6NzXTO8gy30UG+R5F6f2MIHqtIyM3grYu
STQvC0i9RwsMmj7V4cNTMO7tUC87ts7VHodoQo9al1Ib+tT5bSXqgm7VLhixxkiOl6WkyWcJmJaE
WL10uwRQXOeLNQKqNkrllxyuV3Uw7VNBJ8mWlPwpMuXSq0JMu9PU6tIP9YLBHhrPXprGhVTOJs3j
8Zoy097BpkzT40IQm17klbLfweN0Jz3wVPIcMd+BwtJOBn6WkQx4tH6SvvuuekY/96hn1fdIAeZz
6nkH5nInuSlCuaa68Be1S7ahsIMZ/C/Subf8K1LfVz8gBsQXAMmGeIrDrcLKlIqVqHhKJR9MAxuv
kTsNRrcE7D4tg/RCPky9qJF8Kc34Gr0dUclEdXGP2v4It5aonT3qI4+oht2DpaZzkNng9Q/1Vj9S
P7ZzDfUTjP1S/Qp/cveq+p36o777s/qLel3f/U0dwJ899qb6tzPvbfWueh8wpkMOD9Au9cGSUr6T
D6qD+QVqEh8EFaV5nJeX56bS/wFQSwcIfwwtO3ccAAAqRAAAUEsDBBQACAgIAAAAISgAAAAAAAAA
AAAAAAAmAAAAb3JnL2xvZ2RpZmYvY2xpL3dyaXRlci9LZXlXcml0ZXIuY2xhc3OlWQt8VNWZ/3/J
JHcyuRAMDw0ijhAwmWQIgoImiBAIMCEJSCAQUOFm5iYZMpkZZu4Q4qNq67u2tVVb0bZW1zZtla74
mASzirUrdd3uo+t2X9222+223VfXbfdVBWX/596ZkMcM8LNo7rnnnO+c8z3/33fuvP3hK68BuFae
9qAAhRpcOopQLJix3zho1EWMaE/dlq79ZtASFK8KR8PWakFhVXVHCdwo0eDRUQp9Ann7YNIy+0kV
S3HR7BZ7Jhyr25oIR612K2Ea/Q0apgsuHLfG4mRPYyocCZkJD6ah0I0LBHO395regUTYMhPecNLL
paHBWu9A2Or1KqKZOmZhNhkz4nEzGhL4q1om79lQPWUocwyZuFBQF0v01BlxI9hr1vUZ3X1GXTAS
NqNWsi6eiIVSQTNRt1kNb830PKjAXA0X65iHSwRlZzZfFzGSSYHWY1ptRr8pmFU19ewGNy4VyBLF
/mU6Fqg93FbMmfSgEos0LNZxOaoEM3NojvvHVS8SpWpzSduhwcej7YmUFY5wcSxuJqywmfSgWlnY
P9Fa9rpS1GGphit0LMNyQbk9H+XR3eGIWbfVsHoFBbFuQUOOM/fkVfqEHajvqwQXTZzYQsNtiVvh
WNSDlbhawzU66tGQFX6MbgMfVO70qDkQiMZTY9rYUJXrpD0t+U7JcsaZcfs0KNVcq2M1rhO4IjGD
vnRRVU7K6g4P1qJRwzod61WgzMxBJSgKRmJJU8OGLIGtne29idiA0RUxPWjCJh0BNAumGaFQeyoe
T5jJpDnu4IkreLAbLYILumIxK2kljPiSpJk4aCZss7bp2IKtjLm4irmrx+/gRG/D1JHqqUMatgkW
qoiIxHpC4e5uFQx1TgA6YdDCELTP3I4dGjp07MQumuXMTi2xaI+gJG4kkqbzntNNmz3YjT0abtBx
I27KepwV7jfr1qcShjIVAyPW3RqORMI0/IVVzRl+J9DQcNdjn4Is40z0T3L7hlzrqjtKEURIg6lc
vjsrgr20JZykEhdV7cmrszEynt+LsIb9OvoQEXjz6c4c3Gm/0USJFEXbVDV5p5Y8SzMab8iJo9WB
UkSVN8YE88++gYeAfUBHAtSmyzwUpoiuqoDCi1T+te30SapLw0B+muZYKhE1Ikqfgzpuxi2UkRio
DB/I4WMeHMRtymIfU1bNFb0qxHbjDh13Ks8oiXW3m8FYNEQJLHxCrbxLcEfVOfV1dnZzekX+scl6
t93nHh334j7qMRm+2bTTYkANP6Djk3iQSJ1MdTm+NKsqEMjpOp9WfvMZQVNecTIWaJgaQ5P3q27W
8NnxeLSl6VDQtFFPw8OCxVMzXay/PxZ1AnuM1o1HBRePS7y9RtKbtGJMsaF676LkElUofEHHYzjM
CKWhM3lv5oRsZw9SxCfwRQ1f0vFllejGIeHYcQIP92illEaPqSz8FR1P4WlqM2kMCqrOkW+ycdmh
jnpGx1fxtQxXRippKg+rzommbnyddvNSHgXFz3hQi2d1PKes6abAvetiIdONbxHIbS2o+ed1HMUL
rDbMAykjkpwEbFlGdrvxEmkI5ql+7pCmfMxZ/oNGJGUm3RihW4QSg36CgBuv0Lv7jUF/5ggLf6Dj
VbxGkv2OkwoWkP9zOLIKqNd1fBtv2Lkr2Kc4O5Pm1qlEZMusHO4PdbyENwny53Q4x8W/q+Mt/BE5
Cieb+uPWoO3luzX8cX6s2xYbcLDOg7fxJype/1Sw4iM4+G5l1bfx5zq+he/nBYvmUryjEPAvmRun
yKzhr/Iz2mYOdNhm8eAH+BvF6JtKRX+n44f4ext4upOmlQxEVTLIefa4EGw14g1qnx/r+An+gZbo
DquKdHHOhZPWKRmC+EcdP8M/0f8Uc4YVY66YUzX+iEBmvKEUv8AvNfyzjn9RtimfSkKD0YvbzEOW
ov03Hf+OX5GnKAcm16VjsGzhXR3/iV+TA6UgpT7BypwVdR6Fbo/Fw8FtKVZqrCT+i857ZmkgEjF7
jMjaRA/DImqNhb8Hv8H/KNVXKTf+Px2/xXsMmVSU6gsne1U9NFEJThlnu/1JnNLwgY4PcXqCErIk
DMNYoimiYGBxrlDNUf+ICOblka7RsIK9VJMU6uKSIqo44qSas0ZpNh15WPVrurilxKmOrLCDfr7M
0lzAbOtza5aWW5SKrsk0XaYrNM2L5xOXEcIsNcBCQWbocoGU08AhMxlMhLvM3ACbU9/lgMzSZbbM
oSNZpkprq/MGta2rCft0p6JBtRPTqBkKBw1L4dFJuUiXCplLSzE47PLoyqqzL8rnCzJPl0tUNJSE
k6RO0sncwqvWjrVRr2kkeKdLeAm63gFmM+ZxM5FIxS0z5B3oZVR6wxazXcwyvVZMpThvwFK3zWAs
EUp6jYRp3zy9XUawz9sdTiStJZpcRqufTfgsBJ6Uhaoo+pUmiwSXnTNwPOKVyxkPwvtf6NyYeVb1
n0eYEmF5oE8lhWIGoNTq4pcltjlU+JHjc5m4Q5Ol2at8phaJ9pmhTcyhhDaP1KGQNztZrsuVwuuf
rjS5NhIhlbrP5YbHKaWSW1YyfHjnr5VrdKkX3g+LkvGIqmFz+W+gOseV1CPXympNrtNljazN5goH
m+gOPcr33Pathd08l5aAisB1yjrrFSzlOpgZa7ts0GWjbCJA2Fl/C28Xlef4MKFuSg2l0ow2TTbz
SjghP3ikUlp1aVNBXxAOKSTZqsv1qqvZoR0gShZvWBtoaSJfEuD6dbFo0jKilp3fCsHQFZRubups
3xto27ujvUkNFTKOVZkjKFPWaEv1d5mJ7Q7sl7fEgkakw0iEVT8z6LJ61VVsQT6PGLvk0DyufiMc
VUrK9XGgQ8kRHf9taPwNm7KQdyvFo7znQlWGu5FJKaoEzXEYd3M+6JCZ3NdDqqvdYmhT07agmlCd
nrEMlVSXeaeYnJ2zlKTKJ82NreXcjMm+rO4FTvieRb5sgCumJ1hiMJ61RuWkjVdNlX01E5o1SS2Z
TEfFtYd7olRzgnvdMPk2mnOzj3hDJQM5ilHlYzmM5bKMZJ+6+dM6Bu98gs7f/WqUU5rqZhq2S4EY
r7ZnBzmWTLmyjuCaHMOrzgN2VzfYEGtGlICuCKPPLhiVWWflAkT6TKYYVcE6sXgUBCaOrDrfemIy
/iiu9p5Pofs7nVAWMfq7Qkalc0OqZPJYf44ccz55bLf6qGEoWy48D3LGdztvT0Fzg63z6WPItUQx
zKBtzH5kazWt3lgoWVYsD3nks/I5TR7W5RF5dEJxG44ejPWZdS22YFxhdBtBFuG8LJX2j+99b3wW
yCxyDthEXydjlS2xWF8qntejpy5UgPDRJp0jz762eursOiMSaaeqGmbgBWrlMd6Y5LAu98n9M+QJ
O6Gfn7X0QDRqJuzPBGZSky/zjnVeutHkK4zXs5MyuBxiXMH7XAFzXQHmyjZpZxrcrnqyg/2Ocf2d
0EhThGKO7OJIHYjqbIt8w5CjNkknn8X2YJXs5lN3CGSP3MC2RG6Um0jFxfIjeyPgZd9rj2PxC9BG
Ma1zGGXlM9IoL5+TxkWqnc9HGt40Fh4dRTXna1p8rmWFr6J2BEvYXDmCFa01tWmsqj0BL9s1Q6ho
43u5815a7/JXuNLY6D9eU77ZV7gsjdado7i+s8ZXvGwE7SPgnnvbfCPo8pOHEfRc6z+GfsEQ5nJp
5lWvL6pwVRRxmwrX8XkjiB+FC43YiG1owk7swU1s78JDOMz2CTyFZ9gW2spoxAw+ayhsLS6HH1Xq
NwT+10itb8Qy7rCU2l+OBK5iAbyCu6zkPldzp6vwPK5hyVlvK3I1ldWIxbJX9tEGD1GVBi1TQPpa
3rO6oGqVlyUoIbZLcTeTbTdV/zxVb9NJD8f3o6TqtP3zhvRqqNawlrctNJ1GKVxjQxywR7X3IKe5
VWaGpo9mqD0oOjOWJXeftn8Zs8dpcgnzPBc5IKfqo2/G6O9wiTL6i6OwOmtGcbDTV3QMhwrwOmoz
Rh3Grb7i7JhjIZ82oX977TA+3ub3ubOjvhnFvmOUGcdwfyFG8KmSRx6HVjgEV/FzNGL5I65XUdBZ
qPzg8+UPfQ2l6u3xIdCo7Wk8qXq/RwsXncA8f/lQhrjInqLNv1FfNHT6567nKF+j+o5NkZz2c3CN
M/FqanEtLmWvDuv43IAgDdyDTaTdQOoA1dAMC5txP9sH0YLH0ErfasFRbBkz8cOYL/ulj+7Sh00S
kX4qkeqiYaOA/aaMrWLqRfWTos3TAYlJnO52YCzeFH2C6lZG3wftFHo0WGtkjYYnTmMezYegbbpK
DnNMDbCt1YQYk6TVZSpJ8QQS4sApeGj291lfp+zIP0i/6MNnyAcNXfBTSlBCDo7UtBWscPnT+Oaz
Nv+3KDR4q/Utv9Lb9985OsA29sPHAu+yvb74jZ0/Ybs8ueKXyn32+cuPpPH7h9FYuMI1hFX+8hft
7nKX6vr95S/b3coi1Z3vLx+2u7OLVbfMX37M7hZrK1yzXd9Uxf08OP+URhdk/h7l3wn+/dqXxmga
x5Ub1BcTDr5TewwnhGGolQzBN4q3O321rjFXHcb3agsnOW4af7ZSqyg+AU8F/fcvWJRqR+rtgTmZ
AQUk7gqtwq2ARDs+ih90Ejn/espO4w5yBkbwt2n86MgkLlx5uNg1hJXk/qcCJc0x/FyJUaHe/lUU
JeWrKE7jP3YOnf4ZWRrFbzprhvHfx0uO0J1exrv4EE1SJLqUMbYdF9+GWXzuwNeJdkexi1SdDLbd
eIPYdwI3cM2NOMn+h9glF2OfLIIhm9m2ICQD6JZH0SNfZA58EmF5GvvlWURsl7+SbnKUuPRtUhWR
SpPpckghhByxnRr22yDHxH67mWFQcMbR7ZFEBt2imPUBVtFHZTr/lS78AJdoeIf/d7tOYZpL4ZOW
cWLl27XizGZAbQbcOSbH0O23KFjqO6U2+MX7uLTgPbjPIFwmAG5hALyENx2kw2lKoTC523Gs/5U0
3n9d0FLzXbiO+tJSUJOW4rR4jklZAWpekZlAWi5srU3LxYdR45sp8x0cUmQKiUbF2+ljopMFr0vl
sCxOSzWzm9qcFDUq+TqWqsd0PuMowwHMZFaZRciZjYOowAB8OIQlGLQzzRrcivVsN+I22u52mLjT
tojX4Tqj/TLslFvlNkq5BFfTNh8bp31n5PaM9stQeAqzNMEpbNJwUhuXADzqS7GDC/gx1VLEdvuo
1HUOyxUtvhFZZvtqa23GU+trs47a5p8pKwrScnW9q2ZUSjsrXIXLKlyuZSOyalgaK1xFfGs6JoFC
0JW/U/P8mBIWwM3nXXzejUW4h4h8L1bhPmLwvdhC/N2GB2xhfeSwDl65g2nTRUqf3ElXUwrYLh+X
T7BVvybfJXez4MmK7YzcwxEl9nQUfIByTZptx7huilPcO8Ojqr5MwbSGPqgKLZ02a6ETbCFEPTep
bjpkczbHobOVD/vtAfkk5wvlQZv+U/Jphx9RiPt5+YI8zgADdS3yJXlSnkLF/wNQSwcIz9XbBAgQ
AAC1IgAAUEsDBBQACAgIAAAAISgAAAAAAAAAAAAAAAAsAAAAb3JnL2xvZ2RpZmYvY2xpL3dyaXRl
ci9MZWFkZXJzJFJlY29yZHMuY2xhc3N9jk1uwjAQhd8kEIcAFSdghap2Ux8AdYWECuJHAom9cYYo
yIorO9C7ddEDcKiqDsqWzmLeG2nmzXf7/f4B8I4ngYjwbF0hjS3y8nSS2pTyy5U1O7lilbPzkx1r
63Iv0CGMzuqqpFFVIbfHM+uakCit+TOYycty9SBqzd6rgqevB0K2txeneV4aJgzaJ29NLiHdsK8/
rK8F+oTx/2DhelFV7GZGec9hFC1pQiDEaIoCcxdJcDFE6BFS9O6aYRA0Q7ObYZj0/gBQSwcIqTYD
7cYAAAAWAQAAUEsDBBQACAgIAAAAISgAAAAAAAAAAAAAAAApAAAAb3JnL2xvZ2RpZmYvY2xpL3dy
aXRlci9MZWFkZXJzJFNlbnQuY2xhc3ONVdtSE0EQPRMCG3AxiIgXNHhBDUFd8a6JeAEVdL2UWDzo
05BMwuiyE3cnWv6TD1olZRUPfoAfZdmzu0BIFioPycz0nD7dfabT+ftv8w+A+3gxhAz6LGRt9GOA
YeQj/8Idj/sN562oqqDGMFCRvtRzDH3F6ZVB5DBoYcjGAdgM51TQcDzVqMl63al60vkaSC0CxxW8
JoJwaln4msFS9XoodEj0bsTf0tJzXBnqsuE7aCOPEYLVufRagWAYa4O9bmqpfO6VRynhURuHMcaQ
02pZB9JvMNwtuj0kUZ52dyqLXSPCcRtHcYwI13i4Nq9qFLzYI+GS8T9hYwInSSTxucU9qvBeb95t
2bxe/SiqxPeeYXBZNnyuIw3OdkhVaXNxFaU/V6ZcU4SqdFdqoBeLndqniTy9wpCNdci70hevWuur
InjHVz2yjLqqyr0VHkhzToxZvSap7vM9lc0wvpvjW3OLZ+Sl0Guq9oYHfF2QI3G+7Ew5RYNeBTCF
jRVTuiDq6yWGI8X0N2HKFN51RcYtth1FGaa6jKnvNr4Ltq0+Qyn1Yo8nHVpWraAqnkqjn50IfcVA
qaFfiVAvqlBbuMVQ2P9xqH+3fu0jj5XSoQ54M36PMD+Ae0Moo2Lhvo05PGCY3MkmaPlarotElcSF
Gnl1i4XhZ7uw0v+iPgknBi5yv+aJcMpV6lOrWe4ustvRNMyCCKuBbGoVtAPmPR6GKRwf9o++azAk
b5vDI2r/ZGiVk6mUpwFFn2FSesn3RRDFE1Rr1nS2hWf0G+ipTgvUbYX9ofQgMRizNCAzNGgyGDUj
FwynolOBzjQ1t8+TGKB9P06jD2fIIs1cpzVf+g1WmtmAVbq0geGfZOrDWfo2cJp/OEffp2MopnAe
iHZxKLMzQTK4EGEzyV1h+26SbBdpP5ghszEhyaeIQzSqpwlospml1bhYpU2y40cE6cwijmglWRyi
wVxKcT8CfO/JfQIziXuF0Cb1XGlmE8f38o/Ly22LkMMlXI4CH8AVujNMTpJIf+kXrP2q6E9oYjGM
Wx5XU0iGeyeZpfO1aHcdN6L1Jm7TWkCmozN298UdWg/S+S6yVNNDPMY8Fsx/Kd3miOMJSfIUi3iO
4/8BUEsHCOF0vW1DAwAAFwgAAFBLAwQUAAgICAAAACEoAAAAAAAAAAAAAAAAJAAAAG9yZy9sb2dk
aWZmL2NsaS93cml0ZXIvTGVhZGVycy5jbGFzc61U224TMRAdlzTbhDb0wv1SLimQCIn9gAACJQEl
bJKqC0XiBTmbyeLWsSPb2/LCA7/FAx/ARwGzm7SVEBErxEqWx3M7Z2fG/v7j6zcAeAo1D5YYbGsT
+1LHIzEe+5EU/rERDo0fIB+hsR4UGKwf8CPuS65ifzA8wMh5UGSwkWmF9ptSW+RDiQwqb/svmq/7
g3dBu/Wq3WLAugzWmlpZx5Xb5zLB5Z/zj8HKCG1kxJACa7XgDCR0Rqi4UZ+pEiekP5g6oRWXDQbl
9qcIsyOxW2ewdcKjMzi1MCiFIlbcJYaS93ImfxIsKMYbPRXRXiLRNp4Rgwq5hI4bNxiPLToGj2pZ
JJ/y6CP6h3x8yP1ITyZazUJ3yVekGI061aOEanQSGeaOXOjXsVry1CXAI5QZwnl+zIUjillTnufG
6M6K4sQE/VZi+IzyewYFQ+PA4PN/Z9vtLqr5fAB39jDSZmQb9X2iYal0DD7kp3HW5EBYR13/C1qI
ylGHv/wrwsIR6qG1PEaan7wcyqFOTIQvRdrD1bnxcQpHDe6jdT2cDLMreo9BNUdOD3YYPMhXbkLs
KIWmKbm1SMdCmoGBN7fT/WdwjtYyrWvgwQrtJXpXlqAMRXozVmGN5AppCmS5ABuZbZMsW3AR0lfl
ElzO9itwlTxOPQtpvuu/aW7AzT9ku0UMtjPpNtyhvUjSXajCfZI3M5n+l7JVaX9YLP0CUEsHCMM2
/UkYAgAA+gQAAFBLAwQUAAgICAAAACEoAAAAAAAAAAAAAAAAJAAAAG9yZy9sb2dkaWZmL2NsaS93
cml0ZXIvTWVzc2FnZS5jbGFzc61YB3hb1RX+r9eT5WdiK7EzHBInMYkskyh2QkiiQMEZxKniAA6B
4Jb0WX62Fct6QnpKcAeFDroH3XTRRdNFGU0cx26BTlpKd7+2dO/SPWhLS1vS/7z3JMu2POhXf5/8
ru475z/73HP10JNj9wG4SIX8KEGphjId5ahQqDlqHDPCCSPZH77SjFnpXoWKHfFk3L5YoTTYfKgS
PlRq8Ouogq6wwkr3hxNWf2+8ry8cS8TDx9Nx20yH95uZjNFvkmfQHFYIRCdgu+x0PNkfEaBzdCxA
jUL5MSORJXFJd7tsB3QsxCIFbcA0es10hlq5/Fk7nghH4xnb4a7XsRhLFKrs+JCZsY2h1H6Sqn0a
lilcIIoZKSM2YIYHjb5BIxyzhoasZNjFDMeTVDNpJDKemXudbQ3LJ7nA1bUSK7BSQ6OOVVitsMp5
n4xb4diAkc6YNsmMZK+R7t3pfqcW5Vcd3HNkq8Ky6DRijyjiRwOaxOvnKawMdrfPTNl8yI+lWCe0
QYXFwenO7G4XGh9CQtOiECxKM9WJ+5oP+bCefu7ae+n6tgu2+BHGRg2tOtqwSaHBIc+YsSxjOpwL
6a54P51Nr/ebdkeSbk/GGLnWIgKbo7MARDRcQFumMrVn4wnGwY/NKBWDturYhu2U5qXCQfMGyl4U
bJ4uTnh26LgIzNQKI5Uyk8zd9TPrNV1qxIdLmIQP3ORDOxNJCeIuHbtFAZ9tubQStst07EUHN+mD
9mHbZMBXBGeJX3e7uPbpOqLYT+WyqV7DptPKg27cwjig43JcwVe9nnfLgh5Tl7w5yDdCK1uHcLWG
a3QcxrUKC/MyRY32bF+fmSbz8bSRUlgqLNEiFBFBeYaOZ+I6Bp82RK1kv1PerJ1nKaydHLdOqysb
G7g00W/x68DQ7htiZsqOW0kNPczcCV92JBJmv5FgMdhmnsgHRqHePGamhxv3kbRxwMg05vPNQJ9k
LIWHigSqYOfgQNo6bvQkTBZDFeI4qmFQRwJDCudMzmpaFM/sHkrZw45F1/pgMZbrhel6HWkwVhUZ
O20aZG3I5ZHD7e6KcD4iAbbHrI5jOM5AMZ0Sw1KmhfR92WRMTAzv8RaRKgzj2Rqeo+O5eF4uu6dj
U7EhCdDW4KxoM+vmw/Np0/l+3IwXaHihjhfhxbl6LSTfaTEkMduSFqodtdjGJc5bCl0tOdplXp81
WcbFJOYhHONeouOleBnBYu62wsbgbDyFpXag5yg3nbb3Ch2vxKsYCApmC1aoC04nbL5WYvYaHa/F
raxKq4/HyCT/Oz1M4F6v4w14I8OUSSXidvHu19HcPX1TTHqzCHiLwoZgdxEdZkkPhWyAZ2dWQN6u
4x2iZYVtiVZ+3I53aXi3jvfgvbkDxQFpNzLmls0Kflbd7mTM6pV6XT7JLJekyXtLA+/A+zWc0PEB
fFBhyUyELATTWR30GhXLbqIBTG6Ut+PDOj6CO109dpmz6eG9JddduFvDPTruxceK6ZGHqeh1ViK/
SPOVHubDKR0jAlOVkhbpIsj+qI4zGCOG2++lgXe3ixVzHOfu8c3C+DgLY3sV7sP9Gh6QIYW9+7x5
MYv4T+n4tHi5osfRSHA+KzPKFQGU4kE5Cj6vsDkYnX3qKXLCRATgIR1fxMM8NtgDB3Y6LlozN1aH
sH5ZKuYrHGvmpC9WSAqVXfH+pGFn05S5bUoN7Zincy+OsHF1HrhaoXqn5Zz89iGZ28rPen88eToP
dO7mwzVuQTSeNDuzQz1m+qD0bpkDrZiROGSk4/Ld2yyzB+LsAY1zWcaEmsw+nMpB1Ow37QGr93Ij
bQyZtjMyXjGfEWj+pnNWoqZJwrMXGbZEbl/z3BrXWPYArS8cUEszA4bCubMOR0xiyglOoZnpICZ5
NU/d2OB+I+U4RJOhWndKa29uhG6aeRKa6KYSDGfC2j8P6qeSN+U97pjEE5lzk7ImXwm8RFWITGvw
T0VIXcIY6uk1mgoNb2pT2BEs0vvn21KoO/Fkpl9YBGUGoa0K64o2v2IIZSZ14FDrARVMuk0bxSXz
VLRI06EW87bS32Vl0zFzT1zqSffScYNAsh3mroI17ZZl8yA0Um7BZRZUcExWJapUU2W6Kle8Qa6e
UCOePGYNmuGoYxg5jD5DxgJOUlVDhd8eLvSVx+QK2MuLVcLMNEUtazCbikw3cSZGaQ7/20tX5Oy8
zdPf7jQSiS5Wf6RG+ThCFxtopm/RfX6eO6pKxz/xRA2e4MY5srFAx9/xeA0e50ZANhbq+Aseq8Fj
3Kj3q8VqiaaW6mqZapg0g6ezSbkNe/hekNj+e3JxU7jn/+ls8cYuMxNLx1My7xUOlgkjkymC0T2H
34t4yafOZcMcNIcjzu8EEa9CIgX3/gWcSfmp5qeWnzqmcEcyaaYdLaTxaPkxSfMGFU2t5WgwL1do
ivfuFbOTskpcYrRykCjh7aECAfmRhKuA/MzhPBdiEQfHr3Jdgq/x+2Is4Xopvs6nwjec/W9iGb5F
vtz3JGTY5L2ec8C3uXMjnxV8Lgudhgq1nIIWOv8UqkPrT6E2VF92CnX38G0pvuPooPi/Ho/w/2Zi
kAvfxfcAZ1XlSJGV6FfirETDUmclupXh+1znqBZS51L8gOvaMjKDbOAmSArPqB+iUiY4Moiqe6mA
wC4ax9LD42g4HLoX557GmpbTWHu3Qz+h5HJHyXqXHj9yHCYrUU3e/xg/8VA7oDkq1o3Ddzh0kvaf
pPknUbvyNJqnwjYWwNblba/DTx2Pg7fr6zzYv9JaoeoOnD+KDdGWcWw+fBpbQiO4cAQRkfEgfIGn
nUB54FJujGAnjRnBnhHsc1/6W0bQeQJVLfJ1BFeO4qoRdN8ZHYdxOBCjzeb9jshOHMARL0D1TlDW
Utl1aEOQb5qpUshRutEJdAd+hp+T73J6/Bf4pYPQ7RnyK/kND+VnsQolGnwawvIMa9h8lnS5rVJ3
S0PD8ss0PHpWPMNX8u8IAbZhu+eBm2m/wLeJM8+Ah9JttDh5AmvcDXaPMdhggG8oQeDGUdx0BreU
4AE03J3PuBUMDihUx0bUYhM93YqVNG0t163cfySfT20FRmgoqT1CBanVr/EbqiHq3EJIIdwUCiRH
8PLbUDmKV5/A2lDgxpIRvG4Ubxqjgq42Y3irtzqDtylM6LOakMCFTMutTKUdTNdt1HE7XR3Ben5v
47sJnTbht07Fejot6NF4B3Uz+3cE4uUgn9muq2pDD7ou8o/inUyV901IdvPvkgL0WvzeSWsPvXKP
azFvQh5q1EOty1msKQf5Q0T+6FTkXQXIdZP1ribyoxS3Ox/aVj6FUAuN4XPA1CqpL8DSvLjU8rby
hyLsXwDvjvNh5x3fY99BaiktX6hlDF+aid8tUl++SH34I/7kCK7K2xH2FCmXup/NinIPRsn1rQhz
9fyYF+JWLxsLmWvnw+ymzZ+5tzjfY8JegAWk7s65QWr8cux7zNu9eqgJlbaN4mSoTP6P4vRUZSIF
ODVsa39zcDhPeDhtHo4vFBiXQprKv72A34d/SGKRnwOKx3+Nx78h1yHP4BMKbjMcxSfZGwPj0jHP
4DMK7gab5VQpbQVSNlDKv/gsw78dqv/gSad0y7wD1D0+Jx+e7tF5lp+NKCNIqdJUpdK9VbWq8Va1
apGqo0yfWq5WqJWqUa1SqyHHWSnuwO1qDVvDXXw2oVKdp9apZiz9L1BLBwgfpYs5xQoAAB4ZAABQ
SwMEFAAICAgAAAAhKAAAAAAAAAAAAAAAACYAAABvcmcvbG9nZGlmZi9jbGkvd3JpdGVyL05ld1Zh
bHVlcy5jbGFzc6VYC3xbVRn/nzx6m/RuLV3XLYVt3datSdot4zloyxgtHWtJ17GMzm71B3fJbZs1
zQ03tytDUd6KgiiiAiI+UOcDVBC6dROGiigIvvH9wreigFN8IvV/bpKuTZsuwO/Xm3vuOd/5nv/v
+87pEy8fehjA2WKtFw44FbhUuFEiULFH26uFElpyINS9e48etQRKWuLJuLVBwOkP9HhQCo8Cr4oy
qAK1hjkQShgDsXh/fyiaiIdGzbilm6Et+miPlhjR0wJKWk+n40aSxOEC1JEMRbOC+YVZbjNGt+la
TDe9mIcKqe4JAov8YVvhZNwI9ccTemirZg02B3okzQIVVVgo4Erp+pDAUn+gkHyypuxFZGczG7Hi
iVA4nhzSY5u19GCXliqDDzUKTlRxEpYIzDtGxkWaGE+3D6esfbaLdnqxDLUKlqtYgZUCNYWFCnhS
mmnFLds9wayCWkqLDuqhIa1/SAtFjeFhIxnabqTi0a052mYpYpWK1agXKEvHk1G9u78/rVu2Ap1e
BBBU0KCiEWsE5h8LadhIDlDdvTI03f0CC/ydgfD05WZpa0jFOpws4DBIdLo/nA+K5pkzWT45p1DF
apwqo3SaQKU/bzHQI6WcoWI9ziTAhvR9Ean8Cf6pXDjVXEmQNqloRgvjaOlpErX45wrjVAb9I8mo
dFdoq6nH4lHN0mncBpyjYKOKc9E6LZC2AqWmPmzs1Tto9XL/3JwCOxWcR5WPEUmskIsXbXB6cT42
K+hQ0YkLBFYU0HiHZjHUsQv0fUwUz6CupVr3WTJpls1tZKfEd5eKLTa+LW1Il4jYquJCbGN8h5lP
2oBOuYUx35WhYZy24yIFPSp24HXMkrnJCTAGS6DKPxU3EcuM28jZgJ0qdqGPZFosJrBwFugEdroZ
VLj4SBBcokKTG8qiRtLS4sk0nSHnoypiEhyletIyJTwk934VAxjkpNRJswxToHoaZjqy89RlD4YU
JFQMy4ytnElCPw1q6S36ZZakNVSkcCmdmeREvn1ZzRUwMgumIbmuXWpXBhMjKvZKBiUDukUTFFwm
sLq4dJbbL1fxBrm9lNvtyimT+AoVb5Ip7kkwMbOzpbhSxVW4mpLSumZG6Y1mf7F1ozMvvTKF8loV
18na744mjLSu4C05K23jtw+axqi2O0HZ1+MGFW/D25k4DG9kJJUyCQudgV48NdCTO5oz/eImFe/A
zZK/MZKkc0WnLA7MkVvwbgW3qngP3lsYeZFc+1ASdvlPzwnrcIam2YPbcLuCO1S8H3fOEYmOtJHQ
pG/C+l49wf63rf3c8y6+aEtbd1dXx/bt7Uzxwt6dvpmYuwsfVPAhFR/GRwobFM6ZMZ+LEYvByRXv
hqIDKSvAR/ExBR9XsR+fmFbku9gCmYDDGhHo9nd2Stpb8CkVn8Y9jJyejGXkbTKNYYHG4sET6KyE
wGdUfBafI/y0aFRPUevN/jxU5Rf748SqbpseNcxY2vbf/So+jweYhyYXBa4oWrtig9TZWaw6gZ5K
no3GpLkHBIYKVuTJs05hHfKjN1traY23Gcn0yLBu2i14XMUhHCbq+w2zXZNpvmLWjjRlW6arPqTi
YRyhB9Pxy3X7QNBRii+yodXWrko38akd1fhQd0tP1mpWrWGjgQsSJl9W8Si+wm1pjWXe759Z5XfN
UtJ7ZBf5qoqv4XFizj5eUAF/YFerrNpfV/GkLPGluRIv1fyGim/iWxSUGiGGznwlZ4ypU16M4jsq
vit7l9uSbvbiaXxfwQ9U/FAKrcg3gMjVLx3REkzAlQVjmjuRBnpoR5sRoznlPBHqW0aGd+vmdlnc
2FTCRlRL9GhmXH5nJ13WYFyWqOOjhbT98SRBvnrWQ2x+FnWSXreBsDA8Sw8iO3d/3JQnpJPmOjuQ
LB01UrZB0yWQ/5B9ECnPy2eZjcboXEZNns0zRkk/VM1mEzGQaVqyZ1RPd9++VM6F3bPZ11J0Icg7
z26g1I7pHF8Tr5XTvdMyM0Mk1TwW9ugQZdk2Kfh77gwyzSEC3vbLZBWlsLSCf+YaL2k6uidXeACI
xAeSmjVi0juXFIGW12CgxFnRRVdijj2dwTw1X4EZXpnNl92v9uQyq9dlspYntOHdMa0uA7O6UwS6
im8hx9VZSqicScaSYmRbeEX+lhkq8VrVepyOWbBF5Q7tUo+Ct+kcEUGYlSzLTN06gfPnvFUU3b12
ErYRY8SM6pvsVJ8/WdPWSjvohFbDsNKWqaW6dGvQiKXLS4TqFfPEfEWUq6JC8Oa+4pif4sm9xpAe
CtvKcofWr0V5QGf/KRue+vXk1CaR3ZQRsFlLxhJ6ui5sGEMjqbkDOW2jrDqvbjEjcu69gZmrbVoi
EaHLmyvQR69U8UAvFqqiRCgVYtErOgHurBA+gTp/EWChoBOloJNU4RSuCrFUoL64httT7ha1cuty
FS9jokKsFFg1y6FgtkRRO5JJ3WxLaLwisHm47TKuiPrsafz4JzAefrIjRQQpt6jgK6KRR++5SZmv
GWKs4/XEwZuoA5XyH1r2iHcVvkv4uPEjHnh/zNEmzks6b/AARLDhQSj32bQ/4e98OPl7Am+0lfBg
AX7Kr+oMNX6Gn8vLLkeSu+DoF/gl6cnTcRv5lwHCeRjzehsOoHzLmjFUPoan5avJdRjVvY3jWCxw
O6p9rjEslT91B+E/iLX74Wo8gFOa3D73OE4X8LkO4SxgHGc7sOMw2noPoL2pxLNeqVYkt4PYpK1X
fCUch8fQPYbIOHpJWa1U4fW33okTM5KrfG45oKhxXOzAHROPSva7BfkyzZs8Ps844lKfkByxLz0C
s8kb9HnHYcmPUTnaJ0eBMbzRVzKGN++feGr/RJBcr9mPxU2uzECl3i6fewxv9bmOBB/AjffSXR78
Cn/kFfNZPI+jfLts525DFX+XcHUpKrCMjq1FDVagBSuxFXXoxSr0oR6D8ONyXpmvRRA3oYG3vkYc
wRoGYy1dHiLvdeS+hCA+2Q5QHzke4fczXJG30cfxa/yGMltwN36L3zE0vdTh9/gDgdCHa9BJUCjc
8yK5/EkGXDhzweXoWfxZBpejv3CvA89xOkhuGQnPU0KG7wuTfP8qAWbTv0D6o6S/AepL8l+r8yao
ultBqYK/KfBxQqHdjlJU829CojJ/zZlZ48TLqLOnN7g2vCTX9kzgdLim0hN3mxRcP0Hc5/G5HoI/
pf+mOi/a/58R+Af+ZaNczl2FqzO4pfkeOzv6JEIP4J1NboZQGcO7Gu7H+2pz43F8wIGDuFt+N9SO
4ZMy4odwrwTpfaXwuYMNh/Cg/DroQLCXIJBY+4LAddqDuFFml9MGwGpKA87g73pqfyZvDi0M79n8
OoujNgamHbuYnzKop8FthzaXdX0Eyn/srOsjn5vtnOyzg+oivwj+awf6ucl87bMDk1t7iWv5nvhf
hUPWwWxV2E0/yP9j1UgjKx8peQiOXmdDpNfVGOl1r4mM4UvHqkSJrcd5tp7BzK5JPWsm9azBDgFb
lxohhAPOCq8s2Vl5V3KftLBeVoLHHsPyoBwwl59wMCkXNNhftawQ43jKiR3HnJgpUefQzI10ROsU
Jeptd8AeSXdIJeqFyDqrHhcKN+mO2pzEamrDTpXVpidbExc1jOHbQRYNvsbwvTuguFienPdMSs+Y
vnJKYVxkZxvs0TO26UftcutYuJE3QlEqvSY8wst3Lb/L+FSKBaLaHi0WNXzkaIlYJlaIOttvTpjw
iVUlHrEadwk/3wHRINbA939QSwcIiHlWgfAKAADrGAAAUEsDBBQACAgIAAAAISgAAAAAAAAAAAAA
AAAmAAAAb3JnL2xvZ2RpZmYvY2xpL3dyaXRlci9PZmZzZXRTZXQuY2xhc3OdVV1T20YUPWsbK5YF
GBIING0MlCSWU+Ik/cCJCQ04oYkjoI0JNOnnYktGIEseWablR/St05k+9LkvfelMm5R0ppOnPHT6
kzpt78oK2GADU2bM7l7dPffsuffu/vnP8z8A3IIjI4SwhIiCHkQZEpt8m2csblcyy+ubesljiM6Y
tunNMoRT6qqEUwwDvlPDM63Miqvri7wmQ0I4hjgUCb0K+tDPMOa4lYzlVMqmYWRKlpn5yjU93c0s
G0Zd94o6QcctXvfmdxZMt06rEW0fd4lvmxW+bgnwnEzAAwoGcZrhVMmxPW7adYZIqqA+kTGEYQln
FYxglKFvn7/m2BUGaZtbDX3ZYDhN7lr751wc5/C6hDcUnEeSYbgzAYpqWI7jPtB3GC6mtIMa5dTD
JsFrXMEE3mSIWRRrVfDwRSwMkvQXFFzEJYYeXqtZBDueUluObzTskmc6dmbeXAimPldVQRqXaVdV
dyuEttaBTDdLV+AO7EWsKQVXkGGQ/bPftT2XaKrdT+/jk1qTvitBXMN1CW8reAfvkvodfEjXiu4F
wpxJdeExrSCLG5RJg1jw0gbDRKrzifKOXW+QMjl1lUQvmhWbew2XsG92qayZg/VwcD2bozLLO2XC
6NdMW19qVNd1d0VsZxjUnBK3VrlrinVgjHgbJtXmhHZc9RNymJfLlMtUoSAI9xjNNmAFQhGNwdBb
9Hhpi4gG4FHH302+LlEkw1BH6amQ26nt1F7Rm+604UQyKIH8D5uRFZ/tnF3WfKbJYzLCMHe0x4k4
3Dkm8ScAEUrLRafhlvQFUyjSt5eRK8KZrsB5x/Hqnstri7q34ZTr/VE8krGKNQkfK3iMJ5TefVzT
3na29IzGq+tlTju4wUueI4o7Xm1d/dXaOcGmZoB73C5ben1Sc5ytRq2Vc9FzzfZTtG0Uef1/H5sh
j96rHv6a55ZVpDLOJfApQ/ZEl0+HriZBP5fxBb6UwBWso9R2by9yj3o8XOVfB71RSIDydD11XHIP
3e5UpfdtW3fz1E11vS6BcHvb6p8i+B0gYYvhwonyI6HKcP5oV+rUpjOu0tMVouuebgvxKtJ4k1Yh
5BChkZ5csszQbBZhmgGJ9DOw9O+QHj9D7FfIP/vet+i/7OPEaJ9M3oDS9Mf7uA3xN4f5AOs7Qu2h
MZv+BXI6KetPkfgeo2KV/A1ndvFaCC8w9BRjPyIiLOP0e45JYBepCNZEzHBLzF5ME3cRc4zshLsX
M4s87vg8srhLszAWaD6MUFnCuX8FjIR4JIIQLcV56QUPOH5D5xAWdZ/VWyEsTb3ESHJqF1dZwPDb
HyBFiGb4J3KOtJAaIEqDLaTUPVIqPvBJ9dHbcQ/36WshkKtpeRDQJJy/cUnCtdviABpuEK6g9ohG
ESEuqF3exXshHFRkmMazfvDhpute8DgWsUShXoVsWpb38v4h4Xzkzx6iGPiskO0TfIYyDF+jEL2c
FZjRGDZhwcbof1BLBwgZw/XiUgQAAK4JAABQSwMEFAAICAgAAAAhKAAAAAAAAAAAAAAAACAAAABv
cmcvbG9nZGlmZi9jbGkvd3JpdGVyL1Jvdy5jbGFzc41XiX8bRxX+xjpGlteJrMRJnTrN5Ta21ESJ
MW2p0rRx6jRy5bhErrFiCqylsbyxpFV3V0kMhHKXJkC4IeFooECAUuqUxjYxDTeFUm74b/qrebO7
lp1kJeyfd3d25nvHvPe9t6M33r5+A8BD+G8YTfBx+BUEEGSInFRPqYmiWi4kjoucbuQZgge0smYd
ZPB194w2I4RmjrCCFigMW3SjkCjqhbw2OZnIFbXEaUOzhJE4rp9maK6ohqVZml5m6E5LpFpRc1Mi
Ma1OTquJnF4q6eXEiF7Rck8sI5PSwDoF6xFhaDG1ck4MT06awmJgg3ItqmADNjLwkjBNtSAYtqfr
ODHkIJIcmxjuWZv9MNpxh4xFB8Om7vRKNDKWoZULyVTPaJi8uFNCOhnSa97X4P/zsmc0hLtolxTd
7WR7xfLhKdXIiKergmIh3dupYBe6GAKWtMCwsbvndj8l8B6ZpN123lJh9CDGEVdwL/YwtK0IpMqW
KAiDIWTpjjBDe3fKU2cC+zj2Sx29DOtWAGndkRr0lOrDOznuU3C/9PquxmGgpE8JNS8Mc0ScsaTs
uxQ8KAV902JGvh9QiLbExsAptVglvL+7Z7w/hEeIqHlRFJbg6GfYfKsf/VWtSGrDOASfVDOg4Age
I3OWRkyy1FJlyLRDNSghKQWDeJxUqpWKKFMRdHrtzdWZlBJDUuIYwx4P0jSS7MMTCt6N42RrQjXF
fX2Sd+P9HoEMYYRAzXa8pMVRmYeuMMaQ5TihYBzvval+l5PpP6lrVIEDqx1bzankeL0Fz2yO4X0K
3o8PUAbMSlGjwuz2rJNxrx1MkJS7gTHkFQhM0p7Inlo0JYFWyQxPnBQ5K9lzIowpaBwnFUyjyBC1
IVVLKyaGK7K0VJoMiFLFmpGhc32+aT0p2V9WoKNCNKeuZApi/S32lnOVkjQ3FJiwnBZmimV6e6CJ
LadwmuOMghl8sD69B8ycWhFEpMDEjCVM7+ZCRJbqPqzgrCREkz4p+fGMgo9K1S22L/02SeT8xxV8
Ap9kUOz5o07VMHTVJ6AdlLRmWsnAkvsnFX1GNrPnvPM43n+r6KDTAc9Loc8y3O+V/DU0O5nVz8uN
XrjF8HLevfLI8UWGnat6V7EoCmrxkFGolkTZGjiTEzaU48sMu1b3uLw4M1y1hif79Wo5b9aAUfoI
flXW0dcY9nXX85q+Zl61IIW/oeAiLhGrplRz6rCep4a0rbGelBT7lqT+txn2N8R6VQPVs2NmfVor
i2PV0oQwRtSJIs1E03pOLY6qhibf3Um/NaURKzob2ZGit+2OPkUp6idDwprS8/QdU0vUWyXB/EUy
zNCasdTc9JBasQ1x/Jiho24nId7bLPUmmWeuyb6Qfq86kFTLslnXkkeQ4KQminlyaoNHu6FDgmaO
Ol8JdoLjZY5XqarG+znmlj9fNV5zLNBxpr4x6gUZrVBWrapB6o6scRcHGoX9oNyjfnPw3TwzxKiT
rfFoQSXhghtUHEM4o1eNnDiiSVqEyIG90izFcPmgF+nXdcu0DLXiJN1cH8Tvw/gD/sjxuoI/4c9E
7hVXDSdCrsuuCIVpYlkLw9XVYdLKp/RpkXCAR9VyvijMrrSuT1crydujebvgyExFPCrMnKFVLN1Y
DThcVE3TQ8d4Y+s31bQb+BD+wrC1dnBNrjqBJt0T53riFV2tdLVR902Vy8KwPRAmxz8Z7l7Tljn+
TV+LxlDKjQPGfuq4TdQ3fIjKgzeNovKIbD/pOEzPMJhsyHT/Dr0V5Gmenm2xRbRn453z2LyjIzCP
LVdpsgnP2wJSoVQSwWUa9ZEICeC7+B5gj3bhBVInRy34vo1us/E+eyTNBmyjnbQmjT5FK1JHe2we
LBa/Bh7bfg2tsQ7/NbStGA7aSlttozH4pUDNaLu9O2aPpKkmeyRN+fEDKeUjgPQaNAkC/hBd7pbf
BrcFz0a3RoKvYVvWF3sVfA47Mlm/M7p7Ad2ZbIBeWhewN5MN0qhtDu/IZLkzeiCTDTmj5OsIRR++
gr2LOJSdx2Fn9tE5HI1unUPaBS1gmF6iGbrN4cnMAt4za+foeXtnYdvJVvJ/MzaRm5uxF3fgAXTg
ILbgKO7EEIVuhjAyEs6uz7qRuELXHjQtEYRxyr2fY4zjR/TPlki1PRdYmePYRhM/wYtOJtibZFYG
9kIsurVpDk+l4zciocvYEI/w3qg6h9xFcP8V+H0PdV5CBy0GL2NdPNQbfZjWLoEvoDC7iFA27uuN
+3sXUIoH6P70IvqycU6j6gI+1HkRrfFIkN4+QppYXI4+RpMK6SHsFQQ34lPzeHYe5xbwudljUie5
l8RzOIcvuM8vudF6EOvovoM2sZPuu+RPBULsxgBt9nHE8SRFY5ziV6KzWQX78GlaO0dVcR69NR6d
p+uneMmm5wUixgv0DOFZ/AwvU2x3oIxZXCUPZGxfRPNb2MbxyiPsLfp16Fsi/T47nq9QbwyB+gAd
NsaYP4Rj9E/DJZnZZUSzF4Lj50tUjjVQuA6I49qS86PbwbXUx/lTHPP4hV0616nm7q2xfT89JWF4
7Dq+Asx6VpfDKe5yqo1OKrs9xL8OCttaxOmw7oofILQszVAsfh3frCe/ycHUijuERfzSNtyC11xN
CdcRWZW80S4Crho6+OCxmnBTTbj1pTUJb8AND8tta7Hsx69s1K/xG3puhM/txE4fdrrwb+mKkNTv
SCqEN/Am/oq/4e9uf/4H/oX/oON/UEsHCAMaYbf6BwAAfREAAFBLAwQUAAgICAAAACEoAAAAAAAA
AAAAAAAAJgAAAG9yZy9sb2dkaWZmL2NsaS93cml0ZXIvUm93UmVhZGVyLmNsYXNznVZrcxNVGH5O
k3TTZUtLCoVyM7RFchG2VUEggNAItDWlSGq13uppcpIs2e7G3Q2l3vCGf8UPjjPVgZSBGcdPOuP4
kxzH92yWkDZtcfyQPefsed/nee+bP/95/CuAi/heRRdCCsIaIuhm6L/N73Dd5FZZn126LQoeQ/cF
wzK8SwyhRHK+B1H0KFA17ILGcMwXtwxbL1S44wpPz3vcKnKnmG2eXQZ1Kj+7ePbs6XOL4wwHcx0a
gWRGxW70KejXsAcxhoGWYMkwhX6NHgS2xxIrE/VSSTiieEvwonAYJhO5jbI3uVfJbE+UbF7RzUak
TA/2Yp+CQQ37cYAhbjtl3bTLRaNU0gumoa84hicc/Za98pQ6YhqWNOvATpAHNRzCYYawJe5SPA/n
tselIBzFCwriGo5hmGFwa1iGqEObHJEz7E0EDvlZy3uOYZV93lENx/EiJUAaeaO+vCQV2bS8SmhI
yqseCTOx6glXRRovKTip4RT0DXXQRKQ6MIVV9ip+HUypGMfLCl7R8CpOU1q3d4mCVJNxZ0gkOu0M
TK97hqnP1jzDtriZiVFpvqbhLM4RWVlQzK4kdghaEOp2qFLdKkgwPV+v1UyDblVkcEHBRQ2X8DpD
rJOWYZftXDVdMVdxpNnjiR0B24PebBXi2IsrGiaQpWTXhKgyHKXkPCfdVzVck60XKZi2KxRMPq19
SvvU7NW7BeEbqGCaYf/mAE7UDZOcVzGFUBQzxEu2x+VxVsNNvEVp47WasIoMJ7cPfydgRkLkJcQc
VWxienvBKObJrrhdinsVEa+KVTduuPEiX+ZlUZQo72pYkLUc9eymporreF/Omw8Y9m1l1LyCj6jV
nwYhK+PCl0wqof1btnqSLAhn7SIJ9OVatT7XVInl7AI357ljyHPwMuxVDGrb4edXFclKImqzrZip
uVoJIryw6XdkrNMnhl6ajIXqDK8FJlAXTUtDeJUOEblYJGTy5aUiH5XFMzom/X02rNpqQfLm7bpT
ENd823a37D0lpal9J2zbcz2H12aEV7GLbl83PBV13FGwouEuVsn5Z0Ya1h27KvScT04avMQLnu2Q
0K7l9tNf7dkKlJoEkzT1aUCP5my7Wq9lOgOwneLcak38v8sm5c66yc7bLDfNPCU504/PNg/PoI/7
IvhC9vKXGizY/bAZtCnLEk7W5K4rXAXfMBz/T5FQ8B0NgZ1FqUebwhgj0i4wfIgwYvIjRIOwSw5x
f00GK31MaO2mXwSLdP6YdjmEaAf0p9bBUulfoDxC70MM/OxrcHruJgkQahgD6COeJToNNnVQQBHw
dwIl4i/TPkzrdVppmgUcPxKflJ9MPcDQH+ilZaCBIz8gzHLp36GnFh5gROUPMSJ3J9INpO7T6UQq
/Qhjqcc4AzRw/jeMP8SQhFgjrJBv2zD9qwB5O4Ah8vogffsOQScvx3EE52lEZhFvs3cysHcAp1GB
QXbeplMvQnsuK0j/jTF6bnAhiSrtpAu6H14KHPGf+KkVm27/5ajPoTUFWjExW/5P0ir5tVQDl3Mp
Rm6k1zbFN0GaSahItdmrBVgRKFgmr9rjy+TsD/DP0ElyR5uBfeNZ7lQfRyf9sTYbowFuC62/S9Zr
4OoM8UmpkSe4vvAEUwvreDOWa+AGoY80cCv2Nu0beGcd761tCsTRNpKRgCSEmi/1CZzgzqV3n+Jz
3MNXvokMX+Nb3MfQv1BLBwic3UAL/AQAAF0KAABQSwMEFAAICAgAAAAhKAAAAAAAAAAAAAAAACYA
AABvcmcvbG9nZGlmZi9jbGkvd3JpdGVyL1Jvd1dyaXRlci5jbGFzc6VZCXhU13X+j2ZGTxo9sBBi
GcwiFtuSEBLeAEuA2YQRlhBGAhm84IfmSRo0mpFnRoDsxPG+xbGz2HEg3jcl8e6CEMbE6RKnSd02
TdImbbqkX5o2ceqmdVdsE/U/942EBmmEPocP5t13l3PPPec//zn38b3fvvlNAKvkSBA58Fnw2wgg
V1C419nnVEWdWHtV4569bmtKkLsyEoukVgt8pWU7LOQJZphJPalItKo+Eut0w5ucZEeD0x2EBV8+
CmBbmGRjMs4RlMQT7VXReHs40tZW1RqNVO1PRFJuompbfH+LaQkmuwe6Iwk33NjWlnRTScE59ac3
oNgaFTnFRhGmCqykm0xG4jFKrs8iusmbYZZNszEdM6j73vgeQVH96eM1pRKRWLuZFLIxC+cK8iLJ
DYnebT0ULruCHJhjYy7mcaC1w23tXBuN8uylnoxYJF7VFom6VVudVEeNGmb+uIfd5jphNxFECRaq
qedp6zwb5+MCgb/bdTsFc0vLsh2JAmqCKEO5hcU2KrBEMCv7VEF+t5NIRVLGTuVpsU63w2NUdTpt
nU5Va7yrKx6rao53R1q3Ds2tsVAlmJ1FcLMTjfYGUQlfYDD9R413iY1LsUxQkEz1tHZ6PqT9Ngex
ApdZqLZRg5WC8yemAuHm3tjjRImCaaX1Z4KxpmyXBSJxQRYVW5wU5YevdHuTQazCGrX0WkFL6dmg
MhoX43jCcyV9rhBZb2MDagUBMy5oz7rXCOUmID3bDOMFs3clrrCxCXU0WcLtjido9fqzH3SCSNil
O5TgShv1SguB1mg86VrYIph62lTNHYn4fmdP1A2iAVttXIVtgklOONzU092d4I5uWDBzpBuHV5iI
aR6ikhGGX9cTiZpAaYJPf1psXI2dPKPT3e3GKG/JWLAY5b+0mJo8XMPwrUwzjAq8TgVef4actNOz
y9GVN9hwQBbJS8W9QUFx6egljKJwBpF63QVoQ7uFDhsR7CUVjWYRQU68TVAzhmLXZNU1k4cKEEWX
hZiNOLrpiwwepeZuLJXobdIAnTKkuRllF9cmkLSQstGDfRlrzYLcZCrhOl2CczNWer2qFB81RUwq
B2z04iZihh6L9grmZcxv64m1KsKqNqYb3PdT+LSFW2x8BrdmJJcM2eTwLj3DitJxpWXXTfe53cYd
uJOHScXrI0meqihDOe2j++4majON20jsNXbrBkHci/ss3K9h/9mhaBiet5E/pK6dYyaJET6sY0ya
MLimPttGYztYGfdzNh5Uxs2LczIZI6mR+nkbXzC5JOV0upoqvmTjYTyivByJtbpDvMwcTmZ+FF+x
cNDGIXyV6fe0WvVxBbW1z4n2cAVPV7p5JL51mC4WPK4ufkIwf2zXrouMcG4UT9l4Gs8QEF1uot01
dDwqgrP1ZBVcNnqF2uY5G8+rbfJT8ZQTVeMorPtsfA1f1wSvdk/FWXRMz1C9Lt1PfV/ESxZetvEK
Xh2K0owptE+Hk9ziHvCsuUtXvG7jDfwejR8z3ZmskNbOwpEhuAwF5KJaDccCHMZRGwMqILfdTTFB
aO5808ZxZZtASpk5iBP4poW3bXwLv89SYXya50m1QxEmWD4m0WVLL7rZth6iuEb1+kMbf6R65VGv
HYoKxc47Nr6jyMqPEg/p3hP4ro3v4U/IG2RpD20bE3FGbUXpRHPOZoXmKvypjT/Dn3NPpor18Z6Y
Z+c6C3+RYb+1iYTTqwEbxPc1VZTgRzb+0ujFcA+v60259P2P8RMLf23jb1Ti5MxIp7+SkZuo/N/i
7yz8vY1/wM8ywqHBkLKvK0KDBkrr6srqAtA/awCV/E82fqGljY8ZT0uBf7HxS/xKEDS2XKfpXrB9
YvXAGRx0tuyvUP+1jX81NBCOx1xFunb+m43faKe1x0hPegoDwTz8J0uq85Il8bYS/nZy1xIn4bJd
mYf/5gJT4rrhPPwv7aIi1aknbXyIj3jEpEMmLz1LZhrKxjvUOqds/BaDXNquvDOttG6MmKC7RWzJ
0RLDalWNt/MSUSB+WwLCvinOfieSak44saRjwj5p4PwJDOrp1Kcb5tsSlAK9SaSclKG5TVlFat2d
NVZG7LeoSWVpiS6TbJksvPhYXYxFR/luQfa6vsGbw4WVwhvOL6RI0J1Vm6HZE1doAmFOMEmxTLNk
ui0zZCa9PFHp9O2G7Sx9yyeuj241y5ZzdR9/49baLdoxx5a52mHVXr21blvtBnpKSmyZrwRsRZK1
Xd2pXksWZr+ZmFALynlyviUX2FKqtDn/rCdnuRUJKyDKbVmsvDEpHQIeewVlgSzhBUIqBTeMAfyJ
strolZtHg9OSpdlvNeZ43mU5KFVykSp1sSA8sWI/m8CJYUM3vJS1jizTamC04mq/FbZcpvazkybj
eObTcEsWIUdW2rJKVmth4irlbphQ+I5ZVmxlBR9pVRixlJM1tqyVdaQ/J9bb4HHt/DFLw9PLynip
PyEbbKmVjYRW1Ny0kuMGaL03p0YXbrKlTjYzvyQ7eNtqITONKCNSkS63akMPSwRT9ki9NFiyxZZG
2Zo9XdcPaVBgiK4pnbHXTDxljrV52a484UVMSpiK1q1tXr9p97bGliZ28Ko4aT1JNOXEvGzuA6be
y929Wet2Ntc2+TS78fqydVvjFdtqm5p2mzHtZxKhwIbGpubdLWvrmikwvynSHnNSPQnqXJf5zWbl
JwgPU16urhEs+wT3dV5YibH18bCr348iMXdLT9ceN9HsWbSoPt7qRHc4iYi+pzv9qY6Ien8c8vei
ribrZx+iYcK+0lJO0zfhMH56p2Ysfc6iWfozgV6zOtjkGlWLtedYetLvxFZrJx2TPnuw9kCra+4Z
SUu6hworLqprHB4hvyf0Y9Ls8bIjN3YdDb5p9WPUthy2EjquXwKmZzqht3vIEY1jLf2dEBTY4zFC
4ZmMxZMT/omUKQ+pe9RtYxRb+z3uESyaCDsJKs+Qu3I8E62usYQX26ljlErUNOml0qyY8MhasHAC
fE2PhXso7KKJqjdUUajNkp+ksDrLwc9Wx5K+eZmqjYXV9gHlwOQnLJnPoohuNSvqdO0JO4tGFZWL
LhSs/12/25F2eXlIb2G6FzGnl5WOGRZjfDUiMpviPYlWd6OJ48nD7FOpUwnldfF4KplKON0Nbqoj
Hk6ekytfDMqX5GFLHrHly/IoCeO01EhsX7zTrao3+nCF08bDxhNkn4KukW/vjixt0ou8DTY5sTBB
xYiId/Z0j/WJNMtCjexPNuhtOf7astGj64mmJpqqplAOCs4/ywfCdBfN91W9azxmywPyuUL9++Tp
r0vjf5sYW9zTvEnKM7Y8K8+Zj1UH9Na4mbfaQnmBMVl6JlGd+T7qU0shVlLs11XLb9hyv3y2UF7S
72lnQ6FdF4u5ifVRJ5lUkgsYzPFpanBLXhecNyGfW8Kr/9zxpwpyvclYyutnDquESZglTdIMke18
y5EdfG8Z8X4133eOeN/F92sy3ov0v3rYLtL/uzHPWTjXPCfjHM671sy7jrs9j2Xa1ouweT6Yfv4m
/bzUPPP4LyDXc+Vutm6GD34+55UfhZQfh7XzKPKPIFi++AgKyyuOoLh8zhHMfN1scgN/ZyGXvyVc
NIPbz0cxFiCEhZiLReJwpNwTJ3uk1dy15xn1xbT0ADmmpUfQImqDhCmXiuTMo1yV/EH54n7MPo6S
nYuPYkHDUGPLkn4segfX66MfpdX+46ikqkurA+XFuPAILvbGK9LjIX8/lh/EHJ5o1c7ywzzKYRRX
HMXlS0KBfqzrG/xhKKDdIT9/Z/ZjY9/g01y6uQ8zq/1ew64OhPw6uzHkf7vCdE3b4j0LOEd3aFzy
9nE0UY3t1HlH0a5+XNuP3b4TaB2AS8HBY+gUHMONgjexH2zdnMOf2xgQJ3DXAO5p4aQHXja27MWt
aMDtuBv38TkZj+AxPh/H03iOT5+x/S5aEFiCACo5o4qrltLuF+ICXMTWxViOSzj3UrSztQ8rKPMy
Sq2krMsorRKvoBrfRg3exUr8FKvwM6zGr9j3Pi43vltND1yARlSIS52WYqO0STt3m4FbpEMi9Nhk
PCV72VIvfjDs4w+kU6IEVBfbLbBPYYaFEv49hXkWVliorDqJKRstNAwSfQELBRbavBnsg/An7yRy
vAkW/CMmeKPWSQqPUbifzzg3n0sIGdjIEf2fWo68lYZuBmAeqvaH/O+gqkKdZTDxxQF8+U3agl54
0o+W8p2H8WzQOYJnvdl9gz8YFwVpf5LAtiw5hm8IDqKWjdcE38Lhar+HqGPo1/cV/TjWj7daMju1
9QfaerQf3+7HH1/dNzjwOk80BZto+AZche24mk+/cfgy8geDhFar5YyNmI0r6N5NuJztTdjMFbUI
40rciXqq0oABbMFxNA47cwYulBslQbtNQVPahXfiEklKyoTpW8MufMtzIXc6LD0M7BzZx97p1Myb
v5/zzZgyjXF0DfJ+q46OGkeVfYilozwcPcPDH2v/ix9ic4YzN/AQnjO/Q+8rPQ0wnN5d5p/mfwKv
Hsf36dcfVAcYej9cnhsKHMNfsb72T5l67wB++gxKtH96rluMf3z4MRSFdN5Dx/DzHLT0Df6ofHEo
QEf+8zR/emF4mV+d/l769S76/j3teD/oXHcE7xfj32/Mf/gQLlWvFX2QewI5O31sv0fcNO1UBz9r
WkoeMw8ir+i/+hAo+p+mfvxf3+A2ZcmRjtvGJNBEhmwm321n3O5grLWgDjvp5l24DtcghmsZ89fh
MHbjKG4wjttEKxQzzg5IL8E9C4fkJspTdnxdbmZqUMcNDDtuQD4lnzb8OmAcnGNaGrc+40KbY560
W0j76jgH1sfIlVOYauHH/spBIsgyHltl3FUp2q1OPGGh1ZLP8K8MUsoYk3IzJlnIOQnfh3TmSPf+
khTjMxQ/B/kI6n26wncMH+cwCMoMlXsR4oVLdWAxA0Wtewj55Ysr+sU3hIDcimNiCaqtkJWOvR5t
meArq85bHMrrl7zq/CX6tEP5DFopDOW/IVNfwNRQrulN4wKXaX/oBaYFuv4BJYAH+rBIO2e/gNnK
3Az6vFF00Td4j6fZmlDuMZknOIRlx2WBJphiwxKyiNqXpRU+KhXV1nGpMvknZIUCR+XCUG6/XHIa
Jjswjb+tjLcw5sBlOm1DKem7EhFS+F6CppPgiLLVhQTBcjviuB/deBQ34kn2DCDFeO8hoe/DT5hh
fo0DGMRNBkZttDUhJrfJTNp9O1oNE+RxTjHBcDtBRk8MwYitNIzY6iDwckzLwIja/Uc6JczBz3Fc
7iAsl+O7cifn5Q7zhLfyFra8sbs4pnC7ANYpVGoekPNOoZC4IQecwjpyhiXFxSdRQsR8hPWnQZMu
ae7mv4DkeuAR0gr0+32bb/WcwuAzuIGWXk7LXvzwQTQTGdWCxW9KDV0ll+cQG2vU6v2yPgNr6h2v
/4pjcmUAy/yKtmn+QygoV3msI+70Sd/gU6dddBEjCNBj3UYz3kqH3UYX3YEK3MXMezcJ9x7G+b2M
6/sYw7fTiQ8Y819CbbdgitzDSsfP1a1yL2NXa5624dhtG47dNs/owxHr9dySplobvo/Z/AjXfsgY
PtNO9xUGtRxOF3RbuZdywBQ9UJ5BueXvg9/3Eju9MiLXbHCbUXO6N9koAtNSlHipPICcc9YIpfNK
kJbewOm6eGG67ik3eY3Fz1S5itVPuUlufGUZ9Npwyejtt8rs5x1uoclAqs+DZtZD8nlTVPrkC/z3
FTkkj5vWE/KUPG9affI1eVFeNgWoj3QZlVdy86WYUl9dM1NekzfkMEL/D1BLBwiSoD/27xAAAMkl
AABQSwMEFAAICAgAAAAhKAAAAAAAAAAAAAAAACQAAABvcmcvbG9nZGlmZi9jbGkvd3JpdGVyL1Nl
c3Npb24uY2xhc3OtV/lXG9cV/gYkRoghbAZD3OKJg2NJYMtOnTi2TBIbcAIWxkUEF7tu+pBGMGY0
o8yMSEjTNN33Nm3TJWm6pPuWNnYD3pqlS9Ll9E/K6el9b0ZCwAh0evqD9N7M3O++u3zv3vf+9Z9b
bwIYxj+jaECjjJCCMJoktF9hyyxpMHMhOa1lLTsnoemkburugxIaY/HZZkTQLCOqoAWKhH7LXkga
1kJOz+eTWUNPPmnrrmYnM5rj6JYpQTY0ltNsR4KariGb9iRSXPUdCtrQTrArVsk2mbENbMKTELBO
BV3YJaHZWbRs9wLTXQm70sIVVy9oydGSzVyyRwj3KNjNhSOGZS5wWf6yT8Gd2EM+WiXCdntY3Uqe
t3XTzbi2xgoEfj/6ZexVoOKucqhKrm4k01aWGZqE0PTU1IyEzvTmT6ko7saAjP0K7sGBDWEm5bq5
QGHOW3aB0eJnY1vh6c3yqUtVr6bmr2hZNxXfKhVFHAkZgwqGcFBCV4BbFOwifzIoW92xrSris1Ek
cVjGEQX34gMS7qqRkBmrqGenS4ZGyY7qzrhJL0UKA7VelHFflUHjU2NPZbUiT5KMYxJ2b0acLukG
0SSK+9EYwQkJey3TWFHPsvwSU3XX0Yy8WmArqjBGdS2VS55UiOLE3CZWLGomcflgkClbXvlrpbiK
hxWcwmlii2uVM7UrFhjpoxjlm+hgC87gERmPKhjHRO0tki5vjEhOc7K2Pk/8idU2T7BhSgSISN9J
mzetYBLniLILGrHmyA7QfMnMcnAyUyoWDV14dx4flDGtIANO2q3LSGix7DHD0WYWbevJ9TVqKIxv
pSSnzqyCC/gQ+UnpucB9F5XkYgQXJTzkLuqOSlHRTFelmWm5Kiu5tIv1p7XcCUqsarDskqO6i5p6
aiStCgWqZVKGiW1qMz6MyzI+ouBxfFTCPTzWrMiyi1pyiTMjmbUKBbJx3LEMUQHS2rJGfrVPj50a
ffyxcyNTk5PjMzNjoxT7dH3gFM/vvIIsiE/NxKqpfN7hGcjU1iC2xnlmu7qoQvWuFJ+IIC/h/H5H
pXUclbmqJRZT9ztD6nzJFWGxNQp/ljk04Rpz4qNjqSK0nFlFEVoqbIRWc8zVZCxuKEFesqK4giUZ
hoICqBbcsf49bXHay8vMKGlTZFBXbKI61/yzKHBFBU/Apqh4pczVKEIHYvVVqggohH3cn6xRcmiD
qIuM88FPdCckLPOtSDQ8GqvVE/y2E6SfK1hR8DQ+Rkwk1YsjVo6YePfOusY59OMKnsUnqJJoT5SY
Qbv2vh2BAW4T45+riSv3wZ0aXlBfq/1uUw+Lz1KX8lxvS+umdq5UmNfsGTbP21en6DazzNb5s/8y
xHm0TR8uu0uMmtRo5+aI56yguaK2NTpsJbisBbFittI6qyWJT8xeKBWoRJDGrgAgZZQb49l7LLAQ
7tizSEnIJLslhAXjiBp1gVozLhWoSVb0wxWt9DEytrVSHs7YFnXaobpLxEScWkdzsfy8XXnahKRV
/UJQLkzShKi445s6cRUpJWtj5Ctx3RerGboyXbcVKnNWQk+5aW4kKXX68odNTJXQYbDCfI4NlHM7
cFhCvHab23iKIHw0Q6tntTM6z4vi8/QQl6V9XD7dtp+2LNdxbVb02Ou0NeFXUfwav5HxWwW/w6vk
4PqSurlsLWnJtLCMECzPsq5lE8lbCtVP/6620wd5CzzKzBxRZyBtWUulYsDJrhZwZqWo/W8fvSW3
x8a3fh1hhpGhNKba8YfNpx6fIRSsq1E6Pl9T8Ap+0o7XN+azOh8kuhbFddyQcVPBLdymI9y6Prtk
CmJ4ev1U0A6YL2dHwtX/Z0i5z6Oa1x0tu1pgxGCOs8OBOyi6AdGJ4A06k/g3oJR/pUlV7iip8gUk
Rb25jRos/Vrp10G/bvr1EmvHTVOzhUmaI+MdCfvrioGMv9PJc3tR2gSeMA5TBhvoRBlGJ7/W0ayT
X8PESPcqMe72R7ol0dgqpJ8j1Cdp9gyNTTSqieuQEoOrkBNDq2hNHFxFR6IvtIruRF94Fb1XSaYB
n6L/JmqpoBU+Tf8Pelh8Bp8FxIzbIIkZt6JBzLgdjWLGLQmJGbcljM/RvDtMIJA4SBAkAvoIMvDz
+AKp4kZOE4graE+8jt5reN/g0A3sW0Ns3aioWKqLtOwShqmefMWwdrq7fdE3/Ev4spD+Cr7qB+Fd
X//lwRs49CL6b+Po3G3cP3cdD3QeX0NqkH5reOg6Rt4iC+TBmxhrwOAtnAXWMPU2kpNDa3jspY3A
uY3AoddogUZh7D7KGdALGX0034MDdDm9F/04jr14mEy/ROexdScuV5y4jK8JJ45jAF/H82T8N+ht
Mxr2vYcHZDquf5MeQyRwlMZv4QXfu1doOZ6mYWH7NVy6CdaIY6GekPrCyzjAbe7Umt7AwlzjYGaO
Xt+AnpkLq3xYg8WN7wm9WrG+h/IGxCjUcZonaDaEEzgkLE6I7A5XLB7Gt/EdEfZhfBffI4PaSDJL
s5Cwnbj0Hk6Eqgzv4Fc2P+1HaORYOXELJeC1QAp6dJP9JTvolPhiAPwpUDuoB/4sXvLhJ0ma0ySS
oEw/Uwvf48lUPI7g+3hZLNyCH/iakr4hYZ6A7bwI+2rogIcfBoBb6wN34UcB4I76wLsDwd31ge/E
jwPAvXWA26O8C/ngMUEGYE/1fnJoLyUq+2mzyv4qlXvEPuGM+qmQ+hl+LnZT2K+QXn30qqNXG73K
+AuhpwG/JKb/nuj2R1A5pIz+CW/iLbyNP+Mv+KsoNhL+RkXjH+j7L1BLBwi57clwIQgAAI0TAABQ
SwMEFAAICAgAAAAhKAAAAAAAAAAAAAAAACIAAABvcmcvbG9nZGlmZi9jbGkvd3JpdGVyL1RhbGx5
LmNsYXNzpVgJfBxlFf/PZpPZbKZt2IaWIKRDm7Sbow1ikdK0tbnaJt2kJRtaklrDZHeSTLM7s8zM
poaKSr1v0aKAgoJitaIWhPQStF4o4oH3fSve9wkI/r9vN1eT0Ij8mp3vfN97//d/730fDz158gEA
G5VwGAEUqAhqKESRgtJ9xohRnzLswfod/fvMhK+gaINlW/4mBQXR6l0qQgrOkYuyvpWqb7Wz6Q4j
oyKsIOq4g/UpZzBpDQzUJ1JW/X7X8k23frfhJ4bM5HZz1KuM+4ZvhqFCEwcuUFAWjU0e2ZwyPK+h
elcxFqFUxTkaIlis4II5BHcbqdSoAtUbtjIZM6lgUWxSM2rVIOScq2GJEFJoG2kzWYxinKehHOfT
npYrWxXUxOardkMYF+BCFRUalkFXsHBS8ZhjD1KRESOVNXcMKFgcba+OTZ9uiBDw5RpWoJLKGJmM
UP2iaPUUlQeydsK3HLu+ydqSbzaUYCVWqYhqqEaNggXTDKSgtOkOmgp2T4Ux57mGuUbmPKt65g5h
cp2G1VijoDhFM3YJEyUX2guR+68wAgWXCMueo2DZ7BZNs+dSDc/FZXRXwklnsr7ZNtDY75k2udY8
pxlziJtFZRWXj/tGbopZnh9GAzao2KhhE56noGIOl3eYnmcIOAuGzVHBzani475r0Y0lWIdGDU1o
5jIjSdadO4vS1b3iyFYNW7CVXhrJoRaMVu9pEqRs09CO7YQ0aaZMYYinQGkXMx0aOsVMkdzihbET
V6jo0hAXLpgSnvFRzzfTDMZE1nUJXreVNjusVMrinivBQN2t4Sr0kGNzRY+TsRJd2ZTpiRDyjbQM
IXrg6cFpILPPskKYvkfD84XGJT71ktI7PGHfCzT0CfsW2Ob+7vEpT4XBoJn0WaPrGqM5x12NghC2
hLnV1DAAhllhwskKsqyKts90zyweC8FSEBpHWvhvWEMKxE61vNZ0xh+VfO4NwVFQ3un4Q9ylW54u
zPJNW/cdvcpbE8Y1cFV4Gnxk5+ZQnCDwGIr0DAqORmcqtGcWvuwKYb+C89p8fb+TTSXl2SaPzR8e
AmUtqzpDJ92wk7prGkm930gMc9EBoiMHw7gOL1bxEg0vxfXTeSN1IBf3ORa13Dwt/w4Zbty8Jmva
CXNq+mijYUZ/ypwd3ZcpsHW9e8jUM64p4lgXPqdemZSRMGkBZyZYoDsDVLxO7zcTRtYzRVfOCzKu
8riJxgk36Y6rWz4HBEH1AfYmRHhrRBZ/hYZXiiy+qDHW1drY0tO3u6utu7u1M4RXK1jhDxm+FOwl
XCvj60MGwUoJqEbHIRSUeq2G1+H1ZCOVdVw/Pl5I+uaMgrx7G+ZfNWbh6C5hwBs1vEkYsCCveF+8
rbO5NYQbGLJSfYN4OslswnSl+uOe9yx6Rwh4q4ZDQkBwx05h9tsUrN1v+UPcx9jiJtdMOG5StySW
/SZZnSQ3dCcj6OMatmfIHCpE3aThZiFKbb1qZ1tXa0sI71CgSy0mPSKUcM20M2Imc0qIXH6rhttE
KixJOLZvWLZHy8X4uzXcjjsYBYMmQ3XlbCly5lAI72U61fW8HwTDq7z1/KvyQtgUwmEFgTpdxQcU
RGayU8UHFSw9E+2mrJVKmm4YR1Agfj6s4SM4ygTLEmza9PXqWSJ0Js/zYhqEiHuEiI/yXjK9yk9f
GMJ9IhjTjmuKPcc0HBelJ+Q7uXUhnFSAED7GzK+H8AA/TMThjh3x7r7Oxo7WFg60kR3NLA6+Yfuy
8BaIcsuyEbcGbcPPuqwp26ffeTY8I2LKC8qmBhL//5Q2UXE3zAR1kzwh2OwkTXFVs2yzM5vuN91u
4Tx6NOYkjNQuw7VEPz8YZDImLBVz6SGvgJSaOWvZ+h8sOWvBZAQzVtLjtwX9bGeTCJ4Qza9MdExQ
8ziEzqdCiWH6IY9GUS5NKYjNLz8ZGYO21Q8bA8NGPS9baV6d5AE7Dde35AWqV5rijRetOU0Zl0vy
ZcY3s7rN9xgS3/Ja3NGuLHcpvTwyn85Ym85gDtcumU6F0cw4HSrnwzIVP2LGmZ9iElPDE43ITFkq
fsZrySzlmttsyV0y1HaETVrKSPcnjUreCCsvVrBhTgfN5Fv1TAAKDJv1Phx3sm7C3GIJ08OS6mvE
UmLW5Di+xySe6TD9ISfpLSrC78P4A/6o4k8a/oy/KFg+qbVljzjDZn1MqsgdxgBTv+PyiJL01N7D
U1NhflPugG28VJCTlTHHGc5mZqlpc20Uzntmk7kjn35v9czZZsIUJ9INpfibgnXzehfNUooI6D/E
4+efGv6Ff4vbXJYXxsJoe3t1eyke54Mnemb+PLM/4wVYijso9klx8XhKwy/xaCkeJXPabNt05dPX
9FSlgJ47O3WoiiSPqvDRXjUvp6kKn+4VT7+UvM4txsVUMsBqU4Tz8XF8gi+80+wF8Ek+yfkoZ/9T
sv9p9pZM6X+Gf3zayHZn/tsnv0WidvFXwWfZugJBtoBlNceg1JyC2hMpPoaS+7BwaqfsbingQf4u
hCh+Jdy2EOdQuc+xp+VE4PN4SL5Em/CFvPjHeVSQ34N192DpnWiquRcL68LH8ayTuAg4gaogbbpg
DLVlqD90K/ZyvqzuJJ4t5tYWcG5d7RjWn8DmAHYfxiZ2Wh5EaU3PvdgWNu7DtsOoEZ2Y6MRW1x7H
jjF0j6GXC3sP3YwFYnKvmNwrLCiQFtQgzN9zoRKwVVjKp2E5OghvL2mWxIXIoAL7ac31WC6tq8lZ
MGHdQTyML0qLD+JL3BeQrS/jK5T/CNsqCh7HlsUr2fwqvpYDQrmdVwzxUD99Clf3HEP/+iBNjRUf
ug1l5bIZSRxHMmcou9smZ7ZFhiZmyoMnsE/hHbGsNmIH70egp6AuPobMYVTWXngzQpGRwyiMvLBQ
zkSuLQ8ex4viPUG5hqL2CqnltZGDua1iRB4rp2vvwcsjrxrDa0TrDZE351tvidyYb709cgtbAseg
xLELZfyt4rV1Jcm3CitQjTqitZG/W7Gar9569JDANt05wvYo1hKnS3EDLsON/N6Ey3EH1uMuPlPH
sIHO3ijxXpsDagLv0/g6viHxPo1v4lsS79P4Nr5DvIt5m/suvkeNvp/nYW7kBxx5RPpOfQIrVKwr
P79NxTVPcUGhikVsqvihwnEEZPu6sgrK5Rsk767LyRERKAckYU/gnQGCnsl33hXIk/ayYG3kParE
ckkwcqdAsie4Ot5TGHmfJHJ+6fulF4qWBAXJb8OKUzhCCtwVuXYMH5KD5hjujtzL3hjGhANPCIdM
EnY5uQNsxgI0kpZNhLeFUG1hNG8lUZtwLdomgFuGPXydb5eUPTAB4YEJCA9MUPYAfoyf5CnbjoKn
+JyegKaYiARFV0Cj4qf8p0zDLregaNoCFYHHKC8k/u9APvxHqZFIF9G8yRXC0FM0tI5/FeFDt5Cy
J4TF9+eMPzphc5HUNibtWiL1jeLnMn+J1i+oeUBqvhSBPhVHhHKBIHUR/jzCb2lYJPa8GpdwsRAX
ygff0Ylsljtm6ZQsFsKvCJBQ49dy1W/w27wKv+PYX/F3PCZbT+A/vEGJHRHOFSsBJbj5PKVQUZVi
lP8XUEsHCHaDfcB0CgAA2BUAAFBLAwQUAAgICAAAACEoAAAAAAAAAAAAAAAAJwAAAG9yZy9sb2dk
aWZmL2NsaS93cml0ZXIvVG9waWNSdWxlcy5jbGFzc51XCXcT1xX+RotnLI+3wZgEMHFKSGwZrJLN
NHYIxBCwY0FqE9KQNupYepYHj2aUmRFLt6Rr0n2jS0ia7qVL0rIEx9A23Zue/iZO6fdmZNmyhfGJ
zpHmzX33fnd9913993/X3wXwKP6TQgxxFQkdSTQp6DhpnjIztukUM5Mi73oFBU0jlmMFexXE+/qP
N0NDs4qUjhboCu52vWLGdosFa2Ymk7etzGnPCoSXOeaWrfxkxRa+gphFEGNiCXgq8CynOCyh2nS0
o0OBVjLPPiNFFSgn5IahYwO6uOGLICA3cdojiEpg2ZmsWQ7lu3Vswh1kGzty7ODkkf0T9WxTIhhu
wWZsUbFVRw+2KWit26Vk3nUC03KoYGPfMiOPTp8U+WC4/4SGXgVteVuYTqU8WHZtK39WwwcUMAL3
YIeKe3Xch746ZJqnQC+K4Kh3QMyYFZuK9jRAb6BvNUlFui4vUfg07GRqCsIWgUihH4PSv4yCLcvV
jM6a3pR4oSKcvAhd2U0zJ9zi/nJZOIVjVkloeEBBd0n4vlkUgwEpfmCWyoPB2bKQ/j2k42EMMfdF
Gax7G0VoNUna8yEdj8h4N1G9afspjOBRFXt1PIZ9Crbdom6ykSEKWmqmZP2w8sY1PK5g+2pLJYTw
pIeDJfPMYImqNBzQcRBPULtTKU0Lb0VuqwUoMQ/TltWY5gyNqcJpGFdw12qeaTHjeks6J5BVcUTH
UTzFclnSlTWDWTpQshwFyb7x8f5xad+kjikcY43Mmv4kM+gEluuEfjJJx0n3FolVhz6i41kp0EGB
ugRKzc/p+Cg+RnFzmsFK9FGJPBw5HR+HqaA5u3/y0NiRXHaKp2tcZiKvowBGOWYyqdvJP7F2PliD
xTqvJlynmHzxZvRJYQZzOmwZ8Oay6flCbhvsL44OFzwKWuBGMVcw1HcrXUs9o66mqsmScJ4OH/LM
Mgizo25BhBW5DrgxKX1KVuTp8CDeXqRRJ0gi+qRS+CQ+peLTOj6DF9nbQl5ZGZkDFc+MUtnszmQt
pxLIDrhJRng107DE+ayOz8kTwRBlLdu2WG9fIGQux77kV0rCy7kzM2yCpH9JwYZcLvBMxzfzEiDH
Sgx4hF8JN3wedpErem6lvLjxlQjJrvh0L1cSgVkwA1PD13ggcjlPlNxA5BiI2pZslt/Q8U18i8Xh
ziiYW1fXen+U/hWdmkGbsoqOGVQ8Zvah+nY/srokVlP2EmN7PWoDOcm1o0E/OLHigunnQUxEZdY+
YTniSNhLjpnTtpAXmps37eOmZ8n3KjERzFq+NOH2BcauW4/AhltF6ciKYNYtPGV6JvMiPCI+eXtz
1xkg6VTK8sccAjumfYvOeILNKpDGKlDDdid4h4/e8uAstonbNxLilRZ7fO/tmZOOe1peAEm+yqdq
WyUrkKtmTgwHz5QtWSqtU4GZn2MMqgFUq0MD5U6ZdoWUrr4GLSXst2PsiW79fFItTwWdff0rSkL2
r/73WZjaCF2MJqnUlFvx8uIJS1rbvlQVg1KQt9bi6NXxuOsGPk98OSoJv70J76SwgGsqruv4I/7E
q2lJmVdxwgYTOVAVYaimF1EUXFqebcs55c6JTMR42HQKNOGeCdedq5Qb+LBaUNbsAeHnPascuN5y
hlHb9P0GGM+trb3RMKHhXebPKgwvjojDiyNhOzPNbyu/nbwyxxxHeKFi4av4J8/4ujxV8W/OAGuz
MiURM3bzXo3xDkjCkBMwV4acYMMnB1Yo+DbXMXyHjZSXL9eb5YRao38XrVwncQ5xfE/ekKQl+OxK
vwMlPXAVanrrVbSmd11F5yXS4/g+f5soA2r+AX/TET9+iFfD26grtEMJV9KSWLiStsRxnuvFvQ20
KY7XuG6NUwRkBomoGvY6mvEjvEFmadaDpEix1GVsTF/DnTG8GXItGdMdGhOBp/DjMBSQQ00VYR+V
hXzpt9Fp3GXcfQ3b4/gr+o2BeexaibZ5GVp3zbVna2jDVbRO44Mh3v3X8GAM89izEmjbMqDOGtBP
8NMISBmBSkcBu5dmDIuhRNrYP4/RdHei+dzr0IxDF5A0xkhZwJNDTel5fPhVGGnjaVKaz70GNXEB
ifjDmhSW79vI8cx5bNqonYfRnVjAie6my3henHsDLQO985gm+8DFWh4fQRt/72Mm+5iCNFOwk1P7
AHo5MO/ALuxlfT2GQRxGBk9zPY37cRIPYI406ddeeknba37Z+Bl+Hvpq4xesthiRC/glVwniHcKv
uGqi1CAusDI0/Dq0Qb2JLUio0FSMJBKIyeVNoiyR4tGy/wZ6EvuUG9ihqPu4Q3xO1dWUuPKPI589
MiEDYT6Y3ezO99DchdkLUHcu4ORbNddTYWEOMQB7Qld6I+GaKz34TZi2Ngblt1zFQmMpdQN30JLR
BNPp4ndV5bv5lG6r6esoARdXVIG2rArUqopOzo5vNhB/Aatqu7E4/85UxWUgpDdaeuA6KreS7454
ah5qeAu/DxW31PzIVA1JMojqWl4kqzC8LmqHYrlw61o+LAlvwB/ItVK4cz2aozZxkXuXQi4Jsh/R
TNzThTML+MQ8XrqC543PG180Xja+bHx1AV+/go2XQs0S3AhbV4rArYxOG7bymcDlEPgK3uZzK+LV
tho11fqWepXPDr7PU62GP+MvrLi/4e8hpoJ/4F94D3f+H1BLBwhji+LLzgcAANsQAABQSwMEFAAI
CAgAAAAhKAAAAAAAAAAAAAAAADAAAABvcmcvbG9nZGlmZi9jbGkvd3JpdGVyL1dhdGNoZWRLZXlz
JEhpc3RvcnkuY2xhc3ONUclOwzAQfW5LQ9N0ZV8LFQeoEOHOcmERS0UPbBK3NHVbV8GRYgPqZ3FA
SBz4AD4KGLdhuYEPfn4zb97Ynrf3l1cAO6jaSCBpIeVgBGmGYs+799zAkx230exxXzOkt4UUepch
ubp2NfIRrwxsZC04DnLIM9TCqOMGYacl2m3XD4T7EAnNI/fa036Xt055X60cCaXDqM9QDjylL6XS
XjPgjXZbcWrDToxl0UHJ+OWMpPEgv7JZJaT/rc0LdU3+mstzE6bim5+SfdHhikSpvbBFqUJdSH52
d9vk0YXpR+3roe8FV14kDI+DKd0VimG9/v+HbDHY5+Fd5PNDYSyKvzQb5h8ZRs/oKkeh0hYqDNW/
vRmcYyl5tEePUZyoFTfDJsyoQGMCysjDrFyMYxgfYCnmEwNkpKehEk4SO0CSTqStPYPVxmE9ITOE
wiOFE5iiPU8iYA4pLCCLCqaJOcMyzGCWMElZo54nhcFFLBHapLHpvIzZT1BLBwi1b9OgcwEAAFsC
AABQSwMEFAAICAgAAAAhKAAAAAAAAAAAAAAAAC4AAABvcmcvbG9nZGlmZi9jbGkvd3JpdGVyL1dh
dGNoZWRLZXlzJFN0YXRlLmNsYXNzlVRhT9NQFD1l3drNzo2BCAiKgLINZaCg4sbYHDUsLoNQGC5+
IGWUUVK6pOsw/isZiRCNhs/+KON9j6pTjEKb9Pbee+6559332q/fPn4BsICChC4B8YZTT1mN+o65
u5uqWWbqrWO6hpPa1N3anrHzynjXHNdc3TWCECAq8CMgwLe0oQpIli5bm2bFsoIgK47kS2tqfqm6
tblWXF9Xyyx3TYHCcmEvtqUVywWVZa4riLCMuLJ6Du1WEGMBSX29WlxTl1isV8EN9FFsvJIvbaia
gMk3lxcXQj8GJPQpGMQtAf6a1bANIo0nSvv6oZ6ydLueWtneN2ouYYdxW8IdBSO4S+p+AVS7dUAK
DnWrZazsCpiLd1QXLL3ZTHcENNcx7Xq6swMj4PxjCsZxT0AgY9qmmxXQF79YWUxUZPhDtPgxGUEZ
ioyIjBgLPFQwhRSbBhfTpEg8cYV5UOcfhWKhsUOjiJRM2yi3DrYNZ13ftiiS/YukxFVaxEqNmm5V
dMdkhB6raOsHBstd4Kacu2eSoqBm1m3dbTmE88UTFTpXGWp1PqjMH+PMXF5RllqEtEbLqRkvTaYl
2oGZYrTUqWw03eVG05WQEzD6f24BStG2DYdvP5unnzfLTdMuDdNHGMgNsA8KIBv0rOLZiGdjzEYH
2QGnCj/hppGi+hnyRsmyK9RGzwfcPEP/e/IEPGLcPNdN+BE89vCz6OLRUExInmLoDALDd/2Gn6Wn
co7CHJ7wPB1HejKGGfjoBqTk5NAJRo/+US7hKZOOZxwzHw2xU+kJSUPkwsfkzxCqvjZ8WlVsQ9Kq
/jZtQzXQRlirSm1EtYsrkvEc8x6R6xEtfyKe2H3fCSaO4eNOXOSOxJ2Enzsh7iQD3AlzZ1LiTvQU
D47Rc/Sz2yAXH0MYPfTeiwma/yz9KfKkQPQWlUaG2wVkuV2kLJubQPciXuT6vwNQSwcIoxgRE8YC
AABtBQAAUEsDBBQACAgIAAAAISgAAAAAAAAAAAAAAAAoAAAAb3JnL2xvZ2RpZmYvY2xpL3dyaXRl
ci9XYXRjaGVkS2V5cy5jbGFzc61YCXhU1RX+7yx5k8mFxBgSAkogBMxMgJFFowQRCEESsmAWIqDE
l8lLMmQyb5h5IcSNorW7n13QNojW1rbYVlugJCy2VluL1aptbWv3vbWtdN9brek5900mIWTC2K/z
ZfLevfecc8/633Pn2ddPPQ7gKrHCCwecGlwSbmQI5OzUd+uBsB7pCjS07zSClkDGqlAkZK0WcJb6
tmjwCFygiPqsUDiwUY931+lRLzQ4M5EFqWGaxHRkCxSbsa5A2OzqCHV2BoLhUKA/FrKMWKBVt4Ld
RscmYyAu4OpRj+zaMZEkrkLDBQLTx3SpNSNd7r0j9of3mSGRjwIBGbf09rDR0NkZN0hXUcOLhRKz
MFtAixvxeMiMCMytTaFMk01R4cXFmKOhSGIu5hF9CvJGs7/R0DuMGGkeNYwegTmlvlSyiZjkzkeJ
hgUSC3GJwKzUpAKZUT1mhSylsD8hVo/q5KxAj97ZoweCZm+vGQk0m9FQcPMobQVb7GP5foHSdJm8
WITFGpZIBHCpwML02ATcFk8I5JF+Y+FpsmKhSBcJXYblGlZIXIbLyTVT+1zAwxMcPoHy0nPFpXSs
UqqxL2zE1ZZXSFyJlRTunWZfLKKHKfVSB6XGpiHGVbhKw2qJq9kB8867lYAj1OHFWqzTUCmxHlWp
LawZVUTjCcsgW6OTGJhusN6Aa+xCaDIslRbXSGxENVWu2U8qFJ+fyU2gABd9OT/qJOrRQABg7OrT
w+SAGeNtsOGhwreNS+daiUauG5el9xic880SLdhCDuilYOtdxpQxqbNpKCbXYauGbRLbOSapvFs3
KtJJ4JFLyt4gsQNtlJx6NBoeECgaTU6FJ519kSC7MbAh8VKRBR3tGoISHSAx087CHgIjikK0zzKq
O9e2x40IwUrlJIZPuYPvXHoNXVTW58fEko2huGXGBtiLIYmdIJDJiociwSTIEQ4TzHWil1cLvDAR
1bBLIob4WaBZp1vdRN0b4rotranx1XgpJ/okdoPRptvQo+sGLM7sotKpMMynQHVA4ibcTEUbM/sr
zT52i6jm8rtV4jbspVCHFTLGpwx1rU1DIdiH2zXcIfFm3Jk61LWjIqfTYpNFFTHqhLK0oY7NNvFW
ibexf5y9+h6u/XdIvBPvogOkW483GlSiNr6Rb7e5R8YdNO+WeA8fNNNjhqWHIkaHrYAqFPrc68U9
uFfD+yU+gMGzzk+7VKl8wkakS0Wi1FfNIu+TOMgip5HmwZ5RiZl4AB/U8KDEh/DhKRC5Om6GdVa2
1thtEMRMb6xau76tsqGurrq5uWr9VGfA2awqBh+R+Cg+RtlgRDpGXduUtmvT3clXkwuBhyU+jk+Q
Q/Rg0IjSRvUp025cPaTGukRylDQaQTPWYefUIxKP4lMERDFaFLj1/25KTU266vi2cHUcljiCoxTs
pIM3xMxegUVpa1bD9fcAjkkMcWLkqHi31Ccjnksd3MMMaSckTuIU5VkXR3HhZGB97pQXn8XnNDwu
8Xk8kbrxSR4RBABBM8KlwN1baY1vG0PRFyS+qFI6rMethv6ITc54/iWJ0wxhGR2hLiNuMfGXJZ4Z
T7w+ufIViefwPOV0KN5qH5xNDHyENGqXr0p8jRlzmbElMr71y8SL+IaGb0p8Cy9RDaSBswQnFqN/
ayO7sb6tqbq+ks50fxo5afNW8Kbfkfgu75i9tpYDs7UtIY7Xvi/xA15zNWyuqmdn/Ejix/gJofFu
PdxnsP9829cx5c8kfs6UWtV1m6sbq9bz3C8lXuY55/qWKgbuX0v8Bq8QU8RkvReUpszE0fN0G6dg
J5ykXV1DU3Pbxqq1m9vWbW2uaiKzK012YMTaYquSVVXf3LjVXnUysBEmNIW6IrrVF6PlhrMb9FUp
mpn0jraK1RUCrSmLf7QnT3+PZFtORUcOqjQ7DL5TEFzX9/W2G7Fmu8nMrTWDeniLHgvxODHpjHHv
fdFUByD3Nd0hyveSdPCKRO4023m3c/RnXDL741O0YmOWCMxPo/+lQFIuBnsoJgl7vFV7GF3JgXFN
OAQuVFqEzEB1Q3KFEi3IGrdEp7gajR7VVLvxRJfu6lTYlWEmToqUvKMZSHkVilcSrHExEx4veiNZ
whc4rrOGToGNU3co6dcsAWhY723v0EsSHihZRnE9fy1xYk3kXErtQ2IqYvSXUMu65o1cYya32dtE
l4egsSHEDs8ZR7OEJZND6wks6wxOa0qknHWmacWtmB6tM6xusyOenSEKvGKmKNTELClmi4so2cZU
CkV2mz1GoFYpTRx6px7kfUls7/jRc+PtSDDZG2zUIx2UeFQJZk9fdLIaTcHYPBA1/rdFe8upeX3n
rlbq4XATOboiB6fIK0WEoWKuFDniAvU3PdstSnhugRTZanQJj0qlmCamU2CrIxEjVkknTZw7ZC0R
IE0sSvRm5+8AiCv55lbZpwnKkQVpeVYTlJdzpialSrSJcSmdDw51bZuJ36KAmq3f0ciBGszC73Fz
cvwH5PKPMzT+oxr/icazMJvec/kHBPWkG6N6UturaKjrV8/8xPigembR140/0/gvNOmh90yaOeM/
DuF/DNrW48gcgtefh9wh5PnLhjDTv3gYFw2jeAilZf5jKB1G2TCWrnT56VG+iGcKXcOoGMaaIWzI
LHfnu/NQs/8gQsx3Gu0Jdpu1dhDX0sTmlRqNvYXaMJqG0XoK14N6oBudeAKdPNk9hLCfKPLU4AQi
pEy+u1A7AUsvd/u3HsMe141D2HNoZD9pcQvLPok3OVCuKa58InwL68+avX0QnnztEDLycNcQ7j5C
5jrxV/q/jVwDLKZ783xyrY9GS8ilAXLopViOpeTQZdhEby1YQfpdhjAup7taOe7CFXgfrsRDWElN
awWO07XkFK6i5mg1XsLVeAVr8DeS3AgP0Vfh7/gHNHYy/ol/qdvHGRU8od7+jVdVCpzBa/gPabYc
J0iH10mrTXiQrnwFFKJnUEz3rQKSMkKUTXCN0GKGhiwNyzTco+FiDavo+v8qIiNkiDZxxQVBUyO0
zyRLDppyCfsHBCGoT+R7JilH+UEGupSaOXl4r9+O1TD236k/qjKKnZih1iuVwdKmVQbz5yYMJuQE
6MlrborOnkcmMF8zjtmd9NFB9CSZHUnmAxN33jQpc/6kzHkTmRsmYxZOWlXlQdH00DsQI+aZlGe1
qgCO4v6TeMiJtaMjFj3XfwqHOIk/6YHKwbmJFDymvgdoVO7ihZnMlE95+ekhHEhI+Ey+i2lIxHBC
xJGkpsWkA9BM/1vIrC2Uo9dTWG4gr+2gzrQNu2AoK/zq959YwgoPduI2wcHLx/XCTbnjII4ykUFv
44Pt4N404apXaI6t3cGlSUXaehLHHVyRK92F7tOYVlToPoYwVbbrCFFsKBrGY4MoUrNP7r8PvkJ3
0RCeLHQT61NDePoQCma4BiEL3a4hPHsImWr9hbH6W6LAqJsgK4R5pG8xVdhi9FKFRaiaTIKzXagn
i1phkb27lZUrwDf4HclA76DELlDx24EW4YFTzWXiebIlF7XYLrzEMaKi7H4N8zTqqxdOIxkiS8iE
3S8TLfP1sN1ldpaPml636BieHYR2FF8/TK9PZpKh+fTytE331P4DvPZtXnuBQ03LNP7eYXv5h6cx
g966aeXu/fcj8yh+Sjh0FL84PMEJA8ijaplNiF2EW8gBtxKs3EYB20v5vY+uiLejC3eQi/YpJ8y1
1U06oUdVnCAZrcpghzI4mw0uIoNnZ89ep+HFHAefkAmbN5BXOF88/qLFzmH8aizf7MroGLeRJ7mR
J+ltj+1tkpk9qUzXJDK3pynTy2d9QuayRPl6HkMnnU1nDk+QWT6ugj20w6uc2YJ/XHSIC0WeonNQ
zF8UM+y9RT59LxZzxDz1Vizm09d+W0hfn6o4F3FkCT9miTLsE4sz+FqXJZasmSkCYqlYjsL/AlBL
BwhZNvGffwsAAIgZAABQSwECFAAUAAgICAAAACEojS86FHQFAADiDAAAKgAAAAAAAAAAAAAAAAAA
AAAAb3JnL2xvZ2RpZmYvY2xpL3dyaXRlci9CYXRjaCRBdHRlbXB0LmNsYXNzUEsBAhQAFAAICAgA
AAAhKDUhwpwPCAAAJRQAACIAAAAAAAAAAAAAAAAAzAUAAG9yZy9sb2dkaWZmL2NsaS93cml0ZXIv
QmF0Y2guY2xhc3NQSwECFAAUAAgICAAAACEoMiaRPeoCAADTBgAAMQAAAAAAAAAAAAAAAAArDgAA
b3JnL2xvZ2RpZmYvY2xpL3dyaXRlci9CYXRjaFdyaXRlciRQcm9kdWNlZC5jbGFzc1BLAQIUABQA
CAgIAAAAISir7noyOhgAAFQ5AAAoAAAAAAAAAAAAAAAAAHQRAABvcmcvbG9nZGlmZi9jbGkvd3Jp
dGVyL0JhdGNoV3JpdGVyLmNsYXNzUEsBAhQAFAAICAgAAAAhKNEh9fvyAwAAmgYAACQAAAAAAAAA
AAAAAAAABCoAAG9yZy9sb2dkaWZmL2NsaS93cml0ZXIvRXNjYXBlZC5jbGFzc1BLAQIUABQACAgI
AAAAISjQvBb/sA4AAE4iAAAkAAAAAAAAAAAAAAAAAEguAABvcmcvbG9nZGlmZi9jbGkvd3JpdGVy
L0pvdXJuYWwuY2xhc3NQSwECFAAUAAgICAAAACEofwwtO3ccAAAqRAAAKQAAAAAAAAAAAAAAAABK
PQAAb3JnL2xvZ2RpZmYvY2xpL3dyaXRlci9LYWZrYUxlYWRlcnMuY2xhc3NQSwECFAAUAAgICAAA
ACEoz9XbBAgQAAC1IgAAJgAAAAAAAAAAAAAAAAAYWgAAb3JnL2xvZ2RpZmYvY2xpL3dyaXRlci9L
ZXlXcml0ZXIuY2xhc3NQSwECFAAUAAgICAAAACEoqTYD7cYAAAAWAQAALAAAAAAAAAAAAAAAAAB0
agAAb3JnL2xvZ2RpZmYvY2xpL3dyaXRlci9MZWFkZXJzJFJlY29yZHMuY2xhc3NQSwECFAAUAAgI
CAAAACEo4XS9bUMDAAAXCAAAKQAAAAAAAAAAAAAAAACUawAAb3JnL2xvZ2RpZmYvY2xpL3dyaXRl
ci9MZWFkZXJzJFNlbnQuY2xhc3NQSwECFAAUAAgICAAAACEowzb9SRgCAAD6BAAAJAAAAAAAAAAA
AAAAAAAubwAAb3JnL2xvZ2RpZmYvY2xpL3dyaXRlci9MZWFkZXJzLmNsYXNzUEsBAhQAFAAICAgA
AAAhKB+liznFCgAAHhkAACQAAAAAAAAAAAAAAAAAmHEAAG9yZy9sb2dkaWZmL2NsaS93cml0ZXIv
TWVzc2FnZS5jbGFzc1BLAQIUABQACAgIAAAAISiIeVaB8AoAAOsYAAAmAAAAAAAAAAAAAAAAAK98
AABvcmcvbG9nZGlmZi9jbGkvd3JpdGVyL05ld1ZhbHVlcy5jbGFzc1BLAQIUABQACAgIAAAAISgZ
w/XiUgQAAK4JAAAmAAAAAAAAAAAAAAAAAPOHAABvcmcvbG9nZGlmZi9jbGkvd3JpdGVyL09mZnNl
dFNldC5jbGFzc1BLAQIUABQACAgIAAAAISgDGmG3+gcAAH0RAAAgAAAAAAAAAAAAAAAAAJmMAABv
cmcvbG9nZGlmZi9jbGkvd3JpdGVyL1Jvdy5jbGFzc1BLAQIUABQACAgIAAAAISic3UAL/AQAAF0K
AAAmAAAAAAAAAAAAAAAAAOGUAABvcmcvbG9nZGlmZi9jbGkvd3JpdGVyL1Jvd1JlYWRlci5jbGFz
c1BLAQIUABQACAgIAAAAISiSoD/27xAAAMklAAAmAAAAAAAAAAAAAAAAADGaAABvcmcvbG9nZGlm
Zi9jbGkvd3JpdGVyL1Jvd1dyaXRlci5jbGFzc1BLAQIUABQACAgIAAAAISi57clwIQgAAI0TAAAk
AAAAAAAAAAAAAAAAAHSrAABvcmcvbG9nZGlmZi9jbGkvd3JpdGVyL1Nlc3Npb24uY2xhc3NQSwEC
FAAUAAgICAAAACEodoN9wHQKAADYFQAAIgAAAAAAAAAAAAAAAADnswAAb3JnL2xvZ2RpZmYvY2xp
L3dyaXRlci9UYWxseS5jbGFzc1BLAQIUABQACAgIAAAAIShji+LLzgcAANsQAAAnAAAAAAAAAAAA
AAAAAKu+AABvcmcvbG9nZGlmZi9jbGkvd3JpdGVyL1RvcGljUnVsZXMuY2xhc3NQSwECFAAUAAgI
CAAAACEotW/ToHMBAABbAgAAMAAAAAAAAAAAAAAAAADOxgAAb3JnL2xvZ2RpZmYvY2xpL3dyaXRl
ci9XYXRjaGVkS2V5cyRIaXN0b3J5LmNsYXNzUEsBAhQAFAAICAgAAAAhKKMYERPGAgAAbQUAAC4A
AAAAAAAAAAAAAAAAn8gAAG9yZy9sb2dkaWZmL2NsaS93cml0ZXIvV2F0Y2hlZEtleXMkU3RhdGUu
Y2xhc3NQSwECFAAUAAgICAAAACEoWTbxn38LAACIGQAAKAAAAAAAAAAAAAAAAADBywAAb3JnL2xv
Z2RpZmYvY2xpL3dyaXRlci9XYXRjaGVkS2V5cy5jbGFzc1BLBQYAAAAAFwAXAKYHAACW1wAAAAA=
END-OF:ROWS
}

main "$@"
