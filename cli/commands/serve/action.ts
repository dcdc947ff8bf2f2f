/** Implements `quorate serve`: runs the cluster in a thread until a signal or failure. */

import { checkOutput } from '../../../core/base/output/outputs.ts';
import type { ScenarioResult } from '../../../core/result/result.ts';
import type { StepResult } from '../../../core/result/step.ts';
import { loadProjectSettings } from '../../../features/config/project-settings.ts';
import {
  loadServedScenario,
  type ServedScenario,
} from '../../../features/interactive/load-served.ts';
import { type ControlServer, startControlServer } from '../../../features/live/control/server.ts';
import type { Endpoints } from '../../../features/live/gateway/endpoints.ts';
import type { PortMap } from '../../../features/serve/forwarding.ts';
import {
  type DisabledInvariant,
  findUncheckableInvariants,
  withoutInvariants,
} from '../../../features/serve/neighbour-invariants.ts';
import { type PortOptions, type PortPlan, planPorts } from '../../../features/serve/ports.ts';
import { ServedRun } from '../../../features/serve/served-run.ts';
import { ServingThread } from '../../../features/serve/serving-thread.ts';
import type { UserStores } from '../../../features/serve/tls/served-tls.ts';
import { SecretMask } from '../../../report/redaction/secret-mask.ts';
import { formatNote } from '../../../report/text/style.ts';
import type { RunFlags } from '../../flags/run-flags.ts';
import { CommandOutput } from '../../output/command-output.ts';
import { fileReader } from '../../output/outputs.ts';
import { warningNotes } from '../../output/warning-notes.ts';
import { SignalHandler } from '../../signal-handler.ts';
import {
  formatReadyJson,
  formatServedStep,
  formatServeInfo,
  formatServeResult,
  formatStoppedTimelinePassed,
  formatTimelinePassed,
  formatVerdictJson,
  formatWebRow,
  type TextFormat,
} from './format.ts';

interface ServeFlags extends Pick<RunFlags, 'color' | 'seed' | 'param'>, UserStores {
  readonly config?: string | boolean;
  readonly timeline?: string;
  readonly start?: string;
  readonly port?: PortOptions;
  readonly forward?: Readonly<Record<string, PortMap>>;
  readonly neighbour?: Readonly<Record<string, PortMap>>;
  readonly client?: readonly string[];
  readonly web?: boolean;
  readonly json?: boolean;
  /** The control port. False with `--no-control`. If undefined, a free port is used. */
  readonly control?: number | false;
  readonly token?: string;
  readonly record?: string;
  readonly executor: 'threads' | 'inline';
}

/** The verdict of a timeline whose notes do not count. */
const NOT_STRICT = { passed: true, isStrict: false, vacuous: [] };

/** Returns the exit code. @throws QuorateError for invalid flags, files or ports */
export async function serveCommand(file: string, flags: ServeFlags): Promise<number> {
  const thread = new ServingThread();
  try {
    const { timeline, start, seed, param: params = {}, record } = flags;
    const timelineFile = timeline === undefined ? undefined : { name: timeline };
    const { software, isStrict } = (await loadProjectSettings(flags.config ?? true)).settings;
    const options = { timeline: timelineFile, start, seed, params, software, cwd: process.cwd() };
    const loaded = await loadServedScenario({ name: file }, options);
    if ('problems' in loaded) return await new CommandOutput(flags.color).rejectFiles(loaded);

    if (record !== undefined) checkOutput(record);

    const wanted = {
      ...flags,
      ...flags.port,
      clients: flags.client,
      neighbours: flags.neighbour,
    };
    const ports = planPorts(loaded.scenario.cluster, loaded.registry, wanted);
    return await new Service(loaded, flags, isStrict, ports, thread).serve();
  } finally {
    await thread.close();
  }
}

class Service {
  private readonly page: CommandOutput;
  private readonly format: TextFormat;
  private readonly mask: SecretMask;
  private readonly served: ServedRun;
  private control: ControlServer | undefined;
  private hasEnded = false;
  private readonly disabledInvariants: readonly DisabledInvariant[];
  private isVerdictPrinted = false;
  /** Chains pending output, so that it is printed in order and after the server's addresses. */
  private printed: Promise<void>;
  private unblockOutput: () => void = () => {};
  /** Number of web ports that have been printed. */
  private printedWebPorts = 0;

