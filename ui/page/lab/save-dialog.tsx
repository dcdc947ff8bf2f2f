/** The steps of a lab as a scenario file or an answer: to copy, to download, or as a link. */

import { useEffect, useRef, useState } from 'preact/hooks';
import { copy } from '../parts/copy.ts';
import type { LabSession } from './session.ts';

interface SaveDialogProps {
  readonly session: LabSession;
  readonly isAnswer: boolean;
  /** Makes a link that carries the file. Undefined where others could not open it. */
  readonly linkTo: ((file: string, text: string) => Promise<string>) | undefined;
  onClose(): void;
}

export function SaveDialog({ session, isAnswer, linkTo, onClose }: SaveDialogProps) {
  const dialog = useRef<HTMLDialogElement>(null);
  const [name, setName] = useState(isAnswer ? 'answer' : 'lab');
  const [text, setText] = useState('');
  const [note, setNote] = useState('');
  useEffect(() => dialog.current!.showModal(), []);
  useEffect(() => {
    session.saved(name).then(setText, (error: Error) => setNote(error.message));
  }, [name]);
  const copied = async (what: string | Promise<string>, told: string) => {
    await copy(await what);
    setNote(told);
  };
  const file = `${name.replace(/[^\p{L}\p{N}_-]+/gu, '-') || 'lab'}.yaml`;
  return (
    <dialog ref={dialog} class="save" aria-labelledby="save" onClose={onClose}>
      <h2 id="save">{isAnswer ? 'Save your answer' : 'Save as a scenario'}</h2>
      <label>
        {isAnswer ? 'Your name' : 'Name'}{' '}
        <input
          defaultValue={name}
          onInput={({ currentTarget }) => setName(currentTarget.value || 'lab')}
        />
      </label>
      <pre>{text}</pre>
      <p class="buttons">
        <a
          class="button main"
          download={file}
          href={`data:application/yaml;charset=utf-8,${encodeURIComponent(text)}`}
        >
          Download {file}
        </a>
        <button type="button" onClick={() => copied(text, 'Copied the text.')}>
          Copy text
        </button>
        {linkTo && (
          <button type="button" onClick={() => copied(linkTo(file, text), 'Copied the link.')}>
            Copy link
          </button>
        )}
        <button type="button" onClick={() => dialog.current!.close()}>
          Close
        </button>
        <output>{note}</output>
      </p>
    </dialog>
  );
}
