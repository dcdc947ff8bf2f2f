/** `LocalDirsHandlerService`: a node whose disk is nearly full reports itself as unhealthy. */

import type { DaemonProcess } from '../../hadoop-common/api.ts';
import { yarnKeys } from '../keys/index.ts';

const DIRECTORY = 'nodemanager.DirectoryCollection';
const HANDLER = 'nodemanager.LocalDirsHandlerService';
const FULL = 'usable space is below configured utilization percentage/no more usable space';
const MAX_PERCENT = 'yarn.nodemanager.disk-health-checker.max-disk-utilization-per-disk-percentage';
const MEGABYTE = 1_048_576;

export class DiskHealth {
  /** The health report of the node; empty while the disk is good. */
  report = '';
  private checkedMs: number;
  private readonly folders: readonly (readonly [kind: string, paths: readonly string[]])[];

  constructor(
    private readonly process: DaemonProcess,
    folders: { readonly local: readonly string[]; readonly logs: readonly string[] },
  ) {
    this.folders = [
      ['local-dirs', folders.local],
      ['log-dirs', folders.logs],
    ];
    this.checkedMs = process.sys.clock.monotonic();
    if (this.isEnabled) this.check();
  }

  /** Checks the disk if the check interval has elapsed. Called on each heartbeat, so no timer is needed. */
  update(): string {
    const { conf, sys } = this.process;
    const every = conf.read(yarnKeys['yarn.nodemanager.disk-health-checker.interval-ms']);
    const now = sys.clock.monotonic();
    if (this.isEnabled && now - this.checkedMs >= every) {
      this.checkedMs = now;
      this.check();
    }
    return this.report;
  }

  private get isEnabled(): boolean {
    return this.process.conf.read(yarnKeys['yarn.nodemanager.disk-health-checker.enable']);
  }

  private check(): void {
    const { log } = this.process;
    const cause = this.causeOfFailure();
    const wasGood = this.report === '';
    if ((cause === undefined) === wasGood) return;
    const each = (state: string, text: (path: string) => string, separator: string) =>
      this.folders.map(([kind, paths]) => {
        const all = paths.map(text).join(separator);
        return `${paths.length}/${paths.length} ${kind} ${state}${all}`;
      });
    const paths = this.folders.flatMap(([, some]) => some);
    if (cause === undefined) {
      this.report = '';
      for (const path of paths) {
        const text = `Directory ${path} passed disk check, adding to list of valid directories.`;
        log.info(DIRECTORY, text);
      }
      const good = each('are good: ', (path) => path, ',').join('; ');
      log.info(HANDLER, `Disk(s) turned good: ${good}`);
      return;
    }
    for (const path of paths) {
      const text = `Directory ${path} error, ${cause}, removing from list of valid directories`;
      log.warn(DIRECTORY, text);
    }
    const bad = each(`${FULL} [ `, (path) => `${path} : ${cause}`, ' , ');
    this.report = bad.map((text) => `${text} ] `).join('; ');
    log.info(HANDLER, `Disk(s) failed: ${this.report}`);
    log.error(HANDLER, `Most of the disks failed. ${this.report}`);
  }

  /** The node is unhealthy when all of its local directories, or all of its log directories, are full. */
  private causeOfFailure(): string | undefined {
    const causes = this.folders.map(([, paths]) => paths.map((path) => this.whyFull(path)));
    if (causes.flat().some(Boolean) && !causes.flat().every(Boolean)) {
      const what = 'its directories are all reported as good, or all as bad';
      this.process.sys.caveat({ notModelled: 'a NodeManager with some full directories', what });
    }
    return causes.find((group) => group.length > 0 && group.every(Boolean))?.[0];
  }

  private whyFull(path: string): string | undefined {
    const { conf, sys } = this.process;
    const maxPercent = conf.read(yarnKeys[MAX_PERCENT]);
    const minFreeMb = conf.read(
      yarnKeys['yarn.nodemanager.disk-health-checker.min-free-space-per-disk-mb'],
    );
    const [free, total] = [sys.disk.freeBytes(path), sys.disk.totalBytes()];
    const usedPercent = 100 * (1 - free / total);
    if (usedPercent > maxPercent || usedPercent >= 100) {
      return `used space above threshold of ${maxPercent.toFixed(1)}%`;
    }
    return free / MEGABYTE < minFreeMb ? `free space below limit of ${minFreeMb}MB` : undefined;
  }
}
