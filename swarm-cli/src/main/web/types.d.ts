// The JSON that the console's server sends. Times are ISO 8601 texts unless they are numbers, which are milliseconds.

export interface Condition { type: string; status: string; reason: string; message: string }

export interface Cluster {
  uid: string; name: string; namespace: string; topology: string; problems: Condition[]; selection: string;
  status: {
    phase?: string; conditions?: Condition[]; endpoints?: Record<string, string>;
    agents?: { connected?: number; wanted?: number };
    mesh?: { leader?: string; term?: number; voters?: string[] };
    backups?: { items?: { id: string; createdAt: string; bytes: number }[] };
  };
}

export interface Agent { uid: string; name: string; type: string; phase: string; message: string }

export interface TaskRow {
  uid: string; name: string; from: string; phase: string; submitted: string; ended?: string; duration: string; message: string; schedule?: string;
  inputRequired?: boolean; submittedBy?: string; job?: Job;
}

/** What `swarm fix` or `swarm extract` was asked, and how it has ended. `table` is the id of a table of several tasks. */
export interface Job {
  place: string; work: string; cost: string; table: string; isTable: boolean; ofDocuments: boolean;
  outcome: { verdict: string; detail: string; interrupted: boolean };
}

export interface SwarmEvent {
  type: string; subject: string; time: string;
  data: { uid?: string; step?: string; attempt?: number; remaining?: number; agent?: string; message?: string; question?: string; outcome?: string; submittedBy?: string };
}

/** One attempt at a step. `uid` is that of its task. */
export interface Attempt {
  uid: string; task: string; step: string; number: number; agent: string; start: number; end?: number; phase: string; message: string;
}

export type Change =
  | { source: string; error: string }
  | { source: 'events'; event: SwarmEvent }
  | { source: 'events'; latest: SwarmEvent[] }
  | { source: 'cluster'; whole: boolean; items: Cluster[]; removed: string[] }
  | { source: 'agents'; whole: boolean; items: Agent[]; removed: string[] }
  | { source: 'tasks' | 'tables' | 'events'; whole: boolean; items: TaskRow[]; removed: string[] };

export interface Task {
  uid: string;
  /** Changes with each part of its table. */
  tableVersion?: string;
  resource?: {
    metadata: { generation: number; creationTimestamp: string; labels?: Record<string, string> };
    status?: {
      phase?: string; message?: string; finishedAt?: string; pullRequest?: { state?: string; url?: string; branch?: string; base?: string };
      decisionId?: string; decision?: { winner?: string }; proof?: Proof; decidedApprovals?: DecidedApproval[]; warnings?: string[];
    };
  };
  status: {
    name?: string; phase?: string; message?: string; exitCode?: number; result?: string; attempts?: number; duration?: string;
    submittedAt?: string; startedAt?: string; assignedAgents?: string[]; schedule?: { nextRunAt?: string; lastRunAt?: string; lastRun?: string };
    repositories?: { total?: number };
    reason?: string; generation?: number; proof?: Proof; division?: { coordinator: string; merge?: string; budget?: DivisionBudget };
    vote?: { winner?: string; reason?: string; baseline?: string; proofOutput?: string; inTurn?: boolean; findings?: number; filesWithFindings?: number };
    traceId?: string; finishedAt?: string; warnings?: string[];
    usage?: Usage; data?: { kind: string; pieces: number; bytes: number }[];
    approvals?: { id: string; tool: string; arguments: string }[]; decidedApprovals?: DecidedApproval[];
    subtasks?: { name: string; phase: string; done?: string; message?: string }[];
  };
  conversations: { title: string; lines: Line[] }[];
  candidates: Candidate[];
  parts: Part[];
}

export interface Line { kind: 'MESSAGE' | 'ANSWER' | 'CALL' | 'OUTPUT' | 'NOTES'; speaker: string; text: string }

export interface Candidate {
  name: string; agent: string; phase: string; check: string; message: string; patchBytes: number; turns: number; tokens: number; lastCommand: string;
  failedRounds: string[]; proof: string; proofMessage: string;
  turn: { model: string; answer: string; whyNot: string; review: string; reviewer: string; findings: number; merge: boolean };
}

export interface DivisionBudget { tokens?: number; cost?: number; currency?: string; grown: boolean }

export interface Part {
  name: string; files: string[]; findings: number; instruction: string; phase: string; state: string; agent: string; model: string;
  patchBytes: number; leftOut: string; turns: number; lastCommand: string; tokens: number; cost: string;
}

export interface Proof { proven: boolean; message: string; review?: string; expectations?: string }

export interface Patch { task: string; step: string; text: string; bytes: number; files: string[]; fileCount: number; distrust: string[] }

