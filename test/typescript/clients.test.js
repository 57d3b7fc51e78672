import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { test } from 'node:test'

function run(tool, ...args) {
  const { status, stdout, stderr } = spawnSync(`node_modules/.bin/${tool}`, args, { encoding: 'utf8' })
  assert.equal(status, 0, stdout + stderr)
}

test("generated clients compile the guide's checkout", () => {
  const description = '../../docs/openapi.yaml'

  run('openapi-typescript', description, '-o', 'node_modules/.generated/schema.d.ts')
  run('openapi-ts', '-i', description, '-o', 'node_modules/.generated/hey-api', '--no-log-file')
  run('tsc')
})
