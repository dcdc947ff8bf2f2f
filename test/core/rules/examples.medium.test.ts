/** Runs the examples in the modules of the rules. */

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { english } from '../../../core/base/errors/message.ts';
import type { Note } from '../../../core/result/note.ts';
import { readNotes } from '../../../core/result/stored-notes.ts';
import { hasRunToEnd } from '../../../core/result/verdict.ts';
import { CORE_RULES } from '../../../core/rules/index.ts';
import { Judge, noteKey } from '../../../core/rules/judge.ts';
import type { Example, Rule } from '../../../core/rules/rule.ts';
import { loadRuleModules } from '../../../tools/docs/rule-lists.ts';
import { play } from '../../support/play.ts';

const SUBJECT = { title: 'a step', at: { file: 's.yaml', line: 3, column: 1, length: 1 } };
/** A fact that a message names, and its rule has not supplied. `${{ name }}` and `{{name}}` are the user's own text. */
const MISSING_FACT = /(?<![{$])\{\w+\}|undefined/;

interface Outcome {
  readonly notes: readonly Note[];
  readonly isWithdrawn: boolean;
}

async function outcomeOf(rule: Rule, example: Example): Promise<Outcome> {
  const isOwn = ({ code }: Note) => code === rule.code;
  if ('scenario' in example) {
    const cluster =
      example.scenario.includes('cluster: {') || example.scenario.includes('cluster:\n')
        ? {}
        : { cluster: 'quorate/zookeeper' };
    const { result } = await play(example.scenario, { ...cluster, strict: true });
    expect(hasRunToEnd(result), result.failure?.message).toBe(true);
    return { notes: readNotes(result).filter(isOwn), isWithdrawn: false };
  }

  const judge = new Judge({ rules: CORE_RULES.includes(rule) ? [] : [rule] });
  for (const earlier of example.earlier ?? []) judge.observe(earlier, SUBJECT);
  const earlierNotes = judge.notes;
  const isNew = judge.notesOn(example.observation, SUBJECT).some(isOwn);
  judge.observe(example.observation, SUBJECT);

  return {
    notes: judge.notes.filter(isOwn).filter((note) => isNew || !earlierNotes.includes(note)),
    isWithdrawn: judge.withdrawn.includes(noteKey({ code: rule.code, at: SUBJECT.at })),
  };
}

describe.for(await loadRuleModules())('$rule.code', ({ file, rule, examples }) => {
  test.for(examples)('$shows', async (example) => {
    const { gives } = example;
    const { notes, isWithdrawn } = await outcomeOf(rule, example);

    expect(isWithdrawn).toBe(gives === 'withdrawal');
    if (typeof gives === 'string') return expect(notes).toEqual([]);

    expect(notes).toHaveLength(1);
    const { effect, message, hint = '' } = notes[0]!;
    const text = `${english(message)}. ${english(hint)}`;
    const unlessMinor = gives.isRefutation ? 'refutes' : rule.effect;
    expect(effect).toBe(gives.isMinor ? 'informs' : unlessMinor);
    expect(text).toContain(gives.says);
    expect(text).not.toMatch(MISSING_FACT);
    expect([english(message), english(hint)]).not.toContain('');
  });

  test('has an example with its effect, and one without', () => {
    const withEffect = examples.filter(
      ({ gives }) => typeof gives !== 'string' && !gives.isMinor && !gives.isRefutation,
    );

    expect(withEffect.length).toBeGreaterThan(0);
    expect(examples.length).toBeGreaterThan(withEffect.length);
    expect(file.endsWith(`/${rule.code.split('/')[1]}.ts`)).toBe(true);
  });

  test('says why, if it only informs', () => {
    const [header] = readFileSync(file, 'utf8').replaceAll('\n *', '').split('*/');
    const informs = examples.some(({ gives }) => typeof gives !== 'string' && gives.isMinor);
    if (rule.effect === 'informs' || informs) expect(header).toContain('only informs');
  });

  test('does not advise a waiver, if it refutes', () => {
    if (rule.effect === 'refutes') expect(rule.hint).not.toContain('without');
  });
});
