# Stands in for stop-yarn.sh.
verb=stop
. /quorate/plugins/yarn-ha/bin/start-yarn.sh
