/** Builds the report's account: the source files and the untested failures. It needs no runs, so it is shown first. */

import { compact, unique } from '../../core/base/util/lists.ts';
import { joinNames } from '../../report/document/wording.ts';
import { findTopology, OWN_RACKS } from '../import/index.ts';
import type { UserCluster } from '../trials/target.ts';
import type { PriorAccount, UntriedFailure } from './assessment.ts';
import type { ClusterLayout, SingleFailure } from './rows/failures.ts';

const MAX_NAMED = 4;

/** @param only the text of `--only` */
export function accountOf(
  target: UserCluster,
  { everyHost, client, masters, pods }: Omit<ClusterLayout, 'leaders'>,
  failures: readonly SingleFailure[],
  only: string | undefined,
): PriorAccount {
  const groups = failures.map(({ group }) => group);
  const workers = unique(everyHost.flatMap(({ roles }) => roles)).filter(
    (role) => !masters.includes(role),
  );
  const hasProbes = [...pods.values()].some(({ workload }) => workload.probes.length > 0);
  const hasDaemonOnClientHost = everyHost.some(
    ({ name, roles }) => name === client && roles.length > 0,
  );

  const notTried = compact<UntriedFailure>([
    groups.includes('rack') ? unknownRacks(target) : noRack(target),
    !groups.includes('site') && {
      kind: 'site',
      what: 'the loss of a site',
      why: 'the files define fewer than two sites',
    },
    pods.size > 1 && {
      kind: 'machine',
      what: 'the loss of a machine with several containers',
      why: 'each container is simulated as a separate host',
    },
    hasProbes && {
      kind: 'probe',
      what: 'a kill by a liveness probe',
      why: 'probes are not simulated, so a hung daemon is not restarted',
    },
    hasDaemonOnClientHost && {
      kind: 'host',
      what: `the loss of ${client}`,
      why: 'the clients run on that host',
    },
    workers.length > 0 && {
      kind: 'worker',
      what: `killing or pausing a single ${workers.join(' or ')}`,
      why: 'this is covered only by host failures',
    },
    only !== undefined && {
      kind: 'unselected',
      what: 'all other failures',
      why: `excluded by \`--only ${only}\``,
    },
    {
      kind: 'other',
      what: 'simultaneous failures, and slow disks or networks',
      why: 'use `quorate explore` to test those',
    },
  ]);
  return { files: target.sourceFiles, notTried };
}

function noRack({ cluster: { model, registry } }: UserCluster): UntriedFailure {
  const topology = findTopology(registry.plugins, model.hosts);
  const failure = { kind: 'rack', what: 'the loss of a rack' } as const;
  if (!topology) return { ...failure, why: 'the files define fewer than two racks' };
  const why = `\`${topology.key}\` configures racks, but fewer than two were found. Provide ${OWN_RACKS}`;
  return { ...failure, why, isNeeded: true };
}

function unknownRacks({ hosts }: UserCluster): UntriedFailure | undefined {
  const names = hosts
    .filter(({ rack, daemons }) => !rack && daemons.length > 0)
    .map(({ name }) => name);
  if (names.length === 0) return undefined;
  return {
    kind: 'rack',
    what: `the loss of the rack that contains ${joinNames(names, MAX_NAMED)}`,
    why: 'the files do not say which rack that is',
  };
}

/** Returns the untested failures that the configuration makes relevant, such as a rack loss if racks are configured. */
export function missingFailures(account: PriorAccount | undefined): UntriedFailure[] {
  return account?.notTried.filter(({ isNeeded }) => isNeeded) ?? [];
}
