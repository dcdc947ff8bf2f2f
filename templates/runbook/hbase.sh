# shellcheck shell=bash
# The functions that the procedures of HBase call.

# hbase_shell COMMAND
# Runs one command of the HBase shell, and fails if it does.
hbase_shell() {
  echo "$1" | hbase shell -n
}

# is_live_regionserver NAME
# Whether the master lists this host as live, with its load. Until a server has reported that, it gets no region.
is_live_regionserver() {
  hbase_shell "status 'simple'" | grep -B1 'maxHeapMB=[1-9]' | lists_host "$1"
}

# no_region_in_transition
# Whether the master has no region that it is opening, closing or moving.
no_region_in_transition() {
  hbase_shell "status 'detailed'" | grep -q '^0 regionsInTransition'
}

# pause_balancer
# Switches the balancer off. Its earlier state is added to a file, so that a repeated step does not forget it.
pause_balancer() {
  local was
  was=$(hbase_shell 'balance_switch false' | grep -oE 'state : (true|false)') || return
  echo "$was" >> ~/runbook-balancer
}

# resume_balancer
# Switches the balancer on, if it was on before it was paused.
resume_balancer() {
  if grep -qs true ~/runbook-balancer; then
    hbase_shell 'balance_switch true' || return
  fi
  rm -f ~/runbook-balancer
}
