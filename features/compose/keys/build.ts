/** `image` and `build`. */

import { resolve } from 'node:path';
import type { ComposeField } from '../fields/field.ts';
import type { ComposeModel } from '../fields/model.ts';
import { interpolate } from '../variables.ts';

export class Build {
  readonly #service: ComposeField;
  readonly #build: ComposeField;

  constructor(service: ComposeField) {
    this.#service = service;
    this.#build = service.get('build');
  }

  /** As it is written. */
  get context(): string {
    return this.#build.text ?? this.#build.get('context').text ?? '.';
  }

  /** As it is written. */
  get dockerfile(): string | undefined {
    return this.#build.get('dockerfile').text ?? this.#service.get('dockerfile').text;
  }

  get dockerfilePath(): string {
    const { dockerfile = 'Dockerfile' } = this;
    const context = this.#build.get('context');
    return resolve((context.exists ? context : this.#build).path, dockerfile);
  }

  /** The stage that is built. */
  get target(): string | undefined {
    return this.#build.get('target').text;
  }

  /** An argument without a value takes that of the project's variable, if there is one. */
  get args(): Map<string, string> {
    const values = new Map<string, string>();
    for (const args of this.#build.get('args').each) {
      const pairs = args.isMap
        ? args.entries.map(([name, { text }]) => [name, text])
        : args.items.map(({ text = '' }) => text.split(/=(.*)/s));
      for (const [name = '', value = args.scope.lookup(name)] of pairs)
        if (value !== undefined) values.set(name, value);
    }
    return values;
  }
}

/** Compose names an image that it builds after the project and the service. */
export function requireImage(name: string, service: ComposeField, model: ComposeModel): string {
  const { input } = model;
  const image = service.get('image');
  if (!image.exists && !service.get('build').exists)
    input.report('import/no-image', { name }, service.keyAt());

  for (const { value, scope } of image.last.definitions)
    interpolate(value.text ?? '', scope.lookup, (variable) =>
      input.report('import/unset-variable', { name: variable }, image.at()),
    );

  return image.text || `${model.name}-${name}`.toLowerCase();
}
