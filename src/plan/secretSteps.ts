import { manualStep, type ChangeStep } from '#bundle/plan/changeStep.ts';
import type { Secret } from '#bundle/runbook/deployment.ts';
import { facts } from '#bundle/runbook/hostFact.ts';
import { SECRETS_FOLDER } from '#bundle/runbook/library/index.ts';
import { makeSecretCommand } from '#bundle/runbook/phaseBodies.ts';
import { placeholdersIn } from '#bundle/runbook/secretsOf.ts';
import type { ElementId } from '#core/model/element.ts';
import type { ChangeContext } from '#kinds/contract/kindPlanner.ts';

/** Shell code or a file of a step, with the hosts that use it. */
export interface UsedText {
  readonly text: string;
  readonly hostIds: readonly ElementId[];
}

/** The steps that provide the secrets that other steps use. */
export function secretSteps(used: readonly UsedText[], context: ChangeContext): readonly ChangeStep[] {
  return secretsIn(used, context).flatMap((secret) => stepsOf(secret, context));
}

function secretsIn(
  used: readonly UsedText[],
  { before, after, blankIds, leavingIds }: ChangeContext,
): readonly Secret[] {
  const secrets = new Map<string, Secret>();
  for (const { text, hostIds } of used) {
    const files = [...text.matchAll(new RegExp(`(?:\\$SECRETS/|${SECRETS_FOLDER}/|\\bsecret )(\\w+)`, 'g'))];
    const read = after.deployment.secrets.filter(({ name }) => files.some(([, file]) => file === name));
    for (const name of [...placeholdersIn(text), ...read.map((secret) => secret.name)]) {
      const given: Secret = {
        name,
        title: name.replaceAll('_', ' '),
        hostIds,
        origin: { type: 'given' },
        elementIds: [],
      };
      const secret = after.deployment.secrets.find((one) => one.name === name) ?? given;
      const holders = before.deployment.secrets.find((one) => one.name === name)?.hostIds ?? [];
      const isCopied =
        hostIds.every((id) => blankIds.has(id)) && holders.some((id) => !blankIds.has(id) && !leavingIds.has(id));
      // A blank host gets the value that is in use. An imported host may not have it in the folder of the secrets.
      if (!isCopied) secrets.set(name, secret);
      else if (before.index.design.imported && !secrets.has(name)) secrets.set(name, { ...given, title: secret.title });
    }
  }
  return [...secrets.values()];
}

function stepsOf({ name, title, hostIds, origin }: Secret, { before, blankIds }: ChangeContext): readonly ChangeStep[] {
  const check = `[ -s "$SECRETS/${name}" ]`;
  // A blank host never creates a secret that the others may have already.
  const isNew = !before.deployment.secrets.some((one) => one.name === name);
  const [fromId = '', ...otherIds] = hostIds.toSorted((a, b) =>
    isNew ? 0 : Number(blankIds.has(a)) - Number(blankIds.has(b)),
  );
  const command = makeSecretCommand({ name, origin });
  if (command === undefined) {
    const explanation = `Write it to ${SECRETS_FOLDER}/${name} on each host, readable only by root.`;
    return [manualStep('first', { title: `Enter a secret: ${title}`, explanation, hostIds, check, elementIds: [] })];
  }
  const undo = 'The secret stays on the hosts.';
  const common = {
    phase: 'secrets',
    stage: 'built-in',
    impact: 'none',
    done: check,
    check,
    undo,
    elementIds: [],
  } as const;
  return [
    {
      ...common,
      title: `Create a secret: ${title}`,
      hostIds: [fromId],
      needs: origin.type === 'command' ? [facts.packages] : [],
      provides: [{ name: `secret ${name}` }],
      commands: [command],
    },
    {
      ...common,
      rank: 1,
      title: `Copy a secret to the other hosts: ${title}`,
      explanation: `The script copies ${SECRETS_FOLDER}/${name} from the host that has created it.`,
      hostIds: otherIds,
      needs: [{ name: `secret ${name}`, on: [fromId] }],
      copied: { fromId, paths: [`"$SECRETS/${name}"`] },
      commands: ['install_copies', `chmod 600 "$SECRETS/${name}"`],
    },
  ];
}
