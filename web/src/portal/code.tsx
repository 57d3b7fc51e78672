import { useEffect, useState } from 'react'
import { api, ask } from '../api/client'
import type { components } from '../api/schema'
import type { Code } from './entry'
import { useText } from './text'
import { useWords, type Format } from './words'

/** A drawing of the server's, which is there without network. */
export const picture = (svg: string) => `data:image/svg+xml,${encodeURIComponent(svg)}`

/** A code as a till reads it: black on white with its margin, in the dark scheme, too. */
export function CodePage({ code, format }: { code: Code; format: Format }) {
  const { t } = useText()
  const words = useWords(format)
  const [copied, setCopied] = useState(false)
  const { voucher: v, refusal } = code
  const limit = v.redemption?.quantity
  const copy = () => void navigator.clipboard.writeText(v.code).then(() => setCopied(true), () => undefined) // the code is there to read
  return (
    <>
      <h1>{words.worth(v).words}</h1>
      {[...new Set([words.name(code), code.description])].map((line) => line && line !== words.worth(v).words && <p key={line}>{line}</p>)}
      {refusal ? <p className="offline">{words.why(refusal)}</p> : <p className="dim">{t.showIt}</p>}
      <div className="ticket">
        {code.qr && <img src={picture(code.qr)} alt="" />}
        {code.barcode && <img className="bars" src={picture(code.barcode)} alt="" />}
        <p className="mono">{v.code}</p>
      </div>
      <button type="button" className="big plain" onClick={copy}>{copied ? t.copied : t.copy}</button>
      <ul className="terms">
        <li>{v.start_date && Date.parse(v.start_date) > Date.now() ? `${t.from(format.day(v.start_date))}. ` : ''}{v.expiration_date ? t.until(format.lastDay(v.expiration_date)) : t.noEnd}</li>
        {words.conditions(code.terms).map((one) => <li key={one}>{one}</li>)}
        {v.has_pin && <li>{t.hasPIN}</li>}
        {limit != null && !v.gift && <li>{t.usesLeft(Math.max(0, limit - (v.redemption?.redeemed_quantity ?? 0)))}</li>}
      </ul>
      {(v.gift || v.loyalty_card) && <Statement code={code} format={format} />}
    </>
  )
}

type Entry = components['schemas']['Transaction']

function Statement({ code: { voucher: v }, format }: { code: Code; format: Format }) {
  const { t } = useText()
  const [entries, setEntries] = useState<Entry[]>()
  const [failed, setFailed] = useState(false)
  useEffect(() => {
    ask(api.GET('/portal/v1/codes/{voucherId}/transactions', { params: { path: { voucherId: v.id }, query: { limit: 50 } } })).then((list) => setEntries(list.data), () => setFailed(true))
  }, [v.id])
  const sum = (n: number | undefined) => (v.gift ? format.money(n, v.gift.currency) : format.count(n))
  return (
    <section>
      <h2>{t.statement}</h2>
      {failed && <p className="dim">{t.noNetwork}</p>}
      {entries?.length === 0 && <p className="dim">{t.noStatement}</p>}
      <table className="statement"><tbody>
        {entries?.map((e) => {
          const { amount = 0, balance } = e.details?.balance ?? {}
          return <tr key={e.id}><td>{format.time(e.created_at)}<small>{e.type.endsWith('REDEMPTION') ? t.paid : e.type.endsWith('REFUND') ? t.givenBack : amount < 0 ? t.takenOff : t.issued}</small></td><td>{sum(amount)}<small>{t.balance} {sum(balance)}</small></td></tr>
        })}
      </tbody></table>
    </section>
  )
}
