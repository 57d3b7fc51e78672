import { useState } from 'react'
import { BuyReward } from './buy-reward'
import { Chevron } from './chevron'
import type { Code, Reward } from './session'
import { to } from './router'
import { isUsable } from './sorted'
import { collects, isUseless, offered } from './availability'
import { useText } from './text'
import { useLabels, type Format } from './labels'

type ViewProps = { code: Code; format: Format }

/** The points still needed for a reward, allowing for a tier change on the way. */
const missingFor = (r: Reward) => r.in_tier?.missing ?? r.missing

/** Reports whether the points suffice but some are reserved by an open order. */
const waitsForReserved = ({ voucher }: Code, r: Reward) => r.missing <= (voucher.loyalty_card?.locked_balance ?? 0)

/** A loyalty card's available rewards and progress to the next one. An unusable card promises nothing. */
export function Points({ code, format }: ViewProps) {
  const { t } = useText()
  const words = useLabels(format)
  const { voucher: v, refusal } = code
  const program = isUsable(code) ? code.program : undefined
  const reason = words.begins(v) && refusal?.key === 'voucher_not_active' ? words.when(v).text : words.whyNotSpent(code)
  const enough = offered(program).filter((r) => !r.missing).toReversed().toSorted((a, b) => Number(Boolean(a.refusal)) - Number(Boolean(b.refusal)))
  const next = offered(program).filter((r) => r.missing && !waitsForReserved(code, r)).toSorted((a, b) => missingFor(a) - missingFor(b))[0]
  const has = next ? next.points - next.missing : 0
  const conditions = words.conditions(code)
  const withTerms = (r: Reward) => {
    const terms = [...words.ofReward(r), words.whyBesideDates(r, r)].filter(Boolean).join(' · ')
    return terms ? `${r.name} (${terms})` : r.name
  }
  return (
    <a className="points" {...to(`codes/${v.id}`)}>
      <b>{[words.worth(v).words, words.tier(code)].filter(Boolean).join(' · ')}</b>
      <Chevron />
      {words.reserved(code) && <small className="soon">{words.reserved(code)}</small>}
      {v.loyalty_card?.debt ? <small className="soon">{t.debt.owed(t.points(v.loyalty_card.debt))}</small> : null}
      {reason && <small className={collects(code) ? undefined : 'soon'}>{reason}</small>}
      {enough.length > 0 && <small className="enough">{t.enoughFor(words.names(enough.map((r) => ({ name: withTerms(r) }))))}</small>}
      {Boolean(program?.pays_amount) && <small className="enough">{words.pointsPay(code)}</small>}
      {conditions.length > 0 && <small>{t.toSpend(conditions.join(' · '))}</small>}
      {next && <small>{next.in_tier ? `${words.inTier(next)}: ${withTerms(next)}` : t.atPoints(format.count(next.points), withTerms(next))}</small>}
      {next && <progress aria-hidden="true" max={has + missingFor(next)} value={has} />}
      {words.pending(code) && <small>{words.pending(code)}</small>}
      {words.pointsEnd(code) && <small>{words.pointsEnd(code)}</small>}
    </a>
  )
}

/** A card's rewards. For an unusable card they are only a price list. */
export function Rewards({ code, format, onChange }: ViewProps & { onChange: () => Promise<void> }) {
  const { t } = useText()
  const words = useLabels(format, true)
  const [chosen, setChosen] = useState<Reward>()
  const { program } = code
  if (!program) return null
  const usable = isUsable(code)
  const { balance = 0, locked_balance: held } = code.voucher.loyalty_card ?? {}
  const affordable = usable ? offered(program).filter((r) => !r.missing) : []

  const status = (r: Reward) => {
    if (isUseless(r)) return <span />
    if (r.missing) return <span className="dim">{waitsForReserved(code, r) ? t.whenFree : t.pointsMissing(format.count(missingFor(r)))}</span>
    if (!usable || !r.campaign_id) return <span className="enough">{usable && t.enough}</span>

    return <button type="button" className="big" aria-label={t.buy.label(r.name)} disabled={Boolean(chosen)} onClick={() => setChosen(r)}>{t.buy.button}</button>
  }

  return (
    <section>
      <h2>{t.rewards}</h2>
      {held ? <p className="dim">{t.countedFree(t.points(balance - held))}</p> : null}
      <ul className="rewards">
        {[...offered(program), ...program.rewards.filter(isUseless)].map((r, i) => (
          <li key={i}>
            <span>
              <b className={isUseless(r) ? 'void' : undefined}>{r.name}</b>
              <small>{[words.inTier(r) || t.points(r.points), ...words.ofReward(r)].join(' · ')}</small>
              {words.whyBesideDates(r, r) && <small className="soon">{words.whyBesideDates(r, r)}</small>}
            </span>
            {status(r)}
          </li>
        ))}
      </ul>
      {chosen && <BuyReward card={code} reward={chosen} onChange={onChange} close={() => setChosen(undefined)} />}
      {usable && program.pays_amount ? <p><b>{words.pointsPay(code)}</b></p> : program.pays_amount !== undefined ? <p className="dim">{t.pointsPayLater}</p> : program.rewards.length === 0 && <p className="dim">{t.noRewards}</p>}
      {affordable.length > 0 && <p>{affordable.some((r) => r.campaign_id) ? t.buy.orAtRegister : t.askAtTheTill}</p>}
    </section>
  )
}
