/** Tab completion of commands, files and hosts in the shell, and at the prompts of plugins' interactive programs. */

import type { ReplDefinition } from '../../../core/plugin/declarations/role.ts';
import type { Registry } from '../../../core/plugin/loading/registry.ts';
import type { HostProbe } from '../../../core/simulator/host/control/control.ts';
import type { PlainValue } from '../../../core/simulator/kernel/codec.ts';
import type { ColonContext } from './colon-command.ts';
import { currentPrompt, findTerminalState, type ShellLocation } from './location.ts';

const LAST_WORD = /[^\s=:'"]*$/;
const ENDS_AT_COMMAND_START = /(^|[|;&]\s*)$/;
const DIRECTORY_IN_PROMPT = /:([/~][^\s#$]*)[#$] ?$/;

/** Reads the state of a host without advancing virtual time. */
export type ProbeHost = (host: string, probe: HostProbe) => Promise<PlainValue>;

/**
 * Returns the candidates for the last word of the line. They are not yet filtered by that word.
 *
 * At a program's prompt, they are the program's commands for the first word, and its paths (such as znodes) for later
 * words. In the shell, they are files, plus commands for the first word or host names for later ones. A candidate that
 * is complete ends with a space; a directory does not, so that the user can go on typing.
 */
export async function completeCommandLine(
  line: string,
  location: ShellLocation,
  context: ColonContext,
  { commands }: Registry,
  probe: ProbeHost,
): Promise<readonly string[]> {
  const word = LAST_WORD.exec(line)?.[0] ?? '';
  const isFirstWord = ENDS_AT_COMMAND_START.test(line.slice(0, line.length - word.length));
  const program = findTerminalState(location, context.place)?.program;
  const replOf = (name: string) => commands.get(name)?.definition.repl;

  if (program !== undefined) {
    const { commands = [], paths } = replOf(program) ?? {};
    if (isFirstWord) return withSpace(commands);
    return paths ? replPaths(word, paths, context.hosts, probe) : [];
  }

  const { folder, names } = await listFolderOfWord(word, location, context, probe);
  const files = names.map((name) => (name.endsWith('/') ? folder + name : `${folder + name} `));
  if (isFirstWord && !word.includes('/')) return [...withSpace(context.words.commands), ...files];

  // If the line names a program that has its own paths, an absolute path is taken as one of those, not as a file.
  const paths = line
    .split(/[^\w.-]+/)
    .map((name) => replOf(name)?.paths)
    .find(Boolean);
  if (paths && word.startsWith('/')) return replPaths(word, paths, context.hosts, probe);
  return word.includes('/') ? files : [...files, ...withSpace(context.hosts)];
}

function withSpace(words: readonly string[]): string[] {
  return words.map((word) => `${word} `);
}

/** Lists the directory that `word` points into. The path may be relative or start with `~`. */
async function listFolderOfWord(
  word: string,
  location: ShellLocation,
  context: ColonContext,
  probe: ProbeHost,
) {
  const folder = word.slice(0, word.lastIndexOf('/') + 1);
  const path = absoluteHostPath(folder, location, context);
  const names = await probe(location.host, { kind: 'names', path });
  const isHidden = (name: string) => name.startsWith('.') && !word.endsWith('.');
  return {
    folder,
    names: Array.isArray(names) ? (names as string[]).filter((name) => !isHidden(name)) : [],
  };
}

/** Makes a typed path absolute. The working directory is parsed from the prompt. */
export function absoluteHostPath(
  path: string,
  location: ShellLocation,
  { place }: ColonContext,
): string {
  const cwd = DIRECTORY_IN_PROMPT.exec(currentPrompt(location, place))?.[1] ?? '~';
  const full = /^[/~]/.test(path) ? path : `${cwd}/${path}`;
  const parts: string[] = [];
  for (const part of full.replace(/^~/, '/root').split('/')) {
    if (part === '..') parts.pop();
    else if (part !== '' && part !== '.') parts.push(part);
  }
  return `/${parts.join('/')}`;
}

/** Completes a path inside an interactive program, such as a znode. Uses the first host that answers. */
async function replPaths(
  word: string,
  { role, view }: NonNullable<ReplDefinition['paths']>,
  hosts: readonly string[],
  probe: ProbeHost,
): Promise<string[]> {
  if (!word.startsWith('/')) return [];

  const parent = word.slice(0, word.lastIndexOf('/') + 1);
  const argument = parent === '/' ? '/' : parent.slice(0, -1);
  for (const host of hosts) {
    const node = (await probe(host, { kind: 'view', program: role, view, argument })) as {
      readonly children?: readonly string[];
    } | null;
    if (node?.children) return node.children.map((name) => parent + name);
  }
  return [];
}
