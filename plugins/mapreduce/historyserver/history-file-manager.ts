/**
 * `HistoryFileManager`: moves the files of finished jobs from `done_intermediate` to `done`, and
 * reads them. The index of all jobs is built from the file names.
 */

import { recordRefusal } from '../../../core/plugin/internal.ts';
import { type HadoopProcess, isJava, JAVA, JavaException } from '../../hadoop-common/api.ts';
import type { DistributedFileSystem } from '../../hdfs-ha/api.ts';
import {
  createFolder,
  dateFolder,
  doneFolder,
  intermediateFolder,
  PERMISSION,
} from '../history/folders.ts';
import { type JobIndex, type JobRecord, parseFileName } from '../history/job-record.ts';
import { readFile } from '../io/files.ts';

const LOG = 'hs.HistoryFileManager';
const RETRY_MS = 10_000;
/** Directory levels below `done`: year, month, day and serial number. */
const DEPTH = 4;

export interface FinishedJob extends JobIndex {
  /** A subfolder of `done`. */
  readonly folder: string;
  readonly file: string;
}

export class HistoryFileManager {
  private readonly jobs = new Map<string, FinishedJob>();
  private scanning: Promise<void> | undefined;

  constructor(
    private readonly process: HadoopProcess,
    readonly fs: DistributedFileSystem,
  ) {}

  /** Waits until HDFS is available. @throws JavaException if the history directories cannot be created */
  async start(): Promise<void> {
    const { conf, log, sys } = this.process;
    while (!(await this.createFolders())) {
      log.info(LOG, `Waiting for FileSystem at ${new URL(this.fs.uri).host}to be available`);
      await sys.sleep(RETRY_MS);
    }
    log.info(LOG, 'Initializing Existing Jobs...');
    await this.load(doneFolder(conf), DEPTH);
    log.info(LOG, `Existing job initialization finished. ${this.jobs.size} jobs are known.`);
  }

  private async createFolders(): Promise<boolean> {
    const { conf } = this.process;
    try {
      await createFolder(this.fs, doneFolder(conf), PERMISSION.done);
      await createFolder(this.fs, intermediateFolder(conf), PERMISSION.intermediate);
      return true;
    } catch (error) {
      const isTooEarly =
        isJava(error, JAVA.connect) ||
        (error instanceof JavaException && error.message.includes('safe mode'));
      if (isTooEarly) return false;
      throw error;
    }
  }

  private async load(folder: string, depth: number): Promise<void> {
    for (const { name, isDirectory } of await this.fs.list(folder)) {
      if (depth === 0) this.add(folder, name);
      else if (isDirectory) await this.load(`${folder}/${name}`, depth - 1);
    }
  }

  private add(folder: string, file: string): void {
    const index = parseFileName(file);
    if (index) this.jobs.set(index.jobId, { ...index, folder, file });
  }

  /** All jobs, the oldest first. */
  async all(): Promise<readonly FinishedJob[]> {
    await this.scan();
    return [...this.jobs.values()].sort((a, b) => (a.jobId < b.jobId ? -1 : 1));
  }

  async find(jobId: string): Promise<FinishedJob | undefined> {
    if (!this.jobs.has(jobId)) await this.scan();
    const found = this.jobs.get(jobId);
    if (!found) this.process.log.error('hs.CachedHistoryStorage', `Unable to find job ${jobId}`);
    return found;
  }

  async read({ folder, file, jobId }: FinishedJob): Promise<JobRecord> {
    const path = this.fs.qualify(`${folder}/${file}`);
    this.process.log.info('hs.CompletedJob', `Loading job: ${jobId} from file: ${path}`);
    const bytes = await readFile(this.fs, `${folder}/${file}`);
    try {
      return JSON.parse(new TextDecoder().decode(bytes)) as JobRecord;
    } catch {
      const text = recordRefusal(this.process.sys, 'JobHistoryServer', 'a damaged history file');
      throw new JavaException(JAVA.io, text);
    }
  }

  /** Moves new files from `done_intermediate` to `done`. Concurrent callers share one scan. */
  scan(): Promise<void> {
    this.scanning ??= this.moveAll().finally(() => {
      this.scanning = undefined;
    });
    return this.scanning;
  }

  private async moveAll(): Promise<void> {
    const root = intermediateFolder(this.process.conf);
    for (const user of await this.fs.list(root)) {
      const folder = `${root}/${user.name}`;
      for (const { name } of await this.fs.list(folder)) {
        const index = parseFileName(name);
        if (index) await this.move(folder, name, index);
      }
    }
  }

  private async move(from: string, file: string, { jobId, finishedAt }: JobIndex): Promise<void> {
    const { conf, log } = this.process;
    const to = `${doneFolder(conf)}/${dateFolder(jobId, finishedAt)}`;
    const summary = `${from}/${jobId}.summary`;
    log.info(LOG, `Deleting JobSummary file: [${this.fs.qualify(summary)}]`);
    await this.fs.delete(summary, false);
    await createFolder(this.fs, to, PERMISSION.done);

    // The history file moves last, so that the next scan repeats an interrupted move.
    for (const name of [`${jobId}_conf.xml`, file]) {
      const [source, target] = [`${from}/${name}`, `${to}/${name}`];
      log.info(LOG, `Moving ${this.fs.qualify(source)} to ${this.fs.qualify(target)}`);
      await this.fs.rename(source, target);
    }
    this.add(to, file);
  }
}
