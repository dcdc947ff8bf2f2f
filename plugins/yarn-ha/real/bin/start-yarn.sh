# Stands in for start-yarn.sh, and for stop-yarn.sh, which sets `verb`.
script=yarn
. /quorate/plugins/hadoop-common/lib.sh
: "${verb:=start}"

resource_managers() {
  local id hosts
  if [[ $(getconf -confKey yarn.resourcemanager.ha.enabled) == false ]]; then
    on_hosts "$verb" resourcemanager resourcemanager "$HOSTNAME"
    return
  fi
  for id in $(getconf -confKey yarn.resourcemanager.ha.rm-ids | tr , ' '); do
    hosts+=" $(getconf -confKey "yarn.resourcemanager.hostname.$id")"
  done
  on_hosts "$verb" resourcemanager "resourcemanagers on [$hosts]" $hosts
}

[[ $verb == start ]] && resource_managers
on_hosts "$verb" nodemanager nodemanagers $(workers)
[[ $verb == start ]] && exit "$failures"
resource_managers
