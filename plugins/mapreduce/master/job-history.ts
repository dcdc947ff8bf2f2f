/**
 * `JobHistoryEventHandler`: writes finished tasks to `…_1.jhist` in the staging folder. If the
 * ApplicationMaster fails, its successor reads the file and does not rerun those tasks.
 */

import { JavaException } from '../../hadoop-common/api.ts';
import type { DFSOutputStream, DistributedFileSystem } from '../../hdfs-ha/api.ts';
import { readFile } from '../io/files.ts';
import type { TaskAttempt } from './task.ts';

/** A line of the file: the attempt of a task that succeeded. */
export type FinishedTask = Pick<
  TaskAttempt,
  'id' | 'container' | 'startedAt' | 'endedAt' | 'counters'
>;

export class JobHistory {
  private file: DFSOutputStream | undefined;
  private written: Promise<void> = Promise.resolve();

  /** @param folder the staging folder of the job */
  constructor(
    private readonly fs: DistributedFileSystem,
    private readonly folder: string,
    private readonly jobId: string,
  ) {}

  async open(applicationAttempt: number): Promise<void> {
    this.file = await this.fs.create(this.pathOf(applicationAttempt), { overwrite: true });
  }

  add({ id, container, startedAt, endedAt, counters }: TaskAttempt): void {
    const line: FinishedTask = { id, container, startedAt, endedAt, counters };
    const bytes = new TextEncoder().encode(`${JSON.stringify(line)}\n`);
    this.written = this.written.then(() => this.append(bytes));
  }

  /** Appends to the history file, and stops recording after an error. A later ApplicationMaster reruns the rest. */
  private async append(bytes: Uint8Array): Promise<void> {
    try {
      await this.file?.write(bytes);
      await this.file?.hflush();
    } catch (error) {
      if (!(error instanceof JavaException)) throw error;
      this.file = undefined;
    }
  }

  async close(): Promise<void> {
    await this.written;
    await this.file?.close();
  }

  /** Reads the tasks that the previous ApplicationMaster has recorded. */
  async read(applicationAttempt: number): Promise<readonly FinishedTask[]> {
    const path = this.pathOf(applicationAttempt - 1);
    if (!(await this.fs.status(path))) return [];
    const text = new TextDecoder().decode(await readFile(this.fs, path));
    const lines = text.split('\n').slice(0, -1);
    return lines.map((line) => JSON.parse(line) as FinishedTask);
  }

  private pathOf(applicationAttempt: number): string {
    return `${this.folder}/${this.jobId}_${applicationAttempt}.jhist`;
  }
}
