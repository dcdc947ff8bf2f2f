/** Read-only terminals of a finished run, as they were at the selected time. */

import { useMemo } from 'preact/hooks';
import type { RunChart } from '../../../core/scenario/chart.ts';
import type { ScreenPart } from '../../../core/scenario/result.ts';
import { binarySearch } from '../chart/search.ts';
import { t } from '../language/language.ts';
import { TerminalColumns } from './columns.tsx';
import { type RecordedTerminal, recordedTerminals, screenAt } from './screens.ts';

interface RecordedTerminalsProps {
  readonly chart: RunChart;
  readonly momentMs: number;
}

export function RecordedTerminals({ chart, momentMs }: RecordedTerminalsProps) {
  const hosts = chart.hosts.map(({ name }) => name);
  const terminals = useMemo(() => recordedTerminals(hosts, chart.screens), [chart]);
  if (terminals.length === 0) return <p class="empty">{t('This run has no commands.')}</p>;
  const columns = terminals.map((recorded) => ({
    key: `${recorded.host} ${recorded.terminal}`,
    title: recorded.terminal === 'main' ? recorded.host : `${recorded.host} ${recorded.terminal}`,
    content: () => <TerminalSnapshot recorded={recorded} momentMs={momentMs} />,
  }));
  const { screens } = chart;
  const last = screens[binarySearch(screens.length, (at) => screens[at]!.timeMs > momentMs) - 1];
  return <TerminalColumns columns={columns} wanted={last && `${last.host} ${last.terminal}`} />;
}

function TerminalSnapshot(props: { recorded: RecordedTerminal; momentMs: number }) {
  const { parts, isTruncated } = screenAt(props.recorded, props.momentMs);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls is reached with the keyboard
    <div class="still-terminal" tabIndex={0}>
      <pre>
        {isTruncated && <i>{`${t('(earlier output is left out)')}\n`}</i>}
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
