import type { Reservations } from '../../api/exports'
import { useText } from '../../text'

/** Returns a warning if an export would contain multi-use codes, or ''. */
export function useMultiUseWarning() {
  const { t } = useText()
  return ({ free_of_many_uses_count: count, of_many_uses: some = [] }: Reservations) => {
    const named = some.map((c) => `…${c.code_last_four ?? ''}: ${c.uses_count === undefined ? t.rq.unlimited : t.rq.uses(c.uses_count)}`)
    if (count === 0) return ''
    return [t.rq.manyUses(count), named.length > 0 && `(${[...named, ...(count > named.length ? ['…'] : [])].join('; ')})`].filter(Boolean).join(' ') + '.'
  }
}

/** Returns an export's code count and whether it omits multi-use codes. ticked opts them in. */
export function contentOf(reservations: Reservations, ticked: boolean) {
  const singleUse = Boolean(reservations.single_use) && !ticked
  return { singleUse, count: reservations.free_count - (singleUse ? reservations.free_of_many_uses_count : 0) }
}
