/**
 * A real process uses the machine's disk and clock, and not those of its simulated host. A fault of either then tests
 * nothing, and a power failure loses none of its unsynced data.
 *
 * On an isolated disk, the fault reaches the process. It still tests nothing if the service keeps its data elsewhere.
 *
 * Decided in core/timeline/steps/missed-effects.ts and real-trigger.ts, features/services/faults/idle-faults.ts and
 * features/services/outside-data/spared-data.ts.
 */

import { msg, type Text } from '../../base/errors/message.ts';
import type { Example, Finding, Rule } from '../rule.ts';
import { isAboutTraffic } from './missed-effect.ts';

declare module '../../base/observation.ts' {
  interface Observations {
    /** A fault with `if possible` has begun to wait for a call that a real process may make, or has fired. */
    'real-call-awaited': { host: string; call: string; hasFired: boolean };
    /** A fault or an unsynced power failure has hit the isolated disk of a real process. */
    'isolated-disk-hit': { host: string; hasWritten: boolean };
    /** Without isolated disks, a power failure has hit a host on which only a real client has used the data directory. */
    'client-data-spared': { host: string };
    /** Without isolated disks, a fencing command has cut the power of a host on which a real process has run. */
    'fenced-data-spared': { host: string };
  }
}

const NOT_AFFECTED = msg`[uses-real-disk-and-clock] is not affected, because it uses your machine's disk and clock`;
const KEEPS_DATA = msg`[keeps-unsynced-data] is killed, but loses no unsynced data`;
const ISOLATE_DISK = msg`[add-synced] Set \`disk: { isolated: true }\` in the cluster. If the check does not depend on such a loss, add \`synced: true\` instead.`;
export const SEEN_CALLS = msg`[only-data-calls-seen] Of a real process, only \`write\`, \`fsync\`, \`rename\` and \`unlink\` in its data directory are seen, and no writes through \`mmap\`.`;

export const realDisk: Rule = {
  code: 'check/real-disk',
  effect: 'doubts',
  message: 'the real process on {host} {outcome}',
  hint: '{fix}',
  judge: {
    'effect-missed'(missed) {
      if (isAboutTraffic(missed)) return undefined;

      const { fault, host, effect } = missed;
      const advice =
        effect === 'data-loss'
          ? { outcome: KEEPS_DATA, fix: ISOLATE_DISK }
          : {
              outcome: NOT_AFFECTED,
              fix: msg`[inject-on-simulated-host] Inject the fault on a host that runs no real process.`,
            };
      return { facts: { fault, host, ...advice } };
    },

    'command-gap': ({ gap, host }) =>
      gap.kind === 'clock' &&
      inStep(
        host,
        NOT_AFFECTED,
        msg`[set-clock-elsewhere] Set the clock of a host that runs no real process.`,
      ),

    'real-call-awaited'({ host, call, hasFired }) {
      if (hasFired) return 'withdrawn';
      const outcome = msg`[call-never-seen] was not seen to make this \`${call}\` call, so the fault never fired`;
      return inStep(host, outcome, SEEN_CALLS);
    },

    'isolated-disk-hit'({ host, hasWritten }) {
      if (hasWritten) return 'withdrawn';
      return inStep(
        host,
        msg`[wrote-no-data] has written nothing to its data directory since the timeline began, so the fault tests no data`,
        msg`[write-before-fault] Keep the service's files in ${'`${{ data }}`'} or in a volume of its image, and write in the timeline, before the fault. What a stage has written counts as written back.`,
      );
    },

    'client-data-spared': ({ host }) =>
      inStep(
        host,
        msg`[client-keeps-data] has used the data directory, which loses no unsynced data`,
        ISOLATE_DISK,
      ),

    'fenced-data-spared': ({ host }) =>
      inStep(
        host,
        KEEPS_DATA,
        msg`[isolate-disk] Set \`disk: { isolated: true }\` in the cluster.`,
      ),
  },
};

function inStep(host: string, outcome: Text, fix: Text): Finding {
  return { facts: { host, outcome, fix } };
}

export function examples(): Example[] {
  const missed = {
    kind: 'effect-missed',
    fault: 'power-off',
    host: 'm1',
    effect: 'data-loss',
  } as const;
  const command = {
    kind: 'command-gap',
    host: 'm1',
    commandLine: '',
    roles: [],
    realPrograms: [],
  } as const;
  return [
    {
      shows: 'a power failure only kills the process',
      observation: missed,
      gives: { says: 'on m1 is killed, but loses no unsynced data' },
    },
    {
      shows: 'the clock of a process that a step has started',
      observation: { ...missed, effect: 'clock' },
      gives: { says: 'Inject the fault on a host' },
    },
    {
      shows: "a partition is another rule's",
      observation: { ...missed, effect: 'link' },
      gives: 'nothing',
    },
    {
      shows: 'a command sets the simulated clock',
      observation: { ...command, gap: { kind: 'clock' } },
      gives: { says: "on m1 is not affected, because it uses your machine's" },
    },
    {
      shows: 'another kind of gap',
      observation: { ...command, gap: { kind: 'usage', tool: 'ls' } },
      gives: 'nothing',
    },
    {
      shows: 'an optional fault has waited in vain for one of its calls',
      observation: { kind: 'real-call-awaited', host: 'm1', call: 'fsync', hasFired: false },
      gives: { says: 'was not seen to make this `fsync` call' },
    },
    {
      shows: 'the call has fired the fault',
      observation: { kind: 'real-call-awaited', host: 'm1', call: 'fsync', hasFired: true },
      gives: 'withdrawal',
    },
    {
      shows: 'the service keeps its data elsewhere',
      observation: { kind: 'isolated-disk-hit', host: 'm1', hasWritten: false },
      gives: { says: 'has written nothing' },
    },
    {
      shows: 'it has written to the disk',
      observation: { kind: 'isolated-disk-hit', host: 'm1', hasWritten: true },
      gives: 'withdrawal',
    },
    {
      shows: "a client's files survive",
      observation: { kind: 'client-data-spared', host: 'c1' },
      gives: { says: 'on c1 has used the data directory' },
    },
    {
      shows: 'a fencing command only kills the process',
      observation: { kind: 'fenced-data-spared', host: 'm1' },
      gives: { says: 'on m1 is killed, but loses no unsynced data' },
    },
  ];
}
