// The till and "Try a code" say what the API says: of the cases that a sum can express, and of those that have plain lines.
// `sum` is what the goods cost, and the cashier adds what stands `beside` them.
import { readFileSync } from 'node:fs'
import { address, asks, expect, go, owner, test } from './browser.mjs'

const table = JSON.parse(readFileSync(new URL('../../engine/test/testdata/goods.json', import.meta.url), 'utf8'))
const isPlain = ({ items, ...more }) => Object.keys(more).length === 0 && items.every((it) => Object.keys(it).join() === 'product_id,quantity,price')
const cases = table.cases.flatMap((c) => (isPlain(c.order) ? [{ ...c, lines: c.order.items, beside: 0 }] : 'sum' in c ? [c] : []))
const typed = (sum) => (sum / 100).toFixed(2)
const cents = (text) => Number(text.match(/\d+\.\d\d/)[0].replace('.', ''))
/** No product has the id of shipping: the project names one for it. */
const numberOf = (id) => (id === 'prod_5h1pp1ng' ? 'DHL' : id)
const nameOf = (id) => `Ware-${numberOf(id)}.`
const lacking = 'order_rules_violated'

/** What "Try a code" leaves to pay, or why not. */
async function tried(page, c, [code, ...others]) {
  await page.getByRole('link', { name: 'Home' }).first().click()
  await page.locator('.try').waitFor({ state: 'detached' })
  await go(page, 'Try a code')
  await page.getByRole('textbox', { name: /^Code/ }).fill(code)
  if (!c.lines) await page.getByLabel('Order amount').fill(typed(c.sum))
  for (const { product_id: id, price, quantity } of c.lines ?? []) {
    await page.getByRole('button', { name: 'Add product or amount' }).press('Enter')
    await page.getByRole('combobox', { name: 'Product or collection' }).fill(nameOf(id))
    await page.getByRole('option', { name: nameOf(id) }).click()
    await page.getByLabel('Unit price').fill(typed(price))
    await page.keyboard.press('Enter')
    for (let n = 1; n < quantity; n++) await page.getByRole('button', { name: `Increase quantity: ${nameOf(id)}` }).press('Enter')
  }
  for (const other of others) {
    await page.getByRole('button', { name: 'Add another code' }).press('Enter')
    await page.getByLabel('Additional code').last().fill(other)
  }
  await page.getByRole('checkbox', { name: 'Include automatic promotions' }).uncheck()
  await page.getByRole('button', { name: 'Check code' }).press('Enter')
  const verdict = await page.locator('.answer h2').innerText()
  return verdict.startsWith('Valid') ? cents(await page.locator('.answer p').innerText()) : verdict.startsWith('Not eligible yet') ? lacking : verdict
}

/** The same of the till, which redeems. */
async function sold(page, c, codes) {
  const type = async (text) => {
    await page.getByLabel('Product, code or customer').fill(text)
    await page.keyboard.press('Enter')
  }
  const redeem = page.getByRole('button', { name: /^Redeem/ })
  const stopped = page.getByRole('heading', { name: /^(Declined|Not eligible yet)$/ })
  for (const { product_id: id, price, quantity } of c.lines ?? []) {
    await type(numberOf(id))
    await page.getByLabel(`Price for ${nameOf(id)}`).fill(typed(price))
    await page.keyboard.press('Enter')
    for (let n = 1; n < quantity; n++) await page.getByRole('button', { name: `Increase quantity: ${nameOf(id)}` }).press('Enter')
  }
  for (const [i, code] of codes.entries()) {
    await type(code)
    if (i === 0 && !c.lines) await page.getByLabel('Sale total').fill(typed(c.sum))
    await page.locator('.verdict:has(.result.shown) .bill').or(stopped).first().waitFor()
    if (await stopped.isVisible()) {
      const why = (await stopped.innerText()) === 'Not eligible yet' ? lacking : await page.locator('.worth').innerText()
      await page.evaluate(() => sessionStorage.clear()) // or the sale is still there
      await page.reload()
      return why
    }
  }
  const shown = await page.locator('.bill dd').innerText()
  await redeem.press('Enter')
  await page.getByRole('heading', { name: 'Redeemed' }).waitFor()
  expect(`${codes}: the till has shown ${shown}, and asks for another sum`, (await page.locator('.bill dd').innerText()) === shown)
  await page.getByRole('button', { name: 'Next sale' }).press('Enter')
  return cents(shown)
}

async function holds(where, page, take) {
  for (const [i, c] of cases.entries()) {
    const left = await take(page, c, c.codes.split(' ').map((name) => `${name}-${i}`))
    const said = typeof left === 'number' ? String(left + c.beside) : left
    expect(`${where}: ${c.codes} on ${JSON.stringify(c.lines ?? c.sum)}: ${said}, want ${c.pays}`, said === c.pays)
  }
}

await test(async () => {
  expect('no case has a sum, or none has lines', cases.some((c) => c.lines) && cases.some((c) => !c.lines))
  const olga = await owner()
  await asks(olga, 'PUT', '/v1/project', { not_goods: { shipping: ['DHL'], fees: ['deposit'] } })
  for (const id of new Set(cases.flatMap((c) => c.lines ?? []).map((l) => numberOf(l.product_id)))) await asks(olga, 'POST', '/v1/products', { source_id: id, name: nameOf(id) })
  for (const [i, c] of cases.entries()) {
    for (const name of c.codes.split(' ')) {
      const { rules, ...terms } = table.codes[name]
      const rule = rules && (await asks(olga, 'POST', '/v1/validation-rules', { name: `${name}-${i}`, rules }))
      await asks(olga, 'POST', `/v1/vouchers/${name}-${i}`, { ...terms, ...(rule && { validation_rules: [rule.id] }) })
    }
  }
  await holds('console', olga, tried)

  await olga.goto(`${address}/till`)
  await olga.getByRole('button', { name: 'Continue without a scanner' }).click()
  await holds('till', olga, sold)
})
