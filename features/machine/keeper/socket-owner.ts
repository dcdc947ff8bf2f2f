/** Finds the process of this host that has opened a TCP connection, so that faults of its sessions and calls hit it. */

import { readdirSync, readlinkSync } from 'node:fs';
import { type ProcessTree, readProc } from './process-tree.ts';

export type ProcessesById = ReadonlyMap<number, { readonly tree: ProcessTree }>;

const INODE_COLUMN = 9;

/** A connection that is closed already, or that belongs to a poll, counts as the oldest process's. */
export function findOwner(
  processes: ProcessesById,
  localPort: number,
  remotePort: number,
): number | undefined {
  const [oldest] = processes.keys();
  if (processes.size <= 1) return oldest;
  const sockets = findSockets(localPort, remotePort);
  for (const [id, { tree }] of processes) {
    const files = tree.find().flatMap(openFiles);
    if (sockets.some((socket) => files.includes(socket))) return id;
  }
  return oldest;
}

/** Returns the matching sockets as `/proc/PID/fd` names them. Java's IPv4 connections also appear under `tcp6`. */
function findSockets(localPort: number, remotePort: number): string[] {
  const portOf = (address = '') => Number.parseInt(address.slice(-4), 16);
  return ['net/tcp', 'net/tcp6']
    .flatMap((table) => readProc(process.pid, table).split('\n'))
    .map((line) => line.trim().split(/\s+/))
    .filter(([, local, remote]) => portOf(local) === localPort && portOf(remote) === remotePort)
    .map((fields) => `socket:[${fields[INODE_COLUMN]}]`);
}

function openFiles(pid: number): string[] {
  const directory = `/proc/${pid}/fd`;
  return unlessGone(() => readdirSync(directory)).flatMap((descriptor) =>
    unlessGone(() => [readlinkSync(`${directory}/${descriptor}`)]),
  );
}

function unlessGone(read: () => string[]): string[] {
  try {
    return read();
  } catch {
    return [];
  }
}
