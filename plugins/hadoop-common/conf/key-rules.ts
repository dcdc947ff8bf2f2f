/** What a change of a key can mean in Hadoop and HBase. The declaration of a key names its rules under `onChange`. */

import type { ChangeRule, HostPlan } from '../../../core/plugin/index.ts';
import {
  alwaysUnknown,
  becomes,
  type ChangeRisk,
  type Condition,
  combinedLimit,
  compareVersions,
  harmlessIf,
  losesItem,
  lowered,
  MAX_FACTOR,
  ON_LOSS_OF_HOST,
  raised,
  TRY_UNDER_LOAD,
  unknownIf,
} from '../../../core/plugin/internal.ts';
import { addedDirectories } from './added-directories.ts';
import { readList, readSize } from './values.ts';
import { writtenKeys } from './written-keys.ts';

export { ANY } from '../../../core/plugin/internal.ts';

/** A key on which daemons must agree. The cases are among those of ZebraConf (Ma et al., EuroSys 2021), checked against 3.3.6. */
interface Agreement {
  readonly usual: string;
  readonly roles: readonly string[];
  readonly why: string;
  /** The ways of talking that a value allows. Daemons agree if they share one. Default: the items of the value. */
  allows?(value: string): readonly string[];
  readonly needsKerberos?: boolean;
}

const TRY_A_JOB = 'run one of your largest jobs with it, as a `-D` option';
const CODEC = /^org\.apache\.hadoop\.io\.compress\.(Default|Gzip|BZip2|Deflate|Snappy|Lz4)Codec$/;
const HEAP = /(?<!\S)-Xmx(\d{1,9}[kmg])(?!\S)/gi;
/** A JVM needs memory beside its heap. Hadoop's own share is 0.8. */
const HEAP_SHARE = 0.85;

const always = (why: string, check: string) => alwaysUnknown({ why, check });

/** A change that works in a rehearsal, but can harm a cluster that has data and load. By default, a lower value. */
const unseen =
  (risk: ChangeRisk) =>
  (applies = lowered) =>
    unknownIf(applies, risk);

const addsScript: Condition = ({ before, after }) =>
  (after?.match(/shell\([^)]*\)/g) ?? []).some(
    (script) => !/\((\S*\/)?true\)/.test(script) && !before?.includes(script),
  );

const hasFencingFallback =
  (methodsKey: string): Condition =>
  ({ before, next }) =>
    !before && /(^|\n)\s*shell\((\S*\/)?true\)\s*$/.test(writtenKeys(next).get(methodsKey) ?? '');

function agreement({ usual, roles, why, allows = readList, needsKerberos }: Agreement): ChangeRule {
  return ({ before = usual, after = usual, host }) => {
    const [was, is] = [before, after].map((value) => allows(value.trim().toLowerCase()));
    const isUsed =
      !needsKerberos || writtenKeys(host).get('hadoop.security.authentication') === 'kerberos';
    if (isUsed && !was!.some((way) => is!.includes(way))) return { is: 'must-agree', why, roles };
    return {
      is: 'unknown',
      why: 'connection protection is not simulated, and a client with a different configuration may be rejected',
      check: 'connect each kind of client to a test cluster that has the new value',
    };
  };
}

/** For a switch of compression and for its codec. Snappy needs no native library since 3.3.1 (HADOOP-17125). */
function compression(codecKey: string): ChangeRule {
  return ({ next }) => {
    const codec = writtenKeys(next).get(codecKey)?.trim();
    const name = codec === undefined ? 'Default' : CODEC.exec(codec)?.[1];
    const isOld = compareVersions(next.release?.versions.hadoop ?? '3.3.1', '3.3.1') < 0;
    if (name && name !== 'Lz4' && !(name === 'Snappy' && isOld))
      return { is: 'harmless', why: 'the codec ships with Hadoop, and needs no other library' };
    return {
      is: 'unknown',
      why: 'the codec needs a library that the hosts may lack, and everything that uses it would then fail',
      check: 'run `hadoop checknative` on each kind of host, and look for the jar of the codec',
    };
  };
}

const listsOwnCodecs: Condition = ({ before = '', after = '' }) => {
  const [was, is] = [readList(before), readList(after)];
  return [...was, ...is].every(
    (name) => was.includes(name) === is.includes(name) || CODEC.test(name),
  );
};

/** For the memory of a container and for its Java options: the heap must fit, and may grow with it. */
function taskMemory(memoryKey: string, ...optionKeys: readonly string[]): ChangeRule {
  const optionsOn = (host: HostPlan) =>
    optionKeys.map((key) => writtenKeys(host).get(key)).find(Boolean) ?? '';
  const heapMbIn = (options = '') =>
    readSize([...options.matchAll(HEAP)].at(-1)?.[1] ?? '0') / 2 ** 20;

  return ({ key, before = '', after = '', next, amounts }) => {
    const heapMb = heapMbIn(optionsOn(next));
    if (heapMb > HEAP_SHARE * amounts.next(memoryKey)) {
      const why = `the heap leaves too little of \`${memoryKey}\`, so YARN may kill a container that fills it`;
      return { is: 'unknown', why, check: TRY_A_JOB };
    }

    const isOnlyHeap = before.replace(HEAP, '').trim() === after.replace(HEAP, '').trim();
    const oldMb = heapMbIn(before) || 0.8 * amounts.old(memoryKey);
    const grows = key !== memoryKey && isOnlyHeap && heapMbIn(after) >= Math.floor(oldMb);

    return grows
      ? { is: 'harmless', why: 'the heap only grows, and fits its container' }
      : undefined;
  };
}

