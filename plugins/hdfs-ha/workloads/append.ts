/**
 * `hdfs-ha/append`: appends lines during failures, then reads the file. Acknowledged lines must
 * exist exactly once; lines without a response may exist.
 */

import {
  defineWorkload,
  type Operation,
  type Operations,
  type System,
  t,
} from '../../../core/plugin/index.ts';
import { msg } from '../../../core/plugin/internal.ts';
import { JavaException } from '../../hadoop-common/api.ts';
import { orHdfsUri, pathIn } from '../path-option.ts';
import type { Hdfs, HdfsWriter } from '../public/index.ts';
import { connectFor, placeOf } from './connect.ts';
import { retryUntilSuccess } from './persistence.ts';
import { logInWorkload } from './workload-login.ts';

/** Delay between files, so that their block reports, whose order decides the next pipeline, do not interleave. */
const STAGGER_MS = 200;

export const append = defineWorkload({
  summary: 'A client appends lines to a file; no acknowledged line may be lost or duplicated',
  options: {
    path: orHdfsUri(
      t.path({
        about:
          "the file's path or URI; other hosts or workloads with the same path write to `path_2` and so on",
        default: '/appended.log',
      }),
    ),
    files: t.int({
      about:
        'the number of files, each with its own client: `path`, `path.2` and so on; default: 1',
      min: 1,
      optional: true,
    }),
    replicas: t.int({
      about: 'the replication factor of each file; default: `dfs.replication`',
      min: 1,
      optional: true,
    }),
    'one-file-on': t.list(t.host(), {
      about:
        'instead of `files`: one file for each of these DataNodes, with a replica on that node. The first lines are written immediately',
      optional: true,
    }),
    pipelines: t.list(t.list(t.host()), {
      about:
        "instead of `files` and `replicas`: each file's DataNodes, in pipeline order. All files are written simultaneously, and a failed append is retried once without delay",
      optional: true,
    }),
    'also-in': t.list(orHdfsUri(t.path({})), {
      about:
        'additional directories, such as `hdfs://ns2/`; each gets one file with its own client',
      optional: true,
    }),
    reads: t.bool({
      about: "whether each append first requests the file's status, which an observer can serve",
      optional: true,
    }),
    every: t.duration({
      about: 'average interval between appends to a file',
      positive: true,
      default: '100ms',
    }),
  },
  example: { workload: 'hdfs-ha/append', host: 'm3', path: '/orders.log', every: '100ms' },
  measures: {
    'took-place': {
      about: 'lines that were written although the client got no response',
      unit: 'count',
    },
    twice: { about: 'lines that were written more than once', unit: 'count', isHarm: true },
  },
  placeOfKeys: ({ path }, host, cluster) => placeOf(path, host, cluster),
  isWrite: () => true,
  async main(sys, options, operations) {
    await logInWorkload(sys);
    const { pipelines, 'one-file-on': homes } = options;
    const path = `${options.path}${operations.keySuffix}`;
    const writers = Array.from(
      { length: pipelines?.length ?? homes?.length ?? options.files ?? 1 },
      (_, at) =>
        new Appender(
          sys,
          at === 0 ? path : `${path}.${at + 1}`,
          pipelines?.[at],
          homes?.[at],
          options.reads,
        ),
    );

    for (const directory of options['also-in'] ?? []) {
      const file = `${directory.replace(/\/$/, '')}${pathIn(path)}.${writers.length + 1}`;
      writers.push(new Appender(sys, file, undefined, undefined, options.reads));
    }

    for (const writer of writers) await writer.prepare(options.replicas);
    if (homes) await Promise.all(writers.map((writer) => writer.append(operations)));

    const repeat = async (step: () => Promise<unknown>) => {
      while (await operations.pause(options.every)) await step();
    };
    const appendWithRetry = async (writer: Appender, at: number) =>
      (await writer.append(operations, at * STAGGER_MS)) || writer.append(operations);
    if (pipelines) await repeat(() => Promise.all(writers.map(appendWithRetry)));
    else await Promise.all(writers.map((writer) => repeat(() => writer.append(operations))));

    const found = { tookPlace: 0, twice: 0, lost: 0 };
    for (const writer of writers) {
      const { tookPlace, twice, lost } = await writer.verify();
      found.tookPlace += tookPlace;
      found.twice += twice;
      found.lost += lost;
    }

    operations.measure('took-place', found.tookPlace);
    operations.measure('twice', found.twice);
    operations.verified(found.lost);
  },
});

