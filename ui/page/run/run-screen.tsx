/** The screen of one run. Runs the scenario first if there is no result with a chart yet. */

import { useEffect, useState } from 'preact/hooks';
import { isRealRun } from '../../../report/outcome.ts';
import { type Address, toFragment } from '../address.ts';
import { findLessonByFile, lessonAddress } from '../course/lessons.ts';
import { saveWork } from '../lab/saved-work.ts';
import { language } from '../language/language.ts';
import { ErrorScreen } from '../parts/error-screen.tsx';
import { useStore } from '../parts/hooks.ts';
import { Progress } from '../parts/progress.tsx';
import { Title } from '../parts/title.tsx';
import type { Workspace } from '../workspace.ts';
import { RunView } from './run-view.tsx';
import { TracelessRun } from './traceless-run.tsx';

interface RunScreenProps {
  readonly workspace: Workspace;
  readonly address: Address & { readonly screen: 'run' };
}

export function RunScreen({ workspace, address }: RunScreenProps) {
  const { file, index, seed } = address;
  useStore(workspace.runs);

  const files = useStore(workspace.files);
  const lesson = findLessonByFile(useStore(workspace.course), file);
  const run = workspace.runAt({ file, index }, seed);
  const isReal = run !== undefined && isRealRun(run.result);
  const [error, setError] = useState<Error>();
  useEffect(() => {
    setError(undefined);
    if (isReal) return;

    const play = async () => {
      const { isCluster, exercise } = await workspace.infoOf({ file, index });
      if (isCluster || exercise) location.replace(toFragment({ ...address, screen: 'lab' }));
      else await workspace.open({ file, index }, seed);
    };

    if (!run?.chart) play().catch(setError);
    else if (lesson && !lesson.lessonStart) saveWork(lessonAddress(lesson), { isDone: true });
  }, [file, index, seed, files, run?.chart === undefined]);

  if (error) return <ErrorScreen workspace={workspace} error={error} />;
  if (isReal && !run.chart) return <TracelessRun workspace={workspace} run={run} />;
  if (!run?.chart) {
    return (
      <main>
        <Title workspace={workspace} name={lesson?.[language.value].title ?? file} />
        <Progress workspace={workspace} />
      </main>
    );
  }
  if (run.chart.hosts.length === 0) return <TracelessRun workspace={workspace} run={run} />;

  return (
    <RunView key={run.result.traceHash} workspace={workspace} run={{ ...run, chart: run.chart }} />
  );
}
