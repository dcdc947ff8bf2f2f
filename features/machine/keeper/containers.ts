/**
 * Starts processes inside an image, with the tools of util-linux. The keeper is root of the run's user namespace.
 *
 * The processes of a host that use one image share an overlay: the image, with a writable layer on top. It is mounted
 * once for each boot, in a namespace that the keeper holds open. Each process enters that, and runs its start script in
 * a private copy. Volumes are mounted for each process, since a scenario may remove one between two starts of a member.
 *
 * As in Docker, a member is PID 1 of its own namespace: it gets only the signals that it handles, and all else in the
 * container ends with it. Its healthchecks and clients join that namespace while it exists.
 */

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, openSync, readlinkSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { singleQuoted as quote } from '../../../core/plugin/values/shell-words.ts';
import { waitForExitError } from '../tools/exit-error.ts';
import { START_SCRIPT } from './marker.ts';
import { hasChild } from './process-tree.ts';
import type { Container, Launch } from './protocol.ts';
import { ATTACH, inChildProcess, mountLines, startScript } from './start-script.ts';

/** Where a layer's directory has the files that its processes have written. */
export const WRITTEN_FILES = 'upper';
const NAMESPACE_POLL_MS = 5;

/**
 * The script is a variable, since arguments would show the container's secrets in the machine's process list for as
 * long as it runs. The shell stays outside of a new PID namespace, whose first process is its child.
 */
const WRAPPER = `trap : HUP INT TERM\n${inChildProcess(`set -e; eval "$${START_SCRIPT}"`)}`;

/**
 * Mounts these directories at `root` in the working directory. Relative paths keep commas and colons out of the options.
 * Without `volatile`, unmounting would sync the machine's whole file system. That option leaves a mark in `work`.
 */
export function overlayScript(lowerNames: readonly string[]): string {
  return `
umask 022
rm -rf work
mkdir -p ${WRITTEN_FILES} work root
mount -t overlay -o userxattr,volatile,lowerdir=${lowerNames.join(':')},upperdir=${WRITTEN_FILES},workdir=work overlay root`;
}

export class Containers {
  /** By the directory of the layer: the option with which `nsenter` enters its namespace. */
  private readonly overlays = new Map<string, Promise<string>>();
  /** By the name of the container: the wrapper of its main process. */
  private readonly mains = new Map<string, ChildProcess>();
  private readonly mountedMemory = new Set<string>();

  /** Returns a launch for this machine. Rejects if a file system cannot be mounted. */
  async wrap(launch: Launch): Promise<Launch> {
    const { container } = launch;
    if (!container) return launch;

    const { layer, isMain, toolPath } = container;
    const overlay = await this.overlays.getOrInsertComputed(layer, () => mountOverlay(container));
    await this.mountMemory(container, overlay);

    const joined = isMain ? undefined : await this.pidNamespaceOf(container);
    const enter = ['nsenter', overlay, ...(joined ? ['--no-fork', `--pid=${joined}`] : [])];
    const unshare = ['unshare', '--mount', ...(isMain ? ['--pid'] : [])];
    return {
      ...launch,
      command: 'exec',
      args: [...enter, ...unshare, 'sh', '-c', WRAPPER],
      env: { PATH: toolPath, [START_SCRIPT]: startScript(launch, container) },
    };
  }

  onMainStarted({ name }: Container, wrapper: ChildProcess): void {
    this.mains.set(name, wrapper);
  }

  /**
   * Undefined if the container is not running.
   *
   * It waits for the wrapper's child. Newer kernels let a process join a namespace that is still empty. A probe would
   * then become its PID 1, and take the member with it when it ends.
   */
  private async pidNamespaceOf({ name }: Container): Promise<string | undefined> {
    const wrapper = this.mains.get(name);
    const own = readlinkSync('/proc/self/ns/pid');

    while (wrapper && wrapper.exitCode === null && wrapper.signalCode === null) {
      const path = `/proc/${wrapper.pid}/ns/pid_for_children`;
      if ((targetOf(path) ?? own) !== own && hasChild(wrapper.pid!)) return path;
      await setTimeout(NAMESPACE_POLL_MS);
    }
    return undefined;
  }

  /**
   * They are mounted beside the overlay, so that all processes of the container see the same ones.
   *
   * As in runc, a tmpfs without a `mode` gets that of the directory that it covers. If the image has none, all users may
   * write to it at the first start, but only its owner after a restart, since the mount point then exists.
   */
  private async mountMemory(
    { layer, mounts, isMain, toolPath }: Container,
    overlay: string,
  ): Promise<void> {
    const lines = mounts.flatMap(({ source, target, memoryOptions }) => {
      const isMounted = this.mountedMemory.has(source);
      if (!memoryOptions || (isMounted && !isMain)) return [];

      this.mountedMemory.add(source);
      mkdirSync(source, { recursive: true });
      const coveredMode = `"$(stat -c mode=%a, ${quote(`${layer}/root${target}`)} 2>/dev/null)"`;
      const mount = `mount -t tmpfs -o ${coveredMode}${quote(memoryOptions.join(','))} tmpfs ${quote(source)}`;
      return isMounted ? [`umount --lazy ${quote(source)}`, mount] : mount;
    });
    if (lines.length === 0) return;

    const shell = spawn('nsenter', [overlay, 'sh', '-ec', lines.join('\n')], {
      env: { PATH: toolPath },
    });
    const why = await waitForExitError(shell);
    if (why !== undefined) throw new Error(why);
  }
}

function targetOf(link: string): string | undefined {
  try {
    return readlinkSync(link);
  } catch {
    return undefined;
  }
}

async function mountOverlay(container: Container): Promise<string> {
  const { layer, imageLayers, systemMounts, systemFiles, toolPath } = container;
  mkdirSync(layer, { recursive: true, mode: 0o700 });

  const lowerNames = imageLayers.map((path, at) => {
    const link = join(layer, `lower-${at}`);
    rmSync(link, { force: true });
    symlinkSync(path, link);
    return `lower-${at}`;
  });
  const fileMounts = Object.entries(systemFiles).map(([target, content], at) => {
    writeFileSync(join(layer, `file-${at}`), content);
    return { source: `file-${at}`, target };
  });

  const script = [
    overlayScript(lowerNames),
    'chmod 644 file-*',
    ATTACH,
    ...[...systemMounts, ...fileMounts].flatMap(mountLines),
    'echo ready',
    'cat',
  ];
  const holder = spawn('unshare', ['--mount', 'sh', '-ec', script.join('\n')], {
    cwd: layer,
    env: { PATH: toolPath },
  });
  const ready = once(holder.stdout, 'data').then(() => undefined);
  const why = await Promise.race([ready, waitForExitError(holder)]);
  if (why !== undefined) throw new Error(why);

  // The descriptor keeps the namespace until the keeper ends.
  const descriptor = openSync(`/proc/${holder.pid}/ns/mnt`, 'r');
  holder.stdin.end();
  return `--mount=/proc/${process.pid}/fd/${descriptor}`;
}
