/** Opens the redirections of a command, in source order. */

import { SystemError } from '../../../core/plugin/index.ts';
import {
  openFileLock,
  openInput,
  openOutput,
  openSubstitution,
  openText,
  recordLack,
  releaseOutput,
  reportSimplification,
} from '../../../core/plugin/internal.ts';
import { NotModelled, refuseKernelRequest, strerror } from '../lib/errors.ts';
import { statOf } from '../lib/files.ts';
import { resolvePath } from '../lib/paths.ts';
import type { Redirect, Word } from './ast.ts';
import type { Expander } from './expander.ts';
import { startReader } from './output-process.ts';
import type { Shell } from './shell.ts';
import { connect, SOCKET_PATH } from './sockets.ts';
import { type Descriptor, descriptorOf, type Sink, type Streams, withLock } from './streams.ts';

/** A failed redirection, with bash's message but without its prefix. */
export class RedirectFailure extends Error {
  /** With the redirections before the failed one, which apply to the message. */
  streams: Streams | undefined;
}

type FileMode = 'read' | 'update' | 'write' | 'clobber' | 'append';

const STANDARD_PATHS = ['/dev/stdin', '/dev/stdout', '/dev/stderr'];
export const LOCK_ONLY = 'reading or writing a descriptor from <>, or that of a directory';
const FIRST_NAMED_DESCRIPTOR = 10;

/** Call {@link closeRedirects} when the command has ended. @throws RedirectFailure */
export async function openRedirects(
  shell: Shell,
  redirects: readonly Redirect[],
  streams: Streams,
  expander: Expander,
): Promise<Streams> {
  if (redirects.length === 0) return streams;

  const open = streams.with();
  try {
    for (const redirect of redirects) {
      const descriptor = await openRedirect(shell, redirect, open, expander);
      if (redirect.kind === 'write' && redirect.fd === 2)
        noteSecondOpening(shell, descriptor?.sink, open.stdout);
      if (redirect.variable !== undefined) setNamed(shell, redirect.variable, descriptor, open);
      else if (redirect.kind === 'both') open.own.set(1, descriptor).set(2, descriptor);
      else {
        const replaced = open.own.get(redirect.fd);
        open.own.set(redirect.fd, descriptor);
        open.closeUnused([replaced]);
      }
    }
  } catch (error) {
    closeRedirects(open, streams);
    if (error instanceof RedirectFailure) error.streams = open;
    throw error;
  }
  return open;
}

/** With `> log 2> log`, each real stream has its own offset, and overwrites the other. */
function noteSecondOpening({ sys }: Shell, stderr: Sink | undefined, stdout: Sink): void {
  if (stderr?.to === 'file' && stdout.to === 'file' && stderr.path === stdout.path)
    reportSimplification(sys, 'opening one file for both outputs without `2>&1`');
}

/** `{name}> file` stays open after its command, until `{name}>&-`. */
function setNamed(
  { variables }: Shell,
  name: string,
  descriptor: Descriptor | undefined,
  open: Streams,
): void {
  if (!descriptor) {
    const number = variables.get(name) ?? '';
    if (!/^\d+$/.test(number)) throw new RedirectFailure(`${name}: ambiguous redirect`);
    open.own.set(Number(number), undefined);
    return;
  }

  let fd = FIRST_NAMED_DESCRIPTOR;
  while (open.get(fd)) fd++;
  variables.set(name, String(fd));
  open.replace(fd, descriptor);
}

/** For the last command of a shell, such as `{ daemon; } 9>&- &`: nothing will need the files that it hides. */
export function closeHidden({ sys }: Shell, open: Streams, outer: Streams): void {
  if (open === outer) return;

  for (const channel of ['stdout', 'stderr'] as const)
    if (!open.entries().some(([, { sink }]) => sink?.to === channel)) releaseOutput(sys, channel);

  for (const fd of open.own.keys()) {
    const hidden = outer.get(fd);
    if (!hidden?.lock) continue;
    outer.replace(fd, undefined);
    open.closeUnused([hidden]);
  }
}

export function closeRedirects(open: Streams, outer: Streams): void {
  if (open !== outer) outer.closeUnused(open.own.values());
}

/** `exec` without a command: the redirections of `open` stay in effect. @throws NotModelled */
export function keepRedirects(shell: Shell, open: Streams, outer: Streams): void {
  if (open === outer) return;
  if (shell.interactive && [...open.own.keys()].some((fd) => fd <= 2)) {
    throw new NotModelled("redirecting a terminal's own standard streams");
  }

  const replaced = [...open.own.keys()].map((fd) => outer.get(fd));
  for (const [fd, descriptor] of open.own) {
    // From now on it must be the same file, even if a log rotation renames it.
    const path = descriptor?.sink?.to === 'file' ? descriptor.sink.path : undefined;
    const file = path && openOutput(shell.sys, { file: path, append: true });
    outer.replace(fd, file ? descriptorOf(file) : descriptor);
  }
  outer.closeUnused(replaced);
}

