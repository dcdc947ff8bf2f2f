/** One run of `quorate serve`, from the start of the cluster to the exit code. */

import { writeOutput } from '../../../core/base/output/outputs.ts';
import type { ScenarioResult } from '../../../core/result/result.ts';
import type { ServedScenario } from '../../../features/interactive/load-served.ts';
import { ServedSession } from '../../../features/interactive/served-session.ts';
import { type ControlServer, startControlServer } from '../../../features/live/control/server.ts';
import type { Endpoints } from '../../../features/live/gateway/endpoints.ts';
import type { PortPlan } from '../../../features/serve/ports.ts';
import type { ServingThread } from '../../../features/serve/serving-thread.ts';
import { SIGNAL_EXIT, USAGE_EXIT } from '../../../report/exit-code.ts';
import { SignalHandler } from '../../signal-handler.ts';
import { unsavedLogErrors } from '../run/unsaved-logs.ts';
import type { ServeFlags } from './flags.ts';
import type { ServeInfo } from './format.ts';
import type { Guest } from './guest.ts';
import { ServeOutput } from './output.ts';

interface ServiceSettings {
  readonly flags: ServeFlags;
  readonly isStrict: boolean;
  readonly ports: PortPlan;
  readonly thread: ServingThread;
  readonly interruption: SignalHandler;
  readonly guest: Guest | undefined;
}

export class Service {
  private readonly output: ServeOutput;
  private control: ControlServer | undefined;
  private hasEnded = false;

  static async start(loaded: ServedScenario, settings: ServiceSettings): Promise<Service> {
    const { flags, isStrict, ports, thread } = settings;
    const session = await ServedSession.start(loaded, {
      ...{ ports, isStrict, thread },
      hasTimeline: flags.timeline !== undefined,
      executor: flags.executor,
      recording: flags.record,
      keepLogs: flags.keepLogs,
      onStep: (step) => service.output.onStep(step),
      onWeb: () => service.output.onWeb(),
      onNotice: (notice) => service.output.onNotice(notice),
    });
    const service: Service = new Service(session, settings);
    return service;
  }

  private constructor(
    private readonly session: ServedSession,
    private readonly settings: ServiceSettings,
  ) {
    const { flags, interruption, guest } = settings;
    this.output = new ServeOutput(session, flags, guest);

    const { served } = this.session;
    void served.timelinePassed.then((result) => this.output.onTimelinePassed(result));
    void served.ended.then(() => {
      this.hasEnded = true;
    });
    interruption.onSignal = () => void served.stop();
    if (interruption.signal) interruption.onSignal();
  }

  /** Returns the exit code. */
  async serve(): Promise<number> {
    const { served } = this.session;
    const { guest, interruption } = this.settings;

    try {
      const endpoints = await served.waitUntilReady();
      const isUsable = endpoints && !this.hasEnded && !(guest && interruption.signal);
      const info = isUsable ? await this.openControl(endpoints) : undefined;
      this.output.onStartEnded(info);

      const guestStatus = info && guest ? await this.host(guest, info) : undefined;
      const ownCode = await this.finish(await served.ended, guestStatus);
      if (!guest || guestStatus !== undefined) return guestStatus || ownCode;

      // A command that has not run to its end has proved nothing.
      return ownCode || (interruption.signal ? SIGNAL_EXIT[interruption.signal] : 1);
    } finally {
      await this.control?.close();
      await served.stop();
    }
  }

  private async openControl(endpoints: Endpoints): Promise<ServeInfo> {
    const { session } = this;
    const { served, steps, loaded, disabledInvariants } = session;
    const { scenario, registry, seed } = loaded;
    const { control: port = 0, token, record: recording } = this.settings.flags;

    if (port !== false) {
      this.control = await startControlServer({
        ...{ served, steps, endpoints, registry, port, token },
        cluster: scenario.cluster,
        formatScenario: (path) => session.formatScenario(path),
        hasEnded: () => this.hasEnded,
      });
    }

    const { web, certificates } = served;
    const control = this.control?.url;
    return {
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
  }

  /** Runs the guest, and then stops the cluster. Returns undefined if the cluster's own end has cut the guest short. */
  private async host(guest: Guest, info: ServeInfo): Promise<number | undefined> {
    const { served } = this.session;
    const { flags, interruption } = this.settings;

    // In this order, no signal meets its default effect.
    const running = guest.run(info);
    interruption.close();
    void served.ended.then(() => guest.abort());
    const status = await running;
    if (this.hasEnded) return undefined;

    new SignalHandler(() => void served.stop());
    this.output.onGuestEnded();
    // A fault that came now would test nobody, so only checks may remain. Otherwise the stop makes the verdict UNKNOWN.
    const mayFinish = flags.timeline !== undefined && status === 0;
    if (mayFinish && !(await served.query('hasActionsToCome').catch(() => true)))
      await Promise.race([served.timelinePassed, served.ended]);

    await served.stop({ needsVerdict: guest.isCommand && status === 0 });
    return status;
  }

  /** Saves and prints what the run has left. Returns Quorate's own exit code. */
  private async finish(ended: ScenarioResult, guestStatus: number | undefined): Promise<number> {
    const { session, output } = this;
    const { save } = this.settings.flags;

    // Such an error is not about the members, and the result that stands in for it describes a simulation.
    if (session.served.members && session.served.error) throw session.served.error;

    const result = await session.completeLogs(ended, guestStatus);
    const errors = unsavedLogErrors(result);
    await output.onEnd(result, errors);

    if (save !== undefined) writeOutput(save, session.formatScenario(save), 'hash');
    return result.failure?.exit ?? (errors.length > 0 ? USAGE_EXIT : 0);
  }
}
