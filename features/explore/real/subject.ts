/** Adapts the rules and checks of storms to real processes, which run in wall-clock time. */

import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import type { HostPlan } from '../../../core/plugin/cluster-plan.ts';
import { isWaivedEverywhere } from '../../../core/rules/waiver.ts';
import type { ClusterModel, ScenarioModel } from '../../../core/scenario/model.ts';
import type { Nemesis } from '../../../core/scenario/nemesis.ts';
import { commandPrograms, imagePrograms } from '../../../core/scenario/real-members.ts';
import { SETUP_PREFIX } from '../../../core/scenario/step-path.ts';
import { restartPolicyOf } from '../../../core/timeline/actions/container-restarts.ts';
import { failureReasons } from '../../../report/failure/failure.ts';
import { memberExited } from '../../services/rules/member-exited.ts';
import { diagnostic } from '../../trials/diagnostic.ts';
import { portablePath } from '../copy-scenario.ts';
import type { Pace } from '../storm/pace.ts';
import type { Plain } from '../storm/storm.ts';
import type { ScenarioUnderTest } from '../subject.ts';
import type { StormOutput } from './runner.ts';

const CRASH_CAUSES = ['never-event-node-crashed', 'never-event-process-given-up'];
const LATE_READS =
  'The final reads come once in each storm, so damage that a later fault repairs can go unnoticed.';
const RECOVERY = { minSeconds: 60, failovers: 5 };

export function withRealRules(subject: ScenarioUnderTest, model: ScenarioModel): ScenarioUnderTest {
  const { head, nemesis, generator, notes, cluster } = subject;
  // Healing restarts crashed members, so a `never` check must catch crashes. Omit it if the user accepts them, or it
  // would end the storm before its history is checked.
  const mayCrash =
    isWaivedEverywhere(model, memberExited.code) ||
    nemesis.accept.some(({ cause }) => CRASH_CAUSES.includes(cause));
  const never = mayCrash ? head.never : [head.never ?? [], crashChecks(cluster)].flat();
  const leftOut = (nemesis.kinds ?? [])
    .filter((kind) => !generator.kinds.includes(kind) && !nemesis.except?.includes(kind))
    .map((kind) =>
      diagnostic(
        'explore/kind-left-out',
        { kind },
        `\`kinds\` lists \`${kind}\`, which cannot reach these members.`,
      ),
    );

  const network = cluster.network.isolated
    ? ''
    : ' Network faults between them are left out, because `network` has `isolated: false`.';
  const text = describeMissingFaults(subject) + network;

  if (generator.kinds.length === 0 && leftOut.length > 0)
    throw new QuorateError('explore/cannot-run', {
      why: 'no fault under `kinds` can reach its members',
      fix: text,
    });

  return {
    ...subject,
    head: { ...head, never },
    nemesis: withRecoveryLimit(nemesis, 0),
    variesUptime: false,
    // Placing a fault at a call and testing a fix both need a run that repeats exactly.
    kinds: generator.kinds,
    causes: [],
    notes: [...notes, diagnostic('explore/real-faults', {}, `${text} ${LATE_READS}`), ...leftOut],
  };
}

/** A restart policy makes up for a crash, until it gives up. */
function crashChecks(cluster: ClusterModel): Plain[] {
  const isRestarted = ({ name, roles }: HostPlan) =>
    imagePrograms(cluster).some(
      (program) =>
        roles.includes(program.name) &&
        restartPolicyOf(cluster.restartPolicies, name, program.name),
    );
  const others = cluster.hosts.filter((host) => !isRestarted(host)).map(({ name }) => name);
  if (others.length === cluster.hosts.length) return [{ event: 'node/crashed' }];

  return [
    ...(others.length > 0 ? [{ event: 'node/crashed', host: others }] : []),
    { event: 'process/given-up' },
  ];
}

function describeMissingFaults({ cluster, generator }: ScenarioUnderTest): string {
  if (!cluster.disk.isolated)
    return 'Storms with real processes have no clock faults. Disk faults and the loss of unsynced data are left out, because `disk` has `isolated: false`.';

  return generator.kinds.includes('disk')
    ? 'Storms with real processes have no clock faults.'
    : 'Storms with real processes have no clock faults, and have disk faults only if `kinds` lists `disk`.';
}

export function withRealPace(subject: ScenarioUnderTest, pace: Pace): ScenarioUnderTest {
  const nemesis = withRecoveryLimit(subject.nemesis, pace.failoverMs);
  const { roles } = subject.own!;
  if (roles.some(({ leads }) => leads) || roles.every(({ hosts }) => hosts.length === 1))
    return { ...subject, nemesis };
  const text =
    'No member was seen to lead, so the storms chose their victims at random. If the service has a leader, declare its state under `standing`.';
  return {
    ...subject,
    nemesis,
    notes: [...subject.notes, diagnostic('explore/no-leader', {}, text)],
  };
}

function withRecoveryLimit(nemesis: Nemesis, failoverMs: number): Nemesis {
  const pacedSeconds = Math.ceil((RECOVERY.failovers * failoverMs) / 1_000);
  const within = Math.max(RECOVERY.minSeconds, pacedSeconds) * 1e6;
  return nemesis.hasWithin ? nemesis : { ...nemesis, within };
}

/**
 * A command's working directory is relative to the file that defines it. Findings are saved elsewhere, so programs
 * defined in the scenario itself need an explicit `cwd`.
 */
export function workingDirectories({ cluster, at }: ScenarioModel, folder: string): Plain[] {
  return commandPrograms(cluster)
    .filter(({ command }) => command.at.file === at.file && !command.image)
    .map(({ name, command }) => ({
      programs: { [name]: { cwd: portablePath(folder, command.cwd) } },
    }));
}

/** @throws QuorateError explore/cannot-run, if the machine lacks something such as `nft`, or the service does not start */
export function requireRunningCluster({ result: { failure }, doubt }: StormOutput): void {
  if (!failure || doubt?.kind === 'slow-machine') return;
  const isInSetup = failure.step?.startsWith(SETUP_PREFIX);
  if (failure.exit !== 2 && !isInSetup) return;
  const why = failureReasons(failure).join('\n');
  const fix = failure.hint ?? 'For all the output, use `quorate run --keep-logs` on a scenario.';
  throw new QuorateError('explore/cannot-run', { why, fix });
}
