/** The steps of a run. The failed one is marked, and a click goes to the end of a step. */

import { useLayoutEffect, useRef } from 'preact/hooks';
import { duration } from '../../../core/report/units.ts';
import type { StepResult } from '../../../core/scenario/result.ts';
import { t, told } from '../language/language.ts';

interface StepListProps {
  readonly steps: readonly StepResult[];
  readonly momentMs: number;
  /** The name of a step -> what is shown for it. */
  readonly names?: Readonly<Record<string, string>> | undefined;
  onStep(step: StepResult): void;
}

export function StepList({ steps, ...more }: StepListProps) {
  const setup = steps.filter((step) => step.setup);
  const own = steps.filter((step) => !step.setup).toSorted(byPath);
  const last = setup.at(-1);
  return (
    <nav class="steps" aria-label={t('Steps')}>
      {last && (
        <details>
          <summary>
            {t('start: {count} steps, {time}', { count: setup.length, time: duration(last.endMs) })}
          </summary>
          <Steps steps={setup.toSorted(byPath)} {...more} />
        </details>
      )}
      <Steps steps={own} {...more} />
    </nav>
  );
}

/** The last one that has begun by then. */
export function stepAt(steps: readonly StepResult[], timeMs: number): StepResult | undefined {
  return steps.findLast(({ startMs, verb }) => verb !== 'steps' && startMs <= timeMs);
}

function Steps({ steps, momentMs, names = {}, onStep }: StepListProps) {
  const leaf = stepAt(steps, momentMs);
  const nameOf = ({ name }: StepResult) =>
    name && Object.hasOwn(names, name) ? names[name] : name;
  return (
    <ol>
      {steps.map((step) => (
        <Step
          key={step.path}
          step={step}
          name={nameOf(step)}
          isCurrent={step === leaf}
          onStep={onStep}
        />
      ))}
    </ol>
  );
}

interface StepProps {
  readonly step: StepResult;
  readonly name: string | undefined;
  readonly isCurrent: boolean;
  onStep(step: StepResult): void;
}

function Step({ step, name, isCurrent, onStep }: StepProps) {
  const { verb, passed, skipped, startMs, depth } = step;
  const item = useRef<HTMLLIElement>(null);
  useLayoutEffect(() => {
    // Only inside the list: on a narrow page, which scrolls as a whole, the reader would be moved.
    const list = item.current!.closest('nav')!;
    const canScroll = list.scrollHeight > list.clientHeight;
    if (isCurrent && canScroll) item.current!.scrollIntoView({ block: 'nearest' });
  }, [isCurrent]);
  const isGroup = verb === 'steps' || verb === 'parallel';
  const mark = skipped !== undefined ? 'skipped' : passed ? '' : 'failed';
  const title = step.title.startsWith(`${verb}: `) ? step.title.slice(verb.length + 2) : undefined;
  return (
    <li ref={item} class={`${isGroup ? 'group' : ''} ${mark}`} style={{ '--depth': depth }}>
      <button
        type="button"
        aria-current={isCurrent ? 'step' : undefined}
        title={step.title}
        onClick={() => onStep(step)}
      >
        <time>{(startMs / 1_000).toFixed(1)}</time>
        <span>
          {mark && <strong>{t(mark)} </strong>}
          {name ?? (
            <>
              <i>{title === undefined ? '' : told(verb)}</i>{' '}
              {verb === 'fault' ? told(title ?? '') : (title ?? told(step.title))}
            </>
          )}
        </span>
      </button>
    </li>
  );
}

/** `2` stands before `2.1`, and `2.9` before `2.10`. Results list a group after its steps. */
const numbers = new Intl.Collator('en', { numeric: true });

function byPath(one: StepResult, other: StepResult): number {
  return numbers.compare(one.path, other.path);
}
