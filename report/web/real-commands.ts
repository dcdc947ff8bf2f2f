/** Shows a real member's own command in place of the line with which the simulated shell has started it. */

import type { TimedScreen } from '../../core/result/chart.ts';
import type { RealCommand } from '../../core/result/result.ts';
import type { StepResult } from '../../core/result/step.ts';
import { defaultStartCommand } from '../../core/scenario/validate/start-roles.ts';
import type { ShownRun } from './still.ts';

/** A process starts up to 120 ms after its line is typed. This leaves a margin. */
const MAX_START_DELAY_MS = 200;

export function withRealCommands({ report, chart }: ShownRun): ShownRun {
  const members = report.realProcesses?.commands?.filter(({ isMember }) => isMember);
  if (!members) return { report, chart };

  return {
    report: { ...report, steps: report.steps.map((step) => realStep(step, members)) },
    chart: chart && {
      ...chart,
      screens: chart.screens.map((screen) => realScreen(screen, members)),
    },
  };
}

function realStep(step: StepResult, members: readonly RealCommand[]): StepResult {
  const starts = step.commands.map(({ host, text, startMs }) =>
    findStart(members, host, text, startMs),
  );
  const commands = step.commands.map((typed, at) => ({
    ...typed,
    text: starts[at]?.command ?? typed.text,
  }));

  const [first] = starts;
  if (!first) return { ...step, commands };

  const retitle = (text: string) => text.replace(defaultStartCommand(first.program), first.program);
  return {
    ...step,
    commands,
    title: retitle(step.title),
    subject: step.subject && retitle(step.subject),
  };
}

function realScreen(screen: TimedScreen, members: readonly RealCommand[]): TimedScreen {
  const { host, part, timeMs } = screen;
  const start = part.stream === 'typed' && findStart(members, host, part.text, timeMs);
  return start ? { ...screen, part: { ...part, text: start.command } } : screen;
}

/** A restart is recorded only if its command has changed, so the latest record applies. */
function findStart(
  members: readonly RealCommand[],
  host: string,
  line: string,
  typedMs: number,
): RealCommand | undefined {
  const starts = members.filter(
    (member) => member.host === host && defaultStartCommand(member.program) === line,
  );
  return starts.findLast(({ atMs }) => atMs <= typedMs + MAX_START_DELAY_MS) ?? starts[0];
}
