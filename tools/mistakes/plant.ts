/** Plants one mistake in a scenario, and says by what a report can name it. */

import type { RandomStream } from '../../core/simulator/kernel/random.ts';

export type PlainStep = Readonly<Record<string, unknown>>;

export interface PlainScenario {
  readonly cluster?: unknown;
  readonly timeline: readonly PlainStep[];
}

export interface Mistake {
  readonly scenario: PlainScenario;
  readonly description: string;
  /** The positions of the changed steps in the new timeline, from 0. */
  readonly changed: readonly number[];
  /** The position of a dropped step in the old timeline. */
  readonly dropped?: number;
  /** The paths, names and properties that the change concerns. */
  readonly subjects: readonly string[];
}

type Settings = Readonly<Record<string, unknown>>;
type Planter = (scenario: PlainScenario) => Mistake[];

const ACTIONS = ['run', 'configure', 'write', 'fault', 'heal'];
/** A path, a table or column in `hbase shell`, or a host. */
const NAME = /(?<![\w/:$}*.~-])\/[\w./-]*\w|(?<=')[a-z][\w:]*(?=')|(?<=[ @])[mcw]\d\b/g;
/** Leaves out options and variables. */
const WORD = /(?<![\w$/.-])[\w/][\w/.:-]+\w/g;
/** They occur in most commands, and so identify none. */
const COMMON_WORDS =
  'bash cat create dfs echo exit grep hadoop hbase hdfs jar put set shell start stop the true yarn zkCli.sh /dev/null'.split(
    ' ',
  );

export const PLANTERS = {
  mistype: (scenario) =>
    scenario.timeline.flatMap((step, at) =>
      ['run', 'stdin', 'write'].flatMap((key) => {
        const text = step[key];
        if (typeof text !== 'string') return [];

        return [...text.matchAll(NAME)].map(({ 0: name, index }) => {
          const typo = name + name.at(-1);
          const mistyped = text.slice(0, index) + typo + text.slice(index + name.length);
          return replace(scenario, at, { ...step, [key]: mistyped }, `${name} as ${typo}`, [name]);
        });
      }),
    ),

  drop: (scenario) =>
    scenario.timeline.flatMap((step, at) => {
      if (!isAction(step)) return [];
      return {
        scenario: { ...scenario, timeline: scenario.timeline.toSpliced(at, 1) },
        description: `without ${JSON.stringify(step)}`,
        changed: [],
        dropped: at,
        subjects: subjectsOf(step),
      };
    }),

  swap: (scenario) =>
    scenario.timeline.flatMap((first, at) => {
      const second = scenario.timeline[at + 1];
      if (!second || !isAction(first) || !isAction(second)) return [];
      return {
        scenario: { ...scenario, timeline: scenario.timeline.toSpliced(at, 2, second, first) },
        description: `steps ${at + 1} and ${at + 2} swapped`,
        changed: [at, at + 1],
        subjects: [],
      };
    }),

  background: (scenario) =>
    scenario.timeline.flatMap((step, at) => {
      const { run, host, as } = step;
      const isPlain = typeof run === 'string' && !/[\n&;>]/.test(run) && !('stdin' in step);
      if (!isPlain || 'exit' in step) return [];

      const job = { host, as, run: `${run} >/tmp/job.log 2>&1 &` };
      return replace(scenario, at, job, `${run} in the background`, []);
    }),

  setting: (scenario) => [...settingsOfSteps(scenario), ...settingsOfCluster(scenario)],
} satisfies Record<string, Planter>;

export type MistakeKind = keyof typeof PLANTERS;

export function pick<T>(items: readonly T[], random: RandomStream): T | undefined {
  return items.length > 0 ? items[random.int(0, items.length - 1)] : undefined;
}

function isAction(step: PlainStep): boolean {
  return ACTIONS.some((verb) => verb in step);
}

function replace(
  scenario: PlainScenario,
  at: number,
  step: PlainStep,
  description: string,
  subjects: readonly string[],
): Mistake {
  const timeline = scenario.timeline.with(at, step);
  return { scenario: { ...scenario, timeline }, description, changed: [at], subjects };
}

function subjectsOf({ run, stdin, write, process, set = {} }: PlainStep): string[] {
  const words = [run, stdin, write, process].join(' ').match(WORD) ?? [];
  // A file that is copied to a directory keeps only its name.
  const names = words.flatMap((word) => /(?<=.)\/[\w.-]+$/.exec(word) ?? []);
  return [
    ...names,
    ...words.filter((word) => !COMMON_WORDS.includes(word)),
    ...Object.keys(set ?? {}),
  ];
}

function settingsOfSteps(scenario: PlainScenario): Mistake[] {
  return scenario.timeline.flatMap((step, at) =>
    wrongSettings((step.configure ? step.set : {}) as Settings).map(({ key, settings }) =>
      replace(
        scenario,
        at,
        { ...step, set: settings },
        `${key}: ${settings[key]}`,
        subjectsOfSetting(key, settings[key]),
      ),
    ),
  );
}

function settingsOfCluster(scenario: PlainScenario): Mistake[] {
  const cluster = scenario.cluster as { conf?: Record<string, Settings> } | undefined;

  return Object.entries(cluster?.conf ?? {}).flatMap(([file, fileSettings]) =>
    wrongSettings(fileSettings).map(({ key, settings }) => ({
      scenario: {
        ...scenario,
        cluster: { ...cluster, conf: { ...cluster!.conf, [file]: settings } },
      },
      description: `${key}: ${settings[key]}`,
      changed: [],
      subjects: subjectsOfSetting(key, settings[key]),
    })),
  );
}

/** A number or a boolean would occur by chance. */
function subjectsOfSetting(key: string, value: unknown): string[] {
  return typeof value === 'string' && value.length > 3 ? [key, value] : [key];
}

function wrongSettings(settings: Settings = {}): { key: string; settings: Settings }[] {
  if (typeof settings !== 'object') return [];
  return Object.entries(settings).flatMap(([key, value]) =>
    wrongValues(value).map((wrong) => ({ key, settings: { ...settings, [key]: wrong } })),
  );
}

/** The wrong unit, the opposite, or a typo. */
function wrongValues(value: unknown): unknown[] {
  if (typeof value === 'number') return [value * 1_000, Math.floor(value / 1_000)];
  if (typeof value === 'boolean') return [!value];
  return typeof value === 'string' && value !== '' ? [value + value.at(-1)] : [];
}
