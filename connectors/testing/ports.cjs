// Port reservations for the test servers. internal/dev/ports explains the range and the lock.

const { randomInt } = require('node:crypto')
const { createSocket } = require('node:dgram')
const { once } = require('node:events')
const { createServer } = require('node:net')

const LOWEST = 12_000
const COUNT = 8_000
const ATTEMPTS = 100

/**
 * Reserves a loopback TCP port until the process exits.
 *
 * @returns {Promise<number>}
 */
async function freePort() {
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    const port = LOWEST + randomInt(COUNT)
    const lock = createSocket('udp4').unref()

    try {
      await once(lock.bind(port, '127.0.0.1'), 'listening')

      const probe = createServer().listen(port, '127.0.0.1')
      await once(probe, 'listening')
      await once(probe.close(), 'close')

      return port
    } catch (error) {
      lock.close()
      if (/** @type {NodeJS.ErrnoException} */ (error).code !== 'EADDRINUSE') throw error
    }
  }

  throw new Error(`no free port after ${ATTEMPTS} attempts`)
}

module.exports = { freePort }
