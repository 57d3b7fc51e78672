// Processes and ports of the tests. Whatever is started here ends with the test's process.
import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { setTimeout as pause } from 'node:timers/promises'
import { promisify } from 'node:util'

export { freePort } from '../../../testing/ports.cjs'
export const run = promisify(execFile)

const children = new Set()
process.on('exit', () => children.forEach((child) => child.kill('SIGKILL')))
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(1))

/** `child.said` has all that it has printed. */
export function start(program, args, options = {}) {
  const child = spawn(program, args, { stdio: ['ignore', 'pipe', 'pipe'], ...options })
  child.said = ''
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (child.said += chunk))
  children.add(child)
  child.on('exit', () => children.delete(child))
  return child
}

export async function end(child, signal = 'SIGKILL') {
  if (!children.has(child)) return
  child.kill(signal)
  await once(child, 'exit')
}

export const endAll = () => Promise.all([...children].map((child) => end(child)))

/** Asks until the answer is truthy and no error. The deadline only ends a test that would hang. */
export async function until(what, ask) {
  const deadline = Date.now() + 60_000
  for (let wait = 10; ; wait = Math.min(wait * 2, 200)) {
    let cause
    const answer = await Promise.resolve().then(ask).catch((error) => void (cause = error))
    if (answer) return answer
    if (Date.now() > deadline) throw new Error(`waited in vain for ${what}`, { cause })
    await pause(wait)
  }
}
