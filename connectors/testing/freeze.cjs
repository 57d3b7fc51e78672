const { readdirSync, readFileSync } = require('node:fs')
const { setTimeout } = require('node:timers/promises')

/** @param {number | undefined} pid */
function hasRunningThread(pid) {
  /** @param {string} thread */
  const isStopped = (thread) => /^State:\s+T/m.test(readFileSync(`/proc/${pid}/task/${thread}/status`, 'utf8'))

  return !readdirSync(`/proc/${pid}/task`).every(isStopped)
}

/**
 * Suspends a process until SIGCONT. On Linux, its threads stop one by one, and can respond until then.
 * @param {import('node:child_process').ChildProcess | undefined} child
 * @returns {Promise<void>}
 */
exports.freeze = async (child) => {
  if (!child?.kill('SIGSTOP')) throw new Error('the process is not running')

  while (process.platform === 'linux' && hasRunningThread(child.pid)) await setTimeout(1)
}
