# Runs the stages of `mobula verify`, and prints their results. Source bin/common.sh and set `keep_going` first.
# shellcheck shell=bash disable=SC2154 # Variables are shared with bin/verify.

logs=$(mktemp -d "${TMPDIR:-/tmp}/mobula-verify.XXXXXX")
trap 'rm -rf "$logs"' EXIT
green='' red='' faint='' plain=''
if [[ -t 1 && -z ${NO_COLOR:-} && ${TERM:-dumb} != dumb ]]; then
  green=$'\e[32m' red=$'\e[31m' faint=$'\e[2m' plain=$'\e[0m'
fi
rows=() failed=0
beside=
begun=$(now_ms)

row() { rows+=("$(printf '  %s%-4s%s  %-37s %10s' "$1" "$2" "$plain" "$3" "${4:-}")"); }

goes_on() { ((failed == 0)) || $keep_going; }

# beside COMMAND...: runs the command in the background, in parallel with the next stages, because it needs only one core. `stage NAME joined` waits for it.
beside() {
  goes_on || return 0
  "$@" &
  beside=$!
}

joined() {
  local process=$beside
  beside=
  wait "$process"
}

# stage NAME COMMAND...: runs the command and notes its result. After a failure, further stages are skipped, except those that wait for a background command.
stage() {
  local name=$1 from color=$green result=ok
  shift
  if ! goes_on && [[ $1 != joined || -z $beside ]]; then
    row "$faint" skip "$name"
    return
  fi
  printf '\n== %s\n' "$name"
  from=$(now_ms)
  "$@" || color=$red result=FAIL failed=$((failed + 1))
  row "$color" "$result" "$name" "$(seconds $(($(now_ms) - from)))"
}

summary() {
  local total
  echo
  printf '%s\n' "${rows[@]}" ''
  total=$(seconds $(($(now_ms) - begun)))
  if ((failed > 0)); then
    # Repeats Maven's list of failed tests, which may be far above.
    grep -hsE '^\[ERROR\] (  [A-Z]|Failed to execute goal)' "$logs/all" | cut -c 1-300
    echo "${red}$failed of ${#rows[@]} stages failed${plain} after $total"
    return 1
  fi
  echo "${green}Everything passed${plain} in $total"
}
