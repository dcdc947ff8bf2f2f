# shellcheck shell=bash
# The functions that the procedures of HDFS, YARN and HBase call.

# bean URL SERVICE NAME [CURL_OPTION]...
# Prints a JMX bean, with each attribute on a line.
bean() {
  curl -fsS -m 10 "${@:4}" "$1/jmx?qry=Hadoop:service=$2,name=$3"
}

# of_live FIELD
# Reads NameNodeInfo, and prints this number for each live DataNode.
of_live() {
  grep LiveNodes | grep -oE "$1..:[0-9]+" | cut -d: -f2
}

# all_below LIMIT
# Whether the input has numbers, and each is below the limit.
all_below() {
  test "$(sort -n | tail -1)" -lt "$1"
}

# is_recent FIELD SECONDS
# Whether this time in the input, which is in milliseconds, is at most so old.
is_recent() {
  local oldest=$(($(date +%s) - $2))
  test "$(grep "$1" | tr -dc 0-9)" -gt "${oldest}000"
}

# has_namenodes COUNT
# Reads DataNodeInfo, and succeeds if the DataNode has registered with so many NameNodes.
has_namenodes() {
  test "$(grep -o 'ActorState[^,]*RUNNING' | wc -l)" -ge "$1"
}

# reports_no COUNTER...
# Whether each of these counters is 0 in the report of dfsadmin in the input.
reports_no() {
  local report counter
  report=$(cat)
  for counter in "$@"; do
    grep -q "$counter: 0$" <<< "$report" || return
  done
}

# differs_from TEXT
# Whether the line of a report in the input has a time, and another one than this earlier line.
differs_from() {
  grep -v Never | grep -qvxF "$1"
}

# segment_start
# Reads the output of -rollEdits, and prints the first transaction of the new segment.
segment_start() {
  grep -oE '[0-9]+$'
}

# has_written TXID
# Reads the metrics of a journal, and succeeds if it has this transaction.
has_written() {
  test "$(grep LastWrittenTxId | tr -dc 0-9)" -ge "$1"
}

# journal_has_no_gaps [HOST FOLDER]...
# Whether a majority of these JournalNodes has each finalized segment. Purged ones at the start do not count.
journal_has_no_gaps() {
  local majority=$(($# / 2 / 2 + 1))
  local files='' segments
  while (($#)); do
    files+=$(printf 'ls %q\n' "$2/current" | run_on "$1")$'\n'
    shift 2
  done
  segments=$(grep -xE 'edits_[0-9]+-[0-9]+' <<< "$files" | sort | uniq -c)

  # Each line becomes: COPIES edits FIRST LAST
  sed 's/[_-]/ /g' <<< "$segments" | awk -v majority="$majority" '
    $1 < majority && ! last { next }
    $1 < majority || (last && $3 != last + 1) { has_gap = 1 }
    { last = $4 + 0 }
    END { exit has_gap || ! last }'
}

# has_keys [KEY VALUE]...
# Whether the page /conf in the input has these values. @unset stands for a key that no site file sets.
has_keys() {
  local page property
  page=$(cat)
  [[ $page == *'</configuration>'* ]] || return
  while (($#)); do
    property=$(grep -F "<name>$1</name>" <<< "$page")
    case $property in
      *"<value>$2</value>"*) ;;
      *'<source>program'*) echo "The daemon overwrites $1, so it cannot be read back." ;;
      '' | *'default.xml<'*) [[ $2 == @unset ]] || return ;;
      *) return 1 ;;
    esac
    shift 2
  done
}

# about_datanode NAME
# Reads the report of dfsadmin, and prints the paragraph of the DataNode with this name or address.
about_datanode() {
  sed -nE "/^(Name|Hostname): $1([.:]|\$)/,/^\$/p"
}

# last_of_datanode WHAT NAME
# Reads the report of dfsadmin, and prints the line with the DataNode's last "contact" or "Block Report".
last_of_datanode() {
  about_datanode "$2" | grep "^Last $1"
}

# is_decommissioned NAME
# Whether the report of dfsadmin in the input says that this DataNode can be stopped.
is_decommissioned() {
  about_datanode "$1" | grep -q ': Decommissioned'
}

# has_new_segment FOLDER
# Whether the JournalNode has opened a segment in this journal since its start, when it made its lock file.
has_new_segment() {
  local lock=$1/in_use.lock segment
  [[ -e $lock ]] || return
  for segment in "$1"/current/edits_inprogress_*; do
    if [[ $segment != *.stale ]] && test "$segment" -nt "$lock"; then
      return 0
    fi
  done
  return 1
}

# lists_host NAME
# Whether a line of the input begins with this host, to which it may add a domain or a port.
lists_host() {
  grep -qE "^ *$1([.:]|\$)"
}

# count_nodemanagers
# Prints how many NodeManagers the active ResourceManager lists as running. Fails if there is none.
count_nodemanagers() {
  yarn node -list 2>&1 | grep -c RUNNING
}

# last_of_nodemanager NAME
# Prints the time of the last health report of each running NodeManager of this host, as the ResourceManager knows it.
last_of_nodemanager() {
  local id
  for id in $(yarn node -list 2>&1 | grep -oE "^ *$1(\.[^:]*)?:[0-9]+"); do
    yarn node -status "$id" 2>&1 | grep Last-Health-Update || return
  done
}
