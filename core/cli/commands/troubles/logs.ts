/** The logs that the arguments of `quorate troubles` name: files, also compressed, or a pipe. */

import { createReadStream, existsSync, fstatSync, statSync } from 'node:fs';
import { pipeline } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { QuorateError } from '../../../errors/quorate-error.ts';
import type { Log } from './scan.ts';

const NAME_OF_A_LOG = /^\S+\.(log|out|txt)(\.[\d-]+)?(\.gz)?$/;

/** Empty if the words are a message. Without words, stdin counts if it is a pipe or a file. */
export function logsIn(words: readonly string[]): Log[] {
  const isLog = (word: string) =>
    word === '-' || NAME_OF_A_LOG.test(word) || (existsSync(word) && !statSync(word).isDirectory());
  const names = words.length === 0 && isRedirected() ? ['-'] : words;
  return names.every(isLog) ? names.map((name) => ({ name, lines: linesOf(name) })) : [];
}

function isRedirected(): boolean {
  try {
    const input = fstatSync(0);
    return input.isFIFO() || input.isFile();
  } catch {
    return false;
  }
}

/** @throws QuorateError */
async function* linesOf(path: string): AsyncGenerator<string> {
  let decoder: InstanceType<typeof TextDecoder> | undefined;
  let rest = '';
  try {
    const file = path === '-' ? process.stdin : createReadStream(path);
    for await (const chunk of path.endsWith('.gz')
      ? pipeline(file, createGunzip(), () => {})
      : file) {
      const bytes = Buffer.from(chunk);
      // PowerShell's `>` writes UTF-16.
      decoder ??= new TextDecoder(bytes[0] === 0xff && bytes[1] === 0xfe ? 'utf-16le' : 'utf-8');
      const lines = decoder.decode(bytes, { stream: true }).split('\n');
      lines[0] = rest + lines[0];
      rest = lines.pop() as string;
      yield* lines;
    }
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    throw new QuorateError('input/unreadable', {
      path,
      why: code === 'ENOENT' ? 'there is no such file' : message,
    });
  }
  if (rest !== '') yield rest;
}
