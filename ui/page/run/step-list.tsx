/** Lists the steps of a run with their start and duration, and marks the failed one. Clicking a step selects its end time. */

import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { ShortHostNames } from '../../../core/base/util/host-names.ts';
import { runsOf } from '../../../core/base/util/lists.ts';
import type { StepResult } from '../../../core/result/step.ts';
import { translatableTitle } from '../../../core/scenario/step-title.ts';
import { formatTimestamp, humanDuration } from '../../../report/text/units.ts';
import type { LessonLine } from '../../engine/protocol.ts';
import { LineText } from '../lab/line-text.tsx';
import { t, translate } from '../language/language.ts';
import { listHosts, useHostNames } from '../parts/host-names.ts';
import { useRealProcesses } from '../real/real-run.ts';
import { Timestamp } from '../real/timestamp.tsx';

interface StepListProps {
  readonly steps: readonly StepResult[];
  readonly momentMs: number;
  /** Translations of the names of steps. */
  readonly names?: Readonly<Record<string, string>> | undefined;
  onStep(step: StepResult): void;
}

export function StepList({ steps, momentMs, names = {}, onStep }: StepListProps) {
  const setup = steps.filter((step) => step.setup).toSorted(byPath);
  const timeline = steps.filter((step) => !step.setup).toSorted(byPath);
  // Remembers the clicked step, because the time is ambiguous: one step ends when the next starts.
  const [clicked, setClicked] = useState<StepResult>();
  const isClicked = clicked?.endMs === momentMs && steps.includes(clicked);
  const current = isClicked ? clicked : stepAt([...setup, ...timeline], momentMs);

  const listOf = (list: readonly StepResult[]) => (
    <ol onKeyDown={moveFocus}>
      {list.map((step) => (
        <Step
          key={step.path}
          step={step}
          name={step.name && Object.hasOwn(names, step.name) ? names[step.name] : step.name}
          isCurrent={step === current}
          isTabStop={step === (current && list.includes(current) ? current : list[0])}
          onClick={() => {
            setClicked(step);
            onStep(step);
          }}
        />
      ))}
    </ol>
  );

  const setupMs = steps.findLast((step) => step.setup)?.endMs;
  return (
    <nav class="steps" aria-label={t('Steps')}>
      {setupMs !== undefined && (
        <details>
          <summary>
            {t('start: {count} steps, {time}', {
              count: setup.length,
              time: humanDuration(setupMs),
            })}
          </summary>
          {listOf(setup)}
        </details>
      )}
      {listOf(timeline)}
    </nav>
  );
}

/** The last step that has started by this time. */
export function stepAt(steps: readonly StepResult[], timeMs: number): StepResult | undefined {
  return steps.findLast(({ startMs, verb }) => verb !== 'steps' && startMs <= timeMs);
}

/** Moves the focus within the list with the arrow keys. The whole list is a single Tab stop. */
function moveFocus(event: KeyboardEvent): void {
  const buttons = [...(event.currentTarget as HTMLElement).querySelectorAll('button')];
  const at = buttons.indexOf(event.target as HTMLButtonElement);
  const to = { ArrowUp: at - 1, ArrowDown: at + 1, Home: 0, End: buttons.length - 1 }[event.key];
  if (to === undefined) return;
  event.preventDefault();
  buttons[to]?.focus();
}

interface StepProps {
  readonly step: StepResult;
  readonly name: string | undefined;
  readonly isCurrent: boolean;
  readonly isTabStop: boolean;
  onClick(): void;
}

function Step({ step, name, isCurrent, isTabStop, onClick }: StepProps) {
  const { verb, startMs, endMs, depth } = step;
  const hostNames = useHostNames();
  const isReal = useRealProcesses() !== undefined;
  const item = useRef<HTMLLIElement>(null);
  useLayoutEffect(() => {
    // Scroll only if the list has its own scroll bar. In the narrow layout, the whole page would jump.
    const list = item.current!.closest('nav')!;
    const canScroll = list.scrollHeight > list.clientHeight;
    if (isCurrent && canScroll) item.current!.scrollIntoView({ block: 'nearest' });
  }, [isCurrent]);
  const isGroup = verb === 'steps' || verb === 'parallel';
  const mark = markOf(step);

  const commands = commandsOf(step, hostNames);
  return (
    <li ref={item} class={`${isGroup ? 'group' : ''} ${mark}`} style={{ '--depth': depth }}>
      <button
        type="button"
        aria-current={isCurrent ? 'step' : undefined}
        tabIndex={isTabStop ? 0 : -1}
        title={t(
          isReal ? '{from} s to {to} s into the run' : '{from} s to {to} s of simulated time',
          {
            from: formatTimestamp(startMs),
            to: formatTimestamp(endMs),
          },
        )}
        onClick={onClick}
      >
        <Timestamp atMs={startMs} />
        <span>
          {mark && <strong>{t(mark)} </strong>}
          {name ??
            (commands.length === 0 && (
              <>
                {step.hosts && <code class="at-host">{listHosts(step.hosts, hostNames)}</code>}{' '}
                {hostNames.inText(translate(translatableTitle(step)))}
              </>
            ))}
          {commands.map((line, at) => (
            <LineText key={at} line={line} />
          ))}
        </span>
        {mark !== 'skipped' && <small>{humanDuration(endMs - startMs)}</small>}
      </button>
    </li>
  );
}

function markOf({ passed, skipped }: StepResult): 'skipped' | 'failed' | '' {
  if (skipped !== undefined) return 'skipped';
  return passed ? '' : 'failed';
}

/** Merges consecutive identical commands into one line with all their hosts. */
function commandsOf({ commands }: StepResult, names: ShortHostNames): LessonLine[] {
  const typed = commands.filter(({ text }) => text !== '');
  return runsOf(typed, ({ text }) => text).map((equalCommands) => ({
    host: listHosts(
      equalCommands.map(({ host }) => host),
      names,
    ),
    text: equalCommands[0]!.text,
  }));
}

const numericCollator = new Intl.Collator('en', { numeric: true });

/** Orders steps by path: `2`, `2.1`, `2.9`, `2.10`. Needed because a run's result lists a group after its steps. */
function byPath(a: StepResult, b: StepResult): number {
  return numericCollator.compare(a.path, b.path);
}
