/** Bash commands that save the state of a shell as a script, restore it, and apply the changes between two states. */

/** Variables that bash or the agent maintain. They are read-only, or lose their meaning when they are unset. */
const MAINTAINED = [
  'BASH|BASHOPTS|BASHPID|BASH_[!E]*|COMP_WORDBREAKS|DIRSTACK|EPOCHREALTIME|EPOCHSECONDS|EUID|FUNCNAME|GROUPS',
  'HISTCMD|LINENO|PIPESTATUS|PPID|RANDOM|SECONDS|SHELLOPTS|SRANDOM|UID|_|QUORATE_EXIT|QUORATE_NAME',
].join('|');

/** Begins each entry of a saved state. The rest of its line is the command that removes the entry. */
const ENTRY = '#quorate-entry ';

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
    forEach('variable', entry('unset -v'), 'declare -p'),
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

/** Returns a script that applies what differs between two saved states. */
export function changesScript(from: string, to: string): string {
  const [before, after] = [from.split(ENTRY), to.split(ENTRY)];
  const removed = before.filter((entry) => !after.includes(entry));
  const added = after.filter((entry) => !before.includes(entry));
  return [...removed.map((entry) => entry.split('\n')[0]), ...added].join('\n');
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