class Appender {
  private fs: Hdfs;
  private number = 0;
  private readonly acknowledged: string[] = [];
  private readonly unanswered: string[] = [];
  /** How to attribute each written line to a measure. */
  private readonly attributions = new Map<string, Operation['countsAs']>();

  constructor(
    private readonly sys: System,
    private readonly path: string,
    private readonly pipeline: readonly string[] | undefined,
    private readonly home: string | undefined,
    private readonly reads = false,
  ) {
    this.fs = connectFor(sys, path);
  }

  async prepare(replicas: number | undefined): Promise<void> {
    const replication = this.pipeline?.length ?? replicas;
    const prepared = async () => {
      if (!(await this.fs.status(this.path))) await (await this.fs.create(this.path)).close();
      if (replication !== undefined) await this.fs.setReplication(this.path, replication);
    };
    await retryUntilSuccess(this.sys, prepared, () => {
      this.fs = connectFor(this.sys, this.path);
    });
  }

  /** Returns whether the line was acknowledged. */
  async append(operations: Operations, delayMs = 0): Promise<boolean> {
    const line = `${this.sys.host.name}/${this.sys.pid}/${++this.number}`;
    const operation = operations.begin(`append ${line}`, msg`[client-file] the file ${this.path}`);
    if (delayMs > 0) await this.sys.sleep(delayMs);

    const stream = await this.open(operation);
    if (!stream) return false;

    this.attributions.set(line, operation.countsAs);
    try {
      await stream.write(`${line}\n`);
      await stream.close();
    } catch (error) {
      if (!(error instanceof JavaException)) throw error;
      this.unanswered.push(line);
      // A quota refuses a line when its block is allocated, before anything is written.
      if (error.name.endsWith('QuotaExceededException')) operation.failed(error.message);
      else operation.unknown(error.message);
      stream.abort();
      await this.recover();
      return false;
    }

    this.acknowledged.push(line);
    operation.acknowledged();
    return true;
  }

  /** Opens the file for appending. Returns undefined on failure, in which case nothing has been written. */
  private async open(operation: Operation): Promise<HdfsWriter | undefined> {
    const { fs, path, pipeline, home } = this;
    try {
      if (this.reads) await fs.status(path);
      // The last DataNode reports its replica first, so the pipeline order flips with every append.
      // Does an extra, empty append first, so that every operation uses the same order.
      if (pipeline) await (await fs.append(path)).close();
      const isFirst = home !== undefined && this.acknowledged.length === 0;
      return await fs.append(path, { favoredNodes: isFirst ? [home] : pipeline?.toReversed() });
    } catch (error) {
      if (!(error instanceof JavaException)) throw error;
      operation.failed(error.message);
      await this.recover();
      return undefined;
    }
  }

  /** Recovers the file with a new client, so that the NameNode revokes the old client's lease. */
  private async recover(): Promise<void> {
    this.fs = connectFor(this.sys, this.path);
    await retryUntilSuccess(this.sys, async () => {
      while (!(await this.fs.recoverLease(this.path))) {
        await this.sys.sleep(1_000);
      }
    });
  }

  /** Counts the acknowledged lines that are missing, the unanswered ones that exist, and duplicates. */
  async verify(): Promise<Record<'lost' | 'tookPlace' | 'twice', number>> {
    const { acknowledged, unanswered } = this;
    const text = await retryUntilSuccess(this.sys, () => this.fs.readText(this.path));
    const counts = new Map<string, number>();
    for (const line of text.split('\n')) counts.set(line, (counts.get(line) ?? 0) + 1);
    const lost = acknowledged.filter((line) => !counts.has(line));
    const twice = [...acknowledged, ...unanswered].filter((line) => (counts.get(line) ?? 0) > 1);
    for (const line of lost) this.attributions.get(line)?.('lost');
    for (const line of twice) this.attributions.get(line)?.('twice');
    const tookPlace = unanswered.filter((line) => counts.has(line)).length;
    return { lost: lost.length, tookPlace, twice: twice.length };
  }
}
