/** The page's side of a lab, which is an interactive session: its terminals, steps, tasks and chart. */

import { messageAt, type Text } from '../../../core/base/errors/message.ts';
import type { RunChart } from '../../../core/result/chart.ts';
import type { ScenarioResult } from '../../../core/result/result.ts';
import type { StepResult } from '../../../core/result/step.ts';
import { originalTerminal } from '../../../core/simulator/host/control/control.ts';
import type { ScenarioLocation } from '../../../report/web/embedded.ts';
import type {
  EditedFile,
  Lab,
  LabEvent,
  LabRequest,
  LessonLine,
  ScenarioInfo,
  SectionState,
  Task,
  TerminalsState,
  Verdict,
} from '../../engine/protocol.ts';
import { translate } from '../language/language.ts';
import { Store } from '../store.ts';
import type { Workspace } from '../workspace.ts';
import type { EditorDraft, SavedWork } from './saved-work.ts';
import { TerminalState } from './terminal-state.ts';

export interface SessionOptions {
  readonly workspace: Workspace;
  readonly place: ScenarioLocation;
  readonly info: ScenarioInfo;
  readonly request: Omit<LabRequest, 'scenario' | 'earlier'>;
  /** The saved work of an earlier visit. */
  readonly work: SavedWork;
  /** Saves work. Returns false if storage is disabled or full. */
  keep(change: Partial<SavedWork>): boolean;
}

export class LabSession {
  readonly chart = new Store<RunChart | undefined>(undefined);
  readonly steps = new Store<readonly StepResult[]>([]);
  /** The steps that the user has typed, in the form that is saved and submitted. */
  readonly typed: Store<readonly object[]>;
  readonly tasks = new Store<readonly Task[]>([]);
  /** Empty unless this is a lesson. */
  readonly sections = new Store<readonly SectionState[]>([]);
  /** The grade of an exercise. Keeps its previous value while `isGrading`. */
  readonly verdict = new Store<Verdict | undefined>(undefined);
  readonly isGrading = new Store(true);
  readonly hints: Store<number>;
  readonly timeMs = new Store(0);
  /** The error that has stopped the session. */
  readonly problem = new Store<Text | undefined>(undefined);
  /** Set when the run has ended. Then only undo is possible. */
  readonly result = new Store<ScenarioResult | undefined>(undefined);
  /** No step is running, so the user can type. */
  readonly isReady = new Store(false);
  readonly isSaved = new Store(true);
  /** The file that is open in the editor. `draft` is its text with the unsaved changes. */
  readonly editing = new Store<(EditedFile & { readonly draft: string }) | undefined>(undefined);
  readonly terminals: ReadonlyMap<string, TerminalState>;
  /** The engine's handle for this session's simulated cluster. Outside this class, use it only for queries. */
  readonly lab: Promise<Lab>;
  /** The logins of each terminal and where each step was typed, which are saved with the steps. */
  desk: TerminalsState | undefined;
  private prompts: Readonly<Record<string, string | undefined>> | undefined;
  /** The last line that was entered. A draft stores it, since typing it again reopens the editor after a reload. */
  private lastEntered: Pick<EditorDraft, 'host' | 'line'> = { host: '', line: '' };
  private draft: EditorDraft | undefined;
  /** The steps that were last sent for grading. */
  private gradedSteps: readonly object[] | undefined;
  private isClosed = false;
  private readonly showProblem = (error: Error) => this.problem.set(messageAt(error, 'message'));

  constructor(readonly options: SessionOptions) {
    const { workspace, place, info, request, work } = options;
    const history = work.steps.flatMap((step) =>
      'run' in step ? String(step.run).split('\n') : [],
    );
    const { troubles } = workspace.embedded;
    const labRequest = { ...request, earlier: work.steps, desk: work.desk, troubles };

    this.desk = work.desk;
    this.typed = new Store(work.steps);
    this.hints = new Store(work.hints);
    this.draft = work.draft;
    this.lab = workspace.openLab(place, labRequest, (event) => this.onEvent(event));
    this.lab.catch(this.showProblem);
    this.terminals = new Map(info.hosts.map((host) => [host, this.createTerminal(host, history)]));
  }

  private createTerminal(host: string, history: string[]): TerminalState {
    const enter = (line: string) => {
      this.lastEntered = { host, line };
      this.send((lab) => lab.type(host, line));
    };
    const interrupt = () => this.send((lab) => lab.interrupt(host));
    const complete = async (line: string) => (await this.lab).complete(host, line);
    return new TerminalState({ enter, interrupt, complete }, history);
  }

  /** Types a line in a host's terminal. If the host has no power, uses the terminal of another host. */
  type(host: string, line: string): void {
    const poweredHost = [host, ...this.terminals.keys()].find(
      (name) => this.prompts?.[name] !== undefined,
    );
    if (poweredHost !== undefined) this.terminals.get(poweredHost)!.type(line);
    else this.send((lab) => lab.type(host, line));
  }

  /** Types a line of a lesson. First switches to the line's host if the terminal is logged in elsewhere. */
  typeLine({ host, text }: LessonLine, terminal: string): void {
    const seat = this.desk?.seats[terminal]?.at(-1);
    const switchHostLine =
      host !== undefined && seat && seat.host !== host ? `:host ${host}\n` : '';
    this.type(terminal, `${switchHostLine}${text}`.replaceAll('\n', '\r'));
  }

