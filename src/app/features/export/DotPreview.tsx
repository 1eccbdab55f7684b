import { useMemo } from 'react';
import { printImage } from '#diagram/image/printImage.ts';
import type { DrawingTheme } from '#diagram/model/theme.ts';
import { Skeleton } from '../../ui/Skeleton.tsx';
import { DrawingProblem } from '../diagram/DrawingProblem.tsx';
import { useGraphviz, type DotSource } from '../diagram/useGraphviz.ts';
import { SvgPreview } from './SvgPreview.tsx';

/** The picture that Graphviz makes of a DOT source. `className` gives it its size. */
export function DotPreview({
  source,
  theme,
  className,
}: {
  readonly source: DotSource;
  readonly theme: DrawingTheme;
  readonly className: string;
}) {
  const { drawn, isStale, problem, retry } = useGraphviz(source);
  const svg = useMemo(
    () => drawn && printImage(drawn.layout, drawn.diagram, { style: 'docs', theme }, { scale: 1 }).text,
    [drawn, theme],
  );
  return (
    <div
      aria-busy={isStale && problem === undefined}
      className={`relative p-2 ${className}`}
      style={{ background: drawn?.layout.picture.paper }}
    >
      <div className={`size-full ${problem === undefined ? '' : 'opacity-50'}`}>
        {svg !== undefined && <SvgPreview svg={svg} alt="The DOT source, drawn by Graphviz" />}
        {svg === undefined && problem === undefined && <Skeleton label="Drawing the DOT source" />}
      </div>
      {problem !== undefined && <DrawingProblem problem={problem} isOutdated={svg !== undefined} onRetry={retry} />}
    </div>
  );
}
