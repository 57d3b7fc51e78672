// A launch creates exactly what its review shows, also after Back, a withdrawn request or another user's edit.
import assert from 'node:assert/strict'
import { address, asks, eventually, owner, settler, test } from './browser.mjs'
import { button, inspect, join } from './team.mjs'

const voucher = (percent, quantity) => ({
  type: 'DISCOUNT_VOUCHER',
  discount: { type: 'PERCENT', percent_off: percent, effect: 'APPLY_TO_ORDER' },
  redemption: { quantity },
})

const atStep = (page, step) => page.getByRole('form', { name: `Step ${step} of` }).waitFor()
const steps = (page) => page.locator('ol.steps')
const review = (page) => page.locator('.planned')

function createDraft(page, name, form) {
  const terms = voucher(15, form.kind === 'shared' ? null : 1)

  return asks(page, 'POST', '/v1/campaigns', { name, draft: true, voucher: terms, metadata: { draft: form } })
}

async function openReview(page, draft) {
  await page.goto(`${address}/console/campaigns/new?draft=${draft.id}&step=6`)
  await atStep(page, 6)
}

async function editCodes(page, label, value) {
  await steps(page)
    .getByRole('button', { name: /Codes$/ })
    .click()
  await atStep(page, 5)
  await page.getByRole('textbox', { name: label }).fill(value)
}

async function requestApproval(page) {
  await page.getByRole('button', { name: 'Request approval…', disabled: false }).click()
  await page.getByRole('textbox', { name: 'Note for approver' }).press('Enter')
  await page.getByRole('link', { name: 'View your requests' }).waitFor()

  return (await waitingRequests(page))[0]
}

async function waitingRequests(page) {
  return (await asks(page, 'GET', '/v1/requests')).data.filter((request) => request.status === 'waiting')
}

async function codesOf(page, campaign) {
  const { vouchers } = await asks(page, 'GET', `/v1/vouchers?limit=100&campaign=${campaign}`)

  return vouchers.map(({ code }) => code)
}

async function backAfterLaunch(page) {
  const draft = await createDraft(page, 'Live', { kind: 'shared', text: 'LIVE15' })

  await openReview(page, draft)
  await button(page, 'Start now').click()
  await page.waitForURL(`**/campaigns/${draft.id}*`)

  await page.goBack()
  await page.getByText('This campaign has been launched').waitFor()
  assert.equal(await page.getByRole('form').count(), 0)

  await page.reload()
  await page.getByRole('link', { name: 'Open campaign' }).waitFor()
  await inspect(page, 'launched')
}

async function launchedByColleague(page) {
  const draft = await createDraft(page, 'Taken', { kind: 'shared', text: 'TAKEN15' })

  await page.goto(`${address}/console/campaigns/new?draft=${draft.id}&step=2`)
  await page.getByRole('textbox', { name: 'Discount value' }).fill('50%')
  await asks(page, 'POST', `/v1/campaigns/${draft.id}/enable`)
  await button(page, 'Next').click()

  await page.getByText('This campaign has been launched').waitFor()
  assert.equal((await asks(page, 'GET', '/v1/campaigns/Taken')).voucher.discount.percent_off, 15)
}

async function editedByColleague(page) {
  const draft = await createDraft(page, 'Edited', { kind: 'shared', text: 'EDITED15' })

  const settled = settler(page)
  await openReview(page, draft)
  await settled()

  await asks(page, 'PUT', `/v1/campaigns/${draft.id}`, { voucher: voucher(60, null) })
  await button(page, 'Start now').click()

  await page.getByText('This draft was changed elsewhere').waitFor()
  assert.equal((await asks(page, 'GET', '/v1/campaigns/Edited')).creation_status, 'DRAFT')
  await inspect(page, 'edited-draft')

  await button(page, 'Reload draft').click()
  await review(page).getByText('60%').waitFor()
}

async function otherSharedCode(marketer, approver) {
  const draft = await createDraft(marketer, 'Spring', { kind: 'shared', text: 'FIRST' })

  await openReview(marketer, draft)
  await editCodes(marketer, 'Discount code', 'SPRING15')
  await button(marketer, 'Next').click()
  const first = await requestApproval(marketer)

  // Opening the draft shows its code, and does not outdate the request.
  await openReview(marketer, draft)
  await review(marketer).getByText('SPRING15').waitFor()
  await marketer.getByRole('button', { name: 'Request approval…', disabled: false }).waitFor()
  assert.equal((await waitingRequests(marketer)).length, 1)
  await asks(marketer, 'DELETE', `/v1/requests/${first.id}`)

  await editCodes(marketer, 'Discount code', 'APRIL15')
  await marketer.getByText('This draft already has the code SPRING15').waitFor()
  await inspect(marketer, 'replaced-code')
  await button(marketer, 'Next').click()
  await review(marketer).getByText('APRIL15').waitFor()

  const second = await requestApproval(marketer)
  await approver.goto(`${address}/console/requests`)
  await approver.locator('.sums').getByText('APRIL15').waitFor()

  await asks(approver, 'POST', `/v1/requests/${second.id}/release`)
  assert.deepEqual(await codesOf(approver, 'Spring'), ['APRIL15'])
}

async function fewerCodes(marketer, approver) {
  await openReview(marketer, await createDraft(marketer, 'Flyer', { kind: 'each', count: '1000' }))
  await requestApproval(marketer)

  await editCodes(marketer, 'Number of codes', '10')
  await button(marketer, 'Keep existing codes').click()
  assert.equal(await marketer.getByRole('textbox', { name: 'Number of codes' }).inputValue(), '1000')

  await marketer.getByRole('textbox', { name: 'Number of codes' }).fill('10')
  await marketer.getByText('This draft already has 1,000 codes').waitFor()
  await button(marketer, 'Next').click()
  await atStep(marketer, 6)
  await steps(marketer).getByText('10 codes').waitFor()

  await asks(approver, 'POST', `/v1/requests/${(await requestApproval(marketer)).id}/release`)

  const launched = await eventually('the codes', async () => {
    const campaign = await asks(approver, 'GET', '/v1/campaigns/Flyer')

    return !campaign.async_action_id && campaign
  })
  assert.deepEqual([launched.active, launched.vouchers_count], [true, 10])
}

await test(async () => {
  const admin = await owner()

  await backAfterLaunch(admin)
  await launchedByColleague(admin)
  await editedByColleague(admin)

  const marketer = await join(admin, 'marketer')
  await join(admin, 'admin')
  await asks(admin, 'PUT', '/v1/project', { releases: { campaigns: true } })

  await otherSharedCode(marketer, admin)
  await fewerCodes(marketer, admin)
})
