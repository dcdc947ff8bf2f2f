/** Nothing that a release has made public may disappear or ask for more, since other people's programs rely on it. */

import { readFileSync } from 'node:fs';
import { globSync } from 'tinyglobby';
import ts from 'typescript';
import { expect, test } from 'vitest';
import { findAdditions } from '../../tools/release/surface/additions.ts';
import { publicModules } from '../../tools/release/surface/exports.ts';
import { findLosses } from '../../tools/release/surface/losses.ts';
import { surfaceOf } from '../../tools/release/surface/outline.ts';
import { readRecords } from '../../tools/release/surface/records.ts';
import { Sources } from '../../tools/release/surface/sources.ts';
import { readSurface } from '../../tools/release/surface/surface.ts';
import { ACCEPTED_ADDITIONS } from './accepted-additions.ts';
import { ACCEPTED_LOSSES } from './accepted-losses.ts';
import { readLastRelease } from './last-release.ts';

const releases = readRecords();
const { version } = readLastRelease();
const { losses, additions, supportedValues } = await inspectCheckout();
const accepted = Object.values(ACCEPTED_LOSSES).flat();

/** Returns only plain data, so that the compiler's memory is freed for the next test files. */
async function inspectCheckout() {
  const sources = new Sources('.');
  const supportedValues = [...publicModules(sources).values()]
    .map((module) => sources.checker.getTypeOfSymbol(module))
    // Only a lookup by name omits the values behind `export type *`.
    .flatMap((module) => module.getProperties().filter(({ name }) => module.getProperty(name)))
    .filter(({ declarations = [] }) => !declarations.some(ts.getJSDocDeprecatedTag))
    .map(({ name }) => name);
  const surface = await readSurface(sources);
  // What the last release has added to earlier ones cannot be taken back.
  const additions = findAdditions(surfaceOf(releases.at(-1)!.outline), surface);
  return { losses: findLosses(releases, surface), additions, supportedValues };
}

test('every released export, member, flag, code and report field still exists', () => {
  const lines = [...losses]
    .filter(([path]) => !accepted.includes(path))
    .map(([path, release]) => `${path} is gone; ${release} had it`);
  expect(lines.sort(), 'see docs/contributing/tests.md#the-public-surface').toEqual([]);
});

test('each accepted loss is still a loss', () => {
  expect(accepted.filter((path) => !losses.has(path))).toEqual([]);
});

test('no union that programs can read has grown, and nothing more is required of them', () => {
  const acceptedNow = Object.values(ACCEPTED_ADDITIONS[version] ?? {}).flat();
  const meanings = { value: 'widens a union', requirement: 'is newly required' };
  const lines = additions
    .filter(({ path }) => !acceptedNow.includes(path))
    .map(({ path, kind }) => `${path} ${meanings[kind]}`);
  expect(lines.sort(), 'see docs/contributing/tests.md#the-public-surface').toEqual([]);
});

test('the surface of the last release is recorded', () => {
  expect(releases.at(-1)?.name.split('+')[0]).toBe(version);
});

test('each exported value is in the docs, or deprecated', () => {
  const docs = globSync('docs/{,reference/}*.md')
    .map((page) => readFileSync(page, 'utf8'))
    .join('');
  expect(supportedValues).toContain('definePlugin');
  expect(supportedValues.filter((name) => !new RegExp(`\\b${name}\\b`).test(docs))).toEqual([]);
});
