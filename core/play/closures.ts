/** Reads the variables that a function has captured, and private fields. Only V8's inspector can see them. */

import type { Runtime, Session } from 'node:inspector';

interface Scope {
  /** A copy of the variables; for the outermost scope, the global object itself. */
  readonly object: Readonly<Record<string, unknown>>;
}

export interface Closure {
  /** The URL or path of the function's file. */
  readonly script: string;
  /** Returns the variables as they are now, the innermost scope first. */
  scopes(): readonly Scope['object'][];
}

/** Values pass between the inspector and our code through this global. */
const SLOT = Symbol.for('quorate.inspected');
const SLOT_CODE = `globalThis[Symbol.for('quorate.inspected')]`;

const scripts = new Map<string, string>();

export class ClosureReader {
  readonly #session: Session;
  readonly #slot: { value?: unknown } = {};

  /** Returns undefined if Node was built, or started, without the inspector. */
  static open(): ClosureReader | undefined {
    try {
      return new ClosureReader(new (process.getBuiltinModule('inspector').Session)());
    } catch {
      return undefined;
    }
  }

  private constructor(session: Session) {
    session.connect();
    this.#session = session;
    Reflect.defineProperty(globalThis, SLOT, { value: this.#slot, configurable: true });
  }

  close(): void {
    this.#session.disconnect();
    Reflect.deleteProperty(globalThis, SLOT);
  }

  /** Undefined for a built-in or bound function. */
  closureOf(value: object): Closure | undefined {
    const internal = (name: string) =>
      this.#properties(value).internalProperties?.find((one) => one.name === name)?.value;
    const location: { scriptId: string } | undefined = internal('[[FunctionLocation]]')?.value;
    if (!location) return undefined;
    const scopes = () => {
      const list = this.#receive(internal('[[Scopes]]')) as ArrayLike<Scope> | undefined;
      return Array.from(list ?? [], ({ object }) => object);
    };
    return { script: this.#scriptOf(location.scriptId), scopes };
  }

  /** Returns the fields such as `#count` of an object or a class. */
  privateFieldsOf(value: object): [string, unknown][] {
    const { privateProperties = [] } = this.#properties(value);
    return privateProperties.map(({ name, value: field }) => [name, this.#receive(field)]);
  }

  #properties(value: object) {
    this.#slot.value = value;
    const expression = `${SLOT_CODE}.value`;
    const { result } = this.#post<Runtime.EvaluateReturnType>('Runtime.evaluate', { expression });
    return this.#post<
      Runtime.GetPropertiesReturnType & { privateProperties?: Runtime.InternalPropertyDescriptor[] }
    >('Runtime.getProperties', { objectId: result.objectId, ownProperties: true });
  }

  #receive(remote: Runtime.RemoteObject | undefined): unknown {
    if (remote?.objectId === undefined) return remote?.unserializableValue ?? remote?.value;
    const functionDeclaration = `function () { ${SLOT_CODE}.value = this; }`;
    this.#post('Runtime.callFunctionOn', { objectId: remote.objectId, functionDeclaration });
    return this.#slot.value;
  }

  #scriptOf(id: string): string {
    if (!scripts.has(id)) {
      // The debugger announces all scripts when it is switched on.
      this.#session.on('Debugger.scriptParsed', ({ params }) => {
        scripts.set(params.scriptId, params.url);
      });
      this.#post('Debugger.enable');
      this.#post('Debugger.disable');
      this.#session.removeAllListeners();
    }
    return scripts.get(id) ?? '';
  }

  /** A session with the own thread answers before `post` returns. */
  #post<T>(method: string, parameters: object = {}): T {
    let answer: unknown = {};
    this.#session.post(method, parameters, (_, result) => {
      answer = result ?? answer;
    });
    return answer as T;
  }
}
