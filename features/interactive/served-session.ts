/** A served cluster, as the command line and the test API both start it. Its real members come from `services`. */

import { dirname, join, resolve } from 'node:path';
import { toPosixPath } from '../../core/base/util/paths.ts';
import type { ScenarioReport } from '../../core/runner/scenario-report.ts';
import { DISK_FILES } from '../../core/scenario/load/disk-files.ts';
import { isClusterName } from '../../core/scenario/named-clusters.ts';
import { commandPrograms, rejectCommands } from '../../core/scenario/real-members.ts';
import { SecretMask } from '../../report/redaction/secret-mask.ts';
import { SENT_SCENARIO_FILE, StepQueue } from '../live/control/step-queue.ts';
import { loadProject } from '../project/load-project.ts';
import {
  type DisabledInvariant,
  findUncheckableInvariants,
  withoutInvariants,
} from '../serve/neighbour-invariants.ts';
import type { PortPlan } from '../serve/ports.ts';
import { ServedRun, type ServeRequest } from '../serve/served-run.ts';
import type { ServingThread } from '../serve/serving-thread.ts';
import type { ServedMembers } from '../services/live/served-members.ts';
import type { ServedScenario } from './load-served.ts';
import { timelineOf } from './sent-timeline.ts';
import { formatSession } from './shell/session-text.ts';

export interface SessionOptions
  extends Pick<ServeRequest, 'executor' | 'recording' | 'onStep' | 'onWeb' | 'onNotice'> {
  readonly ports: PortPlan;
  readonly isStrict: boolean;
  readonly hasTimeline: boolean;
  readonly keepLogs?: string | undefined;
  readonly thread?: ServingThread;
}

/** The caller must have the user's permission to start real processes, and must have prepared their images. */
export class ServedSession {
  readonly served: ServedRun;
  readonly steps: StepQueue;
  readonly disabledInvariants: readonly DisabledInvariant[];

  /** @throws QuorateError services/unsupported, serve/too-many-ports, serve/cannot-publish */
  static async start(loaded: ServedScenario, options: SessionOptions): Promise<ServedSession> {
    const mask = new SecretMask(loaded.sources, loaded.scenario);
    return new ServedSession(loaded, options, mask, await planMembers(loaded, options, mask));
  }

  private constructor(
    readonly loaded: ServedScenario,
    private readonly options: SessionOptions,
    readonly mask: SecretMask,
    private readonly members: ServedMembers | undefined,
  ) {
    const { scenario, registry, seed } = loaded;
    const { ports, isStrict, hasTimeline, thread, keepLogs: _, ...settings } = options;
    this.disabledInvariants = findUncheckableInvariants(scenario, registry, ports);

    const request = {
      ...settings,
      ...ports,
      ...(members && {
        runner: members.runner,
        members: members.channel,
        withoutSecrets: members.withoutSecrets,
      }),
      scenario: withoutInvariants(scenario, this.disabledInvariants),
      seed,
      // Real members are there to be tested, so even without a timeline the run claims that they behaved.
      isStrict: hasTimeline || members ? isStrict : undefined,
    };
    this.served = new ServedRun(request, thread);
    this.steps = new StepQueue({ served: this.served, cluster: scenario.cluster, registry });
  }

  /** The text of each file that a result can name, and of each step that was sent. */
  get sources(): ReadonlyMap<string, string> {
    return new Map([...this.loaded.sources, ...this.steps.sources]);
  }

  /** The steps that were sent and have passed, as a scenario that is to be saved at this path. */
  formatScenario(path: string): string {
    const { origin, loadOptions } = this.loaded;
    const inProject = (file: string) => resolve(loadOptions.cwd!, file);
    const file = isClusterName(origin.file) ? origin.file : inProject(origin.file);
    const steps = timelineOf(this.steps.passed).map((step) => ({
      step: this.members?.maskOfSteps.inData(step) ?? step,
    }));
    return formatSession(inProject(path), steps, { ...origin, file }, DISK_FILES);
  }

  /**
   * Completes the directory of `keepLogs`. Without a timeline, its scenario has the steps that were sent.
   * @param exitStatus that of the user's command
   */
  async completeLogs(report: ScenarioReport, exitStatus?: number): Promise<ScenarioReport> {
    if (report.realProcesses?.logs === undefined) return report;
    const { scenario, origin, loadOptions } = this.loaded;
    const { hasTimeline } = this.options;

    const sentFile = toPosixPath(join(dirname(origin.file), SENT_SCENARIO_FILE));
    const texts = new Map(loadOptions.texts).set(sentFile, this.formatScenario(sentFile));
    const file = hasTimeline ? scenario.file : sentFile;
    const { addedHost } = origin.choices;
    const loadFiles = () => loadProject([file], { ...loadOptions, texts, addedHost });

    const { completeFolder } = await import('../services/run-folder/complete.ts');
    const kept = { scenario: { ...scenario, file }, chart: undefined, flags: [] };
    return completeFolder({ ...kept, report, mask: this.mask, loadFiles, served: { exitStatus } });
  }
}

/** Undefined for a simulated cluster, which starts without that code. */
async function planMembers(
  { scenario }: ServedScenario,
  { ports, recording, keepLogs }: SessionOptions,
  mask: SecretMask,
): Promise<ServedMembers | undefined> {
  const { cluster } = scenario;
  if (commandPrograms(cluster).length === 0) return undefined;
  if (recording !== undefined) rejectCommands(cluster, 'a recording');
  if (ports.neighbours?.length) rejectCommands(cluster, 'a cluster with neighbours');

  const { planServedMembers } = await import('../services/live/served-members.ts');
  return planServedMembers(scenario, { mask, forwarded: ports.memberForwards ?? [], keepLogs });
}
