/** Writes the POM that lists a folder of jars, and reads the libraries that a release's POM leaves to its user. */

import { parseXml, XmlElement } from '@rgrove/parse-xml';
import type { Software } from '../../../core/plugin/real.ts';

const COORDINATES = ['groupId', 'artifactId', 'version', 'classifier'];

export function pomOf({ artifacts, without = [] }: Software): string {
  const exclusions = without
    .map((artifact) => `<exclusion>${coordinates(artifact)}</exclusion>`)
    .join('');
  const dependencies = artifacts.map(
    (artifact) =>
      `<dependency>${coordinates(artifact)}<exclusions>${exclusions}</exclusions></dependency>\n`,
  );
  return `<project><modelVersion>4.0.0</modelVersion>${coordinates('quorate:real:1')}
<packaging>pom</packaging><dependencies>\n${dependencies.join('')}</dependencies></project>\n`;
}

function coordinates(text: string): string {
  return text
    .split(':')
    .map((part, at) => `<${COORDINATES[at]}>${part}</${COORDINATES[at]}>`)
    .join('');
}

/** @param effectivePom a POM whose inherited versions Maven has filled in */
export function optionalLibrariesIn(effectivePom: string): string[] {
  return childrenOf(parseXml(effectivePom).root!, 'dependencies')
    .flatMap((list) => childrenOf(list, 'dependency'))
    .filter(isOptionalAtRuntime)
    .map((library) => COORDINATES.flatMap((name) => textOf(library, name) ?? []).join(':'));
}

function isOptionalAtRuntime(library: XmlElement): boolean {
  const scope = textOf(library, 'scope');
  const isOptional = textOf(library, 'optional') === 'true';
  // A library that is both provided and optional, such as a set of annotations, serves only the compiler.
  return scope === 'provided' ? !isOptional : isOptional && scope !== 'test';
}

function childrenOf({ children }: XmlElement, name: string): XmlElement[] {
  return children
    .filter((child) => child instanceof XmlElement)
    .filter((child) => child.name === name);
}

function textOf(parent: XmlElement, name: string): string | undefined {
  return childrenOf(parent, name)[0]?.text.trim();
}
