/** The layout of an interactive session: tasks, cluster and terminals. A narrow page shows them as tabs. */

import { useMemo } from 'preact/hooks';
import { hostNames } from '../../../core/base/util/host-names.ts';
import { compact } from '../../../core/base/util/lists.ts';
import type { EditedFile, LessonLine, SectionState } from '../../engine/protocol.ts';
import { Divider } from '../parts/divider.tsx';
import { useStore, useVisibleHeight } from '../parts/hooks.ts';
import { HostNamesContext } from '../parts/host-names.ts';
import { SourceViewerContext } from '../source/source-link.tsx';
import { EditDialog } from './edit-dialog.tsx';
import { LabHeader } from './lab-header.tsx';
import { LabSidebar, LabStage } from './lab-panels.tsx';
import { useLabState } from './lab-state.ts';
import { LabTabs } from './lab-tabs.tsx';
import { Notices } from './notices.tsx';
import type { LabSession } from './session.ts';

interface LabViewProps {
  readonly session: LabSession;
  /** The name of the graded answer that was replayed, if any. */
  readonly answer: string | undefined;
  onAgain(): void;
}

export function LabView(props: LabViewProps) {
  const { hosts } = props.session.options.info;
  const names = useMemo(() => hostNames(hosts), [hosts]);
  return (
    <HostNamesContext.Provider value={names}>
      <LabLayout {...props} />
    </HostNamesContext.Provider>
  );
}

function LabLayout({ session, answer, onAgain }: LabViewProps) {
  const lab = useLabState(session);
  const { isNarrow, isAtCalls, sourceViewer } = lab;
  const editing = useStore(session.editing);
  const sections = useStore(session.sections);
  const verdict = useStore(session.verdict);
  const height = useVisibleHeight();
  // Lessons and explanations need a wider panel than tasks do.
  const needsWidePanel = session.isLesson || verdict?.solved;

  return (
    <SourceViewerContext.Provider value={sourceViewer}>
      <main
        class={compact(['run lab', needsWidePanel && 'taught', isAtCalls && 'at-calls']).join(' ')}
        style={isNarrow ? { height: `${height}px` } : undefined}
      >
        <LabHeader session={session} answer={answer} onAgain={onAgain} />
        {isNarrow ? (
          <>
            <Notices session={session} />
            <LabTabs lab={lab} />
          </>
        ) : (
          <>
            <LabSidebar lab={lab} />
            <Divider name="task" edge="right" area="why" />
            <LabStage lab={lab} />
            <Divider name="lab-stage" edge="bottom" area="stage" />
            <div class="below">
              <LabTabs lab={lab} />
            </div>
          </>
        )}
        {editing && (
          <EditDialog
            file={editing}
            suggested={suggestionFor(editing, sections)}
            onDraft={(text) => session.saveDraft(text)}
            onClose={(text) => session.closeEditor(text)}
          />
        )}
      </main>
    </SourceViewerContext.Provider>
  );
}

/** Returns the lesson's next pending edit of this file, or its last edit if none is pending. */
function suggestionFor(file: EditedFile, sections: readonly SectionState[]): LessonLine['edit'] {
  const edits = sections
    .flatMap(({ lines }) => lines)
    .filter(({ host, edit }) => host === file.host && edit?.path === file.path);
  return (edits.find(({ isDone }) => !isDone) ?? edits.at(-1))?.edit;
}
