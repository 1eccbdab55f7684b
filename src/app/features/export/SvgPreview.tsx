import { useEffect, useRef } from 'react';

/** How long an object URL stays valid after its image was replaced, in milliseconds. */
const READING_MS = 30_000;

/** Shows the exact file in an `img` element, where its content cannot run scripts, load resources or be clicked. */
export function SvgPreview({ svg, alt }: { readonly svg: string; readonly alt: string }) {
  const image = useRef<HTMLImageElement>(null);
  useEffect(() => {
    const url = URL.createObjectURL(new Blob([svg], { type: 'image/svg+xml' }));
    if (image.current) image.current.src = url;
    return () => {
      // The browser may still be loading the URL when the dialog closes or the image changes.
      setTimeout(() => URL.revokeObjectURL(url), READING_MS);
    };
  }, [svg]);
  return <img ref={image} alt={alt} className="size-full object-scale-down" />;
}
