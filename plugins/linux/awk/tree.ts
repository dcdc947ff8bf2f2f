/** The syntax tree of an awk program. */

export type Expression =
  | { readonly kind: 'number'; readonly value: number }
  | { readonly kind: 'string' | 'regex' | 'name'; readonly text: string }
  | { readonly kind: 'field'; readonly number: Expression }
  | { readonly kind: 'element'; readonly array: string; readonly index: readonly Expression[] }
  | {
      /** `step` is `++x` or `--x`; `postfix` is `x++` or `x--`. */
      readonly kind: 'unary' | 'step' | 'postfix';
      readonly operator: string;
      readonly operand: Expression;
    }
  | {
      readonly kind: 'binary' | 'assign';
      readonly operator: string;
      readonly left: Expression;
      readonly right: Expression;
    }
  | { readonly kind: 'in'; readonly index: readonly Expression[]; readonly array: string }
  | {
      readonly kind: 'getline';
      readonly target: Expression | undefined;
      readonly file: Expression | undefined;
    }
  | {
      readonly kind: 'choice';
      readonly condition: Expression;
      readonly yes: Expression;
      readonly no: Expression;
    }
  | { readonly kind: 'call'; readonly name: string; readonly args: readonly Expression[] };

export type Statement =
  | { readonly kind: 'block'; readonly body: readonly Statement[] }
  | {
      readonly kind: 'print' | 'printf';
      readonly args: readonly Expression[];
      readonly redirect?: { readonly path: Expression; readonly appends: boolean };
    }
  | { readonly kind: 'expression'; readonly expression: Expression }
  | { readonly kind: 'delete'; readonly array: string; readonly index: readonly Expression[] }
  | {
      readonly kind: 'if';
      readonly condition: Expression;
      readonly yes: Statement;
      readonly no?: Statement;
    }
  | {
      readonly kind: 'loop';
      readonly start?: Statement;
      readonly condition?: Expression;
      readonly step?: Statement;
      /** `do … while` */
      readonly testsLast?: boolean;
      readonly body: Statement;
    }
  | {
      readonly kind: 'each';
      readonly variable: string;
      readonly array: string;
      readonly body: Statement;
    }
  | { readonly kind: 'next' | 'nextfile' | 'break' | 'continue' }
  | { readonly kind: 'exit' | 'return'; readonly value: Expression | undefined };

export interface Program {
  readonly rules: readonly Rule[];
  readonly functions: ReadonlyMap<string, UserFunction>;
  /** Whether a `getline` reads the main input, which BEGIN may then need. */
  readonly getsMainInput: boolean;
  /** The streams that a `getline` names, such as `/dev/stdin`. */
  readonly streams: ReadonlySet<string>;
}

export interface UserFunction {
  readonly parameters: readonly string[];
  readonly body: Statement;
}

export interface Rule {
  readonly when: 'BEGIN' | 'END' | Expression | undefined;
  /** The end of a range: `/a/,/b/`. */
  readonly until: Expression | undefined;
  readonly body: Statement | undefined;
}
