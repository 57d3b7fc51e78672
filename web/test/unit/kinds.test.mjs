// Without this a template for one code leaves "without a limit" to five hundred that are said to work once.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { runnerImport } from 'vite'

const { blank, withKind } = (await runnerImport('./src/offer-form/form.ts', { logLevel: 'error' })).module

test('an answer about uses does not go over to a kind of which it means something else', () => {
  const f = (uses, kind, want, was = 'shared') => assert.equal(withKind({ ...blank, uses, kind: was }, kind).uses, want)
  f('ever', 'each', 'once')
  f('many', 'each', 'once')
  f('', 'each', '')
  f('once', 'shared', '', 'each')
  f('many', 'shared', '', 'each')
  f('once', 'promotion', '')
  f('ever', 'promotion', 'ever')
})
