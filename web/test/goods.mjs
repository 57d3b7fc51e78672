// The till and "Try a code" say what the API says, of the cases that a sum can express. Both take one code at a time:
// `sum` is what the goods cost, the next code gets what the last has left, and the cashier adds what stands `beside` them.
import { readFileSync } from 'node:fs'
import { address, asks, expect, owner, test } from './browser.mjs'

const table = JSON.parse(readFileSync(new URL('../../engine/testdata/goods.json', import.meta.url), 'utf8'))
const cases = table.cases.filter((c) => 'sum' in c)
const typed = (sum) => (sum / 100).toFixed(2)
const cents = (text) => Number(text.match(/\d+\.\d\d/)[0].replace('.', ''))
/** The keys of refusals, by the words of the pages. */
const refusals = { 'Refused: The cart does not fit': 'order_rules_violated', 'It does not fit this sale': 'order_rules_violated' }

/** What "Try a code" leaves of a sum, or why not. */
async function tried(page, code, sum) {
  await page.getByLabel('Code').fill(code)
  await page.getByLabel('Order amount').fill(typed(sum))
  await page.locator('.answer').waitFor({ state: 'detached' })
  await page.getByRole('button', { name: 'Try it' }).click()
  const verdict = await page.locator('.answer h2').innerText()
  return verdict === 'Valid' ? cents(await page.locator('.answer p').innerText()) : (refusals[verdict] ?? verdict)
}

/** The same of the till, which redeems. */
async function sold(page, code, sum) {
  const refused = page.getByRole('heading', { name: 'Refused' })
  const redeem = page.getByRole('button', { name: /^Redeem/ })
  await page.getByLabel('Code', { exact: true }).fill(code)
  await page.getByRole('button', { name: 'Show' }).click()
  await page.getByLabel('Sum of the sale').fill(typed(sum))
  await page.locator('.bill').or(refused).waitFor()
  if (await redeem.isVisible()) {
    const shown = await page.locator('.bill dd').innerText()
    await redeem.click()
    await page.getByRole('heading', { name: 'Redeemed' }).waitFor()
    expect(`${code}: the till has shown ${shown}, and asks for another sum`, (await page.locator('.bill dd').innerText()) === shown)
  }
  const why = (await refused.isVisible()) && (await page.locator('.worth').innerText())
  const left = why ? (refusals[why] ?? why) : cents(await page.locator('.bill dd').innerText())
  await page.getByRole('button', { name: 'Next code' }).click()
  return left
}

/** Takes the codes of each case one after the other. */
async function holds(where, take) {
  for (const [i, c] of cases.entries()) {
    let left = c.sum
    for (const name of c.codes.split(' ')) if (typeof left === 'number') left = await take(`${name}-${i}`, left)
    const said = typeof left === 'number' ? String(left + c.beside) : left
    expect(`${where}: ${c.codes} on ${c.sum}: ${said}, want ${c.pays}`, said === c.pays)
  }
}

await test(async () => {
  expect('no case has a sum', cases.length > 0)
  const olga = await owner()
  for (const [i, c] of cases.entries()) {
    for (const name of c.codes.split(' ')) {
      const { rules, ...terms } = table.codes[name]
      const rule = rules && (await asks(olga, 'POST', '/v1/validation-rules', { name: `${name}-${i}`, rules }))
      await asks(olga, 'POST', `/v1/vouchers/${name}-${i}`, { ...terms, ...(rule && { validation_rules: [rule.id] }) })
    }
  }
  await olga.getByRole('link', { name: 'Try a code' }).click()
  await holds('console', (code, sum) => tried(olga, code, sum))

  await olga.goto(`${address}/till`)
  await olga.getByRole('button', { name: 'I have no scanner' }).click()
  await holds('till', (code, sum) => sold(olga, code, sum))
})
