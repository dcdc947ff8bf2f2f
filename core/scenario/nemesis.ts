/** A scenario's `nemesis:` section: the rules for random faults in `quorate explore`. Other commands ignore it. */

import type { Selector } from '../plugin/matchers/selector.ts';
import { t, type Values } from '../plugin/values/types.ts';

const MAX_FAULTS = 8;
const WITHIN_MINUTES = 5;

export const NEMESIS_OPTIONS = {
  kinds: t.list(t.text(), {
    about: 'the faults and operator commands that storms use; default: all',
    optional: true,
  }),
  except: t.list(t.text(), { about: 'the kinds to exclude', optional: true }),
  targets: t.list(t.selector(), {
    about: 'the roles and hosts to inject faults into; default: all',
    optional: true,
  }),
  spare: t.list(t.selector(), {
    about:
      'what must stay free of faults at all times: a host, `majority of JournalNode`, `2 of DataNode`, `any NameNode`, `each KDC`',
    optional: true,
  }),
  faults: t.int({
    about:
      'the maximum number of faults and commands in a storm; the default does not limit swarm storms or the opening of a real service',
    default: `${MAX_FAULTS}`,
    min: 1,
    max: 50,
  }),
  within: t.duration({
    about: 'the time within which service must recover; real processes have a shorter default',
    default: `${WITHIN_MINUTES}m`,
    positive: true,
  }),
  outage: t.duration({
    about:
      'the length of a long outage, or `0s` for none; by default it outlasts the configured timeouts',
    optional: true,
  }),
  vary: t.bool({ about: 'also vary the properties that plugins suggest', default: 'false' }),
  keys: t.map(t.map(t.list(t.text())), {
    about: 'additional properties to vary: file, property, and a list of values',
    optional: true,
  }),
};

export interface Nemesis extends Partial<Values<typeof NEMESIS_OPTIONS>> {
  readonly faults: number;
  /** True if the user has set `faults`. */
  readonly hasFaults?: boolean;
  /** Microseconds. */
  readonly within: number;
  /** True if the user has set `within`. */
  readonly hasWithin?: boolean;
  /** Known causes of failure. A finding with one of these causes does not make `quorate explore` fail. */
  readonly accept: readonly { readonly cause: string; readonly because: string }[];
}

export const DEFAULT_NEMESIS: Nemesis = {
  faults: MAX_FAULTS,
  within: WITHIN_MINUTES * 60_000_000,
  accept: [],
};

/** Whether a selector is a host name, or a role without a state. `targets` and `spare` accept only such selectors. */
export function isStaticSelector(selector: Selector): boolean {
  return selector.kind === 'host' || (selector.kind === 'role' && selector.state === undefined);
}
