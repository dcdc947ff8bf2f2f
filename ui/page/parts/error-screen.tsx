/** The screen for something that cannot be opened: the errors in its files, or one message. */

import { t, translateField } from '../language/language.ts';
import { Problems } from '../overview/problems.tsx';
import { FileProblems, type Workspace } from '../workspace.ts';
import { Paragraph } from './inline-markup.tsx';
import { Title } from './title.tsx';

export function ErrorScreen({ workspace, error }: { workspace: Workspace; error: Error }) {
  return (
    <main>
      <Title workspace={workspace} name={t('This cannot be opened')} />
      {error instanceof FileProblems ? (
        <Problems problems={error.problems} />
      ) : (
        <Paragraph class="problem" text={translateField(error, 'message')} />
      )}
    </main>
  );
}
