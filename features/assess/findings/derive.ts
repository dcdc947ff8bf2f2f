/**
 * Derives the first answer of `assess`: what the files prove before any run. It has no rules of its own. Plugins declare
 * their data folders, the daemons that a service needs, and the failure modes that a configuration shows.
 */

import { compact, groupBy, unique } from '../../../core/base/util/lists.ts';
import type { Foresight } from '../../../core/plugin/declarations/failure-mode.ts';
import {
  findSinglePoints,
  masterRoleQuorums,
  voteOf,
} from '../../../core/scenario/single-points.ts';
import {
  BROKEN_WITHOUT_FAULT,
  describeFolderRisk,
  type FolderRisk,
  listFolderRisks,
  openAssumption,
} from '../../import/index.ts';
import { faultFacts } from '../../trials/facts.ts';
import { listFailureModes } from '../../trials/failure-modes.ts';
import type { UserCluster } from '../../trials/target.ts';
import { placeOfKey } from '../../trials/user-keys.ts';
import { presentValue } from '../advice/solution.ts';
import type { Finding, Row } from '../assessment.ts';
import type { ClusterLayout, Injection } from '../rows/failures.ts';
import { LOST_FOLDERS } from '../rows/lost-folders.ts';

/** A finding, and how the runs test it. */
export interface Prediction {
  readonly finding: Omit<Finding, 'status' | 'rows'>;
  isTestedBy(injection: Injection): boolean;
  /** Whether a row shows it. `causeId` is that of the row's main cause. */
  isShownBy(row: Row, causeId: string | undefined): boolean;
}

type Layout = Omit<ClusterLayout, 'leaders'>;

const SILENT_FAULTS = ['power-off', 'partition', 'pause'];
const HARMS: readonly Finding['harm'][] = ['data-loss', 'outage', 'none'];

/** The worst comes first. */
export function derivePredictions(target: UserCluster, layout: Layout): Prediction[] {
  const predictions = [
    ...listFolderRisks(target.pods).map(predictLostFolder),
    ...predictSinglePoints(target, layout),
    ...predictFailureModes(target),
    ...predictEvenQuorums(target, layout),
  ];
  return HARMS.flatMap((harm) => predictions.filter(({ finding }) => finding.harm === harm));
}

function predictLostFolder(risk: FolderRisk): Prediction {
  const { harm, folder } = risk;
  return {
    finding: {
      kind: 'lost-folder',
      id: LOST_FOLDERS,
      harm,
      ...describeFolderRisk(risk),
    },
    isTestedBy: ({ hosts, followUp }) =>
      harm !== 'none' &&
      folder.fate === 'lost' &&
      followUp !== undefined &&
      risk.hosts.includes(hosts[0]!.name),
    isShownBy: (_, causeId) => causeId === LOST_FOLDERS,
  };
}

function predictSinglePoints(target: UserCluster, { cluster, registry }: Layout): Prediction[] {
  const points = cluster.hosts
    .flatMap(({ name }) => findSinglePoints(cluster, registry, (host) => host === name))
    .filter(({ role }) => !isCountGuessed(role, target));

  return groupBy(points, ({ role }) => role).map((ofRole) => {
    const { role, advice } = ofRole[0]!;
    return {
      finding: { kind: 'single-point', harm: 'outage', why: advice, details: [] },
      // A daemon can outlive a full disk, and may come back after a kill or a replacement.
      isTestedBy: (injection) =>
        hits(injection, role) && SILENT_FAULTS.includes(injection.fault.fault),
      isShownBy: ({ singlePoints }) =>
        singlePoints.some((text) => ofRole.some((point) => text.endsWith(point.advice))),
    };
  });
}

/** No single failure can test these. Two voters are a single point of failure already. */
function predictEvenQuorums(target: UserCluster, { cluster, registry }: Layout): Prediction[] {
  return [...masterRoleQuorums(registry.plugins)].flatMap(([role, needs]): Prediction[] => {
    const votes = cluster.hosts
      .filter(({ roles }) => roles.includes(role))
      .map((host) => voteOf(host, role, registry.plugins))
      .filter(({ weight }) => weight > 0);
    const count = votes.length;
    const isPlainMajority =
      needs === 'majority' && votes.every(({ weight, group }) => weight === 1 && !group);
    if (!isPlainMajority || count < 4 || count % 2 === 1 || isCountGuessed(role, target)) return [];

    const why = `${count} ${role}s tolerate the loss of ${count / 2 - 1}, as ${count - 1} do, and an even split leaves no majority.`;
    const fix = 'Use an odd number, and at least three.';
    const finding = { kind: 'even-quorum', harm: 'none', why, details: [], fix } as const;
    return [{ finding, isTestedBy: () => false, isShownBy: () => false }];
  });
}

function predictFailureModes(target: UserCluster): Prediction[] {
  const { model, registry } = target.cluster;
  const modes = listFailureModes(registry, model);

  return [...registry.failureModes].flatMap(([id, { definition }]): Prediction[] => {
    const foresight = definition.foresee?.(model);
    if (!foresight) return [];

    // Undefined if the mode has nothing to change in this cluster.
    const mode = modes.find((candidate) => candidate.id === id);
    const keys = mode?.set ?? [];
    const places = unique(
      compact(keys.map(({ file, key }) => placeOfKey(file, key, target.cluster))),
    );
    if (places.length === 0 && mayHaveOtherSettings(foresight, target)) return [];

    const { why, saferFix, cost } = definition;
    const isSafe = saferFix === undefined && keys.length > 0;
    const set = keys.map(({ file, key, value }) => {
      const before = presentValue({ file, key, value }, { cluster: model, registry });
      return { file, key, value, before };
    });
    const details = places.length > 0 ? [['Set in', places.join(', ')] as const] : [];
    const fix = foresight.fix ?? saferFix ?? definition.fix;

    return [
      {
        finding: {
          kind: 'failure-mode',
          id,
          harm: foresight.harm,
          why,
          details,
          fix,
          ...(isSafe && { set, cost }),
        },
        isTestedBy: (injection) =>
          hits(injection, foresight.role) &&
          (definition.needs?.(faultFacts(injection.fault)) ?? true),
        isShownBy: (_, causeId) => causeId === id,
      },
    ];
  });
}

/** A default proves nothing if the real cluster may have settings that the source lacks. */
function mayHaveOtherSettings({ role }: Foresight, { assumed }: UserCluster): boolean {
  const evidence = { ...BROKEN_WITHOUT_FAULT, dependsOn: (other: string) => other === role };
  return openAssumption(assumed, evidence) !== undefined;
}

function isCountGuessed(role: string, { guesses, hosts }: UserCluster): boolean {
  const guess = guesses.find(({ kind, roles }) => kind !== 'keys' && roles.includes(role));
  if (guess) return !guess.isCounted;

  const daemons = hosts.flatMap((host) => host.daemons).filter((daemon) => daemon.role === role);
  return daemons.every(({ isGuessed }) => isGuessed);
}

function hits({ hosts, role }: Injection, wanted: string): boolean {
  return role ? role === wanted : hosts.some(({ roles }) => roles.includes(wanted));
}
