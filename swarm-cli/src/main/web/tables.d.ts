// The JSON about saved tables and models that the console's server sends.

/** What a person chooses for a table. `fields` has the syntax of `--fields`, and an empty `model` is the swarm's default. */
export interface Definition { name: string; fields: string; prompt: string; model: string }

/** The costs and the message are finished texts, and may be empty. The columns of a `fixed` table can no longer change. */
export interface SavedTable extends Definition {
  id: string; state: 'draft' | 'sampling' | 'sampled' | 'running' | 'stopped' | 'failed' | 'done'; message: string;
  documents: number; waiting: number; answered: number; failed: number; toCheck: number;
  cost: string; projectedCost: string; updated: string; budgetSpent: boolean; fixed: boolean; tasks: string[];
}

export interface Limits { fileBytes: number; zipBytes: number; files: number; totalBytes: number }

export interface SavedTables { tables: SavedTable[]; limits: Limits }

export interface StoredDocument { path: string; size: number; waiting: boolean; failed: boolean }

/** The answer to the upload of one file. */
export interface Stored { added: number; known: number; skipped: string[] }

/** A file that a person has dropped or chosen. `path` begins with the name of its dropped folder. */
export interface DroppedFile { path: string; file: File }

/** A column in the form. Only a choice has `choices`, and only a list has `parts`. */
export interface Column { name: string; type: string; choices: string; parts: Column[] }

/** `attempt` is the last try to connect a model. */
export interface Models { models: string[]; offers: string[]; attempt: { running: boolean; model: string; problem: string } }
