/** The format-independent report of a command such as `assess` or `explore`. Each output format has a renderer. */

import type { ConfEdit } from '../../core/stdlib/formats/conf-edit.ts';
import type { JunitFormat } from '../reporter.ts';
import type { XmlElement } from '../text/xml.ts';
import type { WebPage } from '../web/page.ts';

/** In every text of a document except quote blocks, backticks mark inline code. */
export interface ReportDocument {
  /** The name of the command, such as `assess`. */
  readonly command: string;
  /** The path that the user passed to the command. */
  readonly path: string;
  /** The name of the cluster. */
  readonly name: string;
  readonly status: Status;
  /** One sentence, in lower case and without a full stop. */
  readonly verdict: string;
  /** What was tried, and what counts as a pass. */
  readonly scope: string;
  /** True if the runs used real processes instead of the simulation. */
  readonly hasRealProcesses?: boolean;
  readonly scores: readonly Score[];
  /** The whole report, with the most important section first. */
  readonly sections: readonly Section[];
  /** What the terminal shows: `details`, then a one-screen `summary`. `-v` replaces `details` with `sections`. */
  readonly brief: Readonly<Record<'details' | 'summary', readonly Section[]>> & {
    /** The verdict opens the report instead of ending it. */
    readonly isVerdictFirst?: boolean;
  };
  /** The test cases for a CI server. */
  readonly checks: readonly DocumentCheck[];
  /** With `keepsUndefined`, undefined fields are written as `null` instead of omitted. */
  readonly json: { readonly schema: string; readonly data: object; readonly keepsUndefined?: true };
  /** Returns the files for replaying runs, or undefined if there are none. Only the HTML renderer calls it. */
  replays(): Promise<ReplayFiles | undefined>;
}

export type Status = 'pass' | 'fail' | 'unknown';

export const STATUS_MARKS: Readonly<Record<Status, string>> = {
  pass: '✓',
  fail: '✗',
  unknown: '?',
};

export interface Score {
  readonly label: string;
  readonly value: number;
  readonly total: number;
}

export interface Section {
  readonly title: string;
  readonly blocks: readonly Block[];
  /** `highlights` are laid out side by side. Markdown collapses `details` and `appendix`, HTML only `appendix`. */
  readonly kind: 'highlights' | 'main' | 'details' | 'appendix';
}

/** Returns a section, or an empty array if there are no blocks. */
export function section(
  title: string,
  blocks: readonly Block[],
  kind: Section['kind'] = 'main',
): Section[] {
  return blocks.length > 0 ? [{ title, blocks, kind }] : [];
}

/** Returns a list block, or an empty array if there are no items. */
export function list(items: readonly string[]): Block[] {
  return items.length > 0 ? [{ list: items }] : [];
}

/** Returns a block of label and text pairs. Pairs without a text are omitted. */
export function pairsBlock(lines: readonly (readonly [string, string | undefined])[]): Block[] {
  const pairs = lines.flatMap(([label, text]) => (text ? [[label, text] as const] : []));
  return pairs.length > 0 ? [{ pairs }] : [];
}

export type Block =
  | { readonly text: string }
  | { readonly list: readonly string[] }
  /** `picture` illustrates the quote, and is only shown in HTML. */
  | { readonly quote: readonly string[]; readonly picture?: XmlElement | undefined }
  | { readonly pairs: readonly (readonly [label: string, text: string])[] }
  | Table
  | Panel
  | TimeBreakdown
  | { readonly edits: readonly Edit[] };

export interface Table {
  readonly head: readonly string[];
  /** The first field of each row is its header. */
  readonly rows: readonly (readonly Field[])[];
}

/** A titled group of blocks about one subject, such as a risk or a change. */
export interface Panel {
  readonly heading: string;
  readonly figure?: Field;
  /** The path of a run's saved page, to which the HTML report links. */
  readonly page?: string | undefined;
  readonly blocks: readonly Block[];
}

/** The parts of a duration, drawn as a stacked bar. */
export interface TimeBreakdown {
  readonly parts: readonly {
    readonly ms: number;
    readonly text: string;
    readonly key: string | undefined;
  }[];
}

export interface Edit extends ConfEdit {
  readonly before?: string | undefined;
  /** True if the user must replace the value. */
  readonly isPlaceholder?: boolean;
}

export interface Field {
  readonly text: string;
  readonly tone?: Tone | undefined;
  /** Shown in small print below the text. */
  readonly note?: string | undefined;
  /** The row makes no sense without the note, so a shortened summary keeps it. */
  readonly isNoteNeeded?: boolean | undefined;
  /** The scenario file that reproduces this value. */
  readonly scenario?: string | undefined;
  /** The value as a multiple of its limit. Drawn as a bar with a mark at the limit. */
  readonly timesLimit?: number | undefined;
}

/** `near` is barely within the limit. `fixed` was bad before a change and is good now. */
export type Tone = 'quiet' | 'good' | 'near' | 'fixed' | 'bad' | 'severe' | 'unknown';

export function isAlarming({ tone }: Field): boolean {
  return tone === 'bad' || tone === 'severe' || tone === 'unknown';
}

export interface DocumentCheck {
  readonly name: string;
  readonly failure?: { readonly message: string; readonly blocks: readonly Block[] } | undefined;
  /** Why the check is reported as skipped: it did not run, or its failure does not count. */
  readonly skipped?: string | undefined;
}

/** The files and plugins that an HTML report needs to replay its scenarios. */
export interface ReplayFiles extends Pick<WebPage, 'plugins' | 'ownPlugins' | 'mask' | 'folder'> {
  readonly files: ReadonlyMap<string, string>;
  /** True if `files` were stripped of values that the simulation ignores, and so differ from what the runs used. */
  readonly isReduced?: boolean;
}

export interface RenderOptions {
  readonly colour: boolean;
  readonly columns: number | undefined;
  readonly verbose: boolean;
  readonly version: string;
  /** The file that the report is written to. Undefined for stdout. */
  readonly file?: string | undefined;
  readonly junitFormat?: JunitFormat;
}
