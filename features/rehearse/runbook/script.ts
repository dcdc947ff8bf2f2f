/**
 * Formats the commands of a step as blocks of bash. An operator pastes them, and the simulation runs the same text.
 *
 * A block is what the operator pastes at once. It opens with a preamble, if it needs one, which loads the helper
 * functions from `$HELPERS` and checks that this is the right host. Each command ends with `|| exit N`, and N is unique
 * within the step, so `commandStoppedAt` can tell from the status which command failed.
 */

import { compact, runsOf, unique } from '../../../core/base/util/lists.ts';
import { quoted, singleQuoted } from '../../../core/plugin/values/shell-words.ts';
import { CLIENT_HOSTS } from '../../trials/identifiers.ts';
import type { Plain } from '../../trials/yaml-text.ts';
import type { OperatorLine } from '../plan/plan.ts';
import { builtInHelpers, helpersFor, USUAL_ADVICE } from './helpers.ts';
import { folded, wrapped } from './shell-text.ts';

export const COLUMNS = 120;
/**
 * A failed block's exit status identifies the failing command, starting at 2. Status 1 means that the preamble failed.
 */
const FIRST_EXIT = 2;
const CONTINUATION = ' \\';
const BLOCK_END = ') && echo OK';
const INDENT = '  ';

interface Numbered extends OperatorLine {
  readonly exit: number;
}

