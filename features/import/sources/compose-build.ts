/** The Dockerfile from which Compose builds the image of a service. */

import { resolve } from 'node:path';
import type { ImportInput } from '../../source-files/input.ts';
import type { BuiltVolumes } from '../reading.ts';
import type { ComposeField, ComposeModel } from './compose-model.ts';
import { readImageVolumes } from './dockerfile.ts';

interface Dockerfile {
  readonly path: string;
  readonly text: string;
  /** The stage that is built. */
  readonly target: string | undefined;
}

export function readDockerfile(service: ComposeField, input: ImportInput): Dockerfile | undefined {
  const build = service.get('build');
  if (!build.exists) return undefined;

  const context = build.get('context').exists ? build.get('context') : build;
  const fileName = build.get('dockerfile').text ?? service.get('dockerfile').text ?? 'Dockerfile';
  const path = resolve(context.path, fileName);
  const text = input.text(path);
  return text === undefined ? undefined : { path, text, target: build.get('target').text };
}

/** Often one service builds an image, and the others only name it. */
export function readBuiltVolumes(
  service: ComposeField,
  { services, input }: ComposeModel,
): BuiltVolumes | undefined {
  const image = service.get('image').text;
  const builder = [service, ...services.values()].find(
    (other) => other.get('build').exists && other.get('image').text === image,
  );
  const dockerfile = builder && readDockerfile(builder, input);
  return dockerfile && readImageVolumes(dockerfile.text, dockerfile.target, argumentsOf(builder));
}

/** An argument without a value takes that of the project's variable, if there is one. */
function argumentsOf(service: ComposeField): Map<string, string> {
  const values = new Map<string, string>();
  for (const args of service.get('build', 'args').each) {
    const pairs = args.isMap
      ? args.entries.map(([name, field]) => [name, field.optionalText])
      : args.items.map(({ optionalText = '' }) => optionalText.split(/=(.*)/s));
    for (const [name = '', value = args.scope.lookup(name)] of pairs)
      if (value !== undefined) values.set(name, value);
  }
  return values;
}
