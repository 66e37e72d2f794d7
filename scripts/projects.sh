# shellcheck shell=bash
# What the scripts share that try sample projects with other releases of their tools. They source it.

# offline runs a command line with only a loopback network, so that no simulated address can reach a real one.
offline() { PATH=$PATH:/usr/sbin unshare -rn bash -c "ip link set lo up && $1"; }

# expect FILE PATTERN...
expect() {
  local pattern
  for pattern in "${@:2}"; do
    grep -qE -- "$pattern" "$1" || { tail -60 "$1"; echo "missing: $pattern"; return 1; }
  done
}

# ends CODE COMMAND PATTERN... runs a command line offline, into the file log. It must exit with the code, and print each pattern.
ends() {
  local code=0
  offline "$2" >log 2>&1 || code=$?
  [ "$code" = "$1" ] || { tail -60 log; echo "exit code $code, and not $1: $2"; return 1; }
  expect log "${@:3}"
}

# environment NAME PACKAGE... prints the directory that has those packages of conda-forge. It is below ENVS, or else below $work.
environment() {
  local directory=${ENVS:-${work:?}}/$1 certificates=/etc/ssl/certs/java/cacerts
  [ -d "$directory" ] || micromamba create -y -q -p "$directory" -c conda-forge "${@:2}" >&2 || return
  # Like the system's own JDK, this one then trusts what the system does, such as a company's mirror.
  if [ -f "$certificates" ] && [ -d "$directory/lib/jvm/lib/security" ]; then ln -sf "$certificates" "$directory/lib/jvm/lib/security"; fi
  echo "$directory"
}
