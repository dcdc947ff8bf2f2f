/** A served cluster, as the command line and the test API both start it. Its real members come from `services`. */

import { dirname, join, resolve } from 'node:path';
import { toPosixPath } from '../../core/base/util/paths.ts';
import type { ScenarioReport } from '../../core/runner/scenario-report.ts';
import { DISK_FILES } from '../../core/scenario/load/disk-files.ts';
import { isClusterName } from '../../core/scenario/named-clusters.ts';
import { commandPrograms, OUTSIDE_HOST, rejectCommands } from '../../core/scenario/real-members.ts';
import { isDistinctive } from '../../report/redaction/find-secrets.ts';
import { SecretMask } from '../../report/redaction/secret-mask.ts';
import { MembersChannel } from '../live/control/live-members.ts';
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
import { findInputs } from '../services/inputs/inputs.ts';
import { planPublishedPorts } from '../services/live/port-requests.ts';
import { commandsRunner } from '../services/runner.ts';
import { outsideSecrets, withoutSecrets } from '../services/secrets/output-secrets.ts';
import type { ServedScenario } from './load-served.ts';
import { timelineOf } from './sent-timeline.ts';
import { formatSession } from './shell/session-text.ts';

export interface SessionOptions
  extends Pick<ServeRequest, 'executor' | 'recording' | 'onStep' | 'onWeb' | 'onNotice'> {
  readonly ports: PortPlan;
  readonly isStrict: boolean;
  readonly hasTimeline: boolean;
  readonly keepLogs?: string | undefined;
}

/** The caller must have the user's permission to start real processes, and must have prepared their images. */
export class ServedSession {
  readonly served: ServedRun;
  readonly steps: StepQueue;
  readonly mask: SecretMask;
  readonly disabledInvariants: readonly DisabledInvariant[];

  /** @throws QuorateError services/unsupported, serve/too-many-ports */
  constructor(
    readonly loaded: ServedScenario,
    private readonly options: SessionOptions,
    thread?: ServingThread,
  ) {
    const { scenario, registry, sources, seed } = loaded;
    const { ports, isStrict, hasTimeline, keepLogs: _, ...listeners } = options;
    const isReal = commandPrograms(scenario.cluster).length > 0;
    this.mask = new SecretMask(sources, scenario);
    this.disabledInvariants = findUncheckableInvariants(scenario, registry, ports);

    const request = {
      ...listeners,
      ...ports,
      ...(isReal && this.planMembers()),
      scenario: withoutInvariants(scenario, this.disabledInvariants),
      seed,
      // Real members are there to be tested, so even without a timeline the run claims that they behaved.
      isStrict: hasTimeline || isReal ? isStrict : undefined,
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
    const { scenario, origin, loadOptions } = this.loaded;
    const inProject = (file: string) => resolve(loadOptions.cwd!, file);
    const file = isClusterName(origin.file) ? origin.file : inProject(origin.file);
    // A plain word such as `orders` is more likely a name than the private value that it equals.
    const secrets =
      this.served.members && outsideSecrets(scenario, findInputs(scenario), isDistinctive);
    const steps = timelineOf(this.steps.passed).map((step) => ({
      step: secrets?.inData(step) ?? step,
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

  private planMembers(): Pick<ServeRequest, 'runner' | 'members' | 'withoutSecrets'> {
    const { cluster } = this.loaded.scenario;
    const { ports, recording, keepLogs } = this.options;
    if (recording !== undefined) rejectCommands(cluster, 'a recording');
    if (ports.neighbours?.length) rejectCommands(cluster, 'a cluster with neighbours');

    const hasOutside = cluster.hosts.some(({ name }) => name === OUTSIDE_HOST);
    const published = hasOutside ? planPublishedPorts(cluster, ports.memberForwards ?? []) : [];
    const members = new MembersChannel();
    const live = { channel: members.name, ports: published };
    const secrets = new SecretMask(this.mask, outsideSecrets(this.loaded.scenario));
    return {
      members,
      runner: commandsRunner(this.mask, { keepLogs, live }),
      withoutSecrets: (data) => withoutSecrets(data, secrets),
    };
  }
}
