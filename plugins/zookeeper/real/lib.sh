# What the launchers of ZooKeeper share: the folders, and the cluster's settings for Java.
. /quorate/plugins/linux/lib.sh

bin=$(cd "$(dirname "$0")" && pwd)
if [[ $1 == --config && $# -gt 1 ]]; then
  ZOOCFGDIR=$2
  shift 2
fi
: "${ZOOCFGDIR:=$bin/../conf}"
for file in zookeeper-env.sh java.env; do
  [[ -f $ZOOCFGDIR/$file ]] && . "$ZOOCFGDIR/$file"
done
use_software zookeeper "$ZOOCFGDIR"
JAVA+=(-Dlogback.configurationFile=/quorate/plugins/zookeeper/logback.xml)
