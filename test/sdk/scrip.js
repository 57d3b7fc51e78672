// What the tests of this folder share: the SDK as an integrator would set it up,
// and two words for what they wait for and what they expect to fail.
import assert from 'node:assert/strict'
import { setTimeout as wait } from 'node:timers/promises'
import sdk from '@voucherify/sdk'

const firstKey = { app_id: process.env.SCRIP_APP_ID, app_token: process.env.SCRIP_APP_TOKEN }
const sdkOf = (key) => sdk.VoucherifyServerSide({ applicationId: key.app_id, secretKey: key.app_token, apiUrl: process.env.SCRIP_URL })
const headersOf = (key) => ({ 'X-App-Id': key.app_id, 'X-App-Token': key.app_token })

export const voucherify = sdkOf(firstKey)

// refused requires that a call fails with this status and key, as the SDK's own
// error shows it.
export async function refused(call, code, key) {
  await assert.rejects(call, (err) => {
    assert.equal(err.constructor.name.length > 0 && 'key' in err, true, `no error of the SDK: ${err}`)
    assert.equal(`${err.code} ${err.key}`, `${code} ${key}`, JSON.stringify(err))
    assert.equal(typeof err.message, 'string')
    assert.ok(err.request_id, 'no request id')
    return true
  })
}

// done waits for a job's end and returns it; one that failed fails the test.
export async function done({ async_action_id: id }) {
  assert.ok(id, 'no async_action_id')
  for (let pause = 10; ; pause = Math.min(pause * 2, 500)) {
    const action = await voucherify.asyncActions.get(id)
    if (action.status === 'DONE') {
      assert.equal(action.progress, 100)
      return action
    }
    assert.notEqual(action.status, 'FAILED', JSON.stringify(action))
    await wait(pause)
  }
}

export const sum = (list, of) => list.reduce((total, element) => total + of(element), 0)

// eventually waits for what follows an order a moment later.
export async function eventually(isSo) {
  for (let tries = 0; !await isSo(); tries++) {
    assert.ok(tries < 200, 'it did not happen')
    await wait(50)
  }
}

const caller = (headers) => async (method, path, body) => {
  const answer = await fetch(process.env.SCRIP_URL + path, { method, body: body && JSON.stringify(body), headers: { ...headers, 'Content-Type': 'application/json' } })
  const text = await answer.text()
  assert.equal(answer.status, 200, `${method} ${path}: ${text}`)
  return JSON.parse(text)
}

// api calls what the SDK has no method for.
export const api = caller(headersOf(firstKey))

// movedProject makes a project with the defaults of Voucherify, and gives the SDK and api for it.
export async function movedProject(name) {
  const manager = await api('POST', '/v1/keys', { role: 'MANAGEMENT' })
  const manage = caller({ 'X-Management-Id': manager.app_id, 'X-Management-Token': manager.app_token })
  const { server_side_key: key } = await manage('POST', '/management/v1/projects', { name, currency: 'EUR', timezone: 'UTC', defaults: 'voucherify' })
  return { voucherify: sdkOf(key), api: caller(headersOf(key)), headers: headersOf(key) }
}
