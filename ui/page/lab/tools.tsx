/** Buttons that type commands: into a process or host that the reader chose, and for the whole lab. */

import { useState } from 'preact/hooks';
import type { RunChart } from '../../../core/scenario/chart.ts';
import type { ExerciseInfo } from '../../engine/protocol.ts';
import { useStore } from '../store.ts';
import { actionsOn, hasLastingFault, type Target, targetsOf } from './actions.ts';
import type { LabSession } from './session.ts';

interface ToolsProps {
  readonly session: LabSession;
  readonly chart: RunChart;
  readonly target: Target;
  onTarget(target: Target): void;
  readonly exercise: ExerciseInfo | undefined;
  onSave(): void;
  onAgain(): void;
}

export function Tools({ session, chart, target, exercise, onTarget, onSave, onAgain }: ToolsProps) {
  const isReady = useStore(session.isReady);
  const steps = useStore(session.steps);
  const result = useStore(session.result);
  const [seconds, setSeconds] = useState(10);
  const targets = targetsOf(chart);
  // A process that has ended leaves its host.
  const at = (role: string | undefined) =>
    targets.findIndex((one) => one.host === target.host && one.role === role);
  const chosen = at(target.role) >= 0 ? at(target.role) : at(undefined);
  const button = (label: string, line: string) => (
    <button
      key={line}
      type="button"
      disabled={!isReady}
      title={`types ${line}`}
      onClick={() => session.type(target.host, line)}
    >
      {label}
    </button>
  );
  return (
    <div class="tools" role="toolbar" aria-label="Lab">
      {(exercise?.allowsFaults ?? true) && (
        <>
          <select
            aria-label="What the buttons act on"
            value={chosen}
            onChange={({ currentTarget }) => onTarget(targets[currentTarget.selectedIndex]!)}
          >
            {targets.map(({ host, role }, at) => (
              <option key={`${host} ${role}`} value={at}>
                {role === undefined ? host : `${host} ${role}`}
              </option>
            ))}
          </select>
          {actionsOn(chart, targets[chosen]!).map(({ label, line }) => button(label, line))}
          {hasLastingFault(chart) && button('Heal', ':heal')}
        </>
      )}
      <span class="group">
        {button('Wait', `:wait ${seconds}s`)}
        <input
          type="number"
          min={1}
          value={seconds}
          aria-label="Seconds to wait"
          onInput={({ currentTarget }) => setSeconds(currentTarget.valueAsNumber || 1)}
        />
        s
      </span>
      <span class="group">
        <button
          type="button"
          disabled={!(isReady || result) || !steps.some(({ byHand }) => byHand)}
          onClick={() => session.undo()}
        >
          Undo
        </button>
        <button
          type="button"
          disabled={!steps.some(({ byHand }) => byHand)}
          onClick={() => confirm('Forget all your steps?') && onAgain()}
        >
          Start again
        </button>
        <button type="button" disabled={!isReady} onClick={onSave}>
          {exercise ? 'Save answer' : 'Save as YAML'}
        </button>
      </span>
    </div>
  );
}
