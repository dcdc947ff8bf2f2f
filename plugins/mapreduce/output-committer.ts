/**
 * `FileOutputCommitter`, version 2: an attempt writes to a folder of its own below `_temporary`, and
 * moves its files to the output folder when it may commit.
 */

import type { Configuration } from '../hadoop-common/api.ts';
import type { DistributedFileSystem } from '../hdfs-ha/api.ts';
import { writeFile } from './io/files.ts';
import { hdfsUriPath } from './io/split.ts';

export class OutputCommitter {
  private constructor(
    private readonly fs: DistributedFileSystem,
    private readonly folder: string,
    private readonly applicationAttempt: number,
  ) {}

  /** Undefined for jobs that write no files. */
  static of(
    fs: DistributedFileSystem,
    conf: Configuration,
    applicationAttempt: number,
  ): OutputCommitter | undefined {
    const uri = conf.get('mapreduce.output.fileoutputformat.outputdir');
    return uri === undefined
      ? undefined
      : new OutputCommitter(fs, hdfsUriPath(uri), applicationAttempt);
  }

  async setupJob(): Promise<void> {
    await this.fs.mkdirs(`${this.folder}/_temporary/${this.applicationAttempt}`);
  }

  /** Commits the job's output. Idempotent, so an interrupted commit can be repeated. */
  async commitJob(): Promise<void> {
    await this.fs.delete(`${this.folder}/_temporary`, true);
    await (await this.fs.create(`${this.folder}/_SUCCESS`, { overwrite: true })).close();
  }

  async abortJob(): Promise<void> {
    await this.fs.delete(`${this.folder}/_temporary`, true);
  }

  /** Writes a file of an attempt. */
  async write(attemptId: string, name: string, bytes: Uint8Array): Promise<void> {
    await writeFile(this.fs, `${this.folderOf(attemptId)}/${name}`, bytes);
  }

  async commitTask(attemptId: string): Promise<void> {
    const from = this.folderOf(attemptId);
    for (const { name } of await this.fs.list(from)) {
      const to = `${this.folder}/${name}`;
      if (await this.fs.status(to)) await this.fs.delete(to, true);
      await this.fs.rename(`${from}/${name}`, to);
    }
    await this.fs.delete(from, true);
  }

  private folderOf(attemptId: string): string {
    return `${this.folder}/_temporary/${this.applicationAttempt}/_temporary/${attemptId}`;
  }
}
