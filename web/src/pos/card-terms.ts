import { api, omitEmpty, unwrap, type Voucher } from '../api/client'
import { allPages } from '../pagination'

/** Whether the cashier may sell cards, and this card's allowed amounts (none if it is not for sale). */
export type CardTerms = { maySell: boolean; spans: { least: number; most: number }[] }

const requestTimeout = 10_000

/** Not cached, because an owner may allow sales while the customer waits. */
export async function cardTerms({ campaign_id: campaign }: Voucher): Promise<CardTerms> {
  const signal = AbortSignal.timeout(requestTimeout)
  const [{ rights }, project, pages] = await Promise.all([
    unwrap(api.GET('/staff/v1/session', { signal })),
    unwrap(api.GET('/v1/project', { signal })),
    campaign ? allPages((cursor) => unwrap(api.GET('/v1/products', { params: { query: omitEmpty({ limit: 100, search: campaign, cursor }) }, signal }))) : [],
  ])
  return {
    maySell: rights['balances'] === 'change' || Boolean(project.card_sales_a_day),
    spans: pages.flatMap((page) => page.products).flatMap(({ gift_card: card }) => (card && card.campaign === campaign ? [{ least: card.min_amount, most: card.max_amount }] : [])).sort((a, b) => a.least - b.least),
  }
}
