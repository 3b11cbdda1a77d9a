# The part of `mobula cluster` that runs on a host, in any POSIX shell. HostShell appends calls of these functions.
# shellcheck shell=sh
set -eu

# answer KEY VALUE: the prefix sets it apart from whatever the user's login scripts print.
answer() { printf '\nmobula:%s=%s\n' "$1" "$2"; }

fail() {
  echo "$1"
  exit 1
}

# enter FOLDER: all other functions work in this folder.
enter() {
  (umask 077 && mkdir -p "$1/bundles" "$1/logs" "$1/nodes" "$1/tls")
  CDPATH='' cd -P "$1"
}

# identify PID: prints what no later process with this id shares. Fails if the process has ended.
identify() {
  [ -d "/proc/$1/cwd" ] && echo "$1 $(cut -d ' ' -f 22 "/proc/$1/stat") $(cat /proc/sys/kernel/random/boot_id)"
}

# Whether the supervisor runs. Sets pid.
runs() { [ -f process ] && read -r pid _ <process && [ "$(identify "$pid")" = "$(cat process)" ]; }

read_installation() { [ -f installation ] && { read -r java && read -r class_path; } <installation; }

inspect() {
  answer folder "$PWD"
  answer platform "$(uname -sm)"
  answer seconds "$(date +%s)"
  answer address "$(echo "${SSH_CONNECTION:-}" | cut -d ' ' -f 3)"
  if ! runs; then answer state STOPPED; elif [ -f joined ]; then answer state JOINED; else answer state STARTING; fi
  if read_installation; then answer java "$java" && answer class-path "$class_path"; fi
}

# Prints the settings of each Java, the user's choice first. The folders are those of bin/find-jdk for Linux,
# because tools such as sdkman often set their variables only in interactive shells.
describe_java() {
  "${JAVA_HOME:+$JAVA_HOME/bin/}java" -XshowSettings:properties -version || true
  for jdk in /usr/lib/jvm/* /opt/java/* /opt/jdk* /usr/local/jdk* /usr/java/* \
    ~/.sdkman/candidates/java/* ~/.jdks/* ~/.asdf/installs/java/* ~/.local/share/mise/installs/java/*; do
    [ ! -x "$jdk/bin/javac" ] || "$jdk/bin/java" -XshowSettings:properties -version || true
  done
}

# Hosts with one home folder see each other's folders, and so give the same answer.
first_in_home() {
  set -- ../*/bundles
  answer first "$1"
}

# link_bundle NAME: makes hard links to the files of a host with the same home folder, which need no space or quota.
link_bundle() {
  for other in ../*/bundles/"$1"; do
    if [ -d "$other" ] && [ ! -d "bundles/$1" ]; then
      discard_bundle "$1"
      if cp -al "$other" "bundles/$1.part" 2>/dev/null; then finish_bundle "$1"; fi
    fi
  done
}

# keep_bundles NAME...: deletes unfinished copies, and the other bundles from which the node does not run.
keep_bundles() {
  for wanted; do link_bundle "$wanted"; done
  used=$*
  if runs; then used="$used $(cat installation) $(tr '\0' ' ' <"/proc/$pid/cmdline")"; fi
  for bundle in bundles/*; do
    case $used in
      *"${bundle#*/}"*) answer "${bundle#*/}" present ;;
      *) rm -rf "$bundle" ;;
    esac
  done
  answer free-kib "$(df -Pk . | tail -n 1 | tr -s ' ' | cut -d ' ' -f 4)"
}

begin_bundle() {
  for program in tar gzip; do
    command -v "$program" >/dev/null || fail "It lacks the program $program. Install it."
  done
  mkdir "bundles/$1.part"
}

finish_bundle() { mv "bundles/$1.part" "bundles/$1"; }

discard_bundle() { rm -rf "bundles/$1.part"; }

# put FILE TEXT: replaces the file in one step. Only this user can read it.
put() {
  if [ -f "$1" ] && [ "$(cat "$1" && echo .)" = "$2." ]; then return; fi
  (umask 077 && printf %s "$2" >"$1.new") || fail "Cannot write $PWD/$1. Check that the disk is not full."
  mv "$1.new" "$1"
  answer changed "$1"
}

lingering() { loginctl show-user "$(id -u)" --property Linger 2>/dev/null; }

# Whether a process can leave its login, which systemd may end with all its processes. Without lingering, the last
# logout would end the scope too.
has_scopes() { [ "$(lingering)" = Linger=yes ] && systemd-run --user --scope --quiet true </dev/null >/dev/null 2>&1; }

# Without lingering, systemd deletes a user's shared memory at the last logout.
linger() {
  lingers=$(lingering) || return 0
  if [ "$lingers" = Linger=no ] && ! loginctl --no-ask-password enable-linger "$(id -u)" 2>/dev/null; then
    answer linger refused
  elif ! has_scopes; then
    answer linger without-scope
  elif [ "$lingers" = Linger=no ]; then
    answer linger enabled
  fi
}

# start ARGUMENT...: starts the supervisor's JVM, unless it runs. It gets the variables that the script `mobula` sets.
# The JVM outlives the SSH session, which has no terminal that could hang up.
start() {
  if runs; then return; fi
  read_installation
  rm -f joined
  [ "$(locale charmap 2>/dev/null)" = UTF-8 ] || export LC_ALL=C.UTF-8
  export CUDA_DEVICE_ORDER="${CUDA_DEVICE_ORDER:-PCI_BUS_ID}"
  export PATH="$PATH:$HOME/.local/bin" # uv installs itself there, and only login shells add that folder
  set -- "$java" -cp "$class_path" "$@"
  if has_scopes; then set -- systemd-run --user --scope --quiet "$@"; fi # it keeps its process id
  "$@" </dev/null >logs/supervisor.log 2>&1 &
  identify $! >process || { kill $! && fail "Cannot write $PWD/process. Check that the disk is not full."; }
}

# at_boot yes|no: adds or removes the line of the user's crontab that starts the node. The other lines stay.
at_boot() {
  [ "$1" = yes ] || [ -f at-boot ] || return 0
  command -v crontab >/dev/null || fail "It lacks the program crontab. Install cron, or leave out --at-boot."
  case $PWD in *[%\']*) fail "cron cannot name $PWD. Leave out --at-boot." ;; esac
  line="@reboot sh '$PWD/start'"
  if ! table=$(crontab -l 2>crontab.error); then
    grep -qi 'no crontab\|no such file' crontab.error || fail "crontab -l says: $(cat crontab.error)"
  fi
  rm crontab.error
  { printf %s "$table" | grep -vxF "$line" || true; [ "$1" = no ] || printf '%s\n' "$line"; } | crontab -
  if [ "$1" = yes ]; then : >at-boot; else rm at-boot; fi
}

# stop SECONDS: ends the supervisor, which ends its node first.
stop() {
  if runs; then kill "$pid"; fi
  left=$1
  while runs; do
    [ "$left" -gt 0 ] || fail "Its supervisor (process $pid) did not stop within $1 s."
    left=$((left - 1))
    sleep 1
  done
}

# back_up NAME: saves the control log, the journal and the durable values of a stopped node as backups/NAME.
back_up() {
  name=$1
  set --
  for part in data/control data/durable; do [ ! -d "$part" ] || set -- "$@" "$part"; done
  [ $# -gt 0 ] || return 0
  if ! (umask 077 && mkdir -p backups && tar -chzf backups/unfinished "$@" && sync backups/unfinished); then
    rm -f backups/unfinished
    fail "Cannot write a backup to $PWD/backups. Check that the disk is not full."
  fi
  mv backups/unfinished "backups/$name"
}
