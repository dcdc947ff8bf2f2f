/** The header of an interactive session, with the buttons that save or discard all steps. */

import { useState } from 'preact/hooks';
import { displayName, findLessonByFile } from '../course/lessons.ts';
import { t } from '../language/language.ts';
import { useStore } from '../parts/hooks.ts';
import { Title } from '../parts/title.tsx';
import { SaveDialog } from './save-dialog.tsx';
import type { LabSession } from './session.ts';

interface LabHeaderProps {
  readonly session: LabSession;
  readonly answer: string | undefined;
  onAgain(): void;
}

export function LabHeader({ session, answer, onAgain }: LabHeaderProps) {
  const { workspace, info, request } = session.options;
  const isReady = useStore(session.isReady);
  const result = useStore(session.result);
  const typed = useStore(session.typed);
  const [isSaving, setSaving] = useState(false);
  const { file, exercise } = info;
  const lesson = findLessonByFile(useStore(workspace.course), file);
  const step = request.at?.stepPath;
  const place =
    step === undefined || session.isLesson ? file : t('{file}, before step {step}', { file, step });

  const confirmRestart = () => {
    if (confirm(t('Discard all your steps?'))) onAgain();
  };

  return (
    <Title
      workspace={workspace}
      badge={<strong class="badge">{t(exercise ? 'EXERCISE' : 'LAB')}</strong>}
      name={answer ?? displayName(info, lesson)}
      // Hides an exercise's file name, which often gives the solution away.
      place={exercise ? '' : place}
    >
      <button type="button" disabled={typed.length === 0} onClick={confirmRestart}>
        {t('Start again')}
      </button>
      <button type="button" disabled={!isReady && !result} onClick={() => setSaving(true)}>
        {t(exercise ? 'Hand in' : 'Save as YAML')}
      </button>
      {isSaving && <SaveDialog session={session} onClose={() => setSaving(false)} />}
    </Title>
  );
}