  get isLesson(): boolean {
    const { info, request } = this.options;
    return info.lessonStart !== undefined && info.lessonStart === request.at?.stepPath;
  }

  /** Stores the editor's unsaved text. Called on each change. */
  saveDraft(text: string): void {
    const file = this.editing.value!;
    this.draft = { ...this.lastEntered, file: hostAndPath(file), before: file.text, text };
    this.saveWork({ draft: this.draft });
  }

  closeEditor(text: string | undefined): void {
    this.editing.set(undefined);
    // Keep the draft in storage until the step that saves the file is stored, so a reload loses nothing.
    this.draft = undefined;
    this.send((lab) => lab.closeEditor(text));
  }

  showHint(): void {
    this.hints.update((shown) => shown + 1);
    this.saveWork({ hints: this.hints.value });
  }

  undo(): void {
    this.send((lab) => lab.undo());
  }

  async close(): Promise<void> {
    this.isClosed = true;
    await (await this.lab).close();
  }

  private saveWork(change: Partial<SavedWork>): void {
    if (!this.isClosed) this.isSaved.set(this.options.keep(change));
  }

  private send(action: (lab: Lab) => Promise<void>): void {
    this.isReady.set(false);
    this.lab.then(action).catch(this.showProblem);
  }

  private onEvent(event: LabEvent): void {
    switch (event.kind) {
      case 'screen':
        return this.terminals.get(event.host)?.write(toCrLf(event.text));
      case 'said':
        return this.terminals.get(event.host)?.write(toCrLf(`${translate(event.line)}\n`));
      case 'ready':
        return void this.onReady(event);
      case 'step':
        return this.steps.update((steps) => [...steps, event.step]);
      case 'tasks':
        return this.tasks.set(event.tasks);
      case 'typed':
        if (JSON.stringify(event.steps) !== JSON.stringify(this.typed.value))
          this.typed.set(event.steps);
        this.desk = event.desk;
        return this.saveWork({ steps: event.steps, desk: event.desk, draft: this.draft });
      case 'lesson':
        this.sections.set(event.sections);
        return this.saveWork({ isDone: event.sections.every(({ isDone }) => isDone) });
      case 'edit':
        return this.openEditor(event.file);
      case 'undone':
        return this.steps.set(event.steps);
      case 'ended':
        return this.result.set(event.result);
      case 'broken':
        return this.problem.set(event.message);
    }
  }

  private openEditor(file: EditedFile): void {
    // Restore the unsaved text only if it belongs to this file, and the file has not changed since.
    const { before, text, file: draftFile = hostAndPath(file) } = this.draft ?? {};
    const canRestoreDraft = before === file.text && draftFile === hostAndPath(file);
    this.editing.set({ ...file, draft: canRestoreDraft ? text! : file.text });
  }

  private async onReady({ timeMs, prompts }: LabEvent & { kind: 'ready' }): Promise<void> {
    const isFirst = this.prompts === undefined;
    this.prompts = prompts;
    if (this.options.info.exercise) this.grade().catch(this.showProblem);

    const chart = await (await this.lab).chart();
    if (isFirst) this.showEarlierOutput(chart);
    this.chart.set(chart);
    this.timeMs.set(timeMs);
    this.isReady.set(true);
    this.result.set(undefined);

    // Reopen the editor if it was open when the user left.
    if (isFirst && this.draft) this.terminals.get(this.draft.host)?.type(this.draft.line);
    else this.draft = undefined;
    for (const [host, terminalState] of this.terminals) terminalState.ready(prompts[host]);
  }

  /** Grades the typed steps by replaying them in the background engine, so that the user can keep typing. */
  private async grade(): Promise<void> {
    const { workspace, place, request } = this.options;
    const earlier = this.typed.value;
    if (earlier === this.gradedSteps) return;
    this.gradedSteps = earlier;
    this.isGrading.set(true);
    const verdict = await workspace.grade(place, { ...request, earlier });
    if (earlier !== this.gradedSteps) return;
    this.verdict.set(verdict);
    this.isGrading.set(false);
    this.saveWork({ isDone: verdict.solved });
  }

  /** Fills the terminals with the output of the steps before the user took over. */
  private showEarlierOutput({ screens }: RunChart): void {
    const firstStep = this.steps.value.find(({ setup }) => !setup);
    if (!firstStep) return;

    // Stops at the first step that the user typed, because the replay has already printed the output from there on.
    const untilMs =
      this.steps.value.find(({ byHand }) => byHand)?.startMs ?? Number.POSITIVE_INFINITY;
    const earlierScreens = screens.filter(
      ({ timeMs }) => timeMs >= firstStep.startMs && timeMs < untilMs,
    );
    for (const [name, terminalState] of this.terminals) {
      const hostScreens = earlierScreens.filter(
        ({ host, terminal }) => host === name && originalTerminal(terminal) === 'main',
      );
      const texts = hostScreens.map(({ part }) =>
        part.stream === 'typed' ? `${part.prompt}${part.text}\n` : part.text,
      );
      if (texts.length > 0) terminalState.prepend(toCrLf(texts.join('')));
    }
  }
}

function hostAndPath({ host, path }: EditedFile): string {
  return `${host}:${path}`;
}

/** A terminal needs CR to return to the start of a line. */
function toCrLf(text: string): string {
  return text.replace(/\r?\n/g, '\r\n');
}
