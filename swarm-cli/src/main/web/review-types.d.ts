// The values of a table as the server sends them for a review or a correction, and the edits of a person.
import type { Source } from './types.js';

/** A value of an answer, and what can be typed in its place. `expected` completes the sentence "Type …". */
export interface Value { pointer: string; text: string; expected: string; choices: string[]; proposal?: string | null; source?: Source | null }

/** A value of an item, or with an empty pointer the whole item. `position` is the item's place in the table. */
export interface Mark { position: number; item: string; pointer: string }

/** A mark or another value, with the API path of its table. */
export interface Cell extends Mark { path: string }

export interface ReviewMarks { marks: Mark[]; refusal: string; warnings: string[] }

export interface ReviewItem { position: number; digest: string; values: Value[]; doubts: string[] }

export type ValueState = '' | 'found' | 'to-check' | 'confirmed' | 'corrected';

/** What a person has done. The cells show `value` and `state` until the server's answers have the edit. */
export interface Edit {
  path: string; position: number; item: string; digest: string;
  action: 'set' | 'undo' | 'confirm' | 'unconfirm'; pointers: string[]; value?: string; state: ValueState;
}

/** `refusal` says why the typed text is only kept. `saved` is the `performance.now()` at which the server had stored the edit. */
export interface QueuedEdit extends Edit { id: string; done?: string; refusal?: string; saved?: number }

/** A value with the edits that the server's answer lacks. `kept` has a typed text that is not saved. */
export interface ShownValue { text: string; state: ValueState; kept?: QueuedEdit }

/** In fractions of the picture. */
export interface Box { x: number; y: number; width: number; height: number }

/** `note` says why a picture has no words, or is empty. */
export interface PageWords { note: string; words: { text: string; line: number; box: Box }[]; values: Record<string, Box> }

export type DocumentState = { state: 'pages'; pages: number } | { state: 'text'; text: string } | { state: 'gone'; reason: string; canAdd: boolean };

/** A page of an item's document, or of its attachment `file`. */
export interface PageName { path: string; item: string; file: string; page: number }

/** The range of a document's line on which a person has clicked. */
export interface ClickedText { line: string; start: number; end: number }