async function openRedirect(
  shell: Shell,
  redirect: Redirect,
  open: Streams,
  expander: Expander,
): Promise<Descriptor | undefined> {
  const [part, next] = 'target' in redirect ? redirect.target.parts : [];
  if (part?.kind === 'process' && part.readsOutput && !next)
    return startReader(shell, part.body, open);

  switch (redirect.kind) {
    case 'text': {
      const text = await expander.text(redirect.body, { tilde: true });
      return descriptorOf(openText(redirect.newline ? `${text}\n` : text));
    }
    case 'duplicate':
      return duplicate(await targetOf(expander, redirect.from), open);
    case 'both':
      return openPath(
        shell,
        await targetOf(expander, redirect.target),
        redirect.append ? 'append' : 'write',
        open,
      );
    default: {
      const isLockable = redirect.fd > 2 || redirect.variable !== undefined;
      return openPath(
        shell,
        await targetOf(expander, redirect.target),
        redirect.kind,
        open,
        isLockable,
      );
    }
  }
}

function duplicate(from: string, open: Streams): Descriptor | undefined {
  if (from === '-') return undefined;
  if (!/^\d+$/.test(from)) throw new NotModelled(`redirection &${from}`);

  const descriptor = open.get(Number(from));
  if (!descriptor) throw new RedirectFailure(`${from}: Bad file descriptor`);
  if (!descriptor.sink && !descriptor.source) throw new NotModelled(LOCK_ONLY);
  return descriptor;
}

async function openPath(
  shell: Shell,
  target: string,
  mode: FileMode,
  open: Streams,
  isLockable = false,
): Promise<Descriptor | undefined> {
  if (SOCKET_PATH.test(target)) {
    const result = await connect(shell.sys, target);
    if (typeof result === 'string') throw new RedirectFailure(result);
    return result;
  }

  const path = resolvePath(shell.sys.cwd, target);
  if (path === '/dev/null') return { sink: { to: 'null' }, source: { from: 'null' } };
  const fd = Number(/^\/dev\/fd\/(\d)$/.exec(path)?.[1] ?? STANDARD_PATHS.indexOf(path));
  if (fd >= 0) return duplicate(String(fd), open);
  const running = mode === 'read' && openSubstitution(shell.sys, path);
  if (running) return { ...descriptorOf(running), close: running.close };

  if (mode === 'read' && /^\/dev\/(zero|u?random)$/.test(path))
    throw new NotModelled(`redirection from ${path}`);
  if (
    mode === 'write' &&
    shell.options.has('noclobber') &&
    statOf(shell.sys, path)?.kind === 'file'
  )
    throw new RedirectFailure(`${target}: cannot overwrite existing file`);

  if (!isLockable) return openFile(shell, target, path, mode);
  const { owner } = shell.common;
  return withLock(owner, openLockable(shell, target, path, mode), openFileLock(owner, path));
}

/** A directory, and a file that is opened with `<>`, can only be locked. */
function openLockable(shell: Shell, target: string, path: string, mode: FileMode): Descriptor {
  const { sys } = shell;
  if (mode === 'read')
    return statOf(sys, path)?.kind === 'directory' ? {} : openFile(shell, target, path, mode);

  openSink(shell, target, path, mode === 'append' || mode === 'update');
  return mode === 'update' ? {} : descriptorOf(openOutput(sys, { file: path, append: true }));
}

function openFile(shell: Shell, target: string, path: string, mode: FileMode): Descriptor {
  if (mode === 'update') throw new NotModelled('redirection <> of a file');
  if (mode !== 'read') return { sink: openSink(shell, target, path, mode === 'append') };
  try {
    return descriptorOf(openInput(shell.sys, path));
  } catch (error) {
    // Linux would open a directory, and fail only on the first read.
    if (statOf(shell.sys, path)?.kind === 'directory')
      reportSimplification(shell.sys, 'redirection from a directory');
    throw failureToOpen(shell, target, error);
  }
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

function openSink(shell: Shell, target: string, path: string, append: boolean): Sink {
  const { disk } = shell.sys;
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

function failureToOpen(shell: Shell, target: string, error: unknown): RedirectFailure {
  recordLack(shell.sys.disk, 'file', target);
  return new RedirectFailure(`${target}: ${strerror(error)}`);
}
