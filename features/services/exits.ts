/**
 * Notices the members that cannot start or do not survive a restart, and the clients that cannot run.
 *
 * A member is a real process that runs as a role of a host. A client is one that a step or a workload starts.
 */

import { msg, type Text } from '../../core/base/errors/message.ts';
import type { RunHooks } from '../../core/runner/modes/run-mode.ts';
import { isPluginSpan } from '../../core/scenario/plugin-span.ts';
import { type CommandProgram, commandPrograms } from '../../core/scenario/real-members.ts';
import { EVENT_KIND } from '../../core/simulator/host/kinds.ts';
import { CANNOT_RUN } from '../../core/simulator/host/records/gaps.ts';
import type { TraceRecord } from '../../core/simulator/kernel/trace.ts';
import { isAction } from '../../core/timeline/assertions/step-order.ts';
import type { FailureReason } from '../../core/timeline/outcome.ts';
import type { TimelineRunner } from '../../core/timeline/timeline-runner.ts';
import { SHORT_WATCH_US } from '../../core/timeline/watch/durations.ts';
import { mayExpectExits } from './expected-exits.ts';
import type { MemberExits } from './member-exits.ts';
import { processOf } from './member-states.ts';

/** A member without `states` never says that it is ready, so it has started once it has survived this long. */
const PROBATION_US = 2_000_000;

/**
 * Adds a note if the shell cannot find or execute a client's command. A step that expects a refusal would otherwise
 * accept the failure of a client that is not installed.
 */
export function noteUnusableClients({ timeline, scenario, view, notes }: TimelineRunner): void {
  const exitedMembers = new Set<string>();
  timeline.on('node/quit', (record) => exitedMembers.add(processOf(record)));
  timeline.on(EVENT_KIND.exited, (record) => {
    const status = Number(record.data.code);
    if (exitedMembers.delete(processOf(record)) || !CANNOT_RUN.includes(status)) return;

    const program = commandPrograms(scenario.cluster).find(
      ({ name }) => name === record.data.program,
    );
    if (!program) return;

    const wording = {
      message: msg`[client-cannot-run] ${program.name} on ${view.hostOf(record.lane)} exited with status ${String(status)}, which means that the shell could not find or execute a command`,
      hint: msg`[install-client] Install it, or correct \`command\`. If the status is intended, turn off \`check/script-incomplete\` in the cluster's \`without\`.`,
    };
    const noted = { title: 'command', at: program.command.at };
    notes.add('check/script-incomplete:real-client', {}, noted, [], { wording });
  });
}

/**
 * Keeps the run going for `SHORT_WATCH_US` after the last member start, so that a crash soon after a restart is
 * noticed.
 */
export function watchRestartedMembers(
  { scenario, runWatch }: TimelineRunner,
  lastStartUs: number,
): void {
  if (
    scenario.watchRules?.hasShortWatch &&
    !scenario.silencedNotes?.includes('check/member-exited')
  )
    runWatch?.continueUntil(lastStartUs + SHORT_WATCH_US);
}

/**
 * Fails the run if a member cannot start. The run would otherwise wait for a timeout, or pass without that member.
 *
 * A start has failed if the member exits during a plugin's setup step. A member without `states` is also watched
 * afterwards: a crash counts if the shell could not run the command, or if it comes within `PROBATION_US` and before
 * any other step has acted. A run that would end sooner is extended to the end of the probation.
 *
 * If a later check may expect the exit of a member without states, the failure waits until the run would otherwise
 * pass, or a step fails.
 */
export function failOnExitAtStart(
  runner: TimelineRunner,
  exits: MemberExits,
): Pick<RunHooks, 'onStepBegin' | 'onStepFailure' | 'afterFinalChecks'> {
  const { timeline, scenario, view } = runner;
  const programOf = (role: unknown) =>
    commandPrograms(scenario.cluster).find(({ name }) => name === role);
  const adapter = scenario.cluster.programs?.find(({ workload }) => workload)?.workload?.adapter;
  const mayExit = scenario.silencedNotes?.includes('check/member-exited');
  const mayBeExpected = mayExpectExits(scenario);
  /** When the probation of each process ends. */
  const probationEndsUs = new Map<string, number>();
  const postponed: { readonly exit: TraceRecord; readonly reason: FailureReason }[] = [];
  /** The path of the current step if it is a plugin's setup step, and undefined during any other step. */
  let startingStep: string | undefined;
  let hasActed = false;

  function fail(program: CommandProgram, about: TraceRecord, message: Text, hint?: Text): void {
    const { command, states } = program;
    const reason = {
      kind: 'expectation',
      message,
      at: command.at,
      step: startingStep,
      about,
      hint,
    };

    const hasRun = !CANNOT_RUN.includes(Number(about.data.status ?? about.data.code));
    if (mayBeExpected && hasRun && !states) postponed.push({ exit: about, reason });
    else runner.fail(reason);
  }

  function failIfUnexpected(): void {
    const first = postponed.find(({ exit }) => !exits.isExpected(exit));
    if (first && !runner.failure) runner.fail(first.reason);
  }

  timeline.on(EVENT_KIND.state, (record) => {
    const program = programOf(record.data.role);
    if (program && !program.states && startingStep !== undefined && !mayExit)
      probationEndsUs.set(processOf(record), record.time + PROBATION_US);
  });
  timeline.on(EVENT_KIND.exited, (record) => {
    const program = programOf(record.data.program);
    // Skip a workload's adapter, since the workload itself reports the adapter's exit and output.
    if (!program || program.name === adapter || startingStep === undefined) return;
    const { code } = record.data;
    const message = msg`[member-exited-at-start] ${program.name} on ${view.hostOf(record.lane)} exited with status ${String(code)} before the timeline began`;
    const hint = msg`[command-stays-in-foreground] The command must keep running in the foreground.`;
    fail(program, record, message, code === 0 ? hint : undefined);
  });
  timeline.on('node/crashed', (record) => {
    const endUs = probationEndsUs.get(processOf(record));
    if (endUs === undefined || startingStep !== undefined) return;

    const { role, status } = record.data;
    // After a step has acted, an exit may be the very reaction that the scenario tests.
    const isFailedStart =
      CANNOT_RUN.includes(Number(status)) || (!hasActed && record.time <= endUs);
    if (!isFailedStart) return;

    const message = msg`[member-did-not-start] ${String(role)} on ${view.hostOf(record.lane)} exited with status ${String(status)} instead of starting`;
    fail(programOf(role)!, record, message);
  });
  return {
    onStepBegin(step, { setup, path }) {
      startingStep = setup && isPluginSpan(step.at) ? path : undefined;
      hasActed ||= startingStep === undefined && isAction(step);
    },
    onStepFailure: async () => failIfUnexpected(),
    async afterFinalChecks() {
      const lastEndUs = Math.max(...probationEndsUs.values());
      if (!runner.failure && lastEndUs > timeline.now) await timeline.sleepUntil(lastEndUs);
      failIfUnexpected();
    },
  };
}
