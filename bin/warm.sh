# Lets a JVM that is already running serve this call (ADR 137). bin/common.sh sources this file on Linux, with bash 5.1 or newer.
# The class CallChannel describes the messages. Variables that are set while a JVM starts begin with warm_, so that they hide none of the caller's.
# shellcheck shell=bash disable=SC2154 # Variables are shared with bin/common.sh.

warm_home=${XDG_RUNTIME_DIR:-/tmp}/mobula-warm-$EUID
warm_slots=("$warm_home"/{1,2,3}) # Each has at most one JVM.
warm_idle_s=300
warm_max_notes=30

# Sets `warm_key` to a hash of all that a new JVM would inherit or read at its start. Fails unless `warm_home` is private.
find_key() {
  [[ -d $warm_home ]] || mkdir -m 700 "$warm_home" || return
  [[ -O $warm_home && ! -L $warm_home ]] || return
  local warm_facts warm_line warm_lines
  # Each process costs milliseconds, so there are only two. Both go on if this system lacks a file.
  warm_facts=$(exec find -H "$warm_home" . / /proc/self/ns/* "${jars[@]}" /etc/{localtime,hosts} \
    "$JAVA_HOME"/{lib/modules,lib/security/cacerts,conf/*,conf/security/*} -maxdepth 0 \
    \( -type d -o -path '/proc/*' \) -printf '%m %D %i\n' -o -printf '%i %s %C@\n')
  [[ ${warm_facts:0:4} == '700 ' ]] && mapfile warm_lines </proc/$$/status || return
  for warm_line in "${warm_lines[@]}"; do
    case $warm_line in Umask* | [UG]id* | Groups* | SigIgn* | Cap* | NoNewPrivs* | Seccomp* | Cpus* | Mems*) warm_facts+=$warm_line ;; esac
  done
  read -r warm_line </proc/$$/stat && read -ra warm_lines <<<"${warm_line##*) }" || return
  warm_facts+="nice ${warm_lines[16]} policy ${warm_lines[38]} $HOSTNAME ${warm_jvm[*]}"
  mapfile warm_lines < <(exec sha256sum - /proc/self/{environ,limits,cgroup,oom_score_adj,attr/current} <<<"$warm_facts")
  [[ ${warm_lines[1]:-} == */environ* ]] && printf -v warm_key %.16s "${warm_lines[@]}"
} 2>/dev/null

# Sets `warm_notes` to the recent notes, each a time and a text. Calls at the same moment may lose a note, which only costs time.
read_notes() {
  local line lines=()
  warm_notes=()
  [[ ! -f $warm_home/notes ]] || mapfile -t -n $warm_max_notes lines <"$warm_home/notes"
  for line in "${lines[@]}"; do
    [[ ${line:0:11} != [1-9]*([0-9])' ' ]] || ((EPOCHSECONDS - ${line:0:10} > warm_idle_s)) || warm_notes+=("$line")
  done
}

is_noted() { [[ "${warm_notes[*]} " == *" <$1> "* ]]; }

note() {
  local line text="$EPOCHSECONDS <$1>"
  for line in "${warm_notes[@]}"; do [[ $line == *" <$1>" ]] || text+=$'\n'$line; done
  echo "$text" >"$warm_home/notes"
} 2>/dev/null

has_key() {
  local key
  [[ -f $warm_slot/key ]] && read -r key <"$warm_slot/key" && [[ $key == "$warm_key" ]]
}

# Locks the slot that has this key, or else the one that was used longest ago. Fails if that slot is busy.
lock_slot() {
  local oldest=${warm_slots[0]}
  for warm_slot in "${warm_slots[@]}"; do
    ! has_key || break
    [[ ! $warm_slot/lock -ot $oldest/lock ]] || oldest=$warm_slot
  done
  has_key || warm_slot=$oldest
  [[ -d $warm_slot ]] || mkdir -p "$warm_slot" || return
  exec {warm_lock}>"$warm_slot/lock" && flock -n "$warm_lock"
} 2>/dev/null

# close_fds NAME...: closes the descriptors in these variables.
close_fds() {
  local name fd
  for name; do
    fd=${!name:-}
    [[ -z $fd ]] || exec {fd}>&-
    unset "$name"
  done
}

# Opens the slot's named pipes. Opening one for reading alone would wait for a writer.
open_pipes() {
  close_fds warm_calls warm_answers
  [[ -p $warm_slot/calls && -p $warm_slot/answers ]] || return
  # shellcheck disable=SC2094
  exec {warm_calls}<>"$warm_slot/calls" {warm_writer}<>"$warm_slot/answers" {warm_answers}<"$warm_slot/answers" {warm_writer}>&-
}

# An idle JVM has written nothing. Without a JVM, the pipe is at its end.
has_idle_jvm() { has_key && open_pipes && ! read -rt 0 -u "$warm_answers"; }

# A JVM ends when it finds its pipes deleted.
empty_slot() { rm -f "$warm_slot"/{key,calls,answers,pid,call-*}; }

