# shellcheck shell=bash disable=SC2154
# ---- The gate before a replica is dropped. logdiff reads these files in $work, and those of "describe":
#   dropping  TOPIC PARTITION SOURCES
#   routes    the partitions whose keys have passed the gate already
#   evidence  TOPIC PARTITION GROUND [BROKER DIRECTORY]..., which the plan was made from
#   backups   the directory of each backup of this plan, whole or not
# With status 3, it wants a backup of the rows in "unsaved". It fills "doubted" if it needs an approval.

# gate_rebuild REASSIGN|MOVE|ASK FILE [BROKER]
gate_rebuild() {
  local status=0 options=(rebuild "--way=$1" "--broker=${3:--1}" "--work=$work" "--to=$BACKUP_DIR")
  [ -s "$2" ] || return 0
  check_values_unchanged
  if [ "$LOGDIFF" = none ] || ! has_script_steps; then
    [ "$1" = ASK ] || say 'Without logdiff, the script does not check that your backup has these replicas or that their sources are undamaged, and it saves no further keys. Only your own copies can undo this rebuild.'
    return
  elif ! "$acts"; then
    [ "$1" = ASK ] || say 'It would check the backup, and save and show each key that the rebuild changes.'
    return
  fi
  has_logdiff || options+=(--no-copies)
  cp "$2" "$work/dropping"
  [ ! -s "$work/expected" ] || describe
  rebuilt_partitions >"$work/evidence"
  noted backup >"$work/backups"
  script_step "${options[@]}" || status=$?
  if ((status == 3)); then
    say "No backup of this script has whole copies of $(names "$work/unsaved")."
    back_up "$work/unsaved" || true # the gate decides by what has arrived
    noted backup >"$work/backups"
    script_step "${options[@]}" --fetched && status=0 || status=$?
  fi
  ((status == 0)) || stop 'the rebuild does not begin.'
  [ ! -s "$work/doubted" ] || is_approved 'this rebuild' ||
    stop 'the rebuild is not approved. To approve it in an unattended run, give the word approve on standard input.'
}

# is_approved WHAT
is_approved() {
  local answer word=yes
  ! read -rt 0 <&3 || word=approve
  ask "Type yes to approve $1:"
  [ "$answer,$word" != yes,approve ] || say 'This yes came before the question, so it may be meant for another one. In a pipe, give the word approve.'
  [ "$answer" = "$word" ] || [ "$answer" = approve ]
}
