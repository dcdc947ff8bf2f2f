/**
 * Judges the unknown properties and classes that a user has written into a scenario or cluster file. A typo is an error.
 * Another name that resembles a known one, or may matter, can be real, so the run goes ahead, but cannot pass.
 *
 * The same name in a configuration file is a fact about the cluster, and only gets a warning. The cluster's `without`
 * turns off that warning and the error, and waives the doubt.
 */

import { messageAt } from '../../base/errors/message.ts';
import { type ProblemSink, report } from '../../plugin/values/problem.ts';
import type { Problem } from '../../plugin/values/source.ts';
import type { LocatedNote } from '../../result/note.ts';
import { notesOn } from '../../rules/judge.ts';
import type { Waiver } from '../../rules/waiver.ts';
import { allSteps, type ClusterModel, type Step } from '../model.ts';

interface CheckedCluster {
  readonly model: ClusterModel;
  readonly warnings: readonly Problem[];
  readonly waivedWarnings: readonly Problem[];
  readonly waivers: readonly Waiver[];
}

export function rejectTypos(warnings: readonly Problem[], sink: ProblemSink): void {
  for (const warning of warnings) {
    const { code, suspect, at } = warning;
    if (!suspect?.isTypo) continue;
    const facts = { name: suspect.name, suggestion: messageAt(warning, 'hint')!, warning: code };
    report(sink, 'cluster/misspelt', facts, at);
  }
}

/** Rejects the typos of `configure` steps, and returns the notes on all other unknown names. */
export function judgeSuspectNames(
  { model, warnings, waivedWarnings, waivers }: CheckedCluster,
  steps: readonly Step[],
  sink: ProblemSink,
): LocatedNote[] {
  // A step may change or remove a misspelt property that the cluster's files have.
  const isInFiles = (name: string) =>
    model.hosts.some(({ conf }) =>
      Object.values(conf).some(({ keys }) => Object.hasOwn(keys, name)),
    );
  const ofSteps = allSteps(steps)
    .flatMap((step) => (step.verb === 'configure' ? step.warnings : []))
    .filter(({ suspect }) => suspect && !isInFiles(suspect.name));
  const waiverOf = ({ code }: Problem) => waivers.find((waiver) => waiver.code === code);
  rejectTypos(
    ofSteps.filter((warning) => !waiverOf(warning)),
    sink,
  );

  return [...warnings, ...waivedWarnings, ...ofSteps].flatMap((warning) => {
    const { suspect, at } = warning;
    if (!suspect) return [];
    const waiver = waiverOf(warning);
    const notes = notesOn(
      { kind: 'properties-ignored', names: [suspect.name] },
      { title: 'conf', at },
    );
    return waiver ? notes.map((note) => ({ ...note, waiver })) : notes;
  });
}