/** For keys whose product is a limit, such as a number of retries and the pause between them. */
function product(what: string, ...keys: readonly string[]): ChangeRule {
  return combinedLimit({
    what,
    kind: 'time',
    of: (amount) => keys.reduce((all, key) => all * amount(key), 1),
  });
}

export const rule = {
  ...{
    raised,
    losesItem,
    becomes,
    agreement,
    compression,
    taskMemory,
    product,
    combinedLimit,
    harmlessIf,
  },
  allowsMore: harmlessIf(({ was, is }) => is > was, 'it only allows more threads, room or history'),
  onlyLogs: harmlessIf(() => true, 'it changes only what is logged, or how'),
  ownCodecs: harmlessIf(listsOwnCodecs, 'these codecs ship with Hadoop'),
  sshKey: (methodsKey: string) =>
    harmlessIf(
      hasFencingFallback(methodsKey),
      'if a host lacks the key, `sshfence` fails, and the next method succeeds',
    ),
  untried: always(
    'no daemon reads it in a rehearsal, only a tool or a rare event, which may then fail or be slow',
    'use that tool or feature on a test cluster that has the new value',
  ),
  login: always(
    'the simulation makes up the keytabs, keys and certificates, so a real login may fail',
    'check the files and their owners on each host, and restart one daemon first',
  ),
  rights: always(
    'your users and their rights are not known, so some may be locked out or let in',
    'repeat their usual requests, as these users, on a test cluster',
  ),
  addedDirectories,
  path: always(
    'whether the real hosts have this path is not known, and what is at the old one stays behind',
    "check on each host that it exists, and that the daemon's user may use it",
  ),
  passedOn: always(
    'it is passed to programs that are not simulated, which may not start with it',
    TRY_A_JOB,
  ),
  jobReplicas: always("the replicas of a job's files are not simulated", TRY_A_JOB),
  mixed: always(
    'daemons and clients that differ in it may not understand each other, and that is not simulated',
    'roll it out on a test cluster while clients work',
  ),
  classes: always(
    'whether the real hosts have the classes is not known, and a daemon ends without them',
    'look for their jars in `hadoop classpath --glob` on each host',
  ),
  memory: always(
    'it takes memory from a heap or a host, which is not simulated: if it does not fit, tasks or daemons die',
    `compare it with that heap, then ${TRY_UNDER_LOAD}`,
  ),
  largeBuffers: always(
    'each open stream takes this much memory, and clients refuse the packets of a DataNode above 16 MB',
    'read a file that is larger than the buffer from a test cluster',
  ),
  nativeReads: always(
    'local reads need the native library and a socket path that only the DataNode may write, or it does not start',
    'run `hadoop checknative`, check `dfs.domain.socket.path`, and restart one DataNode first',
  ),
  unusedLimit: always(
    'the simulation does not use this limit, so real work may be given up too soon, or a failure noticed late',
    `compare it with your slowest real case, then ${TRY_UNDER_LOAD}`,
  ),
  unenforced: always(
    'the simulated scheduler does not enforce it, and the real one may reject, delay or kill jobs',
    "compare it with the largest and longest jobs on the ResourceManager's web page",
  ),
  fencingScript: unknownIf(addsScript, {
    why: "the fencing script's behaviour on the real hosts is unknown, and no failover happens if it fails",
    check: "run it as the controller's user against a standby",
  }),
  tighterLimit: unseen({
    why: 'your data or load may exceed this limit, and requests would then be rejected or delayed',
    check: 'compare it with the peaks in your metrics and logs',
  }),
  fullerDisks: unseen({
    why: 'the simulated disks are almost empty, and yours may count as full',
    check: 'compare it with `df` on the fullest host',
  }),
  clockSkew: unseen({
    why: 'the simulated clocks are in sync, but a real server with clock skew is rejected',
    check: 'compare the clocks of the hosts',
  }),
  slowEffect: unseen({
    why: 'its effect shows only after hours, and a rehearsal lasts minutes',
    check: 'let a test cluster run with it for longer than the old period',
  }),
  // The default says nothing about a host.
  hostCapacity: unknownIf(({ was, is }) => is > MAX_FACTOR * was, {
    why: 'it offers more than four times as much as before, and a host without that capacity kills containers or stalls',
    check: 'check the unit, and compare it with `free -m` and `nproc` on the smallest host',
  }),
  regionMoves: always(
    'the balancer may move many regions at once, or leave servers overloaded',
    'run `balancer` once at a quiet time, and count the moves in the log',
  ),
  shorterHistory: unseen({
    why: 'deleted data is purged sooner, and can then no longer be restored',
    check: 'ask how long your users and backups rely on it',
  }),
  lessProtection: unseen(ON_LOSS_OF_HOST),
};
