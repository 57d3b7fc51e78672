// The pages for staff, in a browser, inside the admin that the shop has built.

import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { after, before, it } from 'node:test'
import { type Browser, chromium, type Page } from 'playwright-core'
import { call, medusa, postgres, scrip } from './servers.mts'
import { address, agreed, card, Cart, cents, code, itemsOf, known, once, order, sent, staff, tenPercent } from './shop.mts'

export function pages(): void {
  let browser: Browser
  let page: Page
  const section = (name: string) => page.getByRole('region', { name, exact: true })

  before(async () => {
    const executablePath = execFileSync('sh', ['-c', 'command -v chromium'], { encoding: 'utf8' }).trim()
    browser = await chromium.launch({ executablePath })
    page = await browser.newPage({ locale: 'en-US', viewport: { width: 1500, height: 1000 } })
    page.setDefaultTimeout(60_000)
    await page.route((url) => url.origin !== medusa.url, (route) => route.abort())
    await page.request.post(`${medusa.url}/auth/session`, { headers: { authorization: `Bearer ${known.token}` } })
  })
  after(() => browser.close())

  it('only staff are answered', async () => {
    assert.equal((await call('GET', `${medusa.url}/admin/scrip`, {})).status, 401)
    await assert.rejects(staff('POST', 'scrip/orders/order_none'), { status: 404 })
  })

  it('the page says what is wrong, what waits and what was sold beyond the limit, and brings along', async () => {
    const last = await code(tenPercent, once)
    const cart = await (await Cart.of({ POT: 1 })).type(last)
    await scrip.api('DELETE', `sessions/${cart.now.id}`)
    await scrip.api('POST', 'redemptions', { redeemables: [{ object: 'voucher', id: last }], order: { amount: 1000 } })
    await scrip.stop()
    const id = await cart.buy()
    const number = new RegExp(`^Order ${(await order(id)).display_id}\\b`)
    await page.goto(`${medusa.url}/app/scrip`)
    await section('Connection').getByText('Needs attention').waitFor()
    await section('Orders').getByText('Orders pending').waitFor()

    await scrip.start()
    await sent(id, true)
    await section('Orders').getByRole('button', { name: 'Send now' }).first().click()
    await section('Connection').getByText('Connected').waitFor()
    await section('Orders').getByText(`The code ${last} was sold beyond its limit`).waitFor()
    const entry = section('Over-limit sales').getByText(number)
    assert.match(await entry.innerText(), /by €2\.00/)
    await page.screenshot({ path: `${process.env.SHOP}/page.png` })
    await entry.locator('..').getByRole('button', { name: 'Done' }).click()
    await entry.waitFor({ state: 'detached' })
    await section('History').getByRole('button').click()
    await section('History').getByText('Products: 4 sent').waitFor()
  })

  it('an order shows its code and its card, and Medusa shows the promotions that stand in for them', async () => {
    const [name, money] = [await code(tenPercent), await card(500)]
    const id = await (await (await Cart.of({ POT: 1 })).type(name, money)).buy()
    await agreed(id)
    await page.goto(`${medusa.url}/app/orders/${id}`)
    await section('Scrip').getByText('Up to date').waitFor()
    assert.match(await section('Scrip').innerText(), new RegExp(`${name}\\s+€2\\.00\\s+Gift card …${money.slice(-4)}\\s+€5\\.00`))
    await page.screenshot({ path: `${process.env.SHOP}/order.png` })
    await page.goto(`${medusa.url}/app/promotions?q=${name}`)
    await page.getByText(name).waitFor()
    await page.goto(`${medusa.url}/app/promotions/${postgres.sql(`select id from promotion where code = '${name}'`)}`)
    await page.getByRole('heading', { name }).waitFor()
  })

  it('staff type a code into a draft order', async () => {
    const name = await code(tenPercent)
    const draft = { region_id: known.regions.gross, email: 'phone@shop.example', shipping_address: address('de'), items: itemsOf({ POT: 1 }) }
    const { id } = (await staff('POST', 'draft-orders', draft)).draft_order
    await page.goto(`${medusa.url}/app/draft-orders/${id}`)
    for (const [typed, seen] of [['NO-SUCH', /this code/i], [name, name]] as const) {
      await section('Scrip').getByLabel('Code').fill(typed)
      await section('Scrip').getByRole('button', { name: 'Add code' }).click()
      await page.getByText(seen).first().waitFor()
    }
    assert.equal(cents((await order(id)).total), 1799)
  })
}
