import { useState, type ReactNode } from 'react'
import { api, unwrap, RequestError, type ApiError } from '../api/client'
import { AddCard } from './add-card'
import { Chevron } from './chevron'
import { isUnknown, type Code, type Snapshot, type Offer } from './session'
import { go, left, to } from './router'
import { Points } from './points'
import { expiresSoon, reservedSumsOf, isBlocked, isWaiting, pays, pointsExpiryOf, sorted, blockedSumsOf, sumsOf } from './sorted'
import { isUseless } from './availability'
import { suffixOf } from './code-suffix'
import { useText } from './text'
import { reason, sentences } from './decline-reason'
import { useLabels, type Format } from './labels'

type Page = { known: Snapshot; format: Format; onChange: () => Promise<void> }

/** Balances first, then expiring codes. Past codes are collapsed at the end. */
export function WalletPage({ known, format, onChange }: Page) {
  const { t } = useText()
  const words = useLabels(format)
  const { offers, codes } = known.wallet
  const { cards, soon, others, points, past } = sorted(codes, format.now)
  const [stuck, held] = [words.sums(blockedSumsOf(past)), words.sums(reservedSumsOf(cards))]
  const rows = (list: Code[]) => <ul className="mine">{list.map((c) => (c.voucher.loyalty_card ? <ExpiringPoints key={c.voucher.id} code={c} among={codes} format={format} /> : <OwnedCode key={c.voucher.id} code={c} among={codes} format={format} />))}</ul>
  return (
    <>
      <h1 tabIndex={-1}>{t.title}</h1>
      {cards.length > 0 && <Part title={t.money} beside={words.sums(sumsOf(cards))}>{held && <p className="dim held">{t.heldOfSum(held)}</p>}{rows(cards)}</Part>}
      {soon.length > 0 && <Part title={cards.some((c) => expiresSoon(c, format.now)) ? t.endsSoonToo : t.endsSoon}>{rows(soon)}</Part>}
      {others.length > 0 && <Part title={cards.length + soon.length > 0 ? t.moreOfYours : t.yours}>{rows(others)}</Part>}
      {offers.length > 0 && <Part title={t.toClaim}>{offers.map((o) => <ToClaim key={o.campaign_id} offer={o} format={format} onChange={onChange} />)}</Part>}
      {points.map((c) => <Part key={c.voucher.id} title={<span>{words.name(c)}<CodeSuffix code={c} among={codes} name={words.name} /></span>}><Points code={c} format={format} /></Part>)}
      {codes.length === past.length && offers.length === 0 && <Part title={past.length > 0 ? t.nothingNow : t.nothing}><p className="dim">{t.nothingWhy}</p></Part>}
      <AddCard onChange={onChange} />
      {past.length > 0 && (
        <details className="past" open={left.unfolded} onToggle={(e) => left.unfold(e.currentTarget.open)}>
          <summary>{t.over}<span>{format.count(past.length)}</span><Chevron /></summary>
          <ul className="mine">{past.map((c) => <Past key={c.voucher.id} code={c} known={known} format={format} />)}</ul>
        </details>
      )}
      {stuck && <p className="dim">{t.moneyInPast(stuck, words.names(past.filter((c) => c.voucher.gift?.balance).map((c) => ({ name: suffixOf(c, codes) })), 'conjunction'))}</p>}
      {known.wallet.has_more && <p className="dim">{t.olderCodes}</p>}
    </>
  )
}

function Part({ title, beside, children }: { title: ReactNode; beside?: string; children: ReactNode }) {
  return <section><h2>{title}{beside && <> <b>{beside}</b></>}</h2>{children}</section>
}

/** Claims an offer with one tap. The code appears once the claim is confirmed. */
function ToClaim({ offer, format, onChange }: { offer: Offer } & Omit<Page, 'known'>) {
  const { t } = useText()
  const words = useLabels(format)
  const [busy, setBusy] = useState(false)
  const [error, setError] = useState<ApiError | true>()
  const claim = async () => {
    setBusy(true)
    setError(undefined)
    try {
      const given = await unwrap(api.POST('/portal/v1/claims', { body: { campaign_id: offer.campaign_id } }))
      await onChange()
      if (given.voucher) go(`codes/${given.voucher.id}`)
    } catch (e) {
      setError((e instanceof RequestError && !isUnknown(e) && e.answer) || true)
      setBusy(false)
      if (isUnknown(e)) await onChange() // the claim may have succeeded
    }
  }
  const later = offer.refusal && (!words.begins(offer) || isUseless(offer))
  const gives = words.headline(offer)
  const action = offer.voucher.is_referral_code ? t.referral.getCode : t.claim
  return (
    <div className={later ? 'offer later' : 'offer'}>
      <div>
        <b>{gives}</b>
        <p>{offer.display_name || offer.description || offer.name}</p>
        {words.referral(offer).map((line) => <p key={line}>{line}</p>)}
        <p>{[...words.conditions(offer), ...words.lasts(offer), words.lastUses(offer.voucher, offer.voucher.redemption?.quantity)].filter(Boolean).join(' · ')}</p>
        {later && <p>{words.why(offer)}</p>}
        {error && <p className="wrong" role="alert">{error === true ? t.claimUnknown : `${t.claimFailed} ${reason(t, error)}`}</p>}
      </div>
      {!later && <button type="button" className="big" aria-label={`${action}: ${gives}`} disabled={busy} onClick={() => void claim()}>{action}</button>}
    </div>
  )
}

