/** The toolbar of an interactive session: faults for the selected host or process, wait and undo. */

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
  const names = useHostNames();
  const isReady = useStore(session.isReady);
  const steps = useStore(session.steps);
  const result = useStore(session.result);
  const [seconds, setSeconds] = useState(10);
  const targets = listFaultTargets(chart);
  // If the selected process has ended, select its host.
  const at = (role: string | undefined) =>
    targets.findIndex((candidate) => candidate.host === target.host && candidate.role === role);
  const chosen = at(target.role) >= 0 ? at(target.role) : at(undefined);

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
      <output>{isReady || result ? '' : t('running …')}</output>
      {(exercise?.allowsFaults ?? true) && (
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
          {availableFaultActions(chart, targets[chosen]!).map(({ label, line }) =>
            button(label, line),
          )}
          {hasLastingFault(chart) && button('Heal', ':heal')}
        </>
      )}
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
      <button
        type="button"
        disabled={!(isReady || result) || !steps.some(({ byHand }) => byHand)}
        onClick={() => session.undo()}
      >
        {t('Undo')}
      </button>
    </div>
  );
}
