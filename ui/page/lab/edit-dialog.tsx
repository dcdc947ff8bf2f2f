/** The editor of a lab, for `vi` and `nano`: a file of a host as a text to change. */

import { useEffect, useRef } from 'preact/hooks';
import type { EditedFile } from '../../engine/protocol.ts';
import { t } from '../language/language.ts';

interface EditDialogProps {
  readonly file: EditedFile & { readonly draft: string };
  onDraft(text: string): void;
  /** Undefined: without a change. */
  onClose(text: string | undefined): void;
}

export function EditDialog({
  file: { host, name, text, draft },
  onDraft,
  onClose,
}: EditDialogProps) {
  const dialog = useRef<HTMLDialogElement>(null);
  const area = useRef<HTMLTextAreaElement>(null);
  useEffect(() => dialog.current!.showModal(), []);
  // A text area has only line feeds.
  const isChanged = () => area.current!.value !== text.replace(/\r\n?/g, '\n');
  const save = () => dialog.current!.close('save');
  const discard = () =>
    (!isChanged() || confirm(t('Discard your changes?'))) && dialog.current!.close('discard');
  const onKeyDown = (event: KeyboardEvent) => {
    const isSave = event.key === 's' && (event.ctrlKey || event.metaKey);
    // Esc is a habit of those who know vi. It must not throw their edit away.
    if (isSave || (event.key === 'Escape' && isChanged())) event.preventDefault();
    if (isSave) save();
  };
  const closed = () => {
    const { returnValue } = dialog.current!;
    // The back gesture of a phone closes a dialog, too.
    if (returnValue === '' && isChanged()) dialog.current!.showModal();
    else onClose(returnValue === 'save' && isChanged() ? area.current!.value : undefined);
  };
  return (
    <dialog
      ref={dialog}
      class="save edit"
      aria-labelledby="edit"
      onKeyDown={onKeyDown}
      onClose={closed}
    >
      <h2 id="edit">{t('{name} on {host}', { name, host })}</h2>
      <textarea
        ref={area}
        defaultValue={draft}
        spellcheck={false}
        autocapitalize="off"
        aria-label={name}
        rows={20}
        onInput={({ currentTarget }) => onDraft(currentTarget.value)}
      />
      <p class="buttons">
        <button type="button" class="main" onClick={save}>
          {t('Save')}
        </button>
        <button type="button" onClick={discard}>
          {t('Close without saving')}
        </button>
        <small>{t('Ctrl-S saves and closes.')}</small>
      </p>
    </dialog>
  );
}
