// Starts Scrip on a temporary directory, and the storefront on PORT. Both listen on loopback only.
import { spawn } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { createServer } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { text } from 'node:stream/consumers'
import { fileURLToPath } from 'node:url'
import { createOffers } from './catalog.mjs'
import { connect } from './scrip.mjs'
import { Shop } from './shop.mjs'

const formBytesMax = 1024

/** @returns {Promise<import('./scrip.mjs').Api>} */
async function startScrip() {
  const binary = fileURLToPath(new URL('../../bin/scrip', import.meta.url))
  const data = mkdtempSync(join(tmpdir(), 'scrip-storefront-'))
  const key = { appId: 'storefront', appToken: randomUUID() }

  const addresses = ['--http-addr', '127.0.0.1:0', '--ops-addr', '127.0.0.1:0']
  const scrip = spawn(binary, ['serve', '-o', 'json', '--data', data, '--log-level', 'error', ...addresses], {
    env: { SCRIP_APP_ID: key.appId, SCRIP_APP_TOKEN: key.appToken },
    stdio: ['ignore', 'pipe', 'inherit'],
  })

  for (const event of ['SIGINT', 'SIGTERM', 'exit']) process.on(event, () => scrip.kill())

  scrip.on('exit', (status) => {
    rmSync(data, { recursive: true })
    process.exit(status)
  })

  const [announcement] = await once(createInterface(scrip.stdout), 'line')

  return connect({ url: JSON.parse(announcement).url, ...key })
}

/**
 * @param {Shop} shop
 * @param {import('node:http').IncomingMessage} request
 * @param {import('node:http').ServerResponse} response
 * @returns {Promise<void>}
 */
async function serve(shop, request, response) {
  if (request.method !== 'POST') {
    const page = await shop.render()
    response.writeHead(200, { 'Content-Type': 'text/html' }).end(page)
  } else if (Number(request.headers['content-length']) <= formBytesMax) {
    await shop.submit(request.url ?? '', Object.fromEntries(new URLSearchParams(await text(request))))
    response.writeHead(303, { Location: '/' }).end()
  } else {
    response.writeHead(413).end()
  }
}

const api = await startScrip()
await createOffers(api)

const shop = new Shop(api)
let previous = Promise.resolve()

// Requests run one at a time, so that a double click pays once.
const server = createServer((request, response) => {
  previous = previous
    .then(() => serve(shop, request, response))
    .catch((error) => {
      console.error(error)
      response.writeHead(500).end('The request failed. The terminal shows the cause.')
    })
})

server.listen(Number(process.env.PORT ?? 3000), '127.0.0.1', () => {
  const { port } = /** @type {import('node:net').AddressInfo} */ (server.address())
  console.log(`Open http://127.0.0.1:${port}`)
})
