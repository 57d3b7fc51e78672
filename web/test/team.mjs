// Helpers for tests with several team members.
import { address, examine, teamMember } from './browser.mjs'

/** Invites a member, and returns their signed-in page. */
export const join = async (admin, role) => (await teamMember(admin, role)).page

export const button = (scope, name) => scope.getByRole('button', { name, exact: true })

/** Sends a request such as "POST /v1/orders" as the person of a page, and returns the response whatever its status. */
export function send(page, request, data, headers) {
  const [method, path] = request.split(' ')

  return page.request.fetch(`${address}${path}`, { method, data, headers: { 'X-Scrip-Console': '1', ...headers } })
}

/** Examines a page. With PICTURES, it also saves it to that folder as on a desktop and a phone. */
export async function inspect(page, name) {
  await examine(page, name)
  if (!process.env.PICTURES) return

  const size = page.viewportSize()
  await page.emulateMedia({ colorScheme: 'light' })
  await page.screenshot({ path: `${process.env.PICTURES}/${name}.png`, fullPage: true })
  await page.setViewportSize({ width: 360, height: 760 })
  await page.screenshot({ path: `${process.env.PICTURES}/${name}-phone.png`, fullPage: true })
  await page.setViewportSize(size)
}
