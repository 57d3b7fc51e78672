import { api, unwrap, RequestError } from '../api/client'
import type { components } from '../api/schema'
import { orderNumberOf } from '../sale-number'
import { acceptLanguage } from '../text/i18n'

type Schemas = components['schemas']
export type Session = Schemas['PortalSession']
export type Wallet = Omit<Schemas['Wallet'], 'codes'> & { codes: Code[] }
export type Code = Schemas['WalletCode'] & { /** The reward that issued the code. */ reward?: string | undefined }
export type Offer = Schemas['WalletOffer']
export type Reward = Schemas['WalletReward']
export type Times = Schemas['WalletTimes']
export type Unmet = Schemas['UnmetCondition']
export type Use = { voucher: string; at: string; order?: string }
/** The data from the last successful load. */
export type Snapshot = { session: Session; wallet: Wallet; uses: Use[]; /** The server's clock minus the device's, in milliseconds. */ ahead?: number }

/** Cross-site frames get no cookie, so the token is held in memory and sent with each request. */
export const inFrame = window.top !== window
let frameToken = ''
api.use({
  onRequest: ({ request }) => {
    request.headers.set('Accept-Language', acceptLanguage())
    if (frameToken) request.headers.set('X-Customer-Token', frameToken)
    return request
  },
})

const stored = 'scrip-my'
const storedProject = 'scrip-my-project'

/** The project, from the URL or a previous visit. */
export const project = () => new URLSearchParams(location.search).get('project') ?? (inFrame ? null : localStorage.getItem(storedProject)) ?? undefined

/** Returns the stored snapshot, for offline use. */
export function remembered(): Snapshot | undefined {
  if (inFrame || hasToken()) return undefined // a link may be for another customer
  return JSON.parse(localStorage.getItem(stored) ?? 'null') ?? undefined
}

export function remember(known: Snapshot | undefined) {
  if (inFrame) return
  if (known) localStorage.setItem(stored, JSON.stringify(known))
  else localStorage.removeItem(stored)
}

/** Any fragment counts, so that a damaged link fails instead of showing the previous customer. */
export const hasToken = () => location.hash.length > 1

/** The pending attempt. A concurrent one would find the link used. */
let exchanging: Promise<'link used' | undefined> | undefined

/**
 * Signs in with the token in the URL fragment. If the server rejects it, it also ends another customer's session. Without
 * such a verdict this throws, and the token stays in the URL for the next attempt.
 */
export async function signIn(): Promise<'link used' | undefined> {
  if (!hasToken()) return undefined

  const token = location.hash.slice(1)
  remember(undefined) // it may belong to another customer

  let outcome: 'link used' | undefined
  if (inFrame) frameToken = token
  else outcome = await (exchanging ??= exchange(token).finally(() => { exchanging = undefined }))

  history.replaceState(null, '', location.pathname)

  return outcome
}

async function exchange(token: string): Promise<'link used' | undefined> {
  try {
    await unwrap(api.POST('/portal/v1/session', { body: { token } }))
    return undefined
  } catch (e) {
    if (e instanceof RequestError && (e.status === 400 || e.status === 401)) return 'link used'
    throw e
  }
}

export async function load(): Promise<Snapshot> {
  const [session, wallet, list] = await Promise.all([unwrap(api.GET('/portal/v1/session')), unwrap(api.GET('/portal/v1/wallet')), unwrap(api.GET('/portal/v1/redemptions', { params: { query: { limit: 100 } } }))])
  const uses = list.redemptions.flatMap((r) => (r.object === 'redemption' && r.status === 'SUCCEEDED' && r.voucher ? [{ voucher: r.voucher.id, at: r.date, order: orderNumberOf(r.order) }] : []))
  const rewards = new Map(list.redemptions.flatMap((r) => (r.object === 'redemption' && r.reward?.voucher ? [[r.reward.voucher.id, r.reward.name]] : [])))
  const known = { session, wallet: { ...wallet, codes: wallet.codes.map((c) => ({ ...c, reward: rewards.get(c.voucher.id) })) }, uses, ahead: Date.parse(wallet.as_of) - Date.now() }
  remember(known)
  if (!inFrame) localStorage.setItem(storedProject, session.project_id)
  return known
}

/** Reports whether a failed request's outcome is unknown. */
export const isUnknown = (e: unknown) => !(e instanceof RequestError) || !e.answer || e.answer.outcome === 'unknown'
