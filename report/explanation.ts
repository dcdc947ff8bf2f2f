/** Formats an explanation of a scenario or cluster as text, designed for 80 columns. */

import { groupBy } from '../core/base/util/lists.ts';
import type {
  ExplainedFile,
  ExplainedHost,
  ExplainedKey,
  ExplainedStage,
  ExplainedStep,
  Explanation,
} from '../core/scenario/explain/explanation.ts';
import type { Style } from './text/style.ts';
import { formatVersions } from './text/units.ts';
import { displayWidth, padEnd, wrap } from './text/width.ts';

export interface ExplanationOptions {
  readonly style: Style;
  readonly columns: number;
}

const MARGIN = 3;
const MIN_ROOM = 24;
/** The short form lists default-valued keys only if there are at most this many. */
const MAX_DEFAULT_KEYS = 6;

export function formatExplanation(explanation: Explanation, options: ExplanationOptions): string[] {
  const builder = new TextBuilder(options);
  builder.addTitle(explanation.name, `${explanation.file}:${explanation.line}`);
  for (const line of explanation.note?.trimEnd().split('\n') ?? []) builder.addWrapped(line);
  builder.addLine('');
  builder.addRows(factsOf(explanation).map(([name, value]) => [options.style.dim(name), value]));
  drawHosts(explanation.hosts, builder, { isShort: true });
  builder.addStages(explanation.stages);
  builder.startSection('TIMELINE');
  builder.addSteps(explanation.timeline);

  const { workloads, selectors, faults, checks, invariants } = explanation;
  const tables = {
    'WORKLOADS, running alongside the timeline': workloads.map(
      ({ name, workload, hosts, summary }) => [name, `${workload} on ${hosts}: ${summary}`],
    ),
    SELECTORS: selectors.map(({ text, meaning }) => [text, meaning]),
    FAULTS: faults.map(({ name, summary }) => [name, summary]),
    CHECKS: checks.map(({ when, check }) => [when, check]),
    'INVARIANTS, checked at every event': invariants.map(({ name, summary, on, because }) => [
      name,
      on ? summary : `disabled: ${because}`,
    ]),
  };
  for (const [heading, rows] of Object.entries(tables)) builder.addTable(heading, rows);
  return builder.lines;
}

/** Formats only the hosts, for `--host`. */
export function formatHostsOnly(explanation: Explanation, options: ExplanationOptions): string[] {
  const builder = new TextBuilder(options);
  builder.addTitle(explanation.name, explanation.file);
  drawHosts(explanation.hosts, builder, { isShort: false });
  return builder.lines;
}

type Fact = [name: string, value: string | undefined];

function factsOf(explanation: Explanation): [string, string][] {
  const cell = Object.entries(explanation.cell).map(([name, value]) => `${name}: ${value}`);
  const facts: Fact[] = [
    ['skipped', explanation.skip],
    ['cluster', `${explanation.cluster.name}   ${explanation.cluster.file}`],
    ['plugins', explanation.plugins.map(({ name }) => name).join(', ')],
    ['software', formatVersions(explanation.software) || undefined],
    ['network', explanation.network],
    ['tags', explanation.tags.join(', ') || undefined],
    ['seed', explanation.seed?.toString()],
    ['must fail', explanation.fails],
    ['matrix', cell.join(', ') || undefined],
    ...explanation.params.map(
      ({ name, value, from, type, about }): Fact => [
        'parameter',
        `${name} = ${value}   (${type}, ${from})${about === undefined ? '' : `   ${about}`}`,
      ],
    ),
    ...explanation.bindings.map(({ name, value }): Fact => ['let', `${name}: ${value}`]),
  ];
  return facts.flatMap(([name, value]) => (value === undefined ? [] : [[name, value]]));
}