  constructor(
    private readonly loaded: ServedScenario,
    private readonly flags: ServeFlags,
    isStrict: boolean,
    ports: PortPlan,
    thread: ServingThread,
  ) {
    this.page = new CommandOutput(flags.color);
    this.format = { style: this.page.style, columns: process.stdout.columns || undefined };
    this.mask = new SecretMask(loaded.sources, loaded.scenario);
    this.disabledInvariants = findUncheckableInvariants(loaded.scenario, loaded.registry, ports);
    this.printed = new Promise((resolve) => {
      this.unblockOutput = resolve;
    });

    const request = {
      scenario: withoutInvariants(loaded.scenario, this.disabledInvariants),
      seed: loaded.seed,
      isStrict: flags.timeline === undefined ? undefined : isStrict,
      executor: flags.executor,
      ...ports,
      recording: flags.record,
      onStep: (step: StepResult) => this.onStep(step),
      onWeb: () => {
        this.printed = this.printed.then(() => this.printNewWebPorts());
      },
    };
    this.served = new ServedRun(request, thread);
    void this.served.timelinePassed.then((result) => this.onTimelinePassed(result));
    new SignalHandler(() => void this.served.stop());
  }

  /** Returns the exit code. */
  async serve(): Promise<number> {
    const { served } = this;
    void served.ended.then(() => {
      this.hasEnded = true;
    });

    try {
      const endpoints = await served.waitUntilReady();
      if (endpoints && !this.hasEnded) await this.onReady(endpoints);
      this.unblockOutput();
      return await this.onEnd(await served.ended);
    } finally {
      await this.control?.close();
      await served.stop();
    }
  }

  private async onReady(endpoints: Endpoints): Promise<void> {
    const { loaded, flags, served } = this;
    const { scenario, registry, seed } = loaded;

    if (flags.control !== false) {
      this.control = await startControlServer({
        served,
        endpoints: endpoints.clients,
        registry,
        cluster: scenario.cluster,
        port: flags.control ?? 0,
        token: flags.token,
        hasEnded: () => this.hasEnded,
      });
    }

    const { web, certificates } = served;
    const { token, record: recording } = flags;
    const control = this.control?.url;
    const { disabledInvariants } = this;
    const info = {
      scenario,
      seed,
      endpoints,
      web,
      certificates,
      control,
      token,
      recording,
      disabledInvariants,
    };

    const { style } = this.page;
    const notes = warningNotes(loaded.warnings, loaded.loaded).notes.map((note) =>
      formatNote(note, style),
    );
    this.printedWebPorts = web.length;
    if (flags.json) process.stdout.write(formatReadyJson(info));
    else this.page.print([...formatServeInfo(info, style), ...this.mask.inData(notes)]);
  }

  /** Prints the web ports that have opened since the last call. */
  private printNewWebPorts(): void {
    const { web } = this.served;
    const rows = web
      .slice(this.printedWebPorts)
      .map((endpoint) => formatWebRow(endpoint).join('   '));
    if (!this.flags.json) this.page.print(rows);
    this.printedWebPorts = web.length;
  }

  private onStep(step: StepResult): void {
    if (this.flags.json || step.setup) return;
    const { page, format } = this;
    this.printed = this.printed.then(async () =>
      page.print(await formatServedStep(this.mask.inData(step), format)),
    );
  }

  private onTimelinePassed(result: ScenarioResult | undefined): void {
    const { page, flags } = this;
    if (flags.timeline === undefined) return;
    this.isVerdictPrinted = true;
    this.printed = this.printed.then(() => {
      const passed = result ? this.mask.inData(result) : NOT_STRICT;
      if (flags.json) process.stdout.write(formatVerdictJson(passed));
      else page.print([page.style.dim(formatTimelinePassed(passed))]);
    });
  }

  private async onEnd(result: ScenarioResult): Promise<number> {
    await this.printed;
    const readFile = fileReader(this.loaded.sources, this.mask);
    const reported = this.mask.inData(this.withReplay(result));
    const lines = await formatServeResult(reported, { ...this.format, readFile });
    if (this.flags.json) this.printEndAsJson(reported, lines);
    else this.page.print([...this.lateVerdictLines(reported), ...lines]);
    return result.failure?.exit ?? 0;
  }

  /** A timeline that is stopped during its final `wait` gets its verdict only now. */
  private lateVerdictLines(result: ScenarioResult): string[] {
    const isDue = this.flags.timeline !== undefined && result.passed && !this.isVerdictPrinted;
    return isDue ? [this.page.style.dim(formatStoppedTimelinePassed(result))] : [];
  }

  /** Keeps stdout to lines of JSON, and sends the report of a failure to stderr. */
  private printEndAsJson(result: ScenarioResult, report: readonly string[]): void {
    if (result.failure) process.stderr.write(`${report.join('\n')}\n`);
    const hasVerdict = !result.interrupted && result.failure?.kind !== 'undecided';
    if (this.flags.timeline !== undefined && hasVerdict && !this.isVerdictPrinted)
      process.stdout.write(formatVerdictJson(result));
  }

  /** Points a failure's replay command at the recording, since only the recording has the external clients' actions. */
  private withReplay(result: ScenarioResult): ScenarioResult {
    const { failure } = result;
    const { record } = this.flags;
    if (!failure || record === undefined) return result;
    return { ...result, failure: { ...failure, replay: `npx quorate run --replay ${record}` } };
  }
}
