/**
 * Finds the damage that commands do to a daemon's files. A daemon notices that only when it next reads them, which can
 * take weeks, so a health check must not go by what the daemon believes.
 *
 * Nothing is read until a command changes a file in the daemon's directories. From then on, the files are inspected
 * after each such change, and again at growing intervals for as long as some are damaged, since the daemon may replace
 * them. The results go to the timeline as `Published.damagedFiles`, outside the trace.
 */

import type { Lane, LaneEvent } from '../../kernel/lane.ts';
import { SECOND } from '../../kernel/time.ts';
import type { DamagedFile, FileInspection } from '../published.ts';
import { SystemError } from '../system.ts';
import { DiskAccess } from './access.ts';
import type { DiskDevice } from './device.ts';

const FIRST_INTERVAL_US = 1 * SECOND;
const MAX_INTERVAL_US = 8 * SECOND;

interface InspectedProcess {
  readonly user: string;
  readonly alive: boolean;
  readonly stopped: boolean;
}

export class FileInspector {
  private readonly inspections: FileInspection[] = [];
  private next: LaneEvent | undefined;
  private isChanged = false;

  constructor(
    private readonly lane: Lane,
    private readonly disk: DiskDevice,
    private readonly process: InspectedProcess,
    private readonly publish: (damage: readonly DamagedFile[]) => void,
  ) {}

  /** `changedPaths` are those that commands have changed before, perhaps while the daemon was down. */
  add(inspection: FileInspection, changedPaths: Iterable<string>): void {
    this.inspections.push(inspection);
    for (const path of changedPaths) this.onChange(path);
  }

  onChange(path: string): void {
    const directories = this.inspections.flatMap((inspection) => inspection.directories());
    if (!directories.some((directory) => isNested(path, directory))) return;

    this.isChanged = true;
    this.schedule(0);
  }

  /** A redirection or a rename is reported when it begins, and is complete by the time that its command exits. */
  onCommandExit(): void {
    if (this.isChanged) this.schedule(0);
  }

  private schedule(delayUs: number): void {
    const { lane, next } = this;
    if (next) lane.cancel(next);
    this.next = lane.at(lane.now + delayUs, () => {
      this.next = undefined;
      if (this.process.alive) this.inspect(delayUs);
    });
  }

  private inspect(waitedUs: number): void {
    const damage = this.process.stopped ? undefined : this.findDamage();
    if (damage) this.publish(damage);

    // Right after a change, its command may still be writing.
    this.isChanged = damage?.length !== 0 || waitedUs === 0;
    if (this.isChanged)
      this.schedule(Math.min(MAX_INTERVAL_US, Math.max(FIRST_INTERVAL_US, 2 * waitedUs)));
  }

  /** Undefined while the disk itself cannot be read. */
  private findDamage(): DamagedFile[] | undefined {
    try {
      return this.inspections.flatMap((inspection) => [
        ...(inspection.findDamage?.() ?? []),
        ...this.damagedDirectories(inspection),
      ]);
    } catch (error) {
      if (error instanceof SystemError) return undefined;
      throw error;
    }
  }

  private damagedDirectories(inspection: FileInspection): DamagedFile[] {
    const directories = inspection.directories();
    const damaged = directories.flatMap((directory) => this.flawOf(directory) ?? []);
    return inspection.areCopies && damaged.length < directories.length ? [] : damaged;
  }

  private flawOf(path: string): DamagedFile | undefined {
    if (!this.disk.exists(path)) return { path, flaw: 'missing' };
    const isWritable = new DiskAccess(this.disk, this.process.user).mayWrite(path);
    return isWritable ? undefined : { path, flaw: 'read-only' };
  }
}

/** Whether one path is the other, or lies below it. */
function isNested(a: string, b: string): boolean {
  const [short, long] = a.length < b.length ? [a, b] : [b, a];
  return `${long}/`.startsWith(short.endsWith('/') ? short : `${short}/`);
}
