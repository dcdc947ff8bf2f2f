/** The scenario that `quorate init --conf` generates: routine maintenance, which a sound cluster passes. */

import { compact } from '../../core/base/util/lists.ts';
import type { ClusterWarning } from '../../core/result/failure.ts';
import { masterRoleQuorums, voteOf } from '../../core/scenario/single-points.ts';
import { CLUSTER_FILE, type ImportedCluster } from '../import/index.ts';
import { namesOfCluster, unusedName } from './handles.ts';
import {
  allServedChecks,
  buildWorkloadEntries,
  clientsWorkStep,
  listServices,
  nothingLostChecks,
  type TestedService,
} from './services.ts';
import { formatYaml } from './yaml-text.ts';

export const STARTER_SCENARIO_FILE = 'reboot-masters.yaml';
/** Written only if the starter scenario leaves out some clients. */
const ALL_CLIENTS_FILE = 'reboot-masters-all-clients.yaml';

/** Clients that fail even without a fault. */
export interface RuledOutClients {
  readonly services: readonly string[];
  /** The lines that the clients or their daemons logged. */
  readonly errors: readonly string[];
  /** The configuration warning that explains the failure, if the diagnosis found one. */
  readonly warning: ClusterWarning | undefined;
}

/** The parts that differ between variants of the starter scenario. */
interface StarterForm {
  readonly services: readonly TestedService[];
  /** A suffix for the scenario's name. */
  readonly scope?: string;
  readonly note?: string;
  readonly skip?: string;
}

export const RESTORE_CLIENTS = `After the fix, remove \`skip\` from ${ALL_CLIENTS_FILE}, and delete ${STARTER_SCENARIO_FILE}.`;

const RECOVERY_LIMIT = '15m';
const COMMENT = `yaml-language-server: $schema=./schemas/scenario.json

The masters go down one at a time while clients work, as in a kernel upgrade. Each step waits until the cluster has recovered.
This checks that clients recover and lose no data, but not how long they wait.
\`systemd\` starts the daemons at boot. If yours also restarts crashed daemons, set \`restart: on-failure\`.
To test power loss, hangs and partitions against an outage limit, run \`npx quorate assess .\``;

/** Returns the text of each file. Clients that are ruled out stay in a skipped scenario, so that every run reports them. */
export function starterScenarios(
  imported: ImportedCluster,
  ruledOut: RuledOutClients | undefined,
): Map<string, string> {
  const services = listServices(imported.plugins, imported.plan);
  if (!ruledOut) return new Map([[STARTER_SCENARIO_FILE, rebootScenario(imported, { services })]]);

  const clients = describeClients(ruledOut);
  const cause = ruledOut.warning ? ` (warning ${ruledOut.warning.code})` : '';
  const why = `${clients} failed even without a fault${cause}.`;
  const working = rebootScenario(imported, {
    services: services.filter(({ name }) => !ruledOut.services.includes(name)),
    scope: `; ${clients} are NOT tested`,
    note: `${why}\n${RESTORE_CLIENTS}`,
  });

  const withAllClients = rebootScenario(imported, {
    services,
    scope: `, with ${clients}`,
    skip: `${why} ${RESTORE_CLIENTS}`,
  });

  return new Map([
    [STARTER_SCENARIO_FILE, working],
    [ALL_CLIENTS_FILE, withAllClients],
  ]);
}

export function describeClients({ services }: RuledOutClients): string {
  return `${services.join(' and ')} clients`;
}

function rebootScenario(
  { plugins, plan, client }: ImportedCluster,
  { services, scope = '', note, skip }: StarterForm,
): string {
  const masterRoles = masterRoleQuorums(plugins);
  const isMaster = (role: string) => masterRoles.has(role);
  const masters = plan.hosts.filter(({ roles }) => roles.some(isMaster));
  const takenNames = namesOfCluster(plan, plugins);
  const [variable, recoveredHandle] = [
    unusedName('target', takenNames),
    unusedName('back', takenNames),
  ];
  const target = `\${{ ${variable} }}`;

  // Rebooting the only host would also end the clients.
  const { verb, targets, fault } =
    plan.hosts.length === 1
      ? {
          verb: 'restart',
          targets: plan.hosts[0]!.roles.filter(isMaster),
          fault: { fault: 'restart', process: target },
        }
      : {
          verb: 'reboot',
          targets: masters.map(({ name }) => name),
          fault: { fault: 'reboot', host: target },
        };
  const nothingLost = nothingLostChecks(services);

  return formatYaml(COMMENT, {
    name: `the masters ${verb} in turn${scope} (for hard failures, run \`quorate assess .\`)`,
    ...(skip && { skip }),
    cluster: { extends: `./${CLUSTER_FILE}`, systemd: { restart: 'no' } },
    workloads: buildWorkloadEntries(services, client),
    timeline: [
      { ...clientsWorkStep(services), ...(note && { note }) },
      {
        name: `the cluster recovers from each ${verb}`,
        each: { [variable]: targets },
        steps: [
          fault,
          recoveryStep(plugins, plan),
          // An operation that succeeded while the host was shutting down proves no recovery.
          { wait: '1s', as: recoveredHandle },
          { expect: allServedChecks(services, recoveredHandle), within: RECOVERY_LIMIT },
        ],
      },
    ],
    ...(nothingLost.length > 0 && { eventually: [{ expect: nothingLost }] }),
  });
}

/**
 * Returns the step that waits for recovery. A cluster with a quorum of two, or with one copy of its data, is never
 * redundant, so it only has to be healthy (`whole`).
 */
function recoveryStep(plugins: ImportedCluster['plugins'], plan: ImportedCluster['plan']) {
  const votersOf = (role: string) =>
    plan.hosts.filter(
      (host) => host.roles.includes(role) && voteOf(host, role, plugins).weight > 0,
    );

  const twoVoterWarnings = [...masterRoleQuorums(plugins)]
    .filter(([role, needed]) => needed === 'majority' && votersOf(role).length === 2)
    .map(
      ([role]) =>
        `${role} has only two voters, so it loses its quorum while one is down. Add a third, then expect \`redundant\` here.`,
    );
  const warnings = compact([...twoVoterWarnings, oneReplicaNote(plugins, plan)]);
  const note = compact([manualFailoverNote(plugins, plan), ...warnings]).join(' ');

  return {
    ...(note && { note }),
    expect: { cluster: warnings.length > 0 ? 'whole' : 'redundant' },
    within: RECOVERY_LIMIT,
  };
}

function oneReplicaNote(plugins: ImportedCluster['plugins'], plan: ImportedCluster['plan']) {
  const modes = plugins.flatMap(({ failureModes }) => failureModes?.['one-replica'] ?? []);
  const mode = modes.find(({ change }) => change?.(plan)?.length);
  return mode && `${mode.why} ${mode.fix} Then expect \`redundant\` here.`;
}

/** Returns a hint for clusters without automatic failover, where the recovery step needs an operator's command. */
function manualFailoverNote(plugins: ImportedCluster['plugins'], plan: ImportedCluster['plan']) {
  const modes = plugins.flatMap(({ failureModes }) => failureModes?.['manual-failover'] ?? []);
  const mode = modes.find(({ change }) => change?.(plan)?.length !== 0);
  return mode && `${mode.why} Add your failover command before this step.`;
}
