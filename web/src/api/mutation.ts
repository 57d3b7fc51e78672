/** What the server has. The key of a read begins with one of these, so that a change can say which reads it outdates. */
type Resource =
  | 'audit' | 'automations' | 'beyond-limit' | 'branches' | 'campaigns' | 'codes' | 'collections' | 'consents' | 'customers' | 'events' | 'exports' | 'filters' | 'found'
  | 'gift-cards' | 'guessers' | 'imports' | 'jobs' | 'keys' | 'links' | 'mail-texts' | 'mails' | 'nodes' | 'orders'
  | 'preflight' | 'products' | 'project' | 'projects' | 'promotions' | 'provider' | 'publications' | 'redemptions'
  | 'refusals' | 'requests' | 'rules' | 'segments' | 'session' | 'sessions' | 'sinks' | 'sources' | 'team' | 'webhooks' | 'words'

export type Key = readonly [Resource, ...unknown[]]

type Effects = {
  outdates: Key[]
  /** The read that would answer what the change has answered. */
  becomes?: Key
  /** Whether the page gets the answer before the outdated reads are done. */
  first?: true
  /** What a screen reader says of the answer, where that it has worked is not enough. */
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

// The audit log has every change.
const effects = (outdated: (Resource | Key)[]): Effects => ({ outdates: [['audit'], ...outdated.map((one): Key => (typeof one === 'string' ? [one] : one))] })

/** Changes something, and has the pages read again what it outdates. */
export const change = <Answer, Asked = void>(act: Action<Asked, Answer>, ...outdated: (Resource | Key)[]): Mutation<Asked, Answer> => ({ mutationFn: act, meta: effects(outdated) })

/** A change whose answer the page gets whatever becomes of the reads: a secret that nobody can read again, or the id of what must not be made twice. */
export const withoutWaiting = <Answer, Asked = void>(act: Action<Asked, Answer>, ...outdated: (Resource | Key)[]): Mutation<Asked, Answer> => ({ mutationFn: act, meta: { ...effects(outdated), first: true } })

/** A change that answers with the new state of what is read by key. */
export const replace = <Answer, Asked = void>(key: Key, act: Action<Asked, Answer>, ...outdated: (Resource | Key)[]): Mutation<Asked, Answer> => ({ mutationFn: act, meta: { ...effects(outdated), becomes: key } })

/** A change with its own words for a screen reader. */
export const withAnnouncement = <Answer, Asked>(made: Mutation<Asked, Answer>, says: (answer: Answer) => string): Mutation<Asked, Answer> => ({ ...made, meta: { ...made.meta, says: (answer) => says(answer as Answer) } })

/** A change of which nothing is said: it is on the way to another one, or the page says it. */
export const quiet = <Answer, Asked>(made: Mutation<Asked, Answer>) => withAnnouncement(made, () => '')

/** Something to ask at the press of a button. It changes nothing. */
export const readOnly = <Answer, Asked = void>(act: Action<Asked, Answer>): Mutation<Asked, Answer> => ({ mutationFn: act, meta: { outdates: [] } })
