#!/bin/bash
# The process of every generated container. It prints what it can observe, and then behaves as its variables say.
exec 2>&1
starts=$(($(cat /state/starts 2>/dev/null || echo 0) + 1))
echo "$starts" >/state/starts
echo "@started $EPOCHREALTIME"
echo "start $starts"

show_files() {
  local path
  for path; do
    [ -e "$path" ] || continue
    find "$path" -printf 'file %p %U:%G %m %y\n' 2>/dev/null | sort
    find "$path" -type f -exec cat {} + 2>/dev/null | sort
    echo
  done
}

leave_marks() {
  local path
  for path; do
    [ -d "$path" ] || continue
    if { echo "mark of $NAME" >"$path/$NAME"; } 2>/dev/null; then echo "wrote to $path"; else echo "cannot write to $path"; fi
  done
}

show_process() {
  local variable
  printf 'argument [%s]\n' "$@"
  while IFS= read -r -d '' variable; do
    case $variable in HOSTNAME=* | _=* | PWD=* | OLDPWD=* | SHLVL=*) ;; *) printf 'variable %q\n' "$variable" ;; esac
  done </proc/$$/environ | sort

  # Docker names a container after its id, and Quorate after its service.
  [ "$HOSTNAME" = "$(</proc/sys/kernel/hostname)" ] && echo 'HOSTNAME is its name'
  [ -z "$IS_NAMED" ] || echo "hostname $HOSTNAME $(</etc/hostname)"
  echo "user $(id), umask $(umask), directory $PWD, is PID 1: $(($$ == 1))"
  [ -z "$HAS_LIMIT" ] || echo "open files $(ulimit -Sn) $(ulimit -Hn)"
  echo "shared memory $(stat -f -c '%b %S' /dev/shm)"
  if read -r -t 0; then echo 'stdin has ended'; else echo 'stdin is open'; fi
}

addresses_of() { RES_OPTIONS='timeout:2 attempts:1' getent ahostsv4 "$1" | cut -d' ' -f1 | sort -u; }

any_accepts() {
  local address
  for address; do nc -z -w 2 "$address" 7000 2>/dev/null && return; done
  return 1
}

# shellcheck disable=SC2086
try_name() {
  local addresses
  addresses=$(addresses_of "$1")
  echo "name $1: $(wc -w <<<"$addresses") addresses"
  if [ "$1" = outside ]; then echo "outside is $addresses"; elif any_accepts $addresses; then echo "reaches $1"; fi
}

# shellcheck disable=SC2046
try_published_address() {
  if [ -e "$1" ] && any_accepts $(<"$1"); then echo "reaches the address of $1"; fi
}

# All at once, since Docker lets the lookup of an unknown name time out.
show_network() {
  local each
  {
    for each in $NAMES; do try_name "$each" & done
    for each in /board/*; do try_published_address "$each" & done
  } | sort
}

stop() {
  echo "signal $1"
  case $ON_STOP in
    ignore) return ;;
    slow) sleep 4 && echo saved ;;
  esac
  exit "${STOP_STATUS:-0}"
}

if [ "$starts" -le "${CRASHES:-0}" ]; then exit "$STATUS"; fi

show_process "$@"
show_files /data /owned /conf /scratch /run/secrets /settings /dev/shm
leave_marks /data /data/inner /owned /conf /scratch /dev/shm /tmp /shared
if [ -d /board ]; then addresses_of "$HOSTNAME" >>"/board/$NAME"; fi

sleep "${DELAY:-0}"
echo "@ready $EPOCHREALTIME"
if [ -n "$IS_JOB" ]; then exit; fi

if [ "$ON_STOP" != default ]; then
  for signal in TERM INT USR1 USR2; do
    # shellcheck disable=SC2064
    trap "stop $signal" "$signal"
  done
fi
nc -lk 7000 </dev/null >/dev/null &
until nc -z 127.0.0.1 7000; do sleep 0.05; done

if [ "$starts" -gt $((${CRASHES:-0} + 1)) ]; then
  show_files /shared
  show_network
  echo 'has looked around'
fi
echo listening
while :; do wait; sleep 0.05; done
