import { expect, test } from 'vitest';
import { imageTag } from './imageTag.ts';

test('markup in the description stays text, and the image is the SVG', () => {
  const svg = '<svg><text>Zürich ???>>></text></svg>';
  const tag = imageTag(svg, 10.4, 20, '"><script>a & b</script>');
  const [, data, alt] = /^<img src="data:image\/svg\+xml;base64,([^"]+)" width="10" height="20" alt="([^"<>]+)">$/.exec(
    tag,
  );
  expect(Buffer.from(data, 'base64').toString()).toBe(svg);
  expect(alt).toBe('&quot;&gt;&lt;script&gt;a &amp; b&lt;/script&gt;');
});
