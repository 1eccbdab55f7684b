import { expect, test } from 'vitest';
import { engine } from '../../src/engine/engine.ts';
import { generator } from '../../src/engine/generator.ts';
import { change } from '../rules/designs.ts';
import { postgresqlDesign } from '../variants/workloadVariants.ts';

const design = change(() => ({ ...postgresqlDesign(), targetOs: 'el-9' }), {
  'mount-alice-srv-pgdata': { path: '/var/lib/pgsql' },
  'service-postgresql': { role: 'database', dataPath: '/var/lib/pgsql/data' },
})();

test('a database named PostgreSQL that would run MariaDB gets a warning, whose fix makes it PostgreSQL', () => {
  const finding = engine.analyze(design).findings.find(({ ruleId }) => ruleId === 'common/service-software-mismatch');
  expect(finding).toMatchObject({ severity: 'warning', message: expect.stringContaining('MariaDB') });

  const fixed = engine.analyze(finding?.fix?.edit(design, () => 'unused') ?? design);
  expect(fixed.managed.map(({ agent }) => agent.type)).toContain('postgresql');
  const bundle = generator.configs(fixed).flatMap(({ lines }) => lines.map(({ text }) => text));
  expect(bundle.filter((line) => /mariadb|mysql/i.test(line))).toEqual([]);
  expect(bundle.join('\n')).toContain('initdb --pgdata=/var/lib/pgsql/data');
});
