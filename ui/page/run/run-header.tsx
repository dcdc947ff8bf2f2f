/** The header of a run: its name, its result, and links to share it or to continue it in a shell. */

import { useState } from 'preact/hooks';
import { isRealRun, SHORT_HASH_LENGTH } from '../../../report/outcome.ts';
import { toFragment } from '../address.ts';
import { findLessonByFile, lessonAfter, lessonLink } from '../course/lessons.ts';
import type { Run } from '../finished-run.ts';
import { language, t } from '../language/language.ts';
import { Badge } from '../parts/badge.tsx';
import { copyToClipboard } from '../parts/copy.ts';
import { useLoaded, useStore } from '../parts/hooks.ts';
import { ReleaseRemarks } from '../parts/release-remarks.tsx';
import { Title } from '../parts/title.tsx';
import { TimeOfDaySwitch } from '../real/timestamp.tsx';
import { canShare, createShareLink } from '../sharing.ts';
import type { Workspace } from '../workspace.ts';
import { seedLabel } from './seed-label.ts';

interface RunHeaderProps {
  readonly workspace: Workspace;
  readonly run: Run;
}

export function RunHeader({ workspace, run }: RunHeaderProps) {
  const { embedded, files } = workspace;
  const { result, file, index, seed } = run;
  const canReplay = !isRealRun(result);
  const course = useStore(workspace.course);
  const lesson = index === 0 ? findLessonByFile(course, file) : undefined;
  const next = lessonAfter(course, file);
  const [isCopied, setCopied] = useState(false);

  // Skip this for a run from a report, to avoid starting the engine just for the lesson link.
  const [info] = useLoaded(
    () => (run.engineId === undefined ? undefined : workspace.infoOf(run)),
    [],
  );
  const before = info?.lessonStart;

  const share = async () => {
    await copyToClipboard(await createShareLink(file, files.value, index));
    setCopied(true);
  };

  return (
    <Title
      workspace={workspace}
      badge={<Badge result={result} />}
      name={lesson?.[language.value].title ?? result.name}
      place={`${file}:${result.line} · ${describeRun(result)}`}
    >
      <ReleaseRemarks result={result} />
      <TimeOfDaySwitch />
      {canReplay && canShare(embedded) && (
        <button type="button" onClick={share} title={t('A link that contains the scenario')}>
          {t(isCopied ? 'Copied' : 'Copy link')}
        </button>
      )}
      {before !== undefined && (
        <a class="button main" href={toFragment({ screen: 'lab', file, index, before })}>
          {t('Do it yourself')}
        </a>
      )}
      {canReplay && !result.failure && (
        <a class="button" href={toFragment({ screen: 'lab', file, index, seed })}>
          {t('Open a shell at the end')}
        </a>
      )}
      {next && (
        <a class="button" href={lessonLink(next)}>
          {t('Next lesson')}
        </a>
      )}
    </Title>
  );
}

/** A seed and a trace hash identify only a run that can be replayed. */
function describeRun(result: Run['result']): string {
  if (isRealRun(result)) return t('real processes, not deterministic');

  const trace =
    result.traceHash && ` · ${t('trace')} ${result.traceHash.slice(0, SHORT_HASH_LENGTH)}`;
  return seedLabel(result) + trace;
}
