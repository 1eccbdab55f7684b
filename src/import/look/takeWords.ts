import { MAX_WORD_LENGTH, WORDS, type OwnLook, type Word } from '#core/model/look.ts';
import { ownLookSchema } from '#core/model/lookSchema.ts';
import { wordAttribute } from '#diagram/dot/importHints.ts';
import type { DotGraph } from '#formats/dot/dotGraph.ts';
import { readDotText } from '#formats/dot/dotText.ts';
import { isPicture } from '../ownClasses.ts';
import { commonest } from './commonest.ts';
import type { GraphPart } from './readParts.ts';

type Words = NonNullable<OwnLook['words']>;

/** The labels that say the same as a usual one. Any other label may be a name, which would be wrong in other designs. */
const SYNONYMS: Readonly<Partial<Record<Word, RegExp>>> = {
  Master: /^(master|primary|active|leader|main)( (server|node|host))?$/i,
  Slave: /^(slave|secondary|passive|standby|replica|follower|backup)( (server|node|host))?$/i,
  'Data Disk': /^((data|replicated|storage) (disk|drive|volume|device)|disk|volume)$/i,
  'OS Disk': /^(os|system|boot|root) (disk|drive|volume|device)$/i,
};
const GENERAL_WORD =
  /^(drbd|data|block|level|disk|storage|network|link|(one|two|uni|bi)?(way|directional)?|a?sync\w*|replica\w*|mirror\w*)$/i;
const DIRECTION = /\b(one|two|uni|bi)\W?(way|directional)/i;

/** The labels of a graph in place of the usual ones. An export lists them. */
export function takeWords(graph: DotGraph, parts: readonly GraphPart[]): Words {
  const words = isPicture(graph) ? listedWords(graph) : inferWords(parts);
  return ownLookSchema.safeParse({ base: 'modern', words }).data?.words ?? {};
}

function listedWords({ attributes }: DotGraph): Words {
  return Object.fromEntries(
    Object.values(WORDS)
      .flat()
      .map((usual) => [usual, readDotText(attributes[wordAttribute(usual)] ?? usual, { name: '', graph: '' })]),
  );
}

function inferWords(parts: readonly GraphPart[]): Words {
  const labelOf = (own: readonly GraphPart[]): string | undefined =>
    commonest(own.flatMap(({ label }) => (label === '' || label.length > MAX_WORD_LENGTH ? [] : label)));
  const named = Object.entries(SYNONYMS).map(([usual, synonyms]) => {
    const owner = usual.endsWith('Disk') ? 'node' : 'frame';
    return [usual, labelOf(parts.filter((part) => part.owner === owner && synonyms.test(part.label)))];
  });
  const lines = parts.filter(
    ({ role, label }) => role === 'replication' && label.split(/[\s()/,-]+/).every((word) => GENERAL_WORD.test(word)),
  );
  const anyWay = labelOf(lines.filter(({ label }) => !DIRECTION.test(label)));
  const ways = WORDS.line.map((usual, at) => [
    usual,
    labelOf(lines.filter(({ hasTwoHeads }) => hasTwoHeads === (at === 1))) ?? anyWay,
  ]);
  return Object.fromEntries([...named, ...ways].filter(([, label]) => label !== undefined)) as Words;
}
