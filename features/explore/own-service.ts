/** Observes a user's own roles without a fault and in one failover, and aims the storms at what they use. */

import { compact, unique } from '../../core/base/util/lists.ts';
import { rootPluginOf } from '../../core/plugin/loading/reserved.ts';
import type { ScenarioResult } from '../../core/result/result.ts';
import { RandomStream } from '../../core/simulator/kernel/random.ts';
import type { Diagnostic } from '../trials/diagnostic.ts';
import { diagnostic } from '../trials/diagnostic.ts';
import { requireFirstScenario, type TrialOutput, type TrialRunner } from '../trials/runner.ts';
import { withKeysForShards } from './real/clients.ts';
import { cutOffLeader } from './real/failover.ts';
import { withRealPace } from './real/subject.ts';
import { obeysRules } from './storm/budget.ts';
import { failoverActions, type PacedRun, readPace } from './storm/pace.ts';
import {
  isUsersPlugin,
  type ObservedRuns,
  readRoleUse,
  systemOf,
  systemsReachedFrom,
} from './storm/role-use.ts';
import { stormToScenario } from './storm/scenario.ts';
import type { StormAction } from './storm/storm.ts';
import { createWaitAction, withoutLongWait } from './storm/storm.ts';
import type { FaultTargets, TargetRole } from './storm/storm-random.ts';
import type { FirstRun, OwnRole, ScenarioUnderTest } from './subject.ts';
import { buildStormCluster } from './trial.ts';

/** The time for clients to write and read some of their keys. */
const PROBE_MS = 3_000;

/** Returns the subject unchanged if faults can hit no role of the user. `calm` is the run without a fault. */
export async function withOwnService(
  given: ScenarioUnderTest,
  calm: Pick<TrialOutput, 'result' | 'coverage'>,
  runner: TrialRunner,
): Promise<ScenarioUnderTest> {
  const { targets, registry } = given;
  const usersTargets = targets.roles.filter(({ role }) =>
    isUsersPlugin(registry.roles.get(role)!.plugin),
  );
  const mainRole = usersTargets.find(({ leads }) => leads) ?? usersTargets[0];
  if (!mainRole || !calm.result.passed || !calm.coverage) return given;

  const subject = given.isReal
    ? await withKeysForShards(given, calm.coverage, (extended) => probe(extended, runner))
    : given;
  const failover = await runFailover(subject, mainRole, runner);
  const runs = { calm: calm.coverage, failover: failover?.output.coverage };
  const roles = usersTargets.map((target) => {
    const use = readRoleUse(target.role, runs, registry);
    // Assume disk use if the user asked for disk faults, since these runs may have missed a write, and for real
    // processes, whose writes cannot be observed.
    const usesDisk =
      use.usesDisk || subject.isReal || (subject.nemesis.kinds?.includes('disk') ?? false);
    return { ...target, use: { ...use, usesDisk } };
  });

  const pace = readPace(
    mainRole,
    calm.result,
    failover && { ...failover.output, step: failover.step },
  );
  const firstRuns = compact([...subject.firstRuns, failover]);
  const observed = { ...withoutUnused(subject, roles, runs), own: { roles, pace }, firstRuns };
  return subject.isReal ? withRealPace(observed, pace) : observed;
}

/** Makes a short run without a fault, whose harm does not count towards the verdict. */
async function probe(subject: ScenarioUnderTest, runner: TrialRunner): Promise<ScenarioResult> {
  const base = withoutLongWait(subject.baseStorm(new RandomStream(0, 'calm')));
  const actions = [...base.actions, createWaitAction(PROBE_MS)];
  const storm = { ...base, actions, skipsWaits: true };
  const loaded = await runner.load(subject.written, stormToScenario(storm, subject));

  const earlierRuns = runner.record.length;
  const { result } = await runner.run(requireFirstScenario(loaded));
  runner.record.splice(earlierRuns);
  return result;
}

