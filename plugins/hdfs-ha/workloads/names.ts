/** `hdfs-ha/names`: creates, renames and deletes empty files, then checks the directory. */

import {
  defineWorkload,
  type Operation,
  type Operations,
  type Random,
  type System,
  t,
} from '../../../core/plugin/index.ts';
import { isRefusal, resultOrException } from '../../hadoop-common/api.ts';
import { childOf } from '../commands/fs/path.ts';
import { orHdfsUri } from '../path-option.ts';
import type { Hdfs } from '../public/index.ts';
import { connectFor, placeOf } from './connect.ts';
import { retryUntilSuccess } from './persistence.ts';
import { logInWorkload } from './workload-login.ts';

export const names = defineWorkload({
  summary: 'A client creates, renames and deletes files; no acknowledged change may be lost',
  options: {
    path: orHdfsUri(t.path({ about: "the directory's path or URI", default: '/names' })),
    every: t.duration({
      about: 'average interval between changes',
      positive: true,
      default: '100ms',
    }),
  },
  example: { workload: 'hdfs-ha/names', host: 'm3', path: '/names', every: '100ms' },
  measures: {
    'not-done': {
      about: 'changes that a NameNode rejected without giving a reason',
      unit: 'count',
    },
  },
  placeOfKeys: ({ path }, host, cluster) => childOf(placeOf(path, host, cluster), host),
  isWrite: () => true,
  async main(sys, { path, every }, operations) {
    await logInWorkload(sys);
    const changer = new NameChanger(sys, childOf(path, `${sys.host.name}${operations.keySuffix}`));
    await changer.prepare();
    while (await operations.pause(every)) await changer.change(operations);
    await changer.verify(operations);
  },
});

type Expected = 'there' | 'gone' | 'either';

interface Change {
  readonly what: string;
  /** Returns false if the NameNode reports that nothing changed. */
  readonly make: () => Promise<boolean>;
  readonly after: Readonly<Record<string, Expected>>;
}

class NameChanger {
  private fs: Hdfs;
  private readonly random: Random;
  private readonly expected = new Map<string, Expected>();
  /** The last acknowledged change of each name. */
  private readonly changes = new Map<string, Operation>();
  private number = 0;
  private notDone = 0;

  constructor(
    private readonly sys: System,
    private readonly directory: string,
  ) {
    this.fs = connectFor(sys, directory);
    this.random = sys.random('names');
  }

  async prepare(): Promise<void> {
    const made = () => this.fs.mkdirs(this.directory);
    await retryUntilSuccess(this.sys, made, () => {
      this.fs = connectFor(this.sys, this.directory);
    });
  }

  async change(operations: Operations): Promise<void> {
    const change = this.next();
    const operation = operations.begin(change.what);
    const answer = await resultOrException(change.make);
    if (answer !== true) {
      if (answer === false) this.notDone++;
      // Even before a refusal, an earlier attempt of the client may have made the change.
      for (const name of Object.keys(change.after)) this.expected.set(name, 'either');
      if (answer === false) return operation.failed('the answer was no');
      return isRefusal(answer)
        ? operation.failed(answer.message)
        : operation.unknown(answer.message);
    }

    for (const [name, expected] of Object.entries(change.after)) {
      this.expected.set(name, expected);
      this.changes.set(name, operation);
    }
    operation.acknowledged();
  }

  async verify(operations: Operations): Promise<void> {
    const entries = await retryUntilSuccess(this.sys, () => this.fs.list(this.directory));
    const there = new Set(entries.map(({ name }) => name));
    const wrong = [...this.expected].filter(([name, expected]) =>
      there.has(name) ? expected === 'gone' : expected === 'there',
    );
    for (const [name] of wrong) this.changes.get(name)?.countsAs('lost');
    operations.measure('not-done', this.notDone);
    operations.verified(wrong.length);
  }

  private next(): Change {
    const known = [...this.expected].filter(([, expected]) => expected === 'there');
    const kind = known.length === 0 ? 'create' : this.random.pick(['create', 'rename', 'delete']);
    const fresh = `${++this.number}`;
    if (kind === 'create') return this.create(fresh);
    const [name] = this.random.pick(known);
    return kind === 'rename' ? this.rename(name, fresh) : this.delete(name);
  }

  private create(name: string): Change {
    const make = async () => {
      await (await this.fs.create(this.at(name))).close();
      return true;
    };
    return { what: `create ${name}`, make, after: { [name]: 'there' } };
  }

  private rename(from: string, to: string): Change {
    const make = () => this.fs.rename(this.at(from), this.at(to));
    return { what: `rename ${from} to ${to}`, make, after: { [from]: 'gone', [to]: 'there' } };
  }

  private delete(name: string): Change {
    const make = () => this.fs.delete(this.at(name));
    return { what: `delete ${name}`, make, after: { [name]: 'gone' } };
  }

  private at(name: string): string {
    return childOf(this.directory, name);
  }
}
