// A PostgreSQL of the test's own. It locks rows as in real shops, and several processes share it.
import { join } from 'node:path'
import pg from 'pg'
import { freePort, start, until } from './processes.mjs'

export async function startPostgres(folder) {
  const port = await freePort()
  start(join(import.meta.dirname, '../../../testing/postgres.sh'), [folder, String(port)])
  async function sql(text, values) {
    const client = new pg.Client({ host: '127.0.0.1', port, user: 'shop', database: 'postgres' })
    await client.connect()
    return client.query(text, values).then(({ rows }) => rows ?? []).finally(() => client.end())
  }
  await until('PostgreSQL', () => sql('SELECT 1'))
  return { port, sql }
}
