import { useEffect, useState } from 'react'
import { isFreeShipping } from '../cart/labels'
import type { Code } from './session'
import { takeFocus } from './focus'
import { Rewards } from './points'
import { isBlocked, isOver, pays, pointsExpireSoon } from './sorted'
import { collects, offered } from './availability'
import { Statement } from './statement'
import { suffixOf } from './code-suffix'
import { useText } from './text'
import { reasons, sentences } from './decline-reason'
import { useLabels, type Format } from './labels'

/** Inlines a server-rendered SVG so that it works offline. */
export const picture = (svg: string) => `data:image/svg+xml,${encodeURIComponent(svg)}`

type ViewProps = { code: Code; among: Code[]; format: Format }

/** A code's value, conditions and barcode. Gift card codes stay hidden until the customer pays. */
export function CodePage({ code, among, format, onChange }: ViewProps & { onChange: () => Promise<void> }) {
  const { t } = useText()
  const words = useLabels(format, true)
  const { voucher: v, refusal } = code
  const [covered, setCovered] = useState(Boolean(v.gift))
  const card = Boolean(v.gift ?? v.loyalty_card)
  const [worth, name, over, when] = [words.worth(v), words.name(code), isOver(code), words.when(v, card)]
  const dated = Boolean(v.expiration_date) || words.begins(v)
  const stuck = Boolean(v.gift?.balance) && (over || isBlocked(code))
  const reason = v.gift?.balance === 0 ? words.replaced(code, among) || t.reasons['gift_amount_exceeded']
    : refusal?.key === 'voucher_expired' && v.expiration_date ? t.endedAt(words.lastDay(v.expiration_date))
    : stuck ? sentences(...reasons(t, format.money, code)) : words.whyNotSpent(code)
  const usesLeft = v.is_referral_code ? t.referral.left : t.usesLeft
  const showsUses = v.is_referral_code || code.uses_left !== 0 // other exhausted codes show their decline
  const [added] = useState(history.state === 'added')
  useEffect(() => history.replaceState(null, ''), []) // show the notice only once
  return (
    <>
      {added && <p className="added" role="status">{t.added}</p>}
      <div className="head">
        <h1 tabIndex={-1}>{card ? <><small>{name}{v.gift && ` · ${suffixOf(code, among)}`}</small> <span className={stuck ? 'large void' : 'large'}>{v.gift ? worth.figure : worth.words}</span></> : words.headline(code)}</h1>
        {[...new Set([name, code.description])].map((line) => line && line !== (card ? name : worth.words) && <p key={line}>{line}</p>)}
        <ul className="terms">
          {!over && words.referral(code).map((line) => <li key={line}><b>{line}</b></li>)}
          {words.tier(code) && <li><b>{words.tier(code)}</b></li>}
          {words.conditions(code).map((text) => <li key={text}><b>{v.loyalty_card ? t.toSpend(text) : text}</b></li>)}
          {!over && words.pending(code) && <li className="dim">{words.pending(code)}</li>}
          {words.reserved(code) && <li className="soon">{words.reserved(code)}</li>}
          {!over && (dated || !v.loyalty_card) && <li className={when.urgent ? 'soon' : 'dim'}>{when.text}</li>}
          {!over && showsUses && code.uses_left !== undefined ? <li className={v.gift ? 'soon' : 'dim'}>{words.lastUses(v, code.uses_left) || (card ? t.toSpend : String)(usesLeft(code.uses_left))}</li> : null}
          {!over && words.pointsEnd(code) && <li className={pointsExpireSoon(code, format.now) ? 'soon' : 'dim'}>{words.pointsEnd(code)}</li>}
        </ul>
      </div>
      {reason && <p className={collects(code) ? undefined : 'offline'} role="status">{sentences(reason, stuck && t.moneyStuck(worth.figure))}</p>}
      <Rewards code={code} format={format} onChange={onChange} />
      {over || isBlocked(code) ? <p className="dim mono">{v.code}</p> : covered ? <button type="button" className="big" onClick={() => setCovered(false)}>{pays(code) ? t.payWithIt : t.showCode}</button> : <Ticket code={code} />}
      {card && <Statement card={v} format={format} />}
      {!over && !isBlocked(code) && <CodeTerms code={code} />}
    </>
  )
}

/** A scannable code: black on white with a quiet zone, also in dark mode. */
function Ticket({ code }: { code: Code }) {
  const { voucher: v, refusal, qr, barcode, program } = code
  const { t } = useText()
  const [copied, setCopied] = useState(false)
  const copy = () => void navigator.clipboard.writeText(v.code).then(() => setCopied(true), () => undefined) // the code remains readable if copying fails
  return (
    <>
      {(refusal ? collects(code) : !offered(program).some((r) => !r.missing)) && <p className="dim">{isFreeShipping(v.discount) ? t.typeIt : t.showIt}</p>}
      <div className="ticket">
        {qr && <img src={picture(qr)} alt="" />}
        {barcode && <img className="bars" src={picture(barcode)} alt="" />}
        <p className="mono" tabIndex={-1} ref={v.gift ? takeFocus : undefined}>{v.code}</p>
      </div>
      <button type="button" className="big plain" onClick={copy}>{copied ? t.copied : t.copy}</button>
    </>
  )
}

/** The server's limit on named products per list. */
const productsNamedMax = 20

function CodeTerms({ code: { voucher: v, terms, uses_left: usesLeft } }: { code: Code }) {
  const { t } = useText()
  const lists = [terms?.for, terms?.not_for, ...(terms?.needs ?? []).flatMap((n) => [n.of, n.except])]
  const lines = [
    ...(terms?.collections ?? []).map((c) => t.holds(c.name, [...c.goods, ...(c.more ? [t.cart.others(c.more)] : [])].join('; '))),
    ...(lists.some((products) => products?.length === productsNamedMax) ? [t.mayBeMoreGoods] : []),
    ...(v.gift && usesLeft === undefined ? [t.restStays] : []),
    ...(v.is_referral_code || v.loyalty_card ? [] : [t.inYourName]),
    ...(v.has_pin ? [t.hasPIN] : []),
  ]
  return lines.length > 0 && <section><h2>{t.goodToKnow}</h2>{lines.map((line) => <p key={line} className="dim">{line}</p>)}</section>
}
