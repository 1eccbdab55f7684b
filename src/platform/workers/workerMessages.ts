/** A request to a worker. Replies carry the same serial number. */
export interface WorkerRequest<Question> {
  readonly serial: number;
  readonly question: Question;
}

/** A message from a worker: any number of progress reports, then the answer. */
export type WorkerMessage<Answer, Progress = never> =
  | { readonly serial: number; readonly progress: Progress }
  | { readonly serial: number; readonly answer: Answer };
