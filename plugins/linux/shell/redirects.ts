/** Opens the redirections of a command, in source order. */

import { SystemError } from '../../../core/plugin/index.ts';
import { recordLack } from '../../../core/plugin/internal.ts';
import { refuseKernelRequest, strerror } from '../lib/errors.ts';
import { resolvePath } from '../lib/paths.ts';
import type { Redirect, Word } from './ast.ts';
import type { Expander } from './expander.ts';
import { reportShellGap } from './launch-context.ts';
import type { Shell } from './shell.ts';
import { OWN_STREAMS, type Sink, type Source, type Streams, TextInput } from './streams.ts';

/** A failed redirection, with bash's message but without its prefix. */
export class RedirectFailure extends Error {}

const CHANNELS = { 1: 'stdout', 2: 'stderr' } as const;

/** @throws RedirectFailure */
export async function openRedirects(
  shell: Shell,
  redirects: readonly Redirect[],
  streams: Streams,
  expander: Expander,
): Promise<Streams> {
  const open = { ...streams };
  for (const redirect of redirects) {
    switch (redirect.kind) {
      case 'write':
      case 'append': {
        const target = await targetOf(expander, redirect.target);
        open[CHANNELS[redirect.fd]] = openSink(shell, target, redirect.kind === 'append', open);
        break;
      }
      case 'both': {
        const target = await targetOf(expander, redirect.target);
        open.stdout = openSink(shell, target, redirect.append, open);
        open.stderr = open.stdout;
        break;
      }
      case 'duplicate':
        open[CHANNELS[redirect.fd]] = open[CHANNELS[redirect.from]];
        break;
      case 'read':
        open.stdin = openSource(shell, await targetOf(expander, redirect.target), open.stdin);
        break;
      case 'text': {
        const text = await expander.text(redirect.body);
        open.stdin = { from: 'text', text: new TextInput(redirect.newline ? `${text}\n` : text) };
      }
    }
  }
  return open;
}

async function targetOf(expander: Expander, word: Word): Promise<string> {
  const fields = await expander.fields([word]);
  const [target] = fields;
  if (fields.length === 1 && target !== undefined) return target;
  const written = word.parts.map((part) => sourceOf(part)).join('');
  throw new RedirectFailure(`${written}: ambiguous redirect`);
}

function sourceOf(part: Word['parts'][number]): string {
  if (part.kind === 'text' || part.kind === 'quoted') return part.text;
  return part.kind === 'parameter' ? `$${part.name}` : '';
}

function openSink(shell: Shell, target: string, append: boolean, open: Streams): Sink {
  const { disk, cwd } = shell.sys;
  const path = resolvePath(cwd, target);
  if (path === '/dev/null') return { to: 'null' };
  if (path === '/dev/stdout') return open.stdout;
  if (path === '/dev/stderr') return open.stderr;
  const refusal = refuseKernelRequest(shell.sys, path);
  if (refusal) throw new RedirectFailure(refusal);
  try {
    if (target.endsWith('/') && target !== '/') throw new SystemError('EISDIR', target);
    if (append) disk.append(path, '');
    else if (disk.exists(path) && disk.stat(path).kind === 'file') disk.truncate(path, 0);
    else disk.write(path, '');
  } catch (error) {
    throw failureToOpen(shell, target, error);
  }
  return { to: 'file', path };
}

function openSource(shell: Shell, target: string, stdin: Source): Source {
  const path = resolvePath(shell.sys.cwd, target);
  if (path === '/dev/null') return { from: 'null' };
  if (path === '/dev/stdin') return stdin;
  try {
    // Fails at once for a directory, whereas Linux would open it and fail on the first read.
    return { from: 'text', text: new TextInput(shell.sys.disk.read(path)) };
  } catch (error) {
    throw failureToOpen(shell, target, error);
  }
}

function failureToOpen(shell: Shell, target: string, error: unknown): RedirectFailure {
  recordLack(shell.sys.disk, 'file', target);
  // The real bash would connect.
  const name = /^\/dev\/(tcp|udp)(?=\/)/.exec(target)?.[0];
  if (name) reportShellGap(shell, OWN_STREAMS, { kind: 'refused', name });
  return new RedirectFailure(`${target}: ${strerror(error)}`);
}