function OwnedCode({ code, among, format }: { code: Code; among: Code[]; format: Format }) {
  const { t } = useText()
  const words = useLabels(format)
  const { voucher: v } = code
  const when = words.when(v, Boolean(v.gift))
  const name = words.name(code)
  const conditions = [...(name === words.worth(v).words ? [] : words.cap(v)), ...words.conditions(code)]
  const why = sentences(words.whyBesideDates(code, v), v.gift && !pays(code) && (isWaiting(code) && !code.unmet?.some((u) => u.kind === 'birthdate') ? t.notInSumYet : t.notInSum))
  return (
    <li>
      <a {...to(`codes/${v.id}`)}>
        <span className={isBlocked(code) ? 'figure void' : 'figure'}>{words.worth(v).figure}</span>
        <span>
          <b>{name}</b>
          {words.referral(code).map((line) => <small key={line}>{line}</small>)}
          {conditions.length > 0 && <small>{conditions.join(' · ')}</small>}
          <small><span className={when.urgent ? 'soon' : undefined}>{when.text}</span><CodeSuffix code={code} among={among} name={words.name} /></small>
          {words.lastUses(v, code.uses_left) && <small>{words.lastUses(v, code.uses_left)}</small>}
          {words.reserved(code) && <small className="soon">{words.reserved(code)}</small>}
          {why && <small>{why}</small>}
        </span>
        <Chevron />
      </a>
    </li>
  )
}

/** The next points to expire, or all of them if the card expires first. */
function ExpiringPoints({ code, among, format }: { code: Code; among: Code[]; format: Format }) {
  const { t } = useText()
  const words = useLabels(format)
  const { voucher: v } = code
  const end = pointsExpiryOf(code)
  const own = end !== undefined && !(v.expiration_date && Date.parse(v.expiration_date) <= end)
  const points = (own ? v.loyalty_card?.next_expiration_points : v.loyalty_card?.balance) ?? 0
  return (
    <li>
      <a {...to(`codes/${v.id}`)}>
        <span className="figure">{format.count(points)}</span>
        <span><b>{t.pointsOf(points, words.name(code))}<CodeSuffix code={code} among={among} name={words.name} /></b><small><span className="soon">{words.when(own ? { expiration_date: new Date(end).toISOString() } : v, true).text}</span></small></span>
        <Chevron />
      </a>
    </li>
  )
}

/** Distinguishes gift cards, and codes with the same name. */
function CodeSuffix({ code, among, name }: { code: Code; among: Code[]; name: (c: Code) => string }) {
  const own = name(code)
  const needed = code.voucher.gift || among.some((other) => other !== code && name(other) === own)
  return needed && <>&nbsp;· <span className="tail">{suffixOf(code, among)}</span></>
}

/** A used or expired code, with its date and location. */
function Past({ code, known: { uses, wallet }, format }: { code: Code } & Omit<Page, 'onChange'>) {
  const { t } = useText()
  const words = useLabels(format)
  const { voucher: v, refusal } = code
  const empty = v.gift?.balance === 0
  const use = uses.find((u) => u.voucher === v.id)
  const ended = refusal?.key === 'voucher_expired' && v.expiration_date && !empty ? t.endedAt(words.lastDay(v.expiration_date)) : ''
  const used = use ? [(v.gift ? t.lastUsedAt : t.usedAt)(format.day(use.at)), use.order && t.order(use.order)].filter(Boolean).join(', ') : ''
  const title = code.replaced_by ? t.replacedCard : empty ? t.emptyCard : [...new Set([words.worth(v).words, words.name(code)])].join(' · ')
  return <li><a {...to(`codes/${v.id}`)}><span><b>{title}<CodeSuffix code={code} among={wallet.codes} name={words.name} /></b><small>{words.replaced(code, wallet.codes) || [ended, used].filter(Boolean).join('. ') || (empty ? words.name(code) : words.why(code))}</small></span><Chevron /></a></li>
}
