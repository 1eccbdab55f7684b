/** The state of a row. A `plain` state is read by screen readers but not drawn. */
export interface RowState {
  readonly word: string;
  readonly tone: 'plain' | 'active' | 'standby' | 'caution' | 'bad';
}
