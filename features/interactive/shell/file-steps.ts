/** Finds the steps of a scenario file by line, to stop at them and display them. */

import { msg } from '../../../core/base/errors/message.ts';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import type { MapEntry, SourceNode } from '../../../core/plugin/values/source.ts';
import type { Breakpoints, PauseState } from '../../../core/runner/modes/interactive-client.ts';
import { readYaml } from '../../../core/scenario/load/read-yaml.ts';
import type { ScenarioModel } from '../../../core/scenario/model.ts';
import { isVerb } from '../../../core/scenario/verbs/index.ts';
import type { Style } from '../../../report/text/style.ts';
import type { TypedStep } from './plain-step.ts';
import { formatStep } from './step-text.ts';

interface FileStep {
  /** The location of the step's verb, by which the run identifies the step. */
  readonly verb: MapEntry;
  /** The step's first line. `to` is its last line or, for a group, the line before its first child. */
  readonly from: number;
  readonly to: number;
}

/** Marks a step that was typed after the last step of the file. */
export const AFTER_LAST_STEP = Number.MAX_SAFE_INTEGER;

/** Maximum number of lines shown for a step. */
const MAX_LINES = 12;
const MAX_SUGGESTED_STEPS = 12;

export class FileSteps {
  private readonly lines: readonly string[];
  private readonly steps: readonly FileStep[];

  constructor(
    private readonly scenario: ScenarioModel,
    text: string,
  ) {
    this.lines = text.split('\n');
    const { root } = readYaml(scenario.file, text);
    const timeline = root?.kind === 'map' && root.entries.find(({ key }) => key === 'timeline');
    const stepNodes = timeline ? [...stepsIn(timeline.value)] : [];
    const { last } = scenario.timelineLines;
    this.steps = stepNodes.map(({ verb, from }, at) => {
      const to = Math.max(from, (stepNodes[at + 1]?.from ?? last + 1) - 1);
      return { verb, from, to: this.lastContentLine(from, to) };
    });
  }

  /** Returns the breakpoint for the step at a line. @throws QuorateError shell/no-step */
  stopAt(line: number): NonNullable<Breakpoints['at']> {
    const { file, timelineLines } = this.scenario;
    const step = this.steps.findLast(({ from }) => from <= line);
    if (!step || line > timelineLines.last) {
      const listedLines = this.steps.map(({ from }) => from).slice(0, MAX_SUGGESTED_STEPS);
      const lines = listedLines.join(', ') + (this.steps.length > listedLines.length ? ', …' : '');
      throw new QuorateError('shell/no-step', { file, line, lines });
    }
    return step.verb.keyAt;
  }

  describe({ step, timeMs }: PauseState, style: Style): string[] {
    if (!step) return [];
    const fileStep = this.steps.find(({ verb }) => verb.keyAt.line === step.line);
    const place = style.dim(`${step.file}:${step.line}   at ${(timeMs / 1_000).toFixed(3)} s`);
    if (!fileStep) return ['', `${style.bold(step.title)}   ${place}`];
    const { from, to } = fileStep;
    const shown = this.lines.slice(from - 1, Math.min(to, from + MAX_LINES - 1));
    const width = String(to).length;
    const text = shown.map((line, at) => {
      return `${style.dim(`${String(from + at).padStart(width)} |`)} ${line.trimEnd()}`;
    });
    return ['', place, ...text, ...(to - from >= MAX_LINES ? [style.dim('  …')] : [])];
  }

  /** The file with the typed steps inserted where they ran. @throws QuorateError */
  textWith(typed: readonly TypedStep[]): string {
    const lines = [...this.lines];
    // Insert from the bottom up, so that earlier line numbers stay valid.
    const lastFirst = typed.toReversed().sort((a, b) => (b.before ?? 0) - (a.before ?? 0));
    for (const { step, before } of lastFirst) {
      const isLast = before === AFTER_LAST_STEP;
      // A step that goes at the end takes its indentation from the file's first step, which is never nested.
      const anchor = this.steps.find(({ verb }) => isLast || verb.keyAt.line === before);
      const anchorIndex = (anchor?.from ?? 0) - 1;
      const [, indent] = /^(\s*)- /.exec(lines[anchorIndex] ?? '') ?? [];
      const at = isLast ? Math.max(...this.steps.map(({ to }) => to)) : anchorIndex;

      if (indent === undefined) {
        const why = msg`[cannot-insert-steps] typed steps can only be inserted before a step that starts its own line`;
        throw new QuorateError('shell/not-now', { word: 'save', why });
      }

      lines.splice(at, 0, formatStep(step, indent).trimEnd());
    }

    return lines.join('\n');
  }

  /** Returns a step's last line number, excluding trailing blank lines and comments, which belong to the next step. */
  private lastContentLine(from: number, to: number): number {
    let last = to;
    while (last > from && /^\s*(#.*)?$/.test(this.lines[last - 1] ?? '')) last--;
    return last;
  }
}

/** All steps in file order; groups precede their steps. */
function* stepsIn(list: SourceNode): Generator<{ verb: MapEntry; from: number }> {
  if (list.kind !== 'list') return;
  for (const item of list.items) {
    if (item.kind !== 'map') continue;
    const verbs = item.entries.filter(({ key }) => isVerb(key));
    const verb = verbs.find(({ key }) => key !== 'expect') ?? verbs[0];
    if (!verb) continue;
    yield { verb, from: item.entries[0]!.keyAt.line };
    yield* stepsIn(verb.value);
  }
}
