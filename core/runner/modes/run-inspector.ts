/** Answers queries about an active run: processes, names, terminals and causes. */

import type { CauseLink } from '../../result/failure-facts.ts';
import { MAIN_TERMINAL } from '../../simulator/host/control/control.ts';
import { EVENT_KIND } from '../../simulator/host/kinds.ts';
import type { RunContext } from '../../timeline/run-context.ts';
import type { BoundNames } from '../../timeline/view/names.ts';
import type { TraceReader } from '../../trace/trace-reader.ts';
import type { RunExplainer } from '../run-explainer.ts';
import type { HostState, PauseState } from './interactive-client.ts';

export class RunInspector {
  private readonly prompts: Record<string, string> = {};

  constructor(
    private readonly context: RunContext,
    private readonly explainer: RunExplainer,
    private readonly readTrace: () => TraceReader,
  ) {
    const { timeline, registry, view } = context;
    // Keeps all event kinds, since a check typed later may refer to earlier events.
    for (const kind of registry.events.keys()) view.keep(timeline, kind);
    timeline.on(EVENT_KIND.lineEnded, ({ lane, data }) => {
      const place = terminalKey(view.hostOf(lane), data.terminal);
      this.prompts[place] = data.prompt;
    });
  }

  hosts(): HostState[] {
    const { scenario, view, registry } = this.context;
    const initialState = (role: string) =>
      registry.roles.get(role)!.definition.states?.length ? 'starting' : undefined;

    return scenario.cluster.hosts.map(({ name }) => ({
      host: name,
      powered: view.isPowered(name),
      roles: view
        .processes()
        .filter(({ host, program }) => host === name && registry.roles.has(program))
        .map(({ program, pid, state, stopped }) => ({
          role: program,
          pid,
          state: state ?? initialState(program),
          paused: stopped,
        })),
    }));
  }

  place(names: BoundNames): Omit<PauseState, 'why' | 'step' | 'failure'> {
    return {
      timeMs: this.context.timeline.now / 1_000,
      names: names.bound(),
      lasting: names.lasting(),
      prompts: this.prompts,
      dark: this.hosts().flatMap(({ host, powered }) => (powered ? [] : [host])),
      terminals: [...this.context.terminals.open.values()].map(
        ({ name, host, waiting, prompt }) => {
          const shellPrompt = this.prompts[terminalKey(host, name)] ?? '';
          return {
            name,
            host,
            program: waiting,
            prompt: waiting === undefined ? shellPrompt : prompt,
          };
        },
      ),
    };
  }

  why(host: string | undefined): CauseLink[] {
    return this.explainer.causesOfLastChange(this.readTrace(), this.lanes(host));
  }

  lastEvents(host: string | undefined, count: number): CauseLink[] {
    return this.explainer.lastEvents(this.readTrace(), this.lanes(host), count);
  }

  private lanes(host: string | undefined): ReadonlySet<number> {
    const { hosts } = this.context.scenario.cluster;
    const selected = hosts.filter(({ name }) => host === undefined || name === host);
    return new Set(selected.map(({ index }) => index));
  }
}

/** Returns `host/terminal`, or just the host for the default terminal. */
function terminalKey(host: string, terminal: string): string {
  return terminal === MAIN_TERMINAL ? host : `${host}/${terminal}`;
}
