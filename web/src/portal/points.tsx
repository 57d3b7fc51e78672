import { Chevron } from './chevron'
import type { Code, Reward } from './entry'
import { to } from './place'
import { isUsable } from './sorted'
import { useText } from './text'
import { useWords, type Format } from './words'

type Seen = { code: Code; format: Format }

/** What she has yet to earn for a reward: on the way she may reach a tier with another price. */
const missingFor = (r: Reward) => r.in_tier?.missing ?? r.missing

/** A loyalty card on the first page: what its points are enough for, and how far it is to the next reward. One that a till would refuse promises nothing. */
export function Points({ code, format }: Seen) {
  const { t } = useText()
  const words = useWords(format)
  const { voucher: v, refusal } = code
  const program = isUsable(code) ? code.program : undefined
  const enough = program?.rewards.filter((r) => !r.missing) ?? []
  const next = program?.rewards.filter((r) => r.missing).toSorted((a, b) => missingFor(a) - missingFor(b))[0]
  const has = next ? next.points - next.missing : 0
  const conditions = words.conditions(code.terms, code.times)
  const withTerms = (r: Reward) => ({ name: r.terms ? `${r.name} (${words.conditions(r.terms).join(' · ')})` : r.name })
  return (
    <a className="points" {...to(`codes/${v.id}`)}>
      <b>{[words.worth(v).words, words.tier(code)].filter(Boolean).join(' · ')}</b>
      <Chevron />
      {refusal && <small className="soon">{words.begins(v) && refusal.key === 'voucher_not_active' ? words.when(v).text : words.why(refusal, code.times)}</small>}
      {enough.length > 0 && <small className="enough">{t.enoughFor(words.names(enough.toReversed().map(withTerms)))}</small>}
      {Boolean(program?.pays_amount) && <small className="enough">{words.pointsPay(code)}</small>}
      {conditions.length > 0 && <small>{t.toSpend(conditions.join(' · '))}</small>}
      {next && <small>{next.in_tier ? `${words.inTier(next)}: ${next.name}` : t.atPoints(format.count(next.points), next.name)}</small>}
      {next && <progress aria-hidden="true" max={has + missingFor(next)} value={has} />}
      {words.pending(code) && <small>{words.pending(code)}</small>}
      {words.pointsEnd(code) && <small>{words.pointsEnd(code)}</small>}
    </a>
  )
}

/** The rewards of a card that is open. While a till would refuse it they are a list of prices, and no more. */
export function Rewards({ code, format }: Seen) {
  const { t } = useText()
  const words = useWords(format)
  const { program } = code
  if (!program) return null
  const usable = isUsable(code)
  return (
    <section>
      <h2>{t.rewards}</h2>
      <ul className="rewards">
        {program.rewards.map((r, i) => (
          <li key={i}>
            <span><b>{r.name}</b><small>{[words.inTier(r) || t.points(r.points), ...words.conditions(r.terms)].join(' · ')}</small></span>
            {r.missing ? <span className="dim">{t.pointsMissing(format.count(missingFor(r)))}</span> : <span className="enough">{usable && t.enough}</span>}
          </li>
        ))}
      </ul>
      {usable && program.pays_amount !== undefined ? <p><b>{words.pointsPay(code)}</b></p> : program.rewards.length === 0 && <p className="dim">{t.noRewards}</p>}
      {usable && program.rewards.some((r) => !r.missing) && <p>{t.askAtTheTill}</p>}
    </section>
  )
}
