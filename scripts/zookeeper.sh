#!/usr/bin/env bash
# Starts a real Apache ZooKeeper, of Debian's package, as launcher.sh starts a server of ours:
#
#   zookeeper.sh --data DIR --client HOST:PORT --id N [--peer N=HOST:QPORT:EPORT[:ROLE]]... [--opt KEY=VALUE]...
#
# and becomes it. --install fetches the package where it is not there, as root.
# JAVA_OPTS goes to the virtual machine (-Xmx512m -Xms512m if it is not set).
set -eu
jars=/usr/share/java
if [ "${1:-}" = --install ]; then
  [ -e "$jars/zookeeper.jar" ] && exit 0
  command -v apt-get >/dev/null || { echo "zookeeper.sh: there is no apt-get to install ZooKeeper with" >&2; exit 1; }
  [ "$(id -u)" = 0 ] || { echo "zookeeper.sh: to install ZooKeeper one must be root: apt-get install zookeeper" >&2; exit 1; }
  apt-get update -qq && DEBIAN_FRONTEND=noninteractive apt-get install -y -qq zookeeper
  exit
fi
[ -e "$jars/zookeeper.jar" ] || { echo "zookeeper.sh: there is no ZooKeeper in $jars; zookeeper.sh --install fetches it" >&2; exit 1; }

declare -A settings=(
  [tickTime]=2000 [initLimit]=10 [syncLimit]=5 [maxClientCnxns]=0 [admin.enableServer]=false
  [reconfigEnabled]=true [extendedTypesEnabled]=true [4lw.commands.whitelist]='*'
)
# What is no line of a zoo.cfg but a property of the virtual machine.
declare -A property=(
  [superDigest]=zookeeper.DigestAuthenticationProvider.superDigest [forceSync]=zookeeper.forceSync
  [jute.maxbuffer]=jute.maxbuffer [znode.container.checkIntervalMs]=znode.container.checkIntervalMs
  [readonlymode.enabled]=readonlymode.enabled [emulate353TTLNodes]=zookeeper.emulate353TTLNodes
)
data='' client='' id=1 peers=() properties=()
while [ $# -gt 0 ]; do
  [ $# -ge 2 ] || { echo "zookeeper.sh: $1 has no value" >&2; exit 64; }
  case $1 in
    --data) data=$2 ;;
    --client) client=$2 ;;
    --id) id=$2 ;;
    --peer) peers+=("server.$2") ;;
    --opt)
      name=${2%%=*}
      if [ -n "${property[$name]:-}" ]; then properties+=("-D${property[$name]}=${2#*=}"); else settings[$name]=${2#*=}; fi ;;
    *) echo "zookeeper.sh: unknown argument $1" >&2; exit 64 ;;
  esac
  shift 2
done
mkdir -p "$data/zk"
echo "$id" >"$data/zk/myid"
{
  echo "dataDir=$data/zk"
  echo "clientPortAddress=${client%:*}"
  echo "clientPort=${client##*:}"
  for name in "${!settings[@]}"; do echo "$name=${settings[$name]}"; done
  [ ${#peers[@]} -eq 0 ] || printf '%s\n' "${peers[@]}"
} >"$data/zoo.cfg"
cat >"$data/log4j.properties" <<'LOG'
log4j.rootLogger=WARN, err
log4j.appender.err=org.apache.log4j.ConsoleAppender
log4j.appender.err.layout=org.apache.log4j.PatternLayout
log4j.appender.err.layout.ConversionPattern=%d %p %m%n
LOG
# shellcheck disable=SC2086
exec java ${JAVA_OPTS:--Xmx512m -Xms512m} -Dfile.encoding=UTF-8 -Dzookeeper.jmx.log4j.disable=true \
  -Dlog4j.configuration="file:$data/log4j.properties" ${properties[@]+"${properties[@]}"} \
  -cp "$data:$jars/zookeeper.jar:$jars/slf4j-log4j12.jar:$jars/log4j-1.2.jar" \
  org.apache.zookeeper.server.quorum.QuorumPeerMain "$data/zoo.cfg"
