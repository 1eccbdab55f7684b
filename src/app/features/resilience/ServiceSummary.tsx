import type { Design } from '#core/model/design.ts';
import type { ElementId } from '#core/model/element.ts';
import type { ServiceResilience } from '#core/resilience/report.ts';
import { eventOfComponent } from '#core/simulation/isolations.ts';
import { setLayersShown } from '#diagram/model/setLayers.ts';
import { engine } from '#engine/editorEngine.ts';
import {
  formatAvailability,
  formatDowntime,
  formatDuration,
  formatOutageInterval,
  formatWorstRto,
  rtoBar,
  type NameOf,
} from '#formats/resilience/figures.ts';
import {
  CLIENT_NOTE,
  describeTakeover,
  explainDowntime,
  explainRecovery,
  explainWorstRecovery,
} from '#formats/resilience/reportSections.ts';
import { useHiddenLayers } from '../../commands/showLayers.ts';
import { DocumentBlock } from '../../components/DocumentSections.tsx';
import { applyVerdict, commit, useEditor } from '../../state/store.ts';
import { Button } from '../../ui/Button.tsx';
import { testIds } from '../../ui/testIds.ts';
import { INPUT_CLASSES } from '../inspector/TextBox.tsx';
import type { Scenario } from './ScenarioPlayer.tsx';

const MAX_RANKED = 5;

/** Maps element types that are often hidden to the diagram layer that shows them. */
const LAYERS: Readonly<Record<string, string>> = {
  network: 'networks',
  address: 'networks',
  site: 'sites',
  'failure-domain': 'failure-domains',
};

interface Props {
  readonly services: readonly ServiceResilience[];
  readonly service: ServiceResilience;
  readonly nameOf: NameOf;
  readonly remarkOf: (id: ElementId) => string | undefined;
  readonly onChoose: (id: ElementId) => void;
  readonly onPlay: (scenario: Scenario) => void;
}

/** The downtime of one service, its single points of failure, what to fix first, and its recovery time. */
export function ServiceSummary({ services, service, nameOf, remarkOf, onChoose, onPlay }: Props) {
  const { singlePointsOfFailure, contributions, outagesPerYear, rtoPhases } = service;
  const worst = explainWorstRecovery(service, nameOf);
  const ranked = contributions
    .slice(0, MAX_RANKED)
    .map(({ elementId, unavailability }) => [nameOf(elementId), formatDowntime(unavailability)]);
  return (
    <>
      <div className="mt-3 flex flex-wrap items-center gap-2">
        <select
          aria-label="Service"
          className={`${INPUT_CLASSES} w-auto! max-w-48`}
          value={service.id}
          onChange={(event) => onChoose(event.target.value)}
        >
          {services.map(({ id, name }) => (
            <option key={id} value={id}>
              {name}
            </option>
          ))}
        </select>
        <span>
          Estimated availability: <strong>{formatAvailability(service.availability)}</strong>, downtime{' '}
          <strong data-test={testIds.downtime}>{formatDowntime(service.unavailability)}</strong> per year
          {service.availability !== null && ` (${formatDowntime(service.unavailabilityWithSiteLoss)} with site loss)`}
          {Boolean(outagesPerYear) && `, an outage ${formatOutageInterval(outagesPerYear)}`}
        </span>
      </div>
      {service.unavailabilityWithTakeover !== null && <p>{describeTakeover(service)}</p>}
      {service.rtoSeconds !== null && (
        <p>{`RTO: typical ${formatDuration(service.rtoSeconds)}, worst ${formatWorstRto(service, nameOf)}`}</p>
      )}
      <p className="text-xs text-muted">{explainDowntime(service)}</p>
      {service.role === 'client' && <p className="text-xs text-muted">{CLIENT_NOTE}</p>}
      <h2>Single points of failure</h2>
      {singlePointsOfFailure.length === 0 && <p>{service.availability === null ? 'Unknown.' : 'None.'}</p>}
      <ul aria-label="Single points of failure">
        {singlePointsOfFailure.map((id) => (
          <SinglePoint
            key={id}
            id={id}
            name={nameOf(id)}
            remark={remarkOf(id)}
            onPlay={() => onPlay({ serviceId: service.id, elementIds: [id] })}
          />
        ))}
      </ul>
      {ranked.length > 0 && (
        <DocumentBlock
          block={{ type: 'table', rows: [['Fix first', 'Downtime per year that it causes'], ...ranked] }}
        />
      )}
      <h2>Recovery</h2>
      <p>{explainRecovery(service, nameOf)}</p>
      {rtoPhases.length > 0 && <DocumentBlock block={rtoBar(rtoPhases)} />}
      {worst !== undefined && (
        <>
          <p>{worst}</p>
          {service.worstRtoPhases.length > 0 && <DocumentBlock block={rtoBar(service.worstRtoPhases)} />}
        </>
      )}
    </>
  );
}

function SinglePoint({
  id,
  name,
  remark,
  onPlay,
}: {
  readonly id: ElementId;
  readonly name: string;
  readonly remark: string | undefined;
  readonly onPlay: () => void;
}) {
  const design = useEditor((state) => state.history.present);
  const type = design.elements[id]?.type ?? '';
  const fix =
    type === 'network' ? engine.actions(design, id).find((action) => action.id === 'add-switches') : undefined;
  const layer = LAYERS[type] ?? '';
  const show = (before: Design): Design => setLayersShown(before, [layer], true);
  const hidden = useHiddenLayers();
  return (
    <li className="flex flex-wrap items-center gap-x-1">
      <span className="font-medium text-bad">{name}</span>
      {remark !== undefined && <span className="text-xs text-muted">({remark})</span>}
      {Object.hasOwn(design.elements, eventOfComponent(id).elementId) && (
        <Button look="word" size="small" aria-label={`Play the failure of ${name}`} onClick={onPlay}>
          Play
        </Button>
      )}
      {hidden.includes(layer) && (
        <Button look="word" size="small" onClick={() => commit(`Show ${name} in the diagram`, show)}>
          Show in diagram
        </Button>
      )}
      {fix && (
        <Button look="word" size="small" onClick={() => applyVerdict({ ok: true, label: fix.label, edit: fix.edit })}>
          {fix.label}
        </Button>
      )}
    </li>
  );
}
