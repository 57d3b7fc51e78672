import type { Person } from '../../api/try'
import { useText } from '../../text'

/** Beyond this, refining the search is faster than reading. */
const shownMax = 6

export function CustomerMatches({ people, choose }: { people: Person[]; choose: (customer: string) => void }) {
  const { t } = useText()
  return (
    <ul className="namesakes" aria-label={t.customers}>
      {people.slice(0, shownMax).map(({ id = '', name, email, source_id }, i) => (
        <li key={id}>
          <button type="button" autoFocus={i === 0} onClick={() => choose(source_id || id)}>
            {name || t.desk.nameless} <span className="sub">{[...new Set([email, source_id])].filter(Boolean).join(' · ') || t.desk.someCustomer(id.slice(-4))}</span>
          </button>
        </li>
      ))}
      {people.length > shownMax && <li className="sub">{t.tried.notAllCustomers}</li>}
    </ul>
  )
}
