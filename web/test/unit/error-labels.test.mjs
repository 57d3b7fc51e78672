import assert from 'node:assert/strict'
import { test } from 'node:test'
import { runnerImport } from 'vite'

const { withLabels } = (await runnerImport('./src/error-labels.ts')).module

const labels = {
  expiration_date: 'expires',
  start_date: 'starts',
  events: 'Events',
  'public_keys.origins[0]': 'Websites',
}

test('an error names fields by their labels', () => {
  for (const [field, details, want] of [
    ['expiration_date', 'expiration_date must be after start_date.', 'Expires: must be after “starts”.'],
    ['public_keys.origins[0]', 'public_keys.origins[0]: is not an origin', 'Websites: is not an origin'],
    ['events', 'events must list some events', 'Events: must list some events'],
    [undefined, 'events are delayed', 'events are delayed'],
    ['other_field', 'other_field is required', 'other_field is required'],
    [
      undefined,
      'Cannot reach /hooks/start_date or start_date@shop.example',
      'Cannot reach /hooks/start_date or start_date@shop.example',
    ],
  ]) {
    assert.equal(
      withLabels(details, field, (name) => labels[name]),
      want,
    )
  }
})
