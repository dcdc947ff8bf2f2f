/** The variables and parameters that show the state of the shell. */

import { reportSimplification } from '../../../core/plugin/internal.ts';
import { statOf } from '../lib/files.ts';
import { resolvePath } from '../lib/paths.ts';
import { markPids } from '../lib/signals.ts';
import type { Command } from './ast.ts';
import { enabledSetOptions, SET_OPTIONS } from './options.ts';
import { newLexer } from './parser.ts';
import { Refusal } from './refusal.ts';
import type { Shell } from './shell.ts';

type Value = string | readonly string[] | undefined;

const MACHINE = 'x86_64-pc-linux-gnu';

const STATE: Readonly<Record<string, (shell: Shell) => Value>> = {
  '?': ({ status }) => String(status),
  $: ({ shellPid }) => String(shellPid),
  '!': ({ sys, lastBackgroundPid: pid }) => {
    if (pid !== undefined) markPids(sys, [pid], 'either');
    return pid?.toString();
  },
  '-': optionLetters,
  0: ({ name }) => name,
  _: ({ lastArgument }) => lastArgument,
  BASHPID: ({ common }) => String(common.owner.pid),
  BASH_COMMAND: ({ currentCommand }) => formatCommand(currentCommand),
  BASH_LINENO: ({ frames }) => frames.map(({ line }) => String(line)),
  BASH_SOURCE: ({ frames }) => frames.map(({ source }) => source),
  DIRSTACK: ({ sys, directoryStack }) => [sys.cwd, ...directoryStack],
  EPOCHREALTIME: ({ sys }) => (sys.clock.wall() / 1_000).toFixed(6),
  EPOCHSECONDS: ({ sys }) => String(Math.floor(sys.clock.wall() / 1_000)),
  FUNCNAME: ({ frames, calls }) => (calls.length > 0 ? frames.map(({ name }) => name) : []),
  LINENO: ({ line }) => String(line),
  PIPESTATUS: ({ pipeStatus }) => pipeStatus.map(String),
  SHELLOPTS: (shell) => enabledSetOptions(shell).join(':'),
};

/** Those of Debian 12. An assignment overrides them. */
const DEFAULTS: Readonly<Record<string, Value>> = {
  BASH: '/bin/bash',
  BASH_VERSINFO: ['5', '2', '15', '1', 'release', MACHINE],
  BASH_VERSION: '5.2.15(1)-release',
  HOSTTYPE: 'x86_64',
  MACHTYPE: MACHINE,
  OSTYPE: 'linux-gnu',
};

const REFUSED = /^(SRANDOM|BASHOPTS|BASH_(ALIASES|ARG[CV]0?|CMDS|EXECUTION_STRING|SUBSHELL))$/;

const READONLY = new Set(['BASHOPTS', 'BASH_VERSINFO', 'EUID', 'PPID', 'SHELLOPTS', 'UID']);

/** Undefined for an ordinary variable. @throws Refusal */
export function specialVariable(shell: Shell, name: string): Value {
  if (Object.hasOwn(STATE, name)) return STATE[name]!(shell);
  if (shell.variables.bindings.has(name)) return undefined;
  if (REFUSED.test(name)) throw new Refusal(`variable ${name}`);
  return Object.hasOwn(DEFAULTS, name) ? DEFAULTS[name] : undefined;
}

/** Notes an assignment that is ordinary here and in dash, but not in bash. */
export function noteSpecialAssignment({ sys, variables, isSh }: Shell, name: string): void {
  if (isSh) return;

  if (READONLY.has(name))
    reportSimplification(sys, `an assignment to ${name}, which is read-only in bash,`);

  const historyFile = name === 'HISTFILESIZE' && variables.get('HISTFILE');
  if (historyFile && statOf(sys, resolvePath(sys.cwd, historyFile))?.kind === 'file')
    reportSimplification(sys, 'truncating the history file');
}

/** `$-` */
function optionLetters(shell: Shell): string {
  const letters = enabledSetOptions(shell).map((name) => SET_OPTIONS[name]);
  if (shell.interactive) letters.push('i');
  if (shell.runsCommandString) letters.push('c');
  return [...'aefhiuxBCETc'].filter((letter) => letters.includes(letter)).join('');
}

/** As bash prints a command: with single blanks, and the redirections last. */
function formatCommand(command: Command | undefined): string {
  if (command?.kind === 'arithmetic' || command?.kind === 'conditional') return command.text;
  const isPlain =
    command?.kind === 'simple' &&
    !command.arrays &&
    command.assignments.every(({ elements }) => !elements) &&
    !/(?<!<)<<(?!<)/.test(command.text);
  if (!isPlain) throw new Refusal('variable BASH_COMMAND after a subshell, array or here-document');

  const lexer = newLexer(command.text);
  const nextText = () => {
    const { start, end } = lexer.next();
    return command.text.slice(start, end);
  };
  const words: string[] = [];
  const redirects: string[] = [];
  for (let { kind } = lexer.peek(); kind !== 'end'; { kind } = lexer.peek()) {
    if (kind === 'word') words.push(nextText());
    else
      redirects.push(
        formatRedirect(kind === 'descriptor' ? nextText() : '', nextText(), nextText()),
      );
  }
  return [...words, ...redirects].join(' ');
}

function formatRedirect(fd: string, operator: string, target: string): string {
  const implied = operator.startsWith('<') ? '0' : '1';
  if (operator.endsWith('&')) return `${fd || implied}${operator}${target}`;
  return `${fd === implied ? '' : fd}${operator} ${target}`;
}
