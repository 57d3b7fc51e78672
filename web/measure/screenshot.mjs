// Captures the manual's screenshots: node screenshot.mjs ADDRESS LINK DIRECTORY. See tools/scripts/screenshot.sh.
import { writeFile } from 'node:fs/promises'
import { address, asks, opened, owner, settler, test } from '../test/browser.mjs'

const directory = process.argv[4]
const viewport = { width: 1280, height: 890 }

let page
let settled

const press = (name) => page.getByRole('button', { name }).click()
const top = (height) => ({ x: 0, y: 0, width: viewport.width, height })

async function open(path) {
  await page.goto(`${address}/console/${path}`)
  await settled()
}

/** Saves a region of the document as WebP, which is much smaller than PNG. */
async function capture(name, region) {
  await page.mouse.move(0, 0)

  const session = await page.context().newCDPSession(page)
  const { data } = await session.send('Page.captureScreenshot', {
    format: 'webp',
    quality: 85,
    clip: { ...region, scale: 1 },
  })
  await writeFile(`${directory}/${name}.webp`, Buffer.from(data, 'base64'))
}

async function backtest() {
  const draft = await asks(page, 'POST', '/v1/campaigns', {
    name: 'Five off',
    draft: true,
    metadata: { draft: { kind: 'shared', text: 'FIVEOFF' } },
    voucher: {
      type: 'DISCOUNT_VOUCHER',
      discount: { type: 'AMOUNT', amount_off: 500 },
      redemption: { quantity: null },
    },
    limits: [{ scope: 'per_campaign', discount_amount: 150000 }],
  })

  await open(`campaigns/new?draft=${draft.id}&step=6`)
  await press('Run backtest')

  const section = page.locator('section:has(.backtest-figures)').last()
  await section.evaluate((element) => element.scrollIntoView({ block: 'center' }))
  const { x, y, width, height } = await section.boundingBox()
  const scrolled = await page.evaluate(() => scrollY)
  await capture('backtest', { x: x - 16, y: y + scrolled - 16, width: width + 32, height: height + 16 })
}

async function itemReturn() {
  await asks(page, 'POST', '/v1/vouchers/RIDE10', { discount: { type: 'PERCENT', percent_off: 10 } })
  await asks(page, 'POST', '/v1/vouchers/GIFT-7K2M-Q4XD', { gift: { amount: 2340 } })
  await asks(page, 'POST', '/v1/redemptions', {
    redeemables: ['RIDE10', 'GIFT-7K2M-Q4XD'].map((id) => ({ object: 'voucher', id })),
    order: {
      source_id: 'B-30001',
      status: 'PAID',
      items: [
        { product_id: 'gloves', quantity: 2 },
        { product_id: 'lamp', quantity: 1 },
      ],
    },
  })

  await open('orders/B-30001')
  await press('Return items')
  const dialog = await opened(page)
  await dialog.getByLabel('Quantity to return: Wool gloves').fill('1')
  await dialog.getByLabel('Reason').fill('Too small')
  await press('Preview refund')
  await dialog.getByRole('button', { name: 'Record return' }).waitFor()
  await settled()
  await capture('return', await dialog.boundingBox())
}

async function liveSale() {
  await open('home')
  await page.getByRole('link', { name: 'Watch a flash sale' }).click()
  await press('Run sample sale')

  // The rate and the chart are empty at the start.
  await page.waitForFunction(() => parseInt(document.querySelector('.huge')?.textContent, 10) <= 120, null, { timeout: 60_000 })
  await capture('live-sale', top(viewport.height))
}

await test(async () => {
  page = await owner({ locale: 'en-US', colorScheme: 'light', viewport })
  settled = settler(page)

  await open('home')
  await capture('home', top(viewport.height))
  await open('campaigns/new')
  await capture('wizard', top(536))
  await open('campaigns/spokes-club')
  await capture('loyalty', top(700))

  await backtest()
  await itemReturn()
  await liveSale()
})
