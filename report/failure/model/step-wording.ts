/** Words a step of a failure's timeline: its hosts, what it did, and when it ended or was repeated. */

import {
  concat,
  joinTexts,
  messageAt,
  msg,
  type Text,
  term,
} from '../../../core/base/errors/message.ts';
import { compact, groupBy, unique } from '../../../core/base/util/lists.ts';
import type { Failure } from '../../../core/result/failure.ts';
import type { StepSetting } from '../../../core/result/failure-facts.ts';
import { formatTimestamp, pluralize } from '../../text/units.ts';
import { hitRemark } from '../../transcript.ts';
import type { ReportFact } from './fact.ts';
import type { ListedStep, StepEntry } from './timeline-layout.ts';
import { joinNotes, roleOn } from './wording.ts';

const MAX_SCRIPT_LINES = 40;
const MAX_OWN_SETTINGS = 24;

export function describeStep(entry: StepEntry): Text {
  const title = concat`${fullTitle(entry)}${formatInput(entry.step)}`;
  const hosts = hostsActedOn(entry);
  return hosts.length > 0 ? concat`${roleOn('', hosts)}: ${title}` : title;
}

/** The first and last lines of a very long script, for the default screen. */
export function scriptGist(entry: StepEntry): string | undefined {
  const script = commandOf(entry)?.trim().split('\n') ?? [];
  if (script.length <= MAX_SCRIPT_LINES) return undefined;

  const omittedCount = script.length - MAX_SCRIPT_LINES;
  const notice = `… ${pluralize(omittedCount, 'more line')}`;
  const kept = script.toSpliced(MAX_SCRIPT_LINES / 2, omittedCount, notice).join('\n');
  return `${roleOn('', hostsActedOn(entry))}: run: ${oneLine(kept)}${formatInput(entry.step)}`;
}

function formatInput({ input }: ListedStep): string {
  return input ? `, ${input.keyword}: ${oneLine(input.text) || '""'}` : '';
}

/** The text of a `run` step, unless placeholders made it differ between hosts. */
function commandOf({ result }: StepEntry): string | undefined {
  if (result?.verb !== 'run') return undefined;

  const texts = unique(result.commands.map(({ text }) => text));
  return texts.length === 1 ? texts[0] : undefined;
}

/** A step's own title is cut to one line, which can lose the property or the command that matters. */
function fullTitle(entry: StepEntry): Text {
  const { step, result } = entry;
  if (result?.verb === 'configure' && step.settings)
    return concat`${term('configure')}: ${formatSettings(step.settings)}`;

  const command = commandOf(entry);
  if (command) return concat`${term('run')}: ${oneLine(command)}`;

  return concat`${messageAt(step, 'sentence')}${result ? hitRemark(result) : ''}`;
}

function hostsActedOn({ step: { effects = [] }, result }: StepEntry): readonly string[] {
  if (!result) return [];
  if (result.hosts) return result.hosts;
  if (result.verb !== 'configure') return result.commands.map(({ host }) => host);
  return effects.filter(({ kind }) => kind === 'edited').map(({ host }) => host);
}

/** The properties that a command or `write` has changed, with one fact for each file. */
export function settingFacts({ step: { settings = [], timeMs }, result }: StepEntry): ReportFact[] {
  if (result?.verb === 'configure') return [];

  return groupBy(settings, ({ file }) => file).map((fileSettings) => ({
    kind: 'event',
    text: formatSettings(fileSettings),
    atMs: timeMs,
  }));
}

/** One fact for each file. A long list is the cluster's configuration, and no departure from it. */
export function ownSettingFacts({ ownSettings = [], warning }: Failure): ReportFact[] {
  return groupBy(ownSettings, ({ file, hosts }) => `${file} ${hosts}`).map((settings) => ({
    kind: 'step',
    text: joinTexts(
      compact([roleOn('', settings[0]!.hosts ?? []), `conf: ${formatSettings(settings)}`]),
      ': ',
    ),
    place: settings[0]!.place,
    isDetail: ownSettings.length > MAX_OWN_SETTINGS || warning !== undefined,
  }));
}

/** In the keywords of `configure`: `zoo.cfg, set tickTime: 500, unset syncLimit`. */
function formatSettings(settings: readonly StepSetting[]): string {
  const assigned = settings.flatMap(({ key, value }) =>
    value === undefined ? [] : `${key}: ${oneLine(value) || '""'}`,
  );
  const removed = settings.filter(({ value }) => value === undefined).map(({ key }) => key);

  return compact([
    settings[0]?.file,
    assigned.length > 0 && `set ${assigned.join(', ')}`,
    removed.length > 0 && `unset ${removed.join(', ')}`,
  ]).join(', ');
}

function oneLine(text: string): string {
  return compact(text.split('\n').map((line) => line.trim())).join(' ↵ ');
}

export function stepNote(step: ListedStep): Text | undefined {
  const { firedMs, endMs = step.laterEndMs, isInForce, rounds, terminal } = step;
  return joinNotes(
    terminal && `(terminal: ${terminal})`,
    firedMs !== undefined && msg`[report-fired] (fired at ${formatTimestamp(firedMs)} s)`,
    endMs !== undefined && msg`[report-until] (until ${formatTimestamp(endMs)} s)`,
    isInForce && endMs === undefined && msg`[report-in-force] (in force)`,
    rounds &&
      msg`[report-rounds] (first of ${rounds.count} rounds, last at ${formatTimestamp(rounds.lastMs)} s)`,
  );
}
