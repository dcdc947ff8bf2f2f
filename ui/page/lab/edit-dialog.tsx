/** The editor of a lab, for `vi` and `nano`: a file of a host as a text to change. */

import { useEffect, useRef } from 'preact/hooks';
import type { EditedFile } from '../../engine/protocol.ts';

interface EditDialogProps {
  readonly file: EditedFile;
  /** Undefined: without a change. */
  onClose(text: string | undefined): void;
}

export function EditDialog({ file: { host, name, text }, onClose }: EditDialogProps) {
  const dialog = useRef<HTMLDialogElement>(null);
  const area = useRef<HTMLTextAreaElement>(null);
  useEffect(() => dialog.current!.showModal(), []);
  const close = (answer: string) => onClose(answer === 'save' ? area.current!.value : undefined);
  return (
    <dialog
      ref={dialog}
      class="save edit"
      aria-labelledby="edit"
      // Esc is a habit of those who know vi. It must not throw their edit away.
      onKeyDown={(event) =>
        event.key === 'Escape' && area.current!.value !== text && event.preventDefault()
      }
      onClose={({ currentTarget }) => close(currentTarget.returnValue)}
    >
      <h2 id="edit">
        {name} on {host}
      </h2>
      <textarea ref={area} defaultValue={text} spellcheck={false} aria-label={name} rows={20} />
      <p class="buttons">
        <button type="button" class="main" onClick={() => dialog.current!.close('save')}>
          Save
        </button>
        <button type="button" onClick={() => dialog.current!.close()}>
          Close without a change
        </button>
      </p>
    </dialog>
  );
}
