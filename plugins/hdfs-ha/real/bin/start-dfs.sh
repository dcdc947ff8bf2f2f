# Stands in for start-dfs.sh, and for stop-dfs.sh, which sets `verb`.
script=hdfs
. /quorate/plugins/hadoop-common/lib.sh
: "${verb:=start}"
(($# == 0)) || unsupported "$verb-dfs.sh" "$1"

# `getconf -journalNodes` exists only since Hadoop 3.1.
hosts_of_shared_edits() {
  [[ $(getconf -confKey dfs.namenode.shared.edits.dir) =~ ^qjournal://([^/]+) ]] || return
  local addresses=(${BASH_REMATCH[1]//;/ })
  echo "${addresses[@]%:*}"
}

namenodes=$(getconf -namenodes)
on_hosts "$verb" namenode "namenodes on [${namenodes:=$HOSTNAME}]" "$namenodes"
on_hosts "$verb" datanode datanodes
journals=$(getconf -journalNodes || hosts_of_shared_edits)
if [[ $namenodes != *' '* ]]; then
  secondary=$(getconf -secondarynamenodes)
  secondary=${secondary/0.0.0.0/$HOSTNAME}
  [[ $secondary ]] && on_hosts "$verb" secondarynamenode "secondary namenodes [$secondary]" "$secondary"
fi
[[ $journals ]] && on_hosts "$verb" journalnode "journal nodes [$journals]" "$journals"
if [[ $(getconf -confKey dfs.ha.automatic-failover.enabled) == [Tt]rue ]]; then
  on_hosts "$verb" zkfc "ZK Failover Controllers on NN hosts [$namenodes]" "$namenodes"
  # This is the only failure that stop-dfs.sh reports.
  [[ $? != 0 && $verb == stop ]] && exit 1
fi
[[ $verb == stop ]] || exit "$failures"
