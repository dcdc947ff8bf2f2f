/** The bash functions that the blocks of a runbook call. The simulation runs the same text. */

// biome-ignore-all lint/suspicious/noTemplateCurlyInString: shell text is full of them

/** The definition of each function, by its name. */
export type Helpers = Readonly<Record<string, string>>;

export const POLL_SECONDS = 3;
export const USUAL_ADVICE = 'Read the logs. If the cause cannot be repaired, take the way back.';
/** What an edit expects of a key, or makes of it, in place of a value. */
export const [UNSET, ANY] = ['@unset', '@any'];

/** Without the trap, bash goes on after Ctrl-C if the interrupted program exits by itself, as Java does. */
const TRAP = `trap 'echo " STOP: interrupted"; exit 130' INT`;

const ON_HOST = `on_host() { # NAME...: goes on only on one of these hosts. If yours is not recognized, set RUNBOOK_HOST to its name.
  local ip own; own=" $(hostname) $(hostname -s) $(hostname -I) 127.0.0.1 ::1 \${RUNBOOK_HOST:-} "
  for name in "$@"; do
    [[ \${own,,} == *" \${name,,} "* ]] || { ip=$(getent hosts "$name") && [[ $own == *" \${ip%% *} "* ]]; } && return
  done; echo "STOP: this is $(hostname), but the block is for $*"; return 1; }`;

const NOT_ON_HOST = `not_on_host() { # NAME...: goes on only on another host than these
  ! on_host "$@" > /dev/null || { echo "STOP: this is $(hostname), for which the block is not meant."; return 1; }; }`;

/**
 * It prints while it waits, and before it goes on. That ends it on a host whose `ssh` was interrupted.
 * The command is no argument of bash, where `pgrep -f` would find it.
 */
const AWAIT = `await() { # SECONDS WHAT COMMAND [ADVICE]: repeats the command until it succeeds
  printf 'Waiting until %s: ' "$2"; local usual='${USUAL_ADVICE}'
  HELPERS=$HELPERS host=\${host:-} CHECK=$3 timeout --foreground "$1" bash -c \\
    'eval "$HELPERS"; until (eval "$CHECK"); do printf . && sleep ${POLL_SECONDS} || exit; done' && echo '- done' && return
  printf '\\nSTOP: waited %s s in vain until %s. %s\\n' "$1" "$2" "\${4:-$usual}"; return 1; }`;

/** `variables` are passed on if they are set. */
function runOn(variables: readonly string[]): string {
  const passed = variables.map(
    (name) => `\n    [[ -z $${name} ]] || printf 'export ${name}=%q\\n' "$${name}"`,
  );
  return `run_on() { # NAME: runs its input on that host
  local shell=(ssh "$1" bash -l); on_host "$1" > /dev/null && shell=(bash); echo "== $1"
  { printf 'HELPERS=%q host=%q\\n' "$HELPERS" "$host"${passed.join('')}
    echo 'eval "$HELPERS"; {'; cat; echo '} < /dev/null'; } | "\${shell[@]}"; }`;
}

/** Splits the text at each `<`, joins what is in a comment, and counts the tags that do not match. */
const SET_XML = `set_xml() { # KEY OLD NEW: changes a key in a site file. It fails for another old value, or for broken XML.
  key=$1 old=$2 new=$3 LC_ALL=C awk '{ text = text $0 "\\n" } END {
    new = ENVIRON["new"]; was = "${UNSET}"; n = split(text, part, "<"); eol = text ~ /\\r\\n/ ? "\\r\\n" : "\\n"
    for (i = 2; i <= n; i++) {
      tag = item = "<" part[i]; end = item ~ /^<!--/ ? "-->" : item ~ /^<!\\[CDATA/ ? "]]>" : ""
      while (end != "" && i < n && index(item, end) == 0) item = item "<" part[++i]
      out[++k] = body = item; sub(/[ \\t\\r\\n>].*/, "", tag); gsub(/^[^>]*>[ \\t\\r\\n]*|[ \\t\\r\\n]*$/, "", body)
      if (tag == "<configuration/") { out[k] = "<configuration>" eol; out[root = ++k] = "</configuration>" eol }
      if (tag ~ /^<\\//) bad += open[depth--] != "<" substr(tag, 3)
      else if (item !~ /^<[!?]|^[^>]*\\/>/) { bad += root; open[++depth] = tag }
      if (tag == "<property") { first = k; name = value = at = last = "" } else if (tag == "<name") name = body
      if (tag == "<value") at = k; else if (tag == "</value") last = k; else if (tag ~ /^<\\// && ! depth) root = k
      if (at && ! last) { gsub(/^<(value[^>]*>|!--.*-->|!\\[CDATA\\[)|]]>/, "", item); value = value item }
      if (tag != "</property" || name != ENVIRON["key"]) continue
      was = last ? value : ""; gsub(/^[ \\t\\r\\n]+|[ \\t\\r\\n]+$/, "", was)
      if (new != "${UNSET}" && last) { for (j = at; j < last; j++) out[j] = ""; out[done = at] = "<value>" new }
      else { for (j = first; j < k; j++) out[j] = ""; sub(/^[^>]*>/, "", out[k]) } }
    add = "  <property><name>" ENVIRON["key"] "</name><value>" new "</value></property>" eol
    if (new != "${UNSET}" && ! done) out[root] = add out[root]
    printf "%s", part[1]; for (j = 1; j <= k; j++) printf "%s", out[j]
    exit bad || depth || ! root || was != new && was != ENVIRON["old"] && ENVIRON["old"] != "${ANY}" }'; }`;