const USUAL_WAIT_SECONDS = 900;
const AWAIT_START_OR_END = /^Waiting until .*?:(?: |$)|- done$/m;
const AWAIT_PROGRESS = /^\.+|^STOP: waited .*/;
const SHELL_COMMENT = /(^|\s)#/;
const HERE_DOCUMENT = /(?<!<)<<(?!<)/;
/** Leaves out the `$` of `$host`. */
const SPECIAL_IN_DOUBLE_QUOTES = /["\\]|\$(?!host\b)/g;
const CONTROL_OR_PLACEHOLDER_START = /\p{Cc}|\$(?=\{\{)/gu;

interface ScriptBlock {
  readonly hosts: readonly string[];
  readonly lines: readonly string[];
}

/** Returns the lines of each block that the operator pastes. `names` replaces the hosts of the loops. */
export function scriptBlocks(commands: readonly OperatorLine[], names?: string): string[][] {
  const namesOf: NamesOf = (loop) => names ?? [...loop.names, ...loop.alike].map(quoted).join(' ');
  return blocksOf(commands, namesOf).map(({ lines }) => lines.join('\n').split('\n'));
}

/** Returns the blocks as scenario steps, omitting hosts that are not simulated. */
export function simulatedBlocks(
  commands: readonly OperatorLine[],
  simulatedHosts: (names: readonly string[]) => readonly string[],
): Plain[] {
  const simulated = commands.map(({ simulatedAs, ...command }) =>
    simulatedAs === undefined ? command : { ...command, run: simulatedAs },
  );

  // A command times out after an hour unless its step expects a longer `took`, which slow startups can need.
  const waits = commands.map(({ repeat }) => repeat?.seconds ?? 0);
  const longTimeout = Math.max(...waits) > USUAL_WAIT_SECONDS && {
    expect: { took: 'at most 24h' },
  };

  return blocksOf(simulated, ({ names }) => names.map(quoted).join(' ')).map(({ hosts, lines }) => {
    const host = simulatedHosts(hosts);
    return { host: host.length === 1 ? host[0] : host, run: lines.join('\n'), ...longTimeout };
  });
}

/** Returns the index of the command at which a block has stopped with this code. */
export function commandStoppedAt(
  commands: readonly OperatorLine[],
  exit: number | undefined,
): number | undefined {
  const at = (exit ?? 0) - FIRST_EXIT;
  return commands[at] && at;
}

export function isBlock(text: string): boolean {
  return text.endsWith(BLOCK_END);
}

/**
 * Returns the output of a block's last command, without duplicate lines or the progress messages of `await`.
 *
 * The last command's output is taken to start after the last `Waiting until …:` or `- done`. These patterns, the
 * progress dots and `STOP: waited` must match what `await` prints (see `helpers.sh`).
 */
export function outputOfLast(lines: readonly string[]): string[] {
  const lastOutput = lines.join('\n').split(AWAIT_START_OR_END).at(-1)!;
  return unique(lastOutput.split('\n').map((line) => line.replace(AWAIT_PROGRESS, '')));
}

type NamesOf = (loop: NonNullable<OperatorLine['loop']>) => string;

/**
 * A block is a subshell with the commands that are typed in one place, and ends at the first failure.
 * It does without `set -e`, which ignores a failure inside `a && b`.
 */
function blocksOf(commands: readonly OperatorLine[], namesOf: NamesOf): ScriptBlock[] {
  const numbered = commands.map((command, at) => ({ ...command, exit: at + FIRST_EXIT }));

  return runsOf(numbered, typedOn).map((samePlace) => {
    const hosts = typedOn(samePlace[0]!);
    const heading = hosts.length > 0 ? commentLines(`on ${hosts.join(', ')}`, '') : [];
    return { hosts, lines: [...heading, ...blockLines(samePlace, namesOf)] };
  });
}

function typedOn({ loop, hosts }: OperatorLine): readonly string[] {
  return loop ? [loop.from] : hosts;
}

function blockLines(commands: readonly Numbered[], namesOf: NamesOf): string[] {
  const hasOnlyNotes = commands.every(({ run }) => run === undefined);
  if (hasOnlyNotes) return commands.flatMap(({ note = '' }) => commentLines(note, ''));

  const body = runsOf(commands, ({ loop }) => loop?.names).flatMap((sameLoop) => {
    if (sameLoop[0]!.loop) return loopLines(sameLoop, namesOf);
    return sameLoop.flatMap((command) => linesOf(command, INDENT));
  });
  return [openingLine(commands[0]!, body), ...body, BLOCK_END];
}

function openingLine(firstCommand: OperatorLine, body: readonly string[]): string {
  const check = hostCheck(typedOn(firstCommand), firstCommand.otherHosts);
  const needsHelpers = check || helpersFor(body.join('\n'), builtInHelpers()).length > 0;
  if (!needsHelpers) return '(';

  const preamble = compact(['eval "${HELPERS:?}"', check]).join(' && ');
  return folded(`( ${preamble} || exit`, COLUMNS, INDENT.repeat(2));
}

/** The names of client hosts are unknown, so their block checks that it is on none of the `others` instead. */
function hostCheck(hosts: readonly string[], others: readonly string[] = []): string | undefined {
  const [helper, names] = hosts.includes(CLIENT_HOSTS)
    ? ['not_on_host', others]
    : ['on_host', hosts];
  return names.length > 0 ? `${helper} ${names.map(quoted).join(' ')}` : undefined;
}

/**
 * Formats a `for host in …` loop. Each command runs on `$host`, on the host where the loop is typed (no target), or on
 * another fixed host. Consecutive commands with the same target share one `run_on`. Its `EOF` must not be indented.
 */
function loopLines(commands: readonly Numbered[], namesOf: NamesOf): string[] {
  const loop = commands[0]!.loop!;
  const targetOf = ({ loop, hosts }: OperatorLine) => {
    if (loop!.isOnEach) return '"$host"';
    return hosts[0] === loop!.from ? undefined : quoted(hosts[0]!);
  };

  const bodyIndent = INDENT.repeat(2);
  const body = runsOf(commands, targetOf).flatMap((sameTarget) => {
    const target = targetOf(sameTarget[0]!);
    const lines = sameTarget.flatMap((command) =>
      linesOf(command, target ? bodyIndent + INDENT : bodyIndent),
    );
    return target ? [`${bodyIndent}run_on ${target} << 'EOF' || exit`, ...lines, 'EOF'] : lines;
  });
  const head = folded(`${INDENT}for host in ${namesOf(loop)}; do`, COLUMNS, bodyIndent);
  return [head, ...body, `${INDENT}done`];
}

/**
 * Formats one command. A plain one becomes its note as a comment, followed by `COMMAND || exit N`. A repeated one
 * becomes `await SECONDS "note" 'COMMAND' "advice" || exit N`, where the advice is omitted if it is the usual one. An
 * argument that does not fit moves to a continuation line.
 */
function linesOf({ run, note, repeat, through, exit, loop }: Numbered, indent: string): string[] {
  const continuationIndent = indent + INDENT;
  const exitClause = ` || exit ${exit}`;
  const line = run && (through === undefined ? run : `${through} bash -c ${singleQuoted(run)}`);
  if (line === undefined || !repeat) {
    const command =
      line && folded(indent + asOneCommand(line, indent) + exitClause, COLUMNS, continuationIndent);
    return [...commentLines(note ?? '', indent), ...compact([command])];
  }

  const hasAdvice = repeat.otherwise !== USUAL_ADVICE;
  // The columns left for the text of one argument of `await`, after the indent, its two quotes, one more column, and
  // what follows it: `exitClause` for the last argument, and otherwise a blank and a backslash.
  const roomOf = (isLast: boolean) =>
    COLUMNS - continuationIndent.length - 3 - (isLast ? exitClause.length : CONTINUATION.length);
  const sentence = (text: string, isLast: boolean) =>
    quotedSentence(text, roomOf(isLast), continuationIndent, loop !== undefined);
  const room = roomOf(!hasAdvice);
  const quoteCount = line.split("'").length - 1;
  // An escaped single quote takes four columns.
  const width = Math.max(room / 2, room - 3 * quoteCount);
  const words = compact([
    sentence(note ?? 'the command succeeds', false),
    singleQuoted(folded(line, Math.floor(width), `${continuationIndent} `)),
    hasAdvice && sentence(repeat.otherwise, true),
  ]);

  const lines = [`${indent}await ${repeat.seconds}`];
  for (const word of words) {
    const lastLine = lines.pop()!;
    const joined = `${lastLine} ${word}`;
    const fits =
      joined.length <= COLUMNS - (word === words.at(-1) ? exitClause.length : CONTINUATION.length);
    if (fits) lines.push(joined);
    else lines.push(lastLine + CONTINUATION, continuationIndent + word);
  }
  return [lines.join('\n') + exitClause];
}

/**
 * Adds braces if `|| exit N` could not follow the command directly: `a &` becomes `{ a & }`. After a trailing comment
 * or a here-document (`<<`, but not `<<<`), the closing brace needs its own line.
 */
function asOneCommand(line: string, indent: string): string {
  const text = line.trim();
  const lastLine = text.split('\n').at(-1)!;
  if (SHELL_COMMENT.test(lastLine) || HERE_DOCUMENT.test(text)) return `{ ${text}\n${indent}}`;
  return /[&;]$/.test(text) ? `{ ${text} }` : text;
}

/** Double-quotes a sentence so that bash expands nothing in it, except for `$host` in a loop. */
function quotedSentence(text: string, columns: number, indent: string, isInLoop: boolean): string {
  const plain = text.replaceAll('`', "'").replace(/\p{Cc}/gu, ' ');
  const body = wrapped(plain.replace(SPECIAL_IN_DOUBLE_QUOTES, '\\$&'), columns).join(
    `\n${indent} `,
  );
  // An interactive bash expands `!` inside double quotes, so each `!` is single-quoted instead.
  return `"${(isInLoop ? body : body.replaceAll('$host', '\\$host')).replaceAll('!', `"'!'"`)}"`;
}

/** Blanks control characters, and the `$` of `${{`, which the scenario would read as a placeholder. */
function commentLines(text: string, indent: string): string[] {
  const plain = text.replace(CONTROL_OR_PLACEHOLDER_START, ' ');
  return wrapped(plain, COLUMNS - indent.length - 2).map((line) => `${indent}# ${line}`);
}
