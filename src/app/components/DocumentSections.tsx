import type { Block, Section, StackedBar } from '#formats/document.ts';

/** Shows the sections of a report in a panel. */
export function DocumentSections({ sections }: { readonly sections: readonly Section[] }) {
  return sections.map(({ title, blocks }) => (
    <section key={title}>
      <h2>{title}</h2>
      {blocks.map((block, at) => (
        <DocumentBlock key={at} block={block} />
      ))}
    </section>
  ));
}

export function DocumentBlock({ block }: { readonly block: Block }) {
  if (block.type === 'bar') return <Bar parts={block.parts} />;
  if (block.type === 'figure' || block.type === 'list') return null;
  if (block.type !== 'table') return block.type === 'heading' ? <h3>{block.text}</h3> : <p>{block.text}</p>;
  const [header = [], ...rows] = block.rows;
  return (
    <table>
      <thead>
        <tr>
          {header.map((cell, at) => (
            <th key={at} scope="col">
              {cell}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row, at) => (
          <tr key={at}>
            {row.map((cell, column) => (
              <td key={column}>{cell}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

const EXACT = { forcedColorAdjust: 'none' } as const;

function Bar({ parts }: Pick<StackedBar, 'parts'>) {
  return (
    <div>
      <div aria-hidden="true" style={{ display: 'flex', gap: 1, height: 14, margin: '4px 0', ...EXACT }}>
        {parts.map(({ label, value, color }) => (
          <span key={label} title={label} style={{ flex: value, background: color }} />
        ))}
      </div>
      <ol style={{ listStyle: 'none', padding: 0 }}>
        {parts.map(({ label, color }) => (
          <li key={label}>
            <span
              style={{ display: 'inline-block', width: 10, height: 10, marginRight: 6, background: color, ...EXACT }}
            />
            {label}
          </li>
        ))}
      </ol>
    </div>
  );
}
