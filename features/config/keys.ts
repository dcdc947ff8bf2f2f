/** The keys of a configuration file. docs/reference/command-line.md and `--print-config` use this table. */

export type ConfigShape = 'text' | 'texts' | 'number' | 'duration' | 'flag' | 'limits' | 'risks';

/** The shapes of keys that have no flag. */
export type MapShape = Extract<ConfigShape, 'limits' | 'risks'>;

export function isMapShape(shape: ConfigShape): shape is MapShape {
  return shape === 'limits' || shape === 'risks';
}

export interface ConfigKey {
  readonly shape: ConfigShape;
  /** Commander's name for the matching option. Undefined for `paths`, which is a positional argument. */
  readonly option: string | undefined;
  /**
   * Whether it can change the verdict or the trace of a simulated run, so that every entry point must apply it.
   * Which scenarios run, on what, and how long the machine may take, is up to each entry point.
   */
  readonly decides: boolean;
  readonly about: string;
  /** Accepted, but shown neither in the manual nor by `--print-config`. */
  readonly isUnlisted?: boolean;
}

const KEYS = {
  paths: {
    shape: 'texts',
    decides: false,
    option: undefined,
    about: "Default paths, relative to the configuration file's directory",
  },
  tags: {
    shape: 'texts',
    decides: false,
    option: 'tag',
    about: 'Select scenarios by tag; `!tag` selects those without the tag',
  },
  seed: { shape: 'number', decides: true, about: "The seed; overrides each scenario's own seed" },
  seeds: {
    shape: 'text',
    decides: true,
    about: 'Run each scenario with each of these seeds, such as `1..20`',
  },
  uptime: {
    shape: 'text',
    decides: true,
    about:
      'The uptime, such as `1m..10m`, unless the scenario or its cluster sets one. Default: `35s..5m35s`',
  },
  executor: { shape: 'text', decides: false, about: '`threads`, `inline` or `real`' },
  slack: {
    shape: 'duration',
    decides: false,
    about: 'How much longer a step may take in a real run',
  },
  software: { shape: 'texts', decides: true, about: 'The releases to use, such as `hadoop=3.4.2`' },
  jobs: { shape: 'number', decides: false, about: 'The number of scenarios to run in parallel' },
  strict: {
    shape: 'flag',
    decides: true,
    about:
      '`false` keeps notes from deciding the verdict, so that a run which proves nothing can pass',
  },
  strictLevel: {
    shape: 'number',
    decides: true,
    about: 'The same as `strict: true`',
    isUnlisted: true,
  },
  applyToPlay: {
    shape: 'flag',
    decides: false,
    about:
      '`false` keeps `play` from [applying these settings](docs/testing.md#the-projects-settings) to scenario files',
  },
  bail: { shape: 'flag', decides: false, about: 'Stop after the first scenario that fails' },
  retryStalled: {
    shape: 'number',
    decides: false,
    about:
      'How often to repeat a run with real processes whose verdict [a stall](docs/reference/services.md#stalls) could have changed. The default is 2',
  },
  timeout: { shape: 'duration', decides: false, about: 'The wall-clock time limit per scenario' },
  maxTime: { shape: 'duration', decides: true, about: 'The virtual time limit per scenario' },
  reporter: {
    shape: 'texts',
    decides: false,
    about: 'Reporters, optionally with a file, such as `junit=report.xml`',
  },
  junitFormat: {
    shape: 'text',
    decides: false,
    about:
      "The [JUnit format](docs/reference/reporters.md#junit): `full`, or `xunit` for Jenkins' xUnit plugin",
  },
  passWithNoTests: {
    shape: 'flag',
    decides: false,
    about: 'Exit with code 0 if no scenario matches',
  },
  verbose: { shape: 'flag', decides: false, about: 'Show every command and its full output' },
  color: { shape: 'flag', decides: false, about: 'Use colours' },
  limits: {
    shape: 'limits',
    decides: false,
    about:
      'For `assess`: the [longest outage](docs/your-cluster.md#limits-and-accepted-risks) of each service',
  },
  acceptedRisks: {
    shape: 'risks',
    decides: false,
    about: 'For `assess`: the failures whose outages you accept, each with a reason',
  },
  outOfScope: {
    shape: 'text',
    decides: false,
    about:
      'For `assess --against`: whether a change [outside its scope](docs/your-cluster.md#the-scope) is `unknown` or a `note`',
  },
} as const satisfies Readonly<Record<string, Partial<ConfigKey> & Omit<ConfigKey, 'option'>>>;

export type DecidingKey = {
  [K in keyof typeof KEYS]: (typeof KEYS)[K]['decides'] extends true ? K : never;
}[keyof typeof KEYS];

/** All configuration keys. Each sets the command-line option of the same name, unless its entry names another. */
export const CONFIG_KEYS = Object.fromEntries(
  Object.entries(KEYS).map(([key, spec]) => [key, { option: key, ...spec }]),
) as Readonly<Record<keyof typeof KEYS, ConfigKey>>;

interface Shapes {
  readonly text: string;
  readonly texts: string | readonly string[];
  readonly number: number;
  readonly duration: string;
  readonly flag: boolean;
  readonly limits: Readonly<
    Record<string, string | { readonly limit: string; readonly reason?: string }>
  >;
  readonly risks: Readonly<Record<string, string | RiskEntry | readonly RiskEntry[]>>;
}

interface RiskEntry {
  readonly service?: string;
  /** A duration, or `none`. */
  readonly limit?: string;
  readonly reason: string;
}

/** The settings of a project's configuration file. */
export type QuorateConfig = {
  readonly [K in keyof typeof KEYS]?: Shapes[(typeof KEYS)[K]['shape']];
};
