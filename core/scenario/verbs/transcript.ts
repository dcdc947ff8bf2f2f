/** `transcript`: a pasted terminal session with prompts, commands and expected output. */

import { msg } from '../../base/errors/message.ts';
import { MatcherReader } from '../../plugin/matchers/matcher.ts';
import { findHostByName } from '../../plugin/values/names.ts';
import { formatList, substringSpan } from '../../plugin/values/problem.ts';
import type { ScalarNode, Span } from '../../plugin/values/source.ts';
import type { Scope } from '../validate/scope.ts';
import { defineVerb } from './define-verb.ts';

const HERE_DOCUMENT_MARKER = /<<-?\s*["']?(\w+)["']?/;
const ESCAPED_CHARACTER = /\\./g;
const QUOTED_STRING = /'[^']*'|"[^"]*"/g;

export interface PastedCommand {
  readonly host: string;
  /** The directory in the prompt: `~`, `/tmp`, or empty. */
  readonly directory: string;
  /** Empty if nothing was typed at the prompt. */
  readonly text: string;
  readonly at: Span;
  /** The last line of the command. It differs from `at` if the command continues on lines that start with `>`. */
  readonly typedUntil: Span;
  readonly output: readonly PastedLine[];
}

export interface PastedLine {
  readonly text: string;
  readonly at: Span;
}

/** `root@m1:/tmp# ls`, `root@m1 ~$ ls`, `[root@m1 tmp]# ls`. */
const PROMPTS: readonly RegExp[] = [
  /^(?<user>[\w.-]+)@(?<host>[\w.-]+):\s?(?<directory>[^\s#$]*)\s?[#$](?: (?<text>.*))?$/,
  /^(?<user>[\w.-]+)@(?<host>[\w.-]+)\s+(?<directory>[^\s#$]+)\s?[#$](?: (?<text>.*))?$/,
  /^\[(?<user>[\w.-]+)@(?<host>[\w.-]+)\s+(?<directory>[^\]]+)\]\s?[#$](?: (?<text>.*))?$/,
];

function parsePrompt(line: string) {
  for (const pattern of PROMPTS) {
    const promptParts = pattern.exec(line)?.groups;
    if (!promptParts) continue;
    const { user = '', host = '', directory = '', text = '' } = promptParts;
    return { user, host, directory, text: text.trim() };
  }
  return undefined;
}

export const transcript = defineVerb({
  about:
    'Replays a pasted terminal session and compares the output. `quorate run -u` updates the expected output',
  takes: 'text',
  example: '{ transcript: "root@m1:~# hostname\\nm1\\n" }',
  beside: {},
  instead: {
    host: msg`[host-stands-prompt] write the host in the prompt: \`root@m1:~#\``,
    terminal: msg`[transcript-typed-terminals] a transcript runs in each host's default terminal, so remove it`,
    expect: msg`[what-screen-must] write the expected output in the transcript itself`,
  },
  read({ verb }, scope) {
    const wanted = msg`[session-pasted-below] a terminal session, pasted after \`|\``;
    const node = scope.scalar(verb.value, '`transcript`', wanted);
    if (!node) return undefined;

    const isValid = new MatcherReader(scope).checkTemplate(node);
    const lines = linesOf(node);
    const firstLine = lines.find(({ text }) => text.trim() !== '');
    if (!firstLine || !parsePrompt(firstLine.text)) {
      const example = `root@${scope.hosts[0] ?? 'm1'}:~# hostname`;
      return scope.report('language/no-prompt', { example }, firstLine?.at ?? node.at);
    }

    const commands = readCommands(lines.slice(lines.indexOf(firstLine)), scope);
    if (!isValid || !commands.every((command) => command !== undefined)) return undefined;

    // `quorate run -u` rewrites only a block whose lines appear verbatim in the file.
    const isBlock = node.block === true && node.origin !== undefined;
    return { commands, rewritable: isBlock };
  },
});

function linesOf(node: ScalarNode): PastedLine[] {
  let offset = 0;
  return node.text
    .trimEnd()
    .split('\n')
    .map((text) => {
      const at = substringSpan(node, offset, text.length);
      offset += text.length + 1;
      return { text: text.trimEnd(), at };
    });
}

/** Reads one command per prompt. An invalid one is reported, and yields undefined. */
function readCommands(lines: readonly PastedLine[], scope: Scope): (PastedCommand | undefined)[] {
  const commands: (PastedCommand | undefined)[] = [];
  let start = 0;
  while (start < lines.length) {
    const end = nextPrompt(lines, start);
    commands.push(readCommand(lines.slice(start, end), scope));
    start = end;
  }
  return commands;
}

function nextPrompt(lines: readonly PastedLine[], from: number): number {
  const next = lines.findIndex(
    ({ text }, index) => index > from && parsePrompt(text) !== undefined,
  );
  return next < 0 ? lines.length : next;
}

function readCommand(lines: readonly PastedLine[], scope: Scope): PastedCommand | undefined {
  const [line] = lines;
  const prompt = line && parsePrompt(line.text);
  if (!line || !prompt) return undefined;

  const { user, directory } = prompt;
  const host = findHostByName(prompt.host, scope.hosts);
  if (host === undefined) {
    const hint = msg`[hosts] available hosts: ${formatList(scope.hosts)}`;
    const at = spanOf(line, prompt.host);
    return scope.report('language/unknown-host', { text: prompt.host }, at, hint);
  }
  if (user !== 'root') {
    const hint = msg`[write-prompt-root] use the root prompt: \`root@${host}:~#\``;
    return scope.report('language/bad-user', { user }, spanOf(line, user), hint);
  }

  let text = prompt.text;
  let typedLineCount = 1;
  // Lines that start with `> ` continue an unfinished command.
  while (isUnfinished(text) && lines[typedLineCount]?.text.startsWith('>')) {
    text += `\n${lines[typedLineCount]!.text.replace(/^> ?/, '')}`;
    typedLineCount++;
  }

  const typedUntil = lines[typedLineCount - 1]!.at;
  return { host, directory, text, at: line.at, typedUntil, output: lines.slice(typedLineCount) };
}

function spanOf({ text, at }: PastedLine, part: string): Span {
  const offset = text.indexOf(part);
  return { ...at, column: at.column + Math.max(0, offset), length: part.length };
}

/** Whether the command has an open quote, a continued line, or an open here-document. */
function isUnfinished(text: string): boolean {
  const marker = HERE_DOCUMENT_MARKER.exec(text)?.[1];
  if (marker !== undefined) return !text.split('\n').slice(1).includes(marker);
  if (text.endsWith('\\')) return true;
  const unquotedText = text.replace(ESCAPED_CHARACTER, '').replace(QUOTED_STRING, '');
  return /['"]/.test(unquotedText);
}
