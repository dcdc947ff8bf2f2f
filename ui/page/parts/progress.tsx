/** The progress bar of the current run, with a stop button. */

import type { ComponentChildren } from 'preact';
import type { Text } from '../../../core/base/errors/message.ts';
import { formatTimestamp } from '../../../report/text/units.ts';
import { t, translate } from '../language/language.ts';
import type { Workspace } from '../workspace.ts';
import { useStore } from './hooks.ts';

export function Progress({ workspace }: { workspace: Workspace }) {
  const progress = useStore(workspace.progress);
  const trouble = useStore(workspace.engineError);
  if (trouble !== undefined) {
    return <p class="problem">{t('The engine failed: {why}', { why: trouble })}</p>;
  }
  if (!progress) return <BusyIndicator title={t('Starting the engine …')} />;

  return (
    <BusyIndicator title={t('Running …')} {...progress}>
      <button type="button" onClick={() => workspace.stop()}>
        {t('Stop')}
      </button>
    </BusyIndicator>
  );
}

interface BusyProps {
  readonly title: string;
  readonly timeMs?: number | undefined;
  readonly step?: Text | undefined;
  readonly share?: number;
  readonly children?: ComponentChildren;
}

export function BusyIndicator({ title, timeMs, step, share, children }: BusyProps) {
  return (
    <div class="progress">
      <p role="status">{title}</p>
      {share === undefined ? (
        <progress key="endless" aria-label={title} />
      ) : (
        <progress aria-label={title} value={share} />
      )}
      <small>
        {timeMs !== undefined && <time>{formatTimestamp(timeMs)} s</time>} {translate(step ?? '')}
      </small>
      {children}
    </div>
  );
}
