import { type ColumnType, type MigrationInterface, type QueryRunner, Table } from 'typeorm'

/** Creates the tables of entities.ts with each database's types, skipping any that exist. */
export class ScripTables1798243200000 implements MigrationInterface {
  async up(runner: QueryRunner): Promise<void> {
    const column = (name: string, type: ColumnType) => ({ name, type: runner.connection.driver.normalizeType({ type }) })
    const key = (name: string) => ({ ...column(name, 'varchar'), length: '191', isPrimary: true })
    const optional = (name: string) => ({ ...column(name, 'text'), isNullable: true })
    const counters = ['marks', 'done', 'waiting', 'version', 'attempts'].map((name) => column(name, 'int'))
    const tables = [
      { name: 'scrip_cart', columns: [key('orderCode'), column('state', 'text')] },
      { name: 'scrip_value', columns: [key('name'), column('value', 'text')] },
      {
        name: 'scrip_outbox',
        columns: [key('ref'), ...counters, column('notBefore', 'bigint'), optional('problem'), optional('note')],
        indices: [{ name: 'scrip_outbox_waiting', columnNames: ['waiting'] }],
      },
    ]
    for (const table of tables) await runner.createTable(new Table({ ...table, ...placeOf(runner) }), true)
  }

  async down(runner: QueryRunner): Promise<void> {
    for (const name of ['scrip_outbox', 'scrip_value', 'scrip_cart']) {
      await runner.dropTable(runner.connection.getMetadata(name).tablePath, true)
    }
  }
}

function placeOf(runner: QueryRunner): { schema?: string } {
  return { schema: runner.connection.getMetadata('scrip_cart').schema }
}