function drawHosts(
  hosts: readonly ExplainedHost[],
  builder: TextBuilder,
  { isShort }: { isShort: boolean },
): void {
  const rows = hosts.flatMap(({ name, address, roles }) => {
    if (roles.length === 0) return [[name, address, 'no role']];
    return roles.map(({ role, why }, at) => [
      at === 0 ? name : '',
      at === 0 ? address : '',
      `${role}: ${why}`,
    ]);
  });
  builder.addTable('HOSTS', rows);

  const containers = hosts.flatMap(({ name, service }) =>
    service ? { host: name, ...service } : [],
  );
  for (const replicas of groupBy(containers, ({ name }) => name)) {
    const { name, settings } = replicas[0]!;
    const heading = `SERVICE ${name}, on ${replicas.map(({ host }) => host).join(', ')}`;
    builder.addTable(
      heading,
      settings.map((setting) => [setting.name, setting.value]),
    );
  }

  const copies = hosts.flatMap(({ name, files }) => files.map((file) => ({ name, file })));
  for (const equalCopies of groupBy(copies, ({ file }) => JSON.stringify(file))) {
    const names = equalCopies.map(({ name }) => name);
    builder.addFile(equalCopies[0]!.file, names, isShort);
  }
}

class TextBuilder {
  readonly lines: string[] = [];
  private readonly style: Style;
  private readonly columns: number;
  /** The pending section heading. It is printed only when the section gets content. */
  private heading: string | undefined;

  constructor({ style, columns }: ExplanationOptions) {
    this.style = style;
    this.columns = columns;
  }

  /** Prints a name and its location, on two lines if they do not fit on one. */
  addTitle(name: string, place: string): void {
    const { bold, dim } = this.style;
    const isLong = MARGIN + displayWidth(name) + 3 + displayWidth(place) > this.columns;
    this.addLine(isLong ? bold(name) : `${bold(name)}   ${dim(place)}`);
    if (isLong) this.addLine(dim(place));
  }

  startSection(name: string): void {
    this.heading = name;
  }

  addLine(line: string): void {
    if (this.heading !== undefined) {
      if (this.lines.at(-1) !== '') this.lines.push('');
      this.lines.push(` ${this.style.bold(this.style.cyan(this.heading))}`);
      this.heading = undefined;
    }
    this.lines.push(line === '' ? '' : `${' '.repeat(MARGIN)}${line}`.trimEnd());
  }

  /** Prints wrapped text. Lines after the first are indented by `indent`. */
  addWrapped(text: string, indent = 0): void {
    const room = Math.max(this.columns - MARGIN - indent, 20);
    const [first = '', ...more] = wrapWords(text, room);
    this.addLine(first);
    for (const line of more) this.addLine(' '.repeat(indent) + line);
  }

  addTable(heading: string, rows: readonly (readonly string[])[]): void {
    this.startSection(heading);
    this.addRows(rows);
    this.heading = undefined;
  }

  addRows(rows: readonly (readonly string[])[]): void {
    const widths = (rows[0] ?? []).map((_, at) =>
      Math.max(...rows.map((row) => displayWidth(row[at] ?? ''))),
    );
    const lastColumn = widths.length - 1;
    const lastColumnOffset = widths.slice(0, lastColumn).reduce((sum, width) => sum + width + 2, 0);
    // If the other columns leave too little room, start the last column on a new line.
    const needsOwnLine = this.columns - MARGIN - lastColumnOffset < MIN_ROOM;

    for (const row of rows) {
      const cells = row.slice(0, lastColumn).map((cell, at) => padEnd(cell, widths[at] ?? 0));
      const text = row[lastColumn] ?? '';
      if (needsOwnLine) {
        this.addLine(cells.join('  '));
        this.addWrapped(`  ${text}`, 2);
        continue;
      }
      const [first = '', ...more] = wrapWords(text, this.columns - MARGIN - lastColumnOffset);
      this.addLine([...cells, first].join('  '));
      for (const line of more) this.addLine(' '.repeat(lastColumnOffset) + line);
    }
  }

