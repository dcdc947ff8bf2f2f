/** The toolbar of the Calls view. */

import type { ComponentChildren } from 'preact';
import { useMemo } from 'preact/hooks';
import { unique } from '../../../core/base/util/lists.ts';
import { t } from '../language/language.ts';
import { useHostNames } from '../parts/host-names.ts';
import type { DiagramEntries } from './entries.ts';
import { type DiagramFilter, showsPeriodic } from './filter.ts';

interface CallFiltersProps {
  /** Before filtering. */
  readonly entries: DiagramEntries;
  readonly filter: DiagramFilter;
  readonly children: ComponentChildren;
  onFilter(filter: DiagramFilter): void;
}

export function CallFilters({ entries, filter, children, onFilter }: CallFiltersProps) {
  const names = useHostNames();
  const choices = useMemo(() => choicesOf(entries), [entries]);

  const menu = (field: keyof typeof choices, label: string, everything: string) => (
    <select
      aria-label={label}
      class={filter[field] === '' ? undefined : 'in-use'}
      value={filter[field]}
      onChange={({ currentTarget }) => onFilter({ ...filter, [field]: currentTarget.value })}
    >
      <option value="">{everything}</option>
      {choices[field].map((choice) => (
        <option key={choice} value={choice}>
          {field === 'host' ? names.of(choice) : choice}
        </option>
      ))}
    </select>
  );

  return (
    <div class="call-filters">
      {menu('host', t('Host'), t('all hosts'))}
      {menu('role', t('Role'), t('all roles'))}
      {menu('method', t('Method'), t('all methods'))}
      <input
        type="search"
        aria-label={t('Path')}
        placeholder={t('Path')}
        class={filter.path === '' ? undefined : 'in-use'}
        value={filter.path}
        onInput={({ currentTarget }) => onFilter({ ...filter, path: currentTarget.value })}
      />
      <label title={t('Only calls that failed or are still unanswered')}>
        <input
          type="checkbox"
          checked={filter.onlyProblems}
          onChange={({ currentTarget }) =>
            onFilter({ ...filter, onlyProblems: currentTarget.checked })
          }
        />
        {t('only problems')}
      </label>
      <label title={t('Also show heartbeats and other periodic calls that succeeded')}>
        <input
          type="checkbox"
          checked={showsPeriodic(filter)}
          disabled={showsPeriodic({ ...filter, withPeriodic: false })}
          onChange={({ currentTarget }) =>
            onFilter({ ...filter, withPeriodic: currentTarget.checked })
          }
        />
        {t('periodic')}
      </label>
      {children}
    </div>
  );
}

function choicesOf({ lifelines, calls }: DiagramEntries) {
  const sorted = (values: string[]) =>
    unique(values).filter(Boolean).sort(new Intl.Collator('en').compare);
  return {
    host: unique(lifelines.map(({ host }) => host)).filter(Boolean),
    role: sorted(lifelines.map(({ role }) => role)),
    method: sorted(calls.map(({ method }) => method)),
  };
}
