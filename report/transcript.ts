/**
 * Formats a run as a terminal session. The start stage (`start: running`) takes one line.
 *
 * Steps arrive as a flat list, and their paths give the nesting: `2.1` is inside `2`. Short forms collapse two more
 * things to one line: a section, which is a named top-level group, and the "rounds" (iterations) of a loop.
 */

import { runsOf } from '../core/base/util/lists.ts';
import type { ScenarioResult } from '../core/result/result.ts';
import type { CommandResult, ScreenPart, StepResult } from '../core/result/step.ts';
import type { HitCall } from '../core/simulator/host/records/hit-call.ts';
import { withInterruptedSteps } from './failure/interrupted-steps.ts';
import { compareStepPaths } from './step-order.ts';
import { commandTimeMs } from './step-time.ts';
import { formatHosts } from './summary/roles.ts';
import { sanitizeLine } from './text/clean.ts';
import type { Style } from './text/style.ts';
import { formatTimestamp, humanDuration, pluralize } from './text/units.ts';
import { displayWidth, packLines, padEnd, padStart, wrap } from './text/width.ts';

export interface TranscriptOptions {
  readonly style: Style;
  readonly columns: number | undefined;
  /** Collapses each passed section except the last to one line. */
  readonly brief?: boolean;
  /** Cuts the long output of each command that passed. Default: `brief`. */
  readonly cutsOutput?: boolean;
}

/** Text is not wrapped if fewer columns than this are available. */
const MIN_ROOM = 20;
/** Shorter waits for an expectation are not shown. */
const MIN_WAIT_MS = 10;
const WORD_OR_FINAL_REMARK = /\([^()]*\)$|\S+/g;
const MAX_HIT_PATHS = 3;
/** The lines that are kept of a command's output, if it is cut. */
const BRIEF_OUTPUT_LINES = 10;

export function transcript(
  scenario: Pick<ScenarioResult, 'start' | 'steps'> & Partial<Pick<ScenarioResult, 'failure'>>,
  options: TranscriptOptions,
): string[] {
  const steps = withInterruptedSteps(scenario).sort((a, b) => compareStepPaths(a.path, b.path));
  const setup = steps.filter((step) => step.setup);
  const needsFailedOutput = scenario.failure?.nearest === undefined;
  const builder = new TranscriptBuilder(steps, options, needsFailedOutput);
  if (setup.some((step) => !step.passed)) builder.addFailedStart(setup);
  else if (setup.length > 0) builder.addPassedStart(scenario, setup);

  const sections = options.brief ? collapsibleSections(steps) : [];
  builder.addCollapsedSections(sections, steps);
  const isCollapsed = (step: StepResult) => sections.some((section) => isWithin(step, section));

  let rounds: StepResult[] = [];
  for (const step of steps) {
    if (step.setup || isCollapsed(step) || rounds.some((round) => isWithin(step, round))) continue;
    builder.addStep(step);
    if (step.depth > 0 || !options.cutsOutput) continue;
    rounds = collapsibleRounds(step, steps);
    builder.addCollapsedRounds(rounds);
  }
  return builder.lines;
}

/** Returns the passed iterations of a named loop without commands. They all print the same, so can be collapsed. */
function collapsibleRounds(loop: StepResult, steps: readonly StepResult[]): StepResult[] {
  if (loop.name === undefined) return [];
  const inside = steps.filter((step) => isWithin(step, loop));
  if (inside.some(({ commands, skipped }) => commands.length > 0 || skipped !== undefined))
    return [];
  const children = inside.filter(({ depth }) => depth === loop.depth + 1);
  // The loader gives each iteration its title as its note (`step-loop.ts`), which sets it apart from a plain group.
  const areRounds = children.every((step) => isGroup(step) && step.note === step.title);
  return areRounds ? children.filter(({ passed }) => passed) : [];
}

function isWithin(step: StepResult, { path }: StepResult): boolean {
  return step.path === path || step.path.startsWith(`${path}.`);
}

export function collapsibleSections(steps: readonly StepResult[]): StepResult[] {
  const sections = steps.filter(
    (step) => step.depth === 0 && !step.setup && step.name !== undefined && isGroup(step),
  );
  return sections.slice(0, -1).filter(({ passed, skipped }) => passed && skipped === undefined);
}

function isGroup({ verb }: StepResult): boolean {
  return verb === 'steps' || verb === 'parallel';
}

interface Gutter {
  readonly mark: string;
  readonly time: string;
  readonly host: string;
}

const BLANK: Gutter = { mark: '', time: '', host: '' };

class TranscriptBuilder {
  readonly lines: string[] = [];
  private readonly style: Style;
  private readonly timeWidth: number;
  private readonly hostWidth: number;
  private readonly room: number;
  private readonly cutsOutput: boolean;

