/**
 * Bash commands that save the state of a shell as a script, restore it, and apply the changes between two states.
 *
 * A state has one entry for each variable, function, alias and option. An entry is a comment line that says how to
 * remove it, such as `#quorate-entry unset -v n`, followed by the command that sets it, `declare -- n="1"`. What can
 * only be overwritten, such as the umask, has the no-op `:` as its removal.
 */

/** Variables that bash or the agent maintain. They are read-only, or lose their meaning when they are unset. */
const MAINTAINED = [
  'BASH|BASHOPTS|BASHPID|BASH_[!E]*|COMP_WORDBREAKS|DIRSTACK|EPOCHREALTIME|EPOCHSECONDS|EUID|FUNCNAME|GROUPS',
  'HISTCMD|LINENO|PIPESTATUS|PPID|RANDOM|SECONDS|SHELLOPTS|SRANDOM|UID|_|QUORATE_EXIT|QUORATE_NAME',
].join('|');

/** Begins each entry of a saved state. The rest of its line is the command that removes the entry. */
const ENTRY = '#quorate-entry ';

const UNSET_VARIABLE = 'unset -v';

type Kind = 'variable' | 'function' | 'alias' | 'shopt' | 'setopt';

/** Runs builtins for each name of a kind. */
function forEach(kind: Kind, ...builtins: string[]): string {
  const commands = builtins.map((builtin) => `${builtin} "$QUORATE_NAME"`).join('; ');
  const body = `case $QUORATE_NAME in ''|${MAINTAINED}) ;; *) ${commands} || :;; esac`;
  return `while IFS= read -r QUORATE_NAME; do ${body}; done <<<"$(compgen -A ${kind})"`;
}

export function saveCommand(path: string): string {
  const entry = (removal: string) => `echo '${ENTRY}${removal}'`;
  const parts = [
    `${entry(': directory')}; printf 'cd %q\\n' "$PWD"`,
    forEach('variable', entry(UNSET_VARIABLE), 'declare -p'),
    `${entry('set --')}; echo "set --" "\${@@Q}"`,
    // Functions may need `extglob` to be parsed, and must not have their aliases expanded again.
    forEach('shopt', entry(': shopt'), 'shopt -p'),
    forEach('function', entry('unset -f'), 'declare -f'),
    forEach('alias', entry('unalias'), 'alias'),
    `${entry(': umask')}; umask -p`,
    `${entry('trap - EXIT ERR HUP TERM')}; trap -p`,
    // Options come last, since `set -a` and `set -e` would affect the other lines.
    forEach('setopt', entry(': set'), 'shopt -po'),
  ];
  return `{ ${parts.join('; ')}; } >|${path} 2>/dev/null`;
}

export interface StateChanges {
  readonly script: string;
  /** The variables that have a new value. */
  readonly variables: readonly string[];
}

/**
 * Returns a script that turns one saved state into another. Entries are compared as text. Splitting at `ENTRY`
 * uncomments their removal commands, so each added entry first removes any old value.
 */
export function changesBetween(from: string, to: string): StateChanges {
  const [before, after] = [from.split(ENTRY), to.split(ENTRY)];
  const removals = before.filter((entry) => !after.includes(entry)).map(removalOf);
  const added = after.filter((entry) => !before.includes(entry));
  const variables = added
    .map(removalOf)
    .filter((removal) => removal.startsWith(`${UNSET_VARIABLE} `))
    .map((removal) => removal.slice(UNSET_VARIABLE.length + 1));
  return { script: [...removals, ...added].join('\n'), variables };
}

function removalOf(entry: string): string {
  return entry.split('\n')[0]!;
}

/** Whether shell text computes a variable from its own value, as in `n=$((n + 1))`, `((n++))` or `list+=(x)`. */
export function updatesVariable(text: string, name: string): boolean {
  const forms = [
    // `n[0]`, `n++`, `n += 1`
    `\\b${name}(\\[|\\+\\+|--| *[-+*/]=)`,
    // `++n` and `((--n))`, but not the option `--n`
    `(\\+\\+|\\(\\( *--)${name}\\b`,
    // `n="$n x"`, `n=$((n + 1))`
    `\\b${name} *=[^;&\\n]*(\\$\\{?|\\(\\([^;&\\n]*\\b)${name}\\b`,
    // `((n = n + 1))`, `let n=n+1`
    `(\\(\\(|\\blet )[^;&\\n]*\\b${name} *=[^;&\\n]*\\b${name}\\b`,
  ];
  return forms.some((form) => new RegExp(form).test(text));
}

export function restoreCommand(path: string): string {
  const parts = [
    'set +aeu; trap - EXIT ERR HUP TERM; unalias -a',
    forEach('function', 'unset -f'),
    forEach('variable', 'unset -v'),
    `. ${path}`,
  ];
  return `{ ${parts.join('; ')}; } 2>/dev/null`;
}
