/** State in a module that a plugin imports. */

const notes: string[] = [];
let number = 0;

export const table = new Map<string, number>();

export function addNote(text: string): string {
  notes.push(text);
  return notes.join();
}

export const nextNumber = () => ++number;
