# What the steps of a round call. The file of each system adds pid_file, start, log_of, and the probes.
alive() { kill -0 "$(cat "$(pid_file $1)" 2>/dev/null)" 2>/dev/null; }
up() { for daemon in "$@"; do alive $daemon || { rm -f $(log_of $daemon); start $daemon; } >/dev/null 2>&1; done; true; }
crash() {
  rm -f /tmp/*.znode
  for daemon in "$@"; do
    while alive $daemon; do kill -9 "$(cat "$(pid_file $daemon)")"; sleep 0.2; done 2>/dev/null
    rm -f "$(pid_file $daemon)"
  done
}
page() { curl -s -m 3 "http://$HOSTNAME:$1" | grep -Eq "$2"; }
# soon SECONDS DAEMON PROBE
soon() {
  local end=$(($(date +%s) + $1))
  until $3 >/dev/null 2>&1; do
    alive $2 && [ $(date +%s) -lt $end ] || return 1
    sleep 1
  done
}
# judge SECONDS DAEMON PROBE: prints yes, or no and what the daemon complained of.
judge() {
  soon "$@" && echo yes && return
  echo no
  cat $(log_of $2) 2>/dev/null | grep -E 'ERROR|FATAL|^[A-Za-z. :]*(Exception|Error)' | grep -v INFO | tail -n 4 | sed 's/^[^A-Za-z]*/# /' | cut -c 1-300
}
lasts() { serves && sleep 4 && serves; }
# keep FILE... and restore FOLDER
keep() { mkdir /root/kept && cp -r "$@" /root/kept; }
restore() { for name in $(ls /root/kept); do rm -rf "$1/$name"; mv "/root/kept/$name" "$1"; done; rmdir /root/kept; }
