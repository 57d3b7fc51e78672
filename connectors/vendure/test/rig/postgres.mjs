// A PostgreSQL of the test's own. It locks rows as in real shops, and several processes share it.
import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import pg from 'pg'
import { freePort, run, start, until } from './processes.mjs'

const DEBIAN = '/usr/lib/postgresql'

function command(name, ...args) {
  const program = existsSync(DEBIAN) ? join(DEBIAN, readdirSync(DEBIAN).sort().at(-1), 'bin', name) : name
  if (process.getuid() !== 0) return [program, args]
  // The server refuses to be root.
  return ['unshare', ['--user', '--map-user=1000', '--map-group=1000', '--pid', '--fork', '--kill-child', program, ...args]]
}

export async function startPostgres(folder) {
  const port = await freePort()
  await run(...command('initdb', '-D', folder, '-U', 'shop', '-A', 'trust', '-E', 'UTF8', '--locale=C', '--no-sync'))
  const settings = ['unix_socket_directories=', 'fsync=off', 'shared_buffers=16MB', 'jit=off'].flatMap((setting) => ['-c', setting])
  start(...command('postgres', '-D', folder, '-h', '127.0.0.1', '-p', String(port), ...settings))
  async function sql(text, values) {
    const client = new pg.Client({ host: '127.0.0.1', port, user: 'shop', database: 'postgres' })
    await client.connect()
    return client.query(text, values).then(({ rows }) => rows ?? []).finally(() => client.end())
  }
  await until('PostgreSQL', () => sql('SELECT 1'))
  return { port, sql }
}
