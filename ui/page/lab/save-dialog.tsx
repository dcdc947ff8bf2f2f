/** The dialog that exports the typed steps as a scenario or an answer: copy, download or link. */

import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { t, translateField } from '../language/language.ts';
import { copyToClipboard } from '../parts/copy.ts';
import { useStore } from '../parts/hooks.ts';
import { resolveRelativeTo } from '../scenario-link.ts';
import { canShare, createShareLink } from '../sharing.ts';
import { readStored, writeStored } from '../storage.ts';
import type { LabSession } from './session.ts';
import { GradeSummary } from './tasks.tsx';

export function SaveDialog({ session, onClose }: { session: LabSession; onClose(): void }) {
  const { workspace, place, info } = session.options;
  const isAnswer = info.exercise !== undefined;
  const verdict = useStore(session.verdict);
  const dialog = useRef<HTMLDialogElement>(null);
  const [name, setName] = useState(() => (isAnswer ? String(readStored('name') ?? '') : 'lab'));
  const [text, setText] = useState('');
  const [note, setNote] = useState('');
  const stem = name.trim().replace(/[^\p{L}\p{N}_-]+/gu, '-') || (isAnswer ? 'answer' : 'lab');
  const file = `${stem}.yaml`;

  useLayoutEffect(() => dialog.current!.showModal(), []);
  useEffect(() => {
    if (isAnswer) writeStored('name', name);
    session.lab
      .then((lab) => lab.toYaml(name || 'lab'))
      .then(setText, (error: Error) => setNote(translateField(error, 'message')));
  }, [name]);

  const copied = async (what: string | Promise<string>) => {
    await copyToClipboard(await what);
    setNote(t('Copied'));
  };

  const link = () => {
    const path = resolveRelativeTo(place.file, file);
    return createShareLink(path, { ...workspace.files.value, [path]: text });
  };

  return (
    <dialog ref={dialog} class="save" aria-labelledby="save" onClose={onClose}>
      <h2 id="save">{t(isAnswer ? 'Hand in your answer' : 'Save as a scenario')}</h2>
      {isAnswer && (
        <>
          <p>
            {t('Download this file, and give it to your teacher. It contains only your own steps.')}
          </p>
          <GradeSummary session={session} />
        </>
      )}
      <label>
        {t(isAnswer ? 'Your name' : 'Name')}{' '}
        <input value={name} onInput={({ currentTarget }) => setName(currentTarget.value)} />
      </label>
      {/* Hides an answer until it is solved: it names the exercise, which often gives the solution away. */}
      {(!isAnswer || verdict?.solved) && <pre>{text}</pre>}
      <p class="buttons">
        <a
          class="button main"
          download={file}
          href={
            text ? `data:application/yaml;charset=utf-8,${encodeURIComponent(text)}` : undefined
          }
        >
          {t('Download {file}', { file })}
        </a>
        <button type="button" onClick={() => copied(text)}>
          {t('Copy text')}
        </button>
        {!isAnswer && canShare(workspace.embedded) && (
          <button type="button" onClick={() => copied(link())}>
            {t('Copy link')}
          </button>
        )}
        <button type="button" onClick={() => dialog.current!.close()}>
          {t('Close')}
        </button>
        <output>{note}</output>
      </p>
    </dialog>
  );
}
