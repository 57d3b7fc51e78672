import { api, unwrap, RequestError } from '../api/client'
import type { components } from '../api/schema'
import { acceptLanguage } from '../text/i18n'

type Schemas = components['schemas']
export type Session = Schemas['PortalSession']
export type Wallet = Omit<Schemas['Wallet'], 'codes'> & { codes: Code[] }
export type Code = Schemas['WalletCode'] & { /** The name of the reward for which she got it. */ reward?: string | undefined }
export type Offer = Schemas['WalletOffer']
export type Reward = Schemas['WalletReward']
export type Times = Schemas['WalletTimes']
export type Unmet = Schemas['UnmetCondition']
export type Use = { voucher: string; at: string; order?: string }
/** What the page shows, as it was when the server last answered. */
export type Snapshot = { session: Session; wallet: Wallet; uses: Use[]; /** By how many milliseconds the clock of the server is ahead of hers. */ ahead?: number }

/** A frame of another site gets no cookie. There the link's token is in memory, and with each request. */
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

/** Whose customer she is: the address says so, or she was here before. */
export const project = () => new URLSearchParams(location.search).get('project') ?? (inFrame ? null : localStorage.getItem(storedProject)) ?? undefined

/** What was known when the page was last open: it is there without network. */
export function remembered(): Snapshot | undefined {
  if (inFrame) return undefined
  return JSON.parse(localStorage.getItem(stored) ?? 'null') ?? undefined
}

export function remember(known: Snapshot | undefined) {
  if (inFrame) return
  if (known) localStorage.setItem(stored, JSON.stringify(known))
  else localStorage.removeItem(stored)
}

export const hasToken = () => location.hash.startsWith('#sce_')

/** Takes the token that the address ends with, behind the #, and takes it out of the address. */
export async function signIn(): Promise<'link used' | undefined> {
  if (!hasToken()) return undefined
  const token = location.hash.slice(1)
  history.replaceState(null, '', location.pathname)
  if (inFrame) {
    frameToken = token
    return undefined
  }
  try {
    await unwrap(api.POST('/portal/v1/session', { body: { token } }))
    remember(undefined) // perhaps it was somebody else's
    return undefined
  } catch (e) {
    if (e instanceof RequestError && e.status === 401) return 'link used' // she may be in already
    throw e
  }
}

export async function load(): Promise<Snapshot> {
  const [session, wallet, list] = await Promise.all([unwrap(api.GET('/portal/v1/session')), unwrap(api.GET('/portal/v1/wallet')), unwrap(api.GET('/portal/v1/redemptions', { params: { query: { limit: 100 } } }))])
  const uses = list.redemptions.flatMap((r) => (r.object === 'redemption' && r.status === 'SUCCEEDED' && r.voucher ? [{ voucher: r.voucher.id, at: r.date, order: r.order?.source_id ?? undefined }] : []))
  const rewards = new Map(list.redemptions.flatMap((r) => (r.object === 'redemption' && r.reward?.voucher ? [[r.reward.voucher.id, r.reward.name]] : [])))
  const known = { session, wallet: { ...wallet, codes: wallet.codes.map((c) => ({ ...c, reward: rewards.get(c.voucher.id) })) }, uses, ahead: Date.parse(wallet.as_of) - Date.now() }
  remember(known)
  if (!inFrame) localStorage.setItem(storedProject, session.project_id)
  return known
}

/** Reports a failure after which what was asked for may be done all the same. */
export const isUnknown = (e: unknown) => !(e instanceof RequestError) || !e.answer || e.answer.outcome === 'unknown'
