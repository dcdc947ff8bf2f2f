/** The dialog that `vi` and `nano` open in a terminal, to edit a file of a host. */

import { useLayoutEffect, useRef } from 'preact/hooks';
import type { EditedFile, LessonLine } from '../../engine/protocol.ts';
import { t } from '../language/language.ts';

interface EditDialogProps {
  readonly file: EditedFile & { readonly draft: string };
  /** The text that the lesson writes into this file. */
  readonly suggested: LessonLine['edit'];
  onDraft(text: string): void;
  /** `text` is undefined if the file is unchanged. */
  onClose(text: string | undefined): void;
}

type SuggestedEdit = NonNullable<LessonLine['edit']>;

const MISSING_FINAL_NEWLINE = /(?<=[^\n])$/;

export function EditDialog({ file, suggested, onDraft, onClose }: EditDialogProps) {
  const { host, name, text, draft } = file;
  const dialog = useRef<HTMLDialogElement>(null);
  const area = useRef<HTMLTextAreaElement>(null);
  // A layout effect, because keys still go to the terminal until the dialog is open.
  useLayoutEffect(() => dialog.current!.showModal(), []);

  // Normalizes line endings before comparing, because a textarea converts them to LF.
  const isChanged = () => area.current!.value !== text.replace(/\r\n?/g, '\n');
  const save = () => dialog.current!.close('save');
  const discard = () => {
    if (!isChanged() || confirm(t('Discard your changes?'))) dialog.current!.close('discard');
  };

  const acceptSuggestion = (edit: SuggestedEdit) => {
    applyEdit(area.current!, edit);
    onDraft(area.current!.value);
  };

  const onKeyDown = (event: KeyboardEvent) => {
    const isSave = event.key === 's' && (event.ctrlKey || event.metaKey);
    // Ignores Esc if there are unsaved changes, because vi users press it out of habit.
    if (isSave || (event.key === 'Escape' && isChanged())) event.preventDefault();
    if (isSave) save();
  };

  const onDialogClosed = () => {
    const { returnValue } = dialog.current!;
    // A phone's back gesture also closes the dialog. Reopen it if there are unsaved changes.
    if (returnValue === '' && isChanged()) dialog.current!.showModal();
    else onClose(returnValue === 'save' && isChanged() ? area.current!.value : undefined);
  };

  return (
    <dialog
      ref={dialog}
      class="save edit"
      aria-labelledby="edit"
      onKeyDown={onKeyDown}
      onClose={onDialogClosed}
    >
      <h2 id="edit">{t('{name} on {host}', { name, host })}</h2>
      <textarea
        ref={area}
        defaultValue={draft}
        spellcheck={false}
        autocapitalize="off"
        aria-label={name}
        rows={suggested ? 12 : 20}
        onInput={({ currentTarget }) => onDraft(currentTarget.value)}
      />
      {suggested && <Suggestion edit={suggested} onAccept={acceptSuggestion} />}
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

function Suggestion(props: { edit: SuggestedEdit; onAccept(edit: SuggestedEdit): void }) {
  const { edit, onAccept } = props;

  return (
    <div class="suggested">
      <p class="buttons">
        {t(edit.isAppended ? 'Add these lines at the end:' : 'The file must contain this text:')}
        <button type="button" onClick={() => onAccept(edit)}>
          {t('Write it for me')}
        </button>
      </p>
      <pre>{edit.text}</pre>
    </div>
  );
}

function applyEdit(editor: HTMLTextAreaElement, { text, isAppended }: SuggestedEdit): void {
  if (!isAppended) {
    editor.value = text;
    editor.scrollTop = 0;
    return;
  }

  const isAlreadyAdded = editor.value.endsWith(text);
  if (!isAlreadyAdded) editor.value = editor.value.replace(MISSING_FINAL_NEWLINE, '\n') + text;
  editor.scrollTop = editor.scrollHeight;
}
