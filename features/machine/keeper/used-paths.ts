/** Asks `/proc` where processes write. It only reads links and text, since a `stat` would wait for a halted disk. */

import { readdirSync, readlinkSync } from 'node:fs';
import { readProc } from './process-tree.ts';
import type { UsedPaths, WritableFile } from './protocol.ts';

/** See open(2). */
const ACCESS_MODE_MASK = 0o3;
const READ_ONLY = 0;
const WRITE_ONLY = 1;

export function findUsedPaths(pids: readonly number[]): UsedPaths {
  const files = pids.flatMap((pid) => [...openFiles(pid), ...mappedFiles(pid)]);
  return {
    files: files.filter(({ path }) => path.startsWith('/') && !/^\/(proc|sys)\//.test(path)),
    workingDirectories: pids.flatMap((pid) => readLink(pid, 'cwd') ?? []),
  };
}

function openFiles(pid: number): WritableFile[] {
  return descriptorsOf(pid).flatMap((descriptor) => {
    const [, flags = '0'] = /^flags:\s*(\d+)/m.exec(readProc(pid, `fdinfo/${descriptor}`)) ?? [];
    const accessMode = Number.parseInt(flags, 8) & ACCESS_MODE_MASK;
    const path = readLink(pid, `fd/${descriptor}`);
    if (path === undefined || accessMode === READ_ONLY) return [];

    return { path, isWriteOnly: accessMode === WRITE_ONLY };
  });
}

/** A mapping outlives its descriptor. Those in `/dev/shm` are shared memory, such as PostgreSQL's. */
function mappedFiles(pid: number): WritableFile[] {
  const mappings = readProc(pid, 'maps').matchAll(/^\S+ .w.s \S+ \S+ \d+ +(\/.*)$/gm);
  return [...mappings]
    .map(([, path]) => ({ path: path!, isWriteOnly: false }))
    .filter(({ path }) => !path.startsWith('/dev/shm/'));
}

/** Empty if the process has ended. */
function descriptorsOf(pid: number): string[] {
  try {
    return readdirSync(`/proc/${pid}/fd`);
  } catch {
    return [];
  }
}

function readLink(pid: number, name: string): string | undefined {
  try {
    return readlinkSync(`/proc/${pid}/${name}`);
  } catch {
    return undefined;
  }
}