  constructor(
    steps: readonly StepResult[],
    { style, columns, brief = false, cutsOutput = brief }: TranscriptOptions,
    /** False if the failure report quotes the relevant line, so that even a failed command's output may be cut. */
    private readonly needsFailedOutput: boolean,
  ) {
    this.style = style;
    this.cutsOutput = cutsOutput;

    const timeWidths = steps.map((step) => formatTimestamp(step.endMs).length);
    const hostWidths = steps.flatMap((step) =>
      step.commands.map((command) => displayWidth(hostLabel(command))),
    );
    this.timeWidth = Math.max(6, ...timeWidths);
    this.hostWidth = Math.max(2, ...hostWidths);

    const gutter = this.timeWidth + this.hostWidth + 7;
    const room = (columns ?? Number.POSITIVE_INFINITY) - gutter;
    this.room = room < MIN_ROOM ? Number.POSITIVE_INFINITY : room;
  }

  addPassedStart(
    { start, uptimeMs }: Pick<ScenarioResult, 'start' | 'uptimeMs'>,
    setup: readonly StepResult[],
  ): void {
    const end = Math.max(...setup.map((step) => step.endMs));
    const uptime = uptimeMs ? `, including ${humanDuration(uptimeMs)} of uptime` : '';
    const size = `(${pluralize(setup.length, 'step')}, ${humanDuration(end)}${uptime})`;
    this.lines.push(`   start: ${start}  ${this.style.dim(size)}`);
  }

  /** Prints the setup steps of a failed start. The short form skips to the last command up to the failure. */
  addFailedStart(setup: readonly StepResult[]): void {
    const failedIndex = setup.findIndex((step) => !step.passed && !isGroup(step));
    const lastCommandIndex = setup.findLastIndex(
      ({ commands }, at) => at <= failedIndex && commands.length > 0,
    );
    const firstShown = this.cutsOutput ? Math.max(0, lastCommandIndex) : 0;
    if (firstShown > 0)
      this.lines.push(this.style.dim(`   start: ${pluralize(firstShown, 'earlier step')}`));
    for (const step of setup.slice(firstShown)) this.addStep(step);
  }

  addCollapsedSections(sections: readonly StepResult[], steps: readonly StepResult[]): void {
    const width = Math.max(0, ...sections.map(({ name = '' }) => displayWidth(name)));
    for (const { path, name = '', startMs, endMs } of sections) {
      const inside = steps.filter((step) => step.path.startsWith(`${path}.`) && !isGroup(step));
      const size = `${padStart(pluralize(inside.length, 'step'), 8)}  ${padStart(humanDuration(endMs - startMs), 8)}`;
      this.lines.push(`${this.mark(true)}  ${padEnd(name, width)}  ${this.style.dim(size)}`);
    }
  }

  addCollapsedRounds(passed: readonly StepResult[]): void {
    const last = passed.at(-1);
    if (!last) return;
    const gutter = { mark: this.mark(true), time: formatTimestamp(last.endMs), host: '' };
    this.addRow(
      gutter,
      `${pluralize(passed.length, 'round')} passed, up to ${last.title}`,
      this.style.cyan,
    );
  }

  addStep(step: StepResult): void {
    const { style } = this;
    if (step.skipped !== undefined) {
      const gutter = { mark: '-', time: formatTimestamp(step.endMs), host: '' };
      return this.addRow(
        gutter,
        `${step.name ?? step.title}   (skipped: ${step.skipped})`,
        style.dim,
      );
    }

    if (step.name !== undefined) {
      if (this.lines.length > 0) this.lines.push('');
      this.lines.push(`   ${style.bold(step.name)}`);
    }
    if (step.note !== undefined) {
      for (const line of step.note.trimEnd().split('\n'))
        this.addRow(BLANK, `# ${line}`, style.dim);
    }
    if (isGroup(step)) return;

    if (step.commands.length === 0) this.addStepWithoutCommand(step);
    for (const [at, command] of step.commands.entries()) {
      const isLast = at === step.commands.length - 1;
      this.addCommand(command, step, step.passed || !isLast);
    }
  }

  private addStepWithoutCommand(step: StepResult): void {
    const { style } = this;
    const colour = step.verb === 'fault' || step.verb === 'heal' ? style.yellow : style.cyan;
    const gutter = { mark: this.mark(step.passed), time: formatTimestamp(step.endMs), host: '' };
    this.addRow(gutter, step.title + hitRemark(step) + formatWait(step), colour, wrapWords);
  }

  private addCommand(command: CommandResult, step: StepResult, passed: boolean): void {
    const { style } = this;
    const { terminal, prompt, text, attempts, exit } = command;
    const isTyped = command.output.some(({ stream }) => stream === 'typed');
    const time = formatTimestamp(commandTimeMs(command, step));
    const gutter = { mark: this.mark(passed), time, host: hostLabel(command) };
    const commandLine = { stream: 'typed', prompt, text } as const;
    // Prepend the command line if the output lacks it. Skip named terminals, which can print without a new command.
    const screen =
      isTyped || terminal !== undefined ? command.output : [commandLine, ...command.output];
    const isCut = this.cutsOutput && (passed || step.setup || !this.needsFailedOutput);

    // A daemon that fails to start prints its banner first, and its error last.
    const kept = step.setup ? 'last' : 'first';
    const runs = runsOf(screen, ({ stream }) => stream === 'typed');
    for (const [at, run] of runs.entries()) {
      const isOutput = run[0]!.stream !== 'typed';
      this.addScreenParts(run, at === 0 ? gutter : BLANK, isCut && isOutput ? kept : 'all');
    }

    const remarks: string[] = [];
    if (exit !== undefined && exit !== 0) remarks.push(`exit ${exit}`);
    if (attempts > 0) remarks.push(`${attempts + 1} attempts`);
    if (remarks.length > 0) this.addRow(BLANK, `[${remarks.join(', ')}]`, style.dim);
  }