# Starts the JVM in a session of its own, with none of the caller's descriptors. Its parent stays, to report its exit code.
start_jvm() {
  has_key || rm -f "$warm_slot/log"
  empty_slot && mkfifo "$warm_slot"/{calls,answers} && open_pipes && echo "$warm_key" >"$warm_slot/key" || return
  (
    exec </dev/null &>>"$warm_slot/log" 3<"$warm_slot/calls" 4<>"$warm_slot/answers" 5>"$warm_slot/pid"
    # shellcheck disable=SC2016
    exec setsid -f "$BASH" -c '
      for warm_fd in /proc/$$/fd/*; do warm_fd=${warm_fd##*/} && ((warm_fd > 5)) && exec {warm_fd}>&-; done
      (echo $BASHPID >&5 && SHLVL=$1 && exec "${@:2}" 5>&1 6<&0)
      echo "all exited $?" >&4' mobula-warm $((SHLVL - 1)) "${warm_jvm[@]}" "$warm_slot" $warm_idle_s
  )
}

# The JVM opens this process's pipes and terminals through /proc. That would not share the position in a file, and fails for a socket.
# share FD NAME: sets the variable to a copy of the descriptor, or in those cases to a pipe that `cat` copies to it.
share() {
  local fd
  if [[ -p /proc/$$/fd/$1 || -c /proc/$$/fd/$1 ]]; then
    exec {fd}>&"$1" || return # The original changes during each redirection of this script.
  else
    exec {fd}> >(trap '' INT TERM HUP QUIT && close_fds warm_lock warm_calls warm_out && exec cat >&"$1") || return
    warm_relays+=($!)
  fi
  printf -v "$2" %s "$fd"
}

send_call() {
  exec {warm_in}<&0 && share 1 warm_out || return
  [[ /proc/$$/fd/1 -ef /proc/$$/fd/2 ]] || share 2 warm_err || return # Two relays to one file would change the order of the lines.
  local terminal=false
  [[ ! -t 0 || ! -t 1 ]] || terminal=true
  printf '%s\0' "$warm_in" "$warm_out" "${warm_err:-$warm_out}" $terminal "$@" 2>/dev/null >"$warm_slot/call-$$" && echo $$ >&"$warm_calls"
}

find_pid() { [[ -n $warm_pid ]] || read -r warm_pid <"$warm_slot/pid"; } 2>/dev/null

# forward SIGNAL CODE: passes on a signal that ends a JVM with this exit code.
forward() {
  warm_signal_code=$2
  find_pid || exit "$2"
  kill -"$1" "$warm_pid" 2>/dev/null
}

# Ctrl-Z. Another process continues the JVM, so that it also does if this one is killed meanwhile.
pause() {
  local guard
  # shellcheck disable=SC2016,SC2034
  ! find_pid || exec {guard}> >(close_fds warm_calls && exec setsid sh -c 'kill -STOP $0; read _; kill -CONT $0' "$warm_pid" &>/dev/null)
  trap - TSTP
  kill -TSTP $$
  trap pause TSTP
  close_fds guard
}

# Sets `warm_code` if the JVM has started the call, and `warm_answer` to its last answer.
await_end() {
  local caller code
  while true; do
    read -ru "$warm_answers" caller warm_answer code || { (($? > 128)) && continue; } || return # above 128 after a signal
    case "$caller $warm_answer" in
      "$$ started") warm_code=137 ;; # stays if the JVM is killed together with its parent
      "$$ refused") return ;;
      "$$ ended" | "all exited") warm_code=${warm_code:+$code} && return ;;
    esac
  done
}

# call_warm_jvm NAME WORD...: lets the JVM with the command `warm_jvm` run the words, and exits with their code.
# Returns only if nothing of the call has run. NAME stands for the program or the command in the notes.
call_warm_jvm() {
  local IFS=$' \t\n' warm_relays=() warm_pid='' warm_answer='' warm_code='' warm_signal_code=''
  [[ -e /proc/$$/fd/0 && -e /proc/$$/fd/1 && -e /proc/$$/fd/2 ]] && find_key && read_notes || return
  note "$warm_key" && is_noted "$warm_key" || return # A single call leaves no JVM behind.
  ! is_noted "$warm_key unfit ${1@Q}" || return
  if lock_slot && { has_idle_jvm || start_jvm; }; then
    trap 'forward HUP 129' HUP
    trap 'forward INT 130' INT
    trap 'forward TERM 143' TERM
    trap 'find_pid && kill -QUIT "$warm_pid"' QUIT
    trap pause TSTP
    find_pid
    send_call "${@:2}" && await_end
    trap - HUP INT TERM QUIT TSTP
  fi
  if [[ -n $warm_signal_code ]]; then
    empty_slot # The signal may have come too late for this call, and must not end the next one.
  elif [[ $warm_answer == refused || ($warm_answer == exited && -n $warm_code) ]]; then
    read_notes && note "$warm_key unfit ${1@Q}"
  fi
  close_fds warm_in warm_out warm_err warm_calls warm_answers warm_lock
  local relay
  for relay in "${warm_relays[@]}"; do
    wait "$relay" || [[ $? != 1 || $warm_code != 0 ]] || warm_code=1 # The program cannot see that `cat` has failed, as on a full disk.
  done
  [[ -z $warm_code$warm_signal_code ]] || exit "${warm_code:-$warm_signal_code}"
}
