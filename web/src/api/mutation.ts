/** The first element of every query key. Mutations invalidate queries by resource. */
type Resource =
  | 'audit' | 'automations' | 'beyond-limit' | 'branches' | 'campaigns' | 'codes' | 'collections' | 'consents' | 'customers' | 'events' | 'exports' | 'filters' | 'found'
  | 'gift-cards' | 'guessers' | 'imports' | 'jobs' | 'keys' | 'links' | 'mail-texts' | 'mails' | 'nodes' | 'orders'
  | 'preflight' | 'products' | 'project' | 'projects' | 'promotions' | 'provider' | 'publications' | 'redemptions'
  | 'refusals' | 'requests' | 'rules' | 'segments' | 'session' | 'sessions' | 'sinks' | 'sources' | 'team' | 'webhooks' | 'words'

export type Key = readonly [Resource, ...unknown[]]

type Effects = {
  outdates: Key[]
  /** The query whose data the response replaces. */
  becomes?: Key
  /** Resolves without waiting for invalidated queries to refetch. */
  first?: true
  /** A custom screen reader announcement. */
  says?: (answer: unknown) => string
}

declare module '@tanstack/react-query' {
  interface Register {
    mutationMeta: Effects
    queryKey: Key
  }
}

export type Mutation<Asked, Answer> = { mutationFn: (asked: Asked) => Promise<Answer>; meta: Effects }
type Action<Asked, Answer> = (asked: Asked) => Promise<Answer>

// Every mutation also invalidates the audit log.
const effects = (outdated: (Resource | Key)[]): Effects => ({ outdates: [['audit'], ...outdated.map((prefix): Key => (typeof prefix === 'string' ? [prefix] : prefix))] })

/** A mutation that refetches the queries it invalidates. */
export const change = <Answer, Asked = void>(act: Action<Asked, Answer>, ...outdated: (Resource | Key)[]): Mutation<Asked, Answer> => ({ mutationFn: act, meta: effects(outdated) })

/**
 * A mutation that resolves regardless of refetches, for one-time secrets and IDs of resources that
 * must not be created twice.
 */
export const withoutWaiting = <Answer, Asked = void>(act: Action<Asked, Answer>, ...outdated: (Resource | Key)[]): Mutation<Asked, Answer> => ({ mutationFn: act, meta: { ...effects(outdated), first: true } })

/** A mutation whose response replaces the data at key. */
export const replace = <Answer, Asked = void>(key: Key, act: Action<Asked, Answer>, ...outdated: (Resource | Key)[]): Mutation<Asked, Answer> => ({ mutationFn: act, meta: { ...effects(outdated), becomes: key } })

export const withAnnouncement = <Answer, Asked>(definition: Mutation<Asked, Answer>, announcement: (answer: Answer) => string): Mutation<Asked, Answer> => ({ ...definition, meta: { ...definition.meta, says: (response) => announcement(response as Answer) } })

/** A mutation without an announcement: an intermediate step, or one that the page announces itself. */
export const quiet = <Answer, Asked>(definition: Mutation<Asked, Answer>) => withAnnouncement(definition, () => '')

/** A user-triggered request that invalidates nothing. */
export const readOnly = <Answer, Asked = void>(act: Action<Asked, Answer>): Mutation<Asked, Answer> => ({ mutationFn: act, meta: { outdates: [] } })
