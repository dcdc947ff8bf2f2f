/** The toolbar of an interactive session: faults for the selected host or process, wait and undo. */

import type { ComponentChild } from 'preact';
import { useState } from 'preact/hooks';
import type { RunChart } from '../../../core/result/chart.ts';
import { type PageText, t } from '../language/language.ts';
import { useStore } from '../parts/hooks.ts';
import { useHostNames } from '../parts/host-names.ts';
import {
  availableFaultActions,
  type FaultTarget,
  hasLastingFault,
  listFaultTargets,
} from './actions.ts';
import type { LabSession } from './session.ts';

interface ToolsProps {
  readonly session: LabSession;
  readonly chart: RunChart;
  readonly target: FaultTarget;
  onTarget(target: FaultTarget): void;
}

export function LabToolbar({ session, chart, target, onTarget }: ToolsProps) {
  const { exercise } = session.options.info;
  const isReady = useStore(session.isReady);
  const steps = useStore(session.steps);
  const result = useStore(session.result);
  const [seconds, setSeconds] = useState(10);

  const allowsFaults = exercise?.allowsFaults ?? true;
  const isRunning = !isReady && !result;
  const canUndo = !isRunning && steps.some(({ byHand }) => byHand);

  const button = (label: PageText, line: string) => (
    <button
      key={line}
      type="button"
      disabled={!isReady}
      title={t('types {line}', { line })}
      onClick={() => session.type(target.host, line)}
    >
      {t(label)}
    </button>
  );

  return (
    <div class="tools" role="toolbar" aria-label={t('Lab')}>
      <output>{isRunning ? t('running …') : ''}</output>
      {allowsFaults && <FaultTools {...{ chart, target, onTarget, button }} />}
      <span class="group">
        {button('Wait', `:wait ${seconds}s`)}
        <span class="seconds">
          <input
            type="number"
            min={1}
            value={seconds}
            aria-label={t('Seconds to wait')}
            onInput={({ currentTarget }) => setSeconds(currentTarget.valueAsNumber || 1)}
          />{' '}
          s
        </span>
      </span>
      <button type="button" disabled={!canUndo} onClick={() => session.undo()}>
        {t('Undo')}
      </button>
    </div>
  );
}

interface FaultToolsProps extends Omit<ToolsProps, 'session'> {
  /** Renders a button that types a line. */
  button(label: PageText, line: string): ComponentChild;
}

function FaultTools({ chart, target, onTarget, button }: FaultToolsProps) {
  const names = useHostNames();
  const targets = listFaultTargets(chart);
  const chosen = indexOfTarget(targets, target);

  return (
    <>
      <select
        aria-label={t('Target of the buttons')}
        value={chosen}
        onChange={({ currentTarget }) => onTarget(targets[currentTarget.selectedIndex]!)}
      >
        {targets.map(({ host, role }, at) => (
          <option key={`${host} ${role}`} value={at}>
            {role === undefined ? names.of(host) : `${names.of(host)} ${role}`}
          </option>
        ))}
      </select>
      {availableFaultActions(chart, targets[chosen]!).map(({ label, line }) => button(label, line))}
      {hasLastingFault(chart) && button('Heal', ':heal')}
    </>
  );
}

/** If the selected process has ended, its host takes its place. */
function indexOfTarget(targets: readonly FaultTarget[], { host, role }: FaultTarget): number {
  const index = targets.findIndex((target) => target.host === host && target.role === role);
  if (index >= 0) return index;
  return targets.findIndex((target) => target.host === host && target.role === undefined);
}