const SET_PROPERTY = `set_property() { # KEY OLD NEW: changes a key in a file of properties. It fails for another old value.
  key=$1 old=$2 new=$3 LC_ALL=C awk 'BEGIN { key = ENVIRON["key"]; new = ENVIRON["new"]; was = "${UNSET}" }
    { name = $0; sub(/^[ \\t]*/, "", name); rest = name; sub(/[ \\t\\r=:].*/, "", name); if (/\\r$/) cr = "\\r" }
    { follows = more; more = (follows || name !~ /^[#!]/) && /\\\\\\r?$/; if (! follows) own = name == key }
    own && ! follows { was = substr(rest, length(key) + 1); if (new != "${UNSET}") print key "=" new cr } ! own
    END { if (was == "${UNSET}" && new != was) print key "=" new cr; gsub(/^[ \\t]*[=:]?[ \\t]*|[ \\t\\r]*$/, "", was)
      exit was != new && was != ENVIRON["old"] && ENVIRON["old"] != "${ANY}" }'; }`;

const ADD_LINE = `add_line() { grep -vxF -e "$1"; printf '%s\\n' "$1"; } # LINE`;

const TAKE_FILE = `take_file() { # OLD NEW: prints the file NEW, if the input is one of the two
  local text; text=$(cat); [[ $1 == ${ANY} || $text == "$(cat "$1")" || $text == "$(cat "$2")" ]] && cat "$2"; }`;

const SUDO = `local with='sudo'; [[ -w $1 && -w $(dirname "$1") ]] && with='env'`;

/** A backup lives for one try. The copy of the result lets `restore_file` see later changes. */
const EDIT = `edit_file() { # FILE ID FILTER...: passes the file through the filters, shows the difference, and keeps a backup
  local text; text=$(cat "$1") || return; ${SUDO}
  for filter in "\${@:3}"; do
    text=$(eval "$filter" <<< "$text") || { echo "STOP: $1 is not as in OLD, or does not parse: $filter"; return 1; }
  done; diff "$1" - <<< "$text" && return
  [[ ! -e $1.before-$2 ]] || diff -q "$1.before-$2" "$1" || { echo "STOP: it has changed since that try."; return 1; }
  $with cp -p "$1" "$1.before-$2" && $with tee "$1" <<< "$text" > /dev/null && $with cp -p "$1" "$1.after-$2.bak"; }`;

const RESTORE = `restore_file() { # FILE ID: puts the backup back, unless the file has changed since the edit
  [[ -e $1.before-$2 ]] || { echo "$1 has no backup."; ls "$1" > /dev/null; return; }
  ${SUDO}
  [[ ! -e $1.after-$2.bak ]] || diff "$1.after-$2.bak" "$1" ||
    { echo "STOP: $1 has changed as shown. Undo the edit by hand, and delete $1.before-$2."; return 1; }
  diff "$1" "$1.before-$2"; $with cp "$1.before-$2" "$1" && $with rm -f "$1.before-$2" "$1.after-$2.bak"; }`;

export function coreHelpers(variables: readonly string[] = []): Helpers {
  return {
    on_host: ON_HOST,
    not_on_host: NOT_ON_HOST,
    await: AWAIT,
    run_on: runOn(variables),
    edit_file: EDIT,
    restore_file: RESTORE,
    set_xml: SET_XML,
    set_property: SET_PROPERTY,
    add_line: ADD_LINE,
    take_file: TAKE_FILE,
  };
}

/** Returns the definitions that a script needs and does not have itself, with those that these need. */
export function helpersFor(script: string, helpers: Helpers): string[] {
  const isCalled = (name: string, text: string) =>
    new RegExp(`(?<![\\w./-])${name} `).test(text) && !text.includes(`${name}() {`);
  const all = Object.entries(helpers);
  const direct = all.flatMap(([name, text]) => (isCalled(name, script) ? text : []));
  return all.flatMap(([name, text]) =>
    [script, ...direct].some((caller) => isCalled(name, caller)) ? text : [],
  );
}

/** Returns a command that brings its own definitions, for a shell that does not have the runbook's. */
export function withHelpers(run: string, helpers: Helpers): string {
  return [...helpersFor(run, helpers), run].join('\n');
}

/** Returns the block that keeps the definitions in a variable. So they can be sent to other hosts, too. */
export function helperBlock(definitions: readonly string[]): string[] {
  // At a prompt, bash would drop a line that has a `!` in double quotes.
  return ["set +H; read -rd '' HELPERS << 'EOF'; echo OK", TRAP, ...definitions, 'EOF']
    .join('\n')
    .split('\n');
}