async function runFailover(
  subject: ScenarioUnderTest,
  role: TargetRole,
  runner: TrialRunner,
): Promise<(FirstRun & Pick<PacedRun, 'step'>) | undefined> {
  const losses = subject.lasting.filter((loss) => obeysRules({ actions: [loss] }, subject));
  const actions = cutOffLeader(role, losses, subject) ?? failoverActions(role, losses);
  if (actions.length === 0) return undefined;

  const base = withoutLongWait(subject.baseStorm(new RandomStream(0, 'calm')));
  const storm = { ...base, actions: [...base.actions, ...actions], skipsWaits: true };
  const stormCluster = buildStormCluster(storm, subject, true);
  const loaded = await runner.load(stormCluster, stormToScenario(storm, subject));
  const output = await runner.run(requireFirstScenario(loaded), {
    collect: { coverage: { footprints: true } },
  });
  return { storm, output, step: `${base.actions.length + 1}` };
}

/** Takes the systems that nothing uses out of the targets, unless the user has chosen the targets or the kinds of faults. */
function withoutUnused(
  subject: ScenarioUnderTest,
  usersRoles: readonly OwnRole[],
  runs: ObservedRuns,
): ScenarioUnderTest {
  const { registry, nemesis } = subject;
  // The connections of real processes are not seen.
  const keepsEverySystem = nemesis.targets || nemesis.kinds || subject.isReal;
  const unused = keepsEverySystem ? [] : unusedSystems(subject, usersRoles, runs);

  const targets = remainingTargets(subject, usersRoles, unused);
  const generator = subject.generator.aimedAt(
    targets,
    (plugin) => !unused.includes(rootPluginOf(plugin)),
  );
  const isCallFault = (kind: string) => registry.faults.get(kind)?.definition.isAtCall;

  return {
    ...subject,
    targets,
    generator,
    kinds: subject.kinds.filter((kind) => generator.kinds.includes(kind) || isCallFault(kind)),
    lasting: subject.lasting.filter((fault) => hitsOnlyTargets(fault, targets)),
    notes: [...subject.notes, ...unused.map(unusedSystemNote)],
  };
}

function remainingTargets(
  { targets, registry }: ScenarioUnderTest,
  usersRoles: readonly OwnRole[],
  unused: readonly string[],
): FaultTargets {
  const roles = targets.roles
    .filter(({ role }) => !unused.includes(systemOf(role, registry)!))
    .map((target) => usersRoles.find(({ role }) => role === target.role) ?? target);
  const hosts = targets.hosts.filter((host) => isTargeted(roles, host));
  return { ...targets, roles, hosts };
}

function hitsOnlyTargets({ victims = [] }: StormAction, { roles }: FaultTargets): boolean {
  return victims.every(({ hosts, role }) => hosts.some((host) => isTargeted(roles, host, role)));
}

function isTargeted(targets: readonly TargetRole[], host: string, role?: string): boolean {
  return targets.some(
    (target) => (role === undefined || role === target.role) && target.hosts.includes(host),
  );
}

function unusedSystemNote(system: string): Diagnostic {
  return diagnostic(
    'explore/unused-system',
    { system },
    `No faults target \`${system}\`, because your service did not connect to it. Use \`nemesis.targets\` to override this.`,
  );
}

/**
 * Returns the systems that neither the user's roles nor their clients reach. Empty unless there are workloads and all
 * are custom, since otherwise the whole cluster is under test.
 */
function unusedSystems(
  { registry, targets, workloads }: ScenarioUnderTest,
  usersRoles: readonly OwnRole[],
  runs: ObservedRuns,
): string[] {
  const clients = Object.values(workloads).map(({ workload }) => String(workload));
  const isUsers = (client: string) => isUsersPlugin(registry.workloads.get(client)!.plugin);
  if (clients.length === 0 || !clients.every(isUsers)) return [];
  const used = systemsReachedFrom(
    [...usersRoles.map(({ role }) => role), ...clients],
    runs,
    registry,
  );
  const deployed = unique(targets.roles.map(({ role }) => systemOf(role, registry)!));
  return deployed.filter((system) => !used.includes(system));
}
