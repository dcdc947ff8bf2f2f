/** The setup step of a run with an uptime. It comes directly after the stage `running`, or the one in `formed-by`. */

import { msg } from '../../base/errors/message.ts';
import { formatDuration } from '../../plugin/values/duration.ts';
import { blankStep } from '../../scenario/blank.ts';
import type { ScenarioModel, Step } from '../../scenario/model.ts';
import { EVENT_KIND } from '../../simulator/host/kinds.ts';
import { hostOfLane } from '../../simulator/kernel/host-lanes.ts';
import type { RecordOf } from '../../simulator/kernel/trace.ts';
import { restartPolicyOf } from '../actions/container-restarts.ts';
import { StepFailure } from '../failure-draft.ts';
import type { StepContext } from './step-context.ts';

const EXITS: ReadonlySet<string> = new Set([EVENT_KIND.exited]);

/** An uptime of zero adds no step, so that its trace equals that of a run without `uptime`. */
export function setupWithUptime(scenario: ScenarioModel, uptimeUs: number): readonly Step[] {
  const { at, setup, stepsUntilRunning = setup.length } = scenario;
  if (uptimeUs === 0) return setup;
  const step = blankStep(at, `uptime: ${formatDuration(uptimeUs)}`);
  const until = { duration: uptimeUs, isUptime: true };
  return setup.toSpliced(stepsUntilRunning, 0, { ...step, verb: 'wait', until, within: undefined });
}

/** @throws StepFailure if a daemon crashes, which the checks of the timeline would never see */
export async function idle(context: StepContext, uptimeUs: number): Promise<void> {
  const { timeline, scenario } = context;
  const endUs = timeline.now + uptimeUs;

  let firstCrash: RecordOf<'process/exited'> | undefined;
  timeline.on(EVENT_KIND.exited, (record) => {
    if (timeline.now <= endUs && isCrash(context, record)) firstCrash ??= record;
  });

  const crash = await timeline.until(() => firstCrash, endUs, EXITS);
  if (!crash) return;

  const { program, code } = crash.data;
  const { name } = hostOfLane(scenario.cluster.hosts, crash.lane)!;

  throw new StepFailure(
    msg`[exited-during-uptime] ${program} on ${name} exited with status ${String(code)} during the uptime`,
    {
      about: crash,
      hint: msg`[uptime-needs-daemons] The timeline must start from a running cluster. To test this exit, set \`uptime: 0s\` and \`wait\` in the timeline.`,
    },
  );
}

/** A daemon may give up with status 0, as a DataNode does. That is planned only if a supervisor has a rule for it. */
function isCrash(
  { scenario, viewSources }: StepContext,
  { lane, data }: RecordOf<'process/exited'>,
): boolean {
  const { hosts, systemd, restartPolicies } = scenario.cluster;
  const host = hostOfLane(hosts, lane);
  const role = data.program;
  if (!host || !viewSources.members.daemonsOn(host).includes(role)) return false;
  const isSupervised =
    systemd?.restart === 'always' ||
    restartPolicyOf(restartPolicies, host.name, role) !== undefined;
  return data.code !== 0 || !isSupervised;
}
