import { candidateServersOf, floatingAddressesOf, groupOf, Service } from '../../src/kinds/common/index.ts';
import type { LabPlan, WriterPlan } from '../plan/planLab.ts';
import { connectPostgres } from './postgresClient.ts';
import { RecordWriter, type RecordSession } from './recordWriter.ts';
import type { Lab } from './stage.ts';

const PORT = 5432;

/** The bundle leaves client authentication to the administrator. */
const CONFIGURE = `for file in /etc/postgresql/*/*/pg_hba.conf; do
  grep -q 'Quorate lab' "$file" || echo 'host postgres postgres samenet trust # Quorate lab' >>"$file"
done`;

function databasesOf({ analysis: { index } }: LabPlan): readonly Service[] {
  return index.all(Service).filter(({ role }) => role === 'postgresql');
}

export async function configurePostgres({ plan, guests }: Lab): Promise<void> {
  const serverIds = databasesOf(plan).flatMap(candidateServersOf);
  await Promise.all(guests.filter((guest) => serverIds.includes(guest.plan.id)).map((guest) => guest.run(CONFIGURE)));
}

/** The writers whose virtual IP address fails over with PostgreSQL. */
export function postgresWriters(plan: LabPlan): readonly WriterPlan[] {
  const { index } = plan.analysis;
  const addresses = databasesOf(plan)
    .flatMap(({ id }) => groupOf(id, index) ?? [])
    .flatMap((group) => floatingAddressesOf(group, index));
  return plan.writers.filter(({ ip }) => addresses.some((address) => address.ip === ip));
}

/** A client that commits each record as a row in its own transaction. */
export class RowWriter extends RecordWriter {
  override readonly noun = 'PostgreSQL rows';
  readonly #table = `"lab ${this.ip} ${Date.now()}"`;

  protected override open(timeout: number): RecordSession {
    const client = connectPostgres(this.ip, PORT, timeout);
    const create = `create table if not exists ${this.#table} (number integer primary key)`;
    return {
      store: async (number) =>
        (await client.query(`${create}; insert into ${this.#table} values (${number})`)) !== undefined,
      list: async () => (await client.query(`select number from ${this.#table}`))?.map(Number),
      close: () => client.close(),
    };
  }
}
