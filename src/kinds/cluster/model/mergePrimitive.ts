import type { Option } from '#core/model/optionList.ts';
import { kindOf, readSeconds } from '#formats/pacemaker/agents.ts';
import { lastOptionValue, type CibOperation, type CibPrimitive } from '#formats/pacemaker/cib.ts';
import type { Baseline } from './importedCib.ts';

/** Applies to an imported primitive what has changed between its baseline and what the design generates `now`. */
export function mergePrimitive(imported: CibPrimitive, before: Baseline, now: CibPrimitive): CibPrimitive {
  return {
    ...imported,
    parameters: mergeParameters(imported, before.parameters, now.parameters),
    meta: mergeOptions(imported.meta, before.meta, now.meta),
    operations: withOnFail(withLongerTimeouts(imported.operations, before, now.operations), before, now.operations),
    elementIds: now.elementIds,
  };
}

/** The imported options, with the design's later additions, changes and removals applied. */
export function mergeOptions(
  imported: readonly Option[],
  before: readonly Option[],
  now: readonly Option[],
): readonly Option[] {
  const changed = new Set(
    [...before, ...now].flatMap(({ name }) =>
      lastOptionValue(before, name) === lastOptionValue(now, name) ? [] : name,
    ),
  );
  return [...imported.filter(({ name }) => !changed.has(name)), ...now.filter(({ name }) => changed.has(name))];
}

/** The names that older agents have for a generated parameter. */
const OLDER_NAMES: ReadonlyMap<string, string> = new Map([
  ['LVM vgname', 'volgrpname'],
  ['IPv6addr ip', 'ipv6addr'],
]);

function mergeParameters(imported: CibPrimitive, before: readonly Option[], now: readonly Option[]): readonly Option[] {
  const { agent, parameters } = imported;
  // A unit that runs in place of an agent reads none of its parameters.
  if (agent.standard !== 'ocf' && kindOf(imported) !== 'service') return parameters;
  const rename = ({ name, value }: Option): Option => ({
    name: OLDER_NAMES.get(`${agent.type} ${name}`) ?? name,
    value,
  });
  const merged = mergeOptions(parameters, before.map(rename), now.map(rename));
  const [own, old, wanted] = [parameters, before, now].map((list) => lastOptionValue(list, 'options'));
  if (own === old || old === wanted || kindOf(imported) !== 'export') return merged;
  // An export keeps the options that have no field, such as ro.
  const value = mergeOptions(listed(own), listed(old), listed(wanted))
    .map((one) => one.value)
    .join(',');
  return merged.map((one) => (one.name === 'options' ? { ...one, value } : one));
}

function listed(text = ''): readonly Option[] {
  return text.split(',').flatMap((value) => (value === '' ? [] : { name: value.replace(/=.*/, ''), value }));
}

/** An edit that needs more time, such as a longer NFS lease, raises the imported timeout. No edit lowers it. */
function withLongerTimeouts(
  imported: readonly CibOperation[],
  { timeouts = {} }: Baseline,
  now: readonly CibOperation[],
): readonly CibOperation[] {
  const timeoutOf = ({ settings }: CibOperation): string => lastOptionValue(settings, 'timeout') ?? '0';
  const raised = [...new Map(now.map((one) => [one.name, one])).values()].filter(
    (one) => readSeconds(timeoutOf(one)) > readSeconds(timeouts[one.name] ?? ''),
  );
  return [
    ...imported.map((own) => {
      const value = timeoutOf(raised.find(({ name }) => name === own.name) ?? own);
      return readSeconds(value) > readSeconds(timeoutOf(own))
        ? { ...own, settings: mergeOptions(own.settings, [], [{ name: 'timeout', value }]) }
        : own;
    }),
    ...raised.filter(({ name }) => !imported.some((own) => own.name === name)),
  ];
}

function withOnFail(
  imported: readonly CibOperation[],
  { onFail }: Baseline,
  now: readonly CibOperation[],
): readonly CibOperation[] {
  const isMonitor = ({ name }: CibOperation): boolean => name === 'monitor';
  const wanted = now.find(isMonitor)?.settings.filter(({ name }) => name === 'on-fail') ?? [];
  if (onFail === undefined || onFail === (wanted[0]?.value ?? '')) return imported;
  if (!imported.some(isMonitor)) return [...imported, ...now.filter(isMonitor)];
  const before = [{ name: 'on-fail', value: onFail }];
  return imported.map((own) =>
    isMonitor(own) ? { ...own, settings: mergeOptions(own.settings, before, wanted) } : own,
  );
}
