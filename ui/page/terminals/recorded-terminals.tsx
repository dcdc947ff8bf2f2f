/** Read-only terminals of a finished run, as they were at the selected time. The set-up is folded away. */

import { useMemo, useState } from 'preact/hooks';
import type { ChartPeriod, RunChart } from '../../../core/result/chart.ts';
import type { ScreenPart } from '../../../core/result/step.ts';
import { binarySearch } from '../chart/search.ts';
import { t } from '../language/language.ts';
import { useHostNames } from '../parts/host-names.ts';
import { TerminalColumns } from './columns.tsx';
import { type RecordedTerminal, recordedTerminals, screenIn } from './screens.ts';

interface RecordedTerminalsProps {
  readonly chart: RunChart;
  readonly setupEndMs: number;
  readonly momentMs: number;
}

export function RecordedTerminals({ chart, setupEndMs, momentMs }: RecordedTerminalsProps) {
  const names = useHostNames();
  const hosts = chart.hosts.map(({ name }) => name);
  const terminals = useMemo(() => recordedTerminals(hosts, chart.screens), [chart]);
  if (terminals.length === 0) return <p class="empty">{t('This run has no commands.')}</p>;

  // Once the selected time is past the set-up, hide its output and the terminals that only it used.
  const period = { fromMs: momentMs >= setupEndMs ? setupEndMs : 0, toMs: momentMs };
  const columns = terminalsToShow(terminals, period).map((recorded) => {
    const { host, terminal } = recorded;
    return {
      key: columnKey(recorded),
      title: terminal === 'main' ? names.of(host) : `${names.of(host)} ${terminal}`,
      content: () => <TerminalSnapshot recorded={recorded} period={period} />,
    };
  });

  return <TerminalColumns columns={columns} wanted={columnWithLatestOutput(chart, period)} />;
}

function terminalsToShow(
  terminals: readonly RecordedTerminal[],
  { fromMs }: ChartPeriod,
): readonly RecordedTerminal[] {
  const stillUsed = terminals.filter(({ screens }) => screens.at(-1)!.timeMs > fromMs);
  return stillUsed.length > 0 ? stillUsed : terminals;
}

function columnWithLatestOutput(
  { screens }: RunChart,
  { fromMs, toMs }: ChartPeriod,
): string | undefined {
  const shownCount = binarySearch(screens.length, (at) => screens[at]!.timeMs > toMs);
  const latest = screens[shownCount - 1];
  return latest && latest.timeMs > fromMs ? columnKey(latest) : undefined;
}

function columnKey({ host, terminal }: Pick<RecordedTerminal, 'host' | 'terminal'>): string {
  return `${host} ${terminal}`;
}

/** What precedes `period` is the set-up. */
function TerminalSnapshot({
  recorded,
  period,
}: {
  recorded: RecordedTerminal;
  period: ChartPeriod;
}) {
  const [showsSetup, setShowsSetup] = useState(false);
  const hasSetup = recorded.screens[0]!.timeMs <= period.fromMs;
  const { parts, isTruncated } = screenIn(recorded, showsSetup ? { ...period, fromMs: 0 } : period);

  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls is reached with the keyboard
    <div class="still-terminal" tabIndex={0}>
      <pre>
        {hasSetup && (
          <button
            type="button"
            class="quiet setup"
            aria-expanded={showsSetup}
            onClick={() => setShowsSetup(!showsSetup)}
          >
            {showsSetup ? '▾' : '▸'} {t('commands that started the cluster')}
          </button>
        )}
        {isTruncated && <i>{`${t('(earlier output is omitted)')}\n`}</i>}
        {parts.map((part, at) => (
          <Part key={at} part={part} />
        ))}
      </pre>
    </div>
  );
}

function Part({ part }: { part: ScreenPart }) {
  if (part.stream !== 'typed') return part.text;
  return (
    <>
      <i>{part.prompt}</i>
      <b>{part.text}</b>
      {'\n'}
    </>
  );
}
