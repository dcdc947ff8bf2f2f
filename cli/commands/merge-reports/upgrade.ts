/**
 * Upgrades the reports of `run` and `explore` that earlier releases wrote. It runs before a report is validated, so it
 * passes on whatever it does not recognise, and the validation names the damage.
 */

import { isRecord, mapValues, omit } from '../../../core/base/util/records.ts';
import { withStoredSubject } from '../../../core/scenario/step-title.ts';
import { compareVersions } from '../../../core/simulator/host/release.ts';
import { EXPLORATION_SCHEMA } from '../../../features/explore/exploration.ts';
import { JSON_SCHEMA_VERSION } from '../../../report/reporters/json.ts';

type Fields = Readonly<Record<string, unknown>>;
type Upgrades = Readonly<Record<string, (value: Fields) => Fields>>;

const FIRST_EXPLORATION_SCHEMA = 'quorate-exploration/1';
const FIRST_RUN_SCHEMA_VERSION = 2;
/** How the title of a finding ended, if the service did not return while a fault lasted. */
const DURING_FAULT = / (during a fault|while a fault lasts)$/;
/** The rules that a shard left to `merge-reports`, each with the strict level from which it counted. */
const LEVELS_IN_MERGE: Readonly<Record<string, number>> = {
  'check/held-before-fault': 1,
  'check/never-triggered': 1,
  'check/nothing-to-check': 1,
  'check/too-soon': 1,
  'check/held-before-fault:across-lists': 2,
  'check/too-soon:across-lists': 2,
  'check/fault-never-fired': 3,
  'check/nothing-to-check:invariant': 4,
  'check/unknown-subject': 5,
};

export function upgradeReport(report: Fields): Fields {
  if (report.schema === FIRST_EXPLORATION_SCHEMA) return upgradeExploration(report);
  if (report.schemaVersion !== FIRST_RUN_SCHEMA_VERSION) return report;

  const keptAllNames = compareVersions(String(report.quorate), '0.1.10') < 0;
  const upgraded = upgradeParts(report, {
    scenarios: (run) => upgradeRun(run, keptAllNames),
    errors: withHint,
  });
  return { ...upgraded, schemaVersion: JSON_SCHEMA_VERSION };
}

/** An unfinished opening did not always prevent a pass. Its untried cases then count only as not completed. */
function upgradeExploration({ unfinishedOpening, ...report }: Fields): Fields {
  const { isRequired, ...opening } = isRecord(unfinishedOpening) ? unfinishedOpening : {};
  return {
    ...upgradeParts(report, { findings: upgradeFinding }),
    ...(isRequired === true && { unfinishedOpening: opening }),
    schema: EXPLORATION_SCHEMA,
  };
}

function upgradeFinding({ cure, strictLevel: _, ...finding }: Fields): Fields {
  const { cause, title } = finding;
  const isMisnamed =
    typeof cause === 'string' && !cause.includes('/') && DURING_FAULT.test(String(title));
  return {
    ...finding,
    fix: cure,
    ...(isMisnamed && { cause: cause.replace('-after-', '-during-') }),
  };
}

/** @param keptAllNames whether isolated disks did not lose creations, renames and removals yet */
function upgradeRun(
  { brokeAsTold, strictLevel = 1, ...run }: Fields,
  keptAllNames: boolean,
): Fields {
  const withLimits = (cut: Fields) => ({ ...cut, limits: ['names-survive'] });
  const withPowerCuts = (real: Fields) =>
    keptAllNames ? upgradeParts(real, { powerCuts: withLimits }) : real;

  return upgradeParts(
    { expectedFailure: brokeAsTold, ...run },
    {
      // The reporter derives `report` from the other fields.
      failure: (failure) => withHint(omit(failure, ['report'])),
      expectedFailure: withHint,
      vacuous: (note) => withEffect(note, strictLevel, run),
      steps: (step) => (hasTitle(step) ? withStoredSubject(step) : step),
      capped: (time) =>
        time.what === 'session time-out' ? { ...time, what: 'session timeout' } : time,
      real: withPowerCuts,
      realProcesses: withPowerCuts,
    },
  );
}

/** A note keeps the weight that it had when the report was written. */
function withEffect({ rule, isMinor, ...note }: Fields, level: unknown, run: Fields): Fields {
  if (note.code === undefined) return note;

  const hasDecided = isRecord(run.failure) && run.failure.by === note.code;
  const decidesInMerge =
    run.isStrict && LEVELS_IN_MERGE[String(rule ?? note.code)]! <= Number(level);
  return { ...note, effect: !isMinor && (hasDecided || decidesInMerge) ? 'doubts' : 'informs' };
}

/** `hint` was called `cure`, also among the translatable messages. */
function withHint({ cure, ...fields }: Fields): Fields {
  return upgradeParts(
    { ...fields, ...(cure !== undefined && { hint: cure }) },
    { messages: withHint },
  );
}

function hasTitle(step: Fields): step is Fields & { verb: string; title: string } {
  return typeof step.verb === 'string' && typeof step.title === 'string';
}

/** Applies each upgrade to the object in its field, or to each object of a list. */
function upgradeParts(fields: Fields, upgrades: Upgrades): Fields {
  return mapValues(fields, (value, name) => {
    if (!Object.hasOwn(upgrades, name)) return value;
    const upgrade = (part: unknown) => (isRecord(part) ? upgrades[name]!(part) : part);
    return Array.isArray(value) ? value.map(upgrade) : upgrade(value);
  });
}
