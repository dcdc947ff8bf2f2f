/** The Calls tab: the diagram, or else why it has no calls to show. */

import { useMemo } from 'preact/hooks';
import type { RunCalls } from '../../engine/protocol.ts';
import { t, translateField } from '../language/language.ts';
import { Paragraph } from '../parts/inline-markup.tsx';
import { BusyIndicator } from '../parts/progress.tsx';
import { CallsView, type CallsViewProps } from './calls-view.tsx';
import type { LoadedCalls } from './use-calls.ts';

export type CallsPanelProps = Omit<CallsViewProps, keyof RunCalls> & {
  readonly loaded: LoadedCalls;
};

export function CallsPanel({ loaded: { calls, error }, ...view }: CallsPanelProps) {
  // Without a replay, a report still has the states, the faults and the calls that its failure names.
  const reported = useMemo((): RunCalls => {
    const failing = (view.failure?.calls ?? []).toSorted((a, b) => a.startMs - b.startMs);
    return { log: { calls: failing, console: [], events: [] }, events: [] };
  }, [view.failure]);
  if (!calls && !error) return <BusyIndicator title={t('Collecting the calls …')} />;

  return (
    <div class="calls-panel">
      {error && (
        <Paragraph
          class="note bad"
          text={t('Calls are unavailable because the run cannot be replayed here: {why}', {
            why: translateField(error, 'message'),
          })}
        />
      )}
      {calls?.log.calls.length === 0 && (
        <p class="note">
          {t(
            'No calls yet. The log records ZooKeeper requests, RPC and HTTP, but not plain TCP or UDP.',
          )}
        </p>
      )}
      <CallsView {...view} {...(calls ?? reported)} />
    </div>
  );
}