  /** Prints either commands, each with its prompt (and `> ` before each here-document line), or their output. */
  private addScreenParts(
    parts: readonly ScreenPart[],
    gutter: Gutter,
    kept: 'all' | 'first' | 'last',
  ): void {
    const { style } = this;
    const lines = parts.flatMap((part) => {
      if (part.stream === 'typed') {
        const withPrompt = (line: string, at: number) => (at === 0 ? part.prompt : '> ') + line;
        return part.text.split('\n').map((line, at) => [withPrompt(line, at), style.bold] as const);
      }
      const colour = part.stream === 'stderr' ? style.dim : undefined;
      const printed = part.text.replace(/\n$/, '').split('\n');
      return printed.map((line) => [line, colour] as const);
    });
    const excessLines = lines.length - BRIEF_OUTPUT_LINES;
    // Omitting a single line would save nothing, since the count takes a line too.
    if (kept !== 'all' && excessLines > 1) {
      const firstOmitted = kept === 'first' ? BRIEF_OUTPUT_LINES : 0;
      lines.splice(firstOmitted, excessLines, [
        `… ${pluralize(excessLines, 'more line')}`,
        style.dim,
      ]);
    }

    for (const [at, [text, colour]] of lines.entries())
      this.addRow(at === 0 ? gutter : BLANK, text, colour);
  }

  private mark(passed: boolean): string {
    return passed ? this.style.green('✓') : this.style.red('✗');
  }

  private addRow(
    gutter: Gutter,
    text: string,
    colour?: (text: string) => string,
    split = wrap,
  ): void {
    const { style } = this;
    const time = style.dim(padStart(gutter.time, this.timeWidth));
    const host = style.cyan(padEnd(gutter.host, this.hostWidth));
    const bar = style.dim('│');
    const [first = '', ...more] = split(sanitizeLine(text), this.room);
    const paint = (line: string) => (colour && line !== '' ? colour(line) : line);
    const blank = ' '.repeat(this.timeWidth + this.hostWidth + 4);
    this.lines.push(`${gutter.mark || ' '} ${time} ${host} ${bar} ${paint(first)}`.trimEnd());
    for (const line of more) this.lines.push(`${blank}${bar} ${paint(line)}`.trimEnd());
  }
}

/** The call that a fault hit, and the hosts unless the user has named them all: ` (hit m2)`. */
export function hitRemark({ title, subject = title, hit = [], hitCall }: StepResult): string {
  const words = subject.split(/[\s,[\]]+/);
  const parts = hit.every((host) => words.includes(host)) ? [] : [formatHosts(hit)];
  if (hitCall) parts.push(formatHitCall(hitCall));
  return parts.length > 0 ? ` (hit ${parts.join(': ')})` : '';
}

function formatHitCall({ name, paths, place }: HitCall): string {
  const shown = paths.length > MAX_HIT_PATHS ? [...paths.slice(0, MAX_HIT_PATHS), '…'] : paths;
  return sanitizeLine([name, ...shown, ...(place ? ['at', place] : [])].join(' '));
}

/** How long a check took to become true, and how long it stayed true: ` (after 1.2 s, held for 30.0 s)`. */
function formatWait({ verb, passed, startMs, endMs, heldAfterMs, heldForMs }: StepResult): string {
  if (verb !== 'expect' || !passed) return '';
  const waitedMs = heldAfterMs ?? endMs - startMs - (heldForMs ?? 0);
  const parts = [
    ...(waitedMs >= MIN_WAIT_MS ? [`after ${humanDuration(waitedMs)}`] : []),
    ...(heldForMs === undefined ? [] : [`held for ${humanDuration(heldForMs)}`]),
  ];
  return parts.length > 0 ? ` (${parts.join(', ')})` : '';
}

/** Wraps the title of a step between words, but not inside parentheses. Output wraps as on its terminal. */
function wrapWords(title: string, width: number): string[] {
  if (displayWidth(title) <= width) return [title];
  const words = title.match(WORD_OR_FINAL_REMARK) ?? [];
  return packLines(words, ' ', width).flatMap((line) => wrap(line, width));
}

/** `m1`, or `c1 alice` for a named terminal. */
function hostLabel({ host, terminal }: CommandResult): string {
  return terminal === undefined ? host : `${host} ${terminal}`;
}
