// What the console has read, and which of it a change outdates, is known in src/api alone.
import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { test } from 'node:test'
import { QueryObserver } from '@tanstack/react-query'
import { runnerImport } from 'vite'

/** What only src/api writes. The till and the customers' page keep nothing that they have read. */
const known = /\b(queryKey|queryFn|mutationFn|mutationKey|useQueryClient|QueryClient|(invalidate|refetch|reset|remove|cancel)Queries|[sg]etQuer(y|ies)Data|fetchQuery)\b|\bunwrap\(|\bapi\.[A-Z]+\(/
const endless = /queryFn: (async )?\(\) => unwrap\(api\.GET/

const mistakes = (sources) => Object.entries(sources).flatMap(([name, text]) => text.split('\n').flatMap((line, i) => {
  const found = name.startsWith('src/api/') ? endless.exec(line) && 'a read takes the signal, which ends it' : known.exec(line) && `${known.exec(line)[0]} belongs into src/api`
  return found ? [`${name}:${i + 1}: ${found}`] : []
}))

test('pages hold no keys and outdate nothing', () => {
  const f = (name, line, want) => assert.deepEqual(mistakes({ [name]: `\n${line}` }), want ? [`${name}:2: ${want}`] : [])
  f('src/pages/a.tsx', "useQuery({ queryKey: ['codes'] })", 'queryKey belongs into src/api')
  f('src/pages/a.tsx', 'const queries = useQueryClient()', 'useQueryClient belongs into src/api')
  f('src/shell.tsx', "onClick={() => unwrap(api.POST('/v1/x'))}", 'unwrap( belongs into src/api')
  f('src/pages/a.tsx', 'useQuery({ ...codes.one(code), enabled })')
  f('src/api/a.ts', "queryKey: keys.all, queryFn: () => unwrap(api.GET('/v1/x'))", 'a read takes the signal, which ends it')
  f('src/api/a.ts', "queryKey: keys.all, queryFn: ({ signal }) => unwrap(api.GET('/v1/x', { signal }))")
  const names = readdirSync('src', { recursive: true }).filter((name) => /\.tsx?$/.test(name) && !/^(pos|portal)\/|schema\.d\.ts$/.test(name)).map((name) => `src/${name}`)
  assert.ok(names.length > 100)
  assert.deepEqual(mistakes(Object.fromEntries(names.map((name) => [name, readFileSync(name, 'utf8')]))), [])
})

Object.assign(globalThis, { document: { baseURI: 'http://shop.example/console/' }, location: new URL('http://shop.example/console/') })
const load = async (file) => (await runnerImport(file, { logLevel: 'error' })).module
const { queries } = await load('./src/api/queries.ts')
const { withoutWaiting, change } = await load('./src/api/mutation.ts')

/** Reads as a page does, until the answer to each question is given by hand. */
function reads(queryKey) {
  const open = []
  const leave = new QueryObserver(queries, { queryKey, retry: false, queryFn: ({ signal }) => new Promise((answer) => open.push({ answer, signal })) }).subscribe(() => undefined)
  return { open, leave }
}
const made = (options) => queries.getMutationCache().build(queries, options).execute()
const turn = () => new Promise((done) => setImmediate(done))

test('a change is over when the pages have read again what it outdates', async () => {
  const [codes, orders] = [reads(['codes', 'one']), reads(['orders', 'one'])]
  codes.open[0].answer(1)
  orders.open[0].answer(1)
  await turn()
  let over = false
  const done = made(change(async () => undefined, 'codes')).then(() => { over = true })
  while (codes.open.length < 2) await turn()
  assert.ok(!over)
  codes.open[1].answer(2)
  await done
  assert.equal(queries.getQueryData(['codes', 'one']), 2)
  assert.equal(orders.open.length, 1)
  // A secret is there although the read has no answer yet.
  assert.equal(await made(withoutWaiting(async () => 'secret', 'codes')), 'secret')
  assert.equal(codes.open.length, 3)
  codes.leave()
  orders.leave()
})

test('a change during the first load of a list reads the list again', async () => {
  const list = reads(['exports'])
  const done = made(change(async () => undefined, 'exports'))
  await turn()

  list.open[0].answer([])
  await turn()
  assert.equal(list.open.length, 2)

  list.open[1].answer(['new export'])
  await done
  assert.deepEqual(queries.getQueryData(['exports']), ['new export'])
  list.leave()
})

test('a read ends when its page is left', async () => {
  let asked
  globalThis.fetch = (request) => new Promise((_, fail) => {
    asked = request
    request.signal.addEventListener('abort', () => fail(request.signal.reason))
  })
  const { one } = await load('./src/api/orders.ts')
  const leave = new QueryObserver(queries, one('ord_1')).subscribe(() => undefined)
  while (!asked) await turn()
  assert.equal(asked.url, 'http://shop.example/v1/orders/ord_1')
  leave()
  assert.ok(asked.signal.aborted)
  assert.equal(queries.getQueryState(one('ord_1').queryKey).status, 'pending')
})
