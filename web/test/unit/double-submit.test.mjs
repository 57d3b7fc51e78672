// Without it a double click makes two branches, hands out two codes, or releases the request that has moved under the pointer.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { runnerImport } from 'vite'

const { module: { presses } } = await runnerImport('./src/double-submit.ts', { logLevel: 'error' })
const [save, other] = [{}, {}]

/** After a press on save, which has begun a change in that state, or none. */
function after(status) {
  const all = presses()
  assert.ok(all.counts({ control: save }))
  all.isFirst(save)
  if (status) all.begins({ state: { status } })
  return all
}

test('a press that would do it twice does not count', () => {
  const f = (status, press, want) => assert.equal(after(status).counts(press), want)
  f('idle', { control: save }, false)
  f('pending', { control: save }, false)
  f('pending', { control: other }, true)
  f('success', { control: save, again: true }, false)
  f('success', { control: other, again: true }, false)
  f('success', { control: save, sendsDialog: true }, false)
  f('success', { control: save }, true)
  f('error', { control: save, sendsDialog: true }, true)
  f(undefined, { control: save, again: true }, true) // quick clicks on "Next"
  f(undefined, { control: other, again: true }, false) // on a dialog that the first click has opened
})

test('a dialog is sent again once something was entered', () => {
  const all = after('success')
  all.entered()
  assert.ok(all.counts({ control: save, sendsDialog: true }))
})
