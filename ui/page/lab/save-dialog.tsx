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

const UNSAFE_IN_FILE_NAME = /[^\p{L}\p{N}_-]+/gu;

export function SaveDialog({ session, onClose }: { session: LabSession; onClose(): void }) {
  const { workspace, info } = session.options;
  const isAnswer = info.exercise !== undefined;
  const verdict = useStore(session.verdict);
  const [note, setNote] = useState('');
  const { name, setName, file, text } = useExportedFile(session, isAnswer, setNote);

  const dialog = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => dialog.current!.showModal(), []);

  const copy = async (content: string | Promise<string>) => {
    await copyToClipboard(await content);
    setNote(t('Copied'));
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
        <DownloadLink file={file} text={text} />
        <button type="button" onClick={() => copy(text)}>
          {t('Copy text')}
        </button>
        {!isAnswer && canShare(workspace.embedded) && (
          <button type="button" onClick={() => copy(shareLink(session, file, text))}>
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

/** The name that the user enters, and the file for it. `text` is empty until the engine has answered. */
function useExportedFile(
  session: LabSession,
  isAnswer: boolean,
  onError: (message: string) => void,
) {
  const [name, setName] = useState(() => (isAnswer ? String(readStored('name') ?? '') : 'lab'));
  const [text, setText] = useState('');

  useEffect(() => {
    if (isAnswer) writeStored('name', name);
    session.lab
      .then((lab) => lab.toYaml(name || 'lab'))
      .then(setText, (error: Error) => onError(translateField(error, 'message')));
  }, [name]);

  const defaultStem = isAnswer ? 'answer' : 'lab';
  const stem = name.trim().replace(UNSAFE_IN_FILE_NAME, '-') || defaultStem;
  return { name, setName, file: `${stem}.yaml`, text };
}

function DownloadLink({ file, text }: { file: string; text: string }) {
  const url = text ? `data:application/yaml;charset=utf-8,${encodeURIComponent(text)}` : undefined;
  return (
    <a class="button main" download={file} href={url}>
      {t('Download {file}', { file })}
    </a>
  );
}

function shareLink(session: LabSession, file: string, text: string): Promise<string> {
  const { workspace, place } = session.options;
  const path = resolveRelativeTo(place.file, file);
  return createShareLink(path, { ...workspace.files.value, [path]: text });
}
