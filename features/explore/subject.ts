/** The scenario or cluster under test, with its clients and the checks that pass without a fault. */

import type { Registry } from '../../core/plugin/loading/registry.ts';
import type { ClusterModel } from '../../core/scenario/cluster-model.ts';
import type { Nemesis } from '../../core/scenario/nemesis.ts';
import type { RandomStream } from '../../core/simulator/kernel/random.ts';
import type { Diagnostic } from '../trials/diagnostic.ts';
import type { ResolvedFailureMode } from '../trials/failure-modes.ts';
import type { StormOutput } from './real/runner.ts';
import type { FaultGenerator } from './storm/fault-generator.ts';
import type { Pace } from './storm/pace.ts';
import type { RoleUse } from './storm/role-use.ts';
import type { BaseStorm, Plain, Storm, StormAction } from './storm/storm.ts';
import type { FaultTargets, TargetRole } from './storm/storm-random.ts';

export interface OwnRole extends TargetRole {
  readonly use: RoleUse;
}

/** The roles that come from a user's plugins or programs. */
export interface OwnService {
  readonly roles: readonly OwnRole[];
  readonly pace: Pace;
}

export interface FirstRun {
  readonly storm: Storm;
  readonly output: StormOutput;
}

export interface ScenarioUnderTest {
  readonly cluster: ClusterModel;
  readonly registry: Registry;
  readonly nemesis: Nemesis;
  /** True if some programs are real processes, so that no run can be repeated exactly. */
  readonly isReal: boolean;
  /** The runs that have prepared the search, the one without a fault first. */
  readonly firstRuns: readonly FirstRun[];
  /** The seed of the user's scenario. */
  readonly seed: number;
  /** Whether storms choose their own uptime: the cluster starts running, and the user has set none. */
  readonly variesUptime: boolean;
  /** The scenario's `cluster:` section as plain data, including a host for the clients. */
  readonly written: unknown;
  /** The top-level keys that storms copy from the user's scenario. */
  readonly head: Plain;
  readonly workloads: Readonly<Record<string, Plain>>;
  /** The names of hosts, roles and workloads, and those that the user's scenario binds. */
  readonly takenNames: readonly string[];
  /** True if Quorate added the workloads, in which case none of the user's checks depend on them. */
  readonly addsWorkloads: boolean;
  /** The names of the measures that count lost or wrong results. Each must be 0 at the end of a storm. */
  readonly harms: readonly string[];
  readonly audits: readonly Plain[];
  readonly eventually: readonly unknown[];
  /** Whether the health check `expect: { cluster: whole }` passes in the fault-free run. */
  readonly isWhole: boolean;
  /** A host that processes more events than this is considered livelocked. */
  readonly maxEvents: number;
  readonly targets: FaultTargets;
  readonly generator: FaultGenerator;
  /** The fault kinds in use: the generator's, plus the call faults, which only a chain can inject. */
  readonly kinds: readonly string[];
  /** Undefined if faults can hit only built-in roles. */
  readonly own?: OwnService | undefined;
  /** True if the storms keep too few keys for the service's leaders, because more keys gave wrong results. */
  readonly hasSuspectKeys?: boolean;
  /** Faults that the cluster should survive without being healed. */
  readonly lasting: readonly StormAction[];
  /** For each configuration key that storms vary, its candidate values as `conf:` overrides. */
  readonly variations: readonly (readonly Plain[])[];
  readonly causes: readonly ResolvedFailureMode[];
  /** Notes on faults or checks that are not possible in this cluster. */
  readonly notes: readonly Diagnostic[];
  /** A storm with only the user's own timeline, and no added fault. */
  baseStorm(random: RandomStream): BaseStorm;
}

export function hostsWithRole({ cluster }: ScenarioUnderTest, isWanted: (role: string) => boolean) {
  return cluster.hosts.filter(({ roles }) => roles.some(isWanted)).map(({ name }) => name);
}