  addStages(stages: readonly ExplainedStage[]): void {
    this.startSection('STAGES');
    for (const { name, from, by, steps } of stages) {
      const derivation = from === undefined ? by : `from ${from}, by ${by}`;
      const emptyRemark = steps.length === 0 && from !== undefined ? ', without a step' : '';
      this.addLine(`${this.style.bold(name)}: ${this.style.dim(derivation + emptyRemark)}`);
      this.addSteps(steps);
    }
  }

  addSteps(steps: readonly ExplainedStep[], indent = 0, width = widthOfPaths(steps)): void {
    const room = Math.max(this.columns - MARGIN - width - indent - 4, MIN_ROOM);

    for (const { path, heading, yaml, steps: innerSteps } of steps) {
      if (heading === undefined) {
        this.addStepLines(path, asListItem(yaml), indent, width);
      } else {
        const comment = asComment(wrapWords(heading, room)).map((line) => this.style.dim(line));
        this.addStepLines(path, comment, indent, width);
        this.addStepLines('', asListItem(yaml), indent, width);
      }

      this.addSteps(innerSteps, yaml.length === 0 ? indent : indent + 4, width);
    }
  }

  /** Writes `path` into the margin of the first line. */
  private addStepLines(
    path: string,
    lines: readonly string[],
    indent: number,
    width: number,
  ): void {
    for (const [index, line] of lines.entries()) {
      const margin = this.style.dim(padEnd(index === 0 ? path : '', width));
      this.addLine(`${margin}  ${' '.repeat(indent)}${line}`.trimEnd());
    }
  }

  /** With `isShort`, a long list of keys at their defaults is replaced by a count. */
  addFile(file: ExplainedFile, hosts: readonly string[], isShort: boolean): void {
    this.startSection(`${file.name} of ${hosts.join(', ')}`);
    this.addLine(this.style.dim(file.path));

    if (file.text !== undefined) {
      this.addLine(this.style.dim(file.origin ?? ''));
      for (const line of file.text.trimEnd().split('\n')) this.addLine(`  ${line}`);
    }

    const defaultKeys = file.keys.filter(({ kind }) => kind === 'unwritten');
    const omitsDefaults = isShort && defaultKeys.length > MAX_DEFAULT_KEYS;
    const shown = omitsDefaults ? file.keys.filter(({ kind }) => kind !== 'unwritten') : file.keys;
    this.addRows(shown.map((key) => this.keyRow(key)));
    if (!omitsDefaults) return;

    const omission = `and ${defaultKeys.length} properties at their defaults; use --host ${hosts[0]} to show them`;
    this.addLine(this.style.dim(omission));
  }

  private keyRow({ key, value, origin, kind }: ExplainedKey): string[] {
    const source = kind === 'written' ? origin : this.style.dim(origin);
    return [`${key}=${value}`, source];
  }
}

function widthOfPaths(steps: readonly ExplainedStep[]): number {
  const inner = steps.map(({ steps }) => widthOfPaths(steps));
  return Math.max(2, ...steps.map(({ path }) => path.length), ...inner);
}

function wrapWords(text: string, room: number): string[] {
  const lines: string[] = [];
  let line = '';
  for (const word of text.split(/(?<= )/)) {
    if (line !== '' && displayWidth((line + word).trimEnd()) > room) {
      lines.push(line.trimEnd());
      line = '';
    }
    line += word;
  }
  lines.push(line.trimEnd());
  return lines.flatMap((wrapped) => wrap(wrapped, room));
}

function asComment(lines: readonly string[]): string[] {
  return lines.map((line, index) => (index === 0 ? `# ${line}` : `#   ${line}`));
}

function asListItem(yaml: readonly string[]): readonly string[] {
  if (yaml[0]?.startsWith('- ')) return yaml;
  return yaml.map((line, index) => (index === 0 ? `- ${line}` : `  ${line}`));
}
