/** `depends_on`, and `links`, which implies a start order too. */

import type { Span } from '../../../core/plugin/values/source.ts';
import type { ComposeField } from '../fields/field.ts';

export const CONDITIONS = ['service_started', 'service_healthy', 'service_completed_successfully'];

export class Dependency {
  readonly #options: ComposeField;

  constructor(
    readonly service: string,
    options: ComposeField,
  ) {
    this.#options = options;
  }

  get at(): Span {
    return this.#options.at();
  }

  get isRequired(): boolean {
    return this.#options.get('required').text !== 'false';
  }

  /** As it is written, so it may be none of `CONDITIONS`. */
  get condition(): { readonly name: string; readonly at: Span } | undefined {
    const condition = this.#options.get('condition');
    return condition.exists ? { name: condition.text ?? '', at: condition.at() } : undefined;
  }
}

export function readDependencies(service: ComposeField): Dependency[] {
  const declared = service.get('depends_on');
  const listed = [...declared.items, ...service.get('links').items];

  return [
    ...declared.entries.map(([name, options]) => new Dependency(name, options)),
    ...listed.flatMap((item) =>
      item.text === undefined ? [] : new Dependency(item.text.split(':')[0]!, item),
    ),
  ];
}
