/** The query that opens a link at a view. It has a number and no name, because the query reaches the server. */
export function viewQuery(position: number, ...others: readonly string[]): string {
  const parts = [...others, ...(position > 0 ? [`view=${position + 1}`] : [])];
  return parts.length > 0 ? `?${parts.join('&')}` : '';
}

/** The position of the view that the address of this page names. */
export function linkedView(): number {
  return Number(new URLSearchParams(location.search).get('view') ?? 1) - 1;
}
