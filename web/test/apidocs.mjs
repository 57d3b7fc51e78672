// The landing page and the API reference. person() fails the test on any request to another host.
import { address, expect, person, test } from './browser.mjs'

await test(async () => {
  const page = await person()
  // Scalar warns about valid JSON Schema, such as {} and a nullable $ref, so only errors count here.
  // They include Content-Security-Policy violations. The test request has no API key and gets a 401.
  page.removeAllListeners('console')
  page.on('console', (message) => expect(message.text(), message.type() !== 'error' || message.text().includes('status of 401')))

  await page.goto(address)
  for (const [name, href] of [['Console', 'console/'], ['API reference', 'docs']]) {
    expect(`the landing page does not link to ${href}`, (await page.getByRole('link', { name }).getAttribute('href')) === href)
  }

  await page.goto(`${address}/docs#tag/vouchers/GET/v1/vouchers`)
  await page.locator('h3', { hasText: 'List vouchers' }).first().waitFor()

  // "Test Request" must reach this server directly, on whichever port it listens.
  await page.locator('button:visible', { hasText: 'Test Request' }).filter({ hasText: '(get /v1/vouchers)' }).first().click()
  await Promise.all([
    page.waitForResponse(`${address}/v1/vouchers`),
    page.locator('button:visible', { hasText: 'Send get request' }).first().click(),
  ])
})
