/** What there is to do, ticked off by the engine when it holds; hints one by one. */

import { useState } from 'preact/hooks';
import type { ExerciseInfo } from '../../engine/protocol.ts';
import { Marked } from '../parts/marked.tsx';
import { useStore } from '../store.ts';
import type { LabSession } from './session.ts';

interface TasksProps {
  readonly session: LabSession;
  readonly exercise: ExerciseInfo | undefined;
  /** How many were shown in an earlier visit. */
  readonly hints: number;
}

export function Tasks({ session, exercise: both, hints }: TasksProps) {
  const exercise = navigator.language.startsWith('zh') ? (both?.zh ?? both) : both;
  const tasks = useStore(session.tasks);
  const done = tasks.filter((task) => task.done).length;
  if (tasks.length === 0 && !exercise) {
    return (
      <p>
        Type commands as on real hosts. <code>:help</code> lists those that control the simulation.
        Time stands still while you type.
      </p>
    );
  }
  return (
    <section aria-labelledby="tasks">
      <h2 id="tasks">
        Tasks <small>{tasks.length > 0 && `${done} of ${tasks.length} done`}</small>
      </h2>
      {exercise && tasks[0]?.title !== exercise.task && (
        <p>
          <Marked text={exercise.task} />
        </p>
      )}
      <ul class="tasks" aria-live="polite">
        {tasks.map(({ title, done }) => (
          <li key={title} class={done ? 'done' : undefined}>
            <span role="img" aria-label={done ? 'done' : 'to do'}>
              {done ? '✓' : '○'}
            </span>{' '}
            <Marked text={title} />
          </li>
        ))}
      </ul>
      {exercise && (
        <Hints
          hints={exercise.hints}
          first={hints}
          onShown={(shown) => session.keep({ hints: shown })}
        />
      )}
    </section>
  );
}

interface HintsProps {
  readonly hints: readonly string[];
  readonly first: number;
  onShown(count: number): void;
}

function Hints({ hints, first, onShown }: HintsProps) {
  const [shown, setShown] = useState(first);
  const next = () => {
    setShown(shown + 1);
    onShown(shown + 1);
  };
  return (
    <>
      <ol class="hints" aria-live="polite">
        {hints.slice(0, shown).map((hint) => (
          <li key={hint}>
            <Marked text={hint} />
          </li>
        ))}
      </ol>
      {shown < hints.length && (
        <button type="button" onClick={next}>
          {shown === 0 ? 'Hint' : 'Next hint'}
        </button>
      )}
    </>
  );
}