export interface Spec {
  executor?: string; setup?: string; consensus?: { check?: { task: string } };
  task?: string; suspend?: boolean; cancel?: boolean; parameters?: Record<string, string>; rerun?: { parameters?: Record<string, string> };
  schedule?: { cron: string; timeZone?: string; concurrencyPolicy?: string };
  repositories?: { urls: string[]; issueLabel?: string }; pullRequest?: object;
  each?: { pattern?: string; data?: string };
  subtasks?: { name: string; task: string; executor?: string; dependsOn?: string[]; itemsFrom?: string }[];
}

/** A repository or an issue of a template. `task` is missing if it has not begun, or if its task was deleted. */
export interface RepositoryRow {
  repository: string; phase: string; issue?: number; task?: string; delivery?: string; pullRequest?: string; tokens?: number; result?: string; message?: string;
}

export interface Manifest { spec: Spec; yaml: string }

export interface Placement { message?: string; waiting: { subtask?: string; message: string }[] }

export interface Run {
  step?: string; subtask: string; item?: string; phase: string; attempts: number; agent?: string; duration?: string; result?: string; message?: string;
  duplicateOf?: string; task?: string;
}

export interface Items { next?: string; items: Run[] }

/** One page of the table of a task's items. `matching` counts the rows that the filter leaves, and `total`, `completed` and `failed` count items, which can have several rows. */
export interface ItemPage {
  headings: string[]; rows: ItemRow[]; page: number; pageRows: number;
  matching: number; total: number; completed: number; failed: number; warnings: string[];
  sums: string[]; totalRows: number; hasSources: boolean; toCheck: number; notChecked: number;
  sheet: string; sheets: { name: string; toCheck: number }[]; refusal: string; marks: number;
}
export interface ItemRow {
  position: number; run: Run; cells: string[]; marks: Marks[]; digest: string; confirmed: boolean; warnings: string[];
  wholeItemConfirmed?: boolean | null;
}

/** Where the values of a cell were found. Those that were not found come first. */
export interface Marks { sources: Source[]; omitted: number; corrected: boolean; value?: import('./review-types.js').Value | null }
export interface Source {
  pointer: string; found: boolean; confirmed: boolean; corrected: boolean; explained: boolean; place: string;
  file: string; page: number; before: string; match: string; after: string;
}

export interface Graph { title: string; shape: 'FLOW' | 'RING' | 'MESH'; nodes: GraphNode[]; queen: string }
export interface GraphNode { name: string; phase: string; detail: string; after: string[] }

export interface Decision {
  id: string; state: string; question: string; outcome?: string; option?: string; closes?: string; openedAt: string;
  options: { name: string }[];
  electorate: { agent: string; voted: boolean; lost: boolean }[];
  tally?: { votes: Record<string, number> };
}

export interface DecisionDetails {
  decision: Decision; explanation: string[];
  ballots?: { electorate: { uid: string; agent: string }[]; ballots: { round: number; agentUid: string; choice: string; reason: string }[] };
  recount?: { right: boolean };
}

export interface Finding { id: string; status: string; text: string; author: string; reason?: string; created: string }
export interface Entry { key: string; owner?: string; updated: string; storedSize?: number; encryption?: boolean }

export interface Replicas {
  replicas: { name: string; ready: boolean; node: string; restarts: number }[];
  volumes: { name: string; phase: string; size: string }[];
  certificateExpires?: string;
}

export interface Scaling {
  time: string;
  decision: {
    ready: number; desired: number; message: string; forecast?: { high: number; source: string };
    proposals: { metric: string; agents?: number; detail: string }[];
  };
}

/** The last answer to a GET, and the error if the last request has failed. Both are absent at first. `asked` is the `performance.now()` of the value's request. */
export interface Loaded<T> { value?: T; error?: string; asked?: number }

/** `name` is the second segment of the address, or empty. */
export interface Place { screen: string; name: string; query: URLSearchParams }

export interface Series { label: string; colour: string; values: (number | null)[]; dashed?: boolean; filled?: boolean }

export interface Usage {
  calls?: number; inputTokens?: number; cachedTokens?: number; outputTokens?: number; cost?: number; models?: (Usage & { model: string })[];
  costBasis?: { currency?: string; pricesOf?: string; estimatedTokens?: boolean };
}

export interface DecidedApproval { id: string; tool: string; approved: boolean; by: string; at: string; calls: number }

export interface UsageReport {
  people?: { name: string; usage: Usage }[];
  summary: string; budget?: { tokens: number; left: number }; usage: Usage; tasks: { uid: string; name: string; usage: Usage }[];
}
