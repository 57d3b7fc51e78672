// Captures the console's home page: node screenshot.mjs ADDRESS LINK FILE. See scripts/screenshot.sh.
import { address, owner, settler, test } from '../test/browser.mjs'

await test(async () => {
  const page = await owner({ locale: 'en-US', colorScheme: 'light' })
  const settled = settler(page)
  await page.goto(`${address}/console/home`)
  await page.getByRole('heading', { name: 'Active campaigns' }).waitFor()
  await settled()
  await page.screenshot({ path: process.argv[4] })
})
