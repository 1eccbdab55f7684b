import type { ReactElement, ReactNode } from 'react';
import type { Shape } from '#diagram/drawing/drawing.ts';

/** Shapes of the drawing as SVG elements; their attributes are presentation attributes, never markup. */
export function Shapes({
  shapes,
  examples,
}: {
  readonly shapes: readonly Shape[];
  readonly examples?: string | undefined;
}) {
  return shapes.map((shape, key) => toElement(shape, key, examples));
}

/** Sets the example values in a text in italics. `examples` has one on each line. */
function markExamples(text: string, examples = ''): ReactNode {
  const values = examples === '' ? [] : examples.split('\n');
  if (!values.some((value) => text.includes(value))) return text;
  return text.split(/( · |, | \[\d+\]$)/).map((part, at) =>
    values.includes(part) ? (
      <tspan key={at} data-example className="italic">
        {part}
      </tspan>
    ) : (
      part
    ),
  );
}

function toElement(shape: Shape, key: number, examples: string | undefined): ReactElement {
  switch (shape.tag) {
    case 'text': {
      const { tag: _tag, text, ...attributes } = shape;
      return (
        <text key={key} {...attributes}>
          {markExamples(text, examples)}
        </text>
      );
    }
    case 'rect': {
      const { tag: _tag, ...attributes } = shape;
      return <rect key={key} {...attributes} />;
    }
    case 'ellipse': {
      const { tag: _tag, ...attributes } = shape;
      return <ellipse key={key} {...attributes} />;
    }
    case 'path': {
      const { tag: _tag, ...attributes } = shape;
      return <path key={key} {...attributes} />;
    }
    case 'polygon': {
      const { tag: _tag, ...attributes } = shape;
      return <polygon key={key} {...attributes} />;
    }
  }
}
