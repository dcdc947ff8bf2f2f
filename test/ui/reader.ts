/** Drives a lab of the engine as the page does, and records its events. */

import type { StepResult } from '../../core/result/step.ts';
import type {
  EditedFile,
  Engine,
  Lab,
  LabEvent,
  LabRequest,
  LessonLine,
  SectionState,
} from '../../ui/engine/protocol.ts';

export class LabClient {
  readonly news: LabEvent[] = [];
  lab!: Lab;
  private open: (file: EditedFile) => void = () => {};
  /** The file that is open in an editor. */
  readonly opened = new Promise<EditedFile>((resolve) => {
    this.open = resolve;
  });

  static async at(engine: Engine, request: LabRequest): Promise<LabClient> {
    const reader = new LabClient();
    reader.lab = await engine.openLab(request, (news) => {
      reader.news.push(news);
      if (news.kind === 'edit') reader.open(news.file);
    });
    await reader.lab.chart();
    return reader;
  }

  get sections(): readonly SectionState[] {
    return this.last('lesson').sections;
  }

  /** Types a line of a lesson. In an editor, writes what the lesson says. */
  async follow({ host = 'm1', text, edit }: LessonLine): Promise<void> {
    const opened = new Promise<EditedFile>((resolve) => {
      this.open = resolve;
    });
    const typed = this.lab.type(host, text);
    if (edit) {
      const file = await opened;
      await this.lab.closeEditor(edit.isAppended ? file.text + edit.text : edit.text);
    }
    await typed;
  }

  last<K extends LabEvent['kind']>(kind: K): LabEvent & { readonly kind: K } {
    return this.news.findLast((one) => one.kind === kind) as LabEvent & { readonly kind: K };
  }

  /** Those that a page lists. */
  get steps(): readonly StepResult[] {
    let steps: readonly StepResult[] = [];
    for (const one of this.news) {
      if (one.kind === 'step') steps = [...steps, one.step];
      if (one.kind === 'undone') steps = one.steps;
    }
    return steps;
  }

  /** What the terminal of a host has shown, without colours. */
  screen(host: string): string {
    const texts = this.news.flatMap((one) => {
      if (!('host' in one) || one.host !== host) return [];
      return one.kind === 'said' ? `${one.line}\n` : one.text;
    });
    // biome-ignore lint/suspicious/noControlCharactersInRegex: colours are what is removed.
    return texts.join('').replace(/\x1b\[\d+m/g, '');
  }
}
