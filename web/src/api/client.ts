import createClient from 'openapi-fetch'
import type { components, paths } from './schema'

type Schemas = components['schemas']
export type Session = Schemas['StaffSession']
export type Member = Schemas['StaffMember']
export type AuditEntry = Schemas['AuditEntry']
export type Key = Schemas['APIKey']
export type Mail = Schemas['Mail']
export type MailText = Schemas['MailText']
export type Project = Schemas['Project']
export type Campaign = Schemas['Campaign']
export type Voucher = Schemas['Voucher']
export type Redemption = Schemas['Redemption']
export type ApiError = Schemas['Error']

/** The address of the server: the console lies one folder below it, whatever stands in front. */
export const root = new URL('..', document.baseURI).href

// The header says that a page of this server asks: other sites cannot set it.
const client = createClient<paths>({ baseUrl: root.replace(/\/$/, ''), headers: { 'X-Scrip-Console': '1' } })

const site = new URL(document.baseURI).pathname
const remembered = 'scrip.project'

// A page of the console lies below the project that it shows, so that a link opens the same for everybody.
let project = /^p\/([^/]+)/.exec(location.pathname.slice(site.length))?.[1] ?? ''

/** The project that somebody works in; '' is the first one. */
export const chosenProject = () => project

/** Where the pages of the project lie. */
export const projectPath = () => `${site}${project && `p/${project}/`}`

/** Begins anew in another project: nothing of the one before may stay on the screen. */
export function chooseProject(id: string) {
  if (id) localStorage.setItem(remembered, id)
  else localStorage.removeItem(remembered)
  location.assign(`${site}${id && `p/${id}/`}`)
}

/** Who opens the console, and none of its pages, comes to the project that she has chosen last. True: the browser is on its way there. */
export function toLastProject(): boolean {
  const last = location.pathname === site && localStorage.getItem(remembered)
  if (last) location.replace(`${site}p/${encodeURIComponent(last)}/`)
  return Boolean(last)
}

/** Has a page without projects in its addresses ask for one. */
export function setRequestProject(id: string) {
  project = id
}

// A change may turn out to need a second person. Then it is sent once more, as it was.
const cachedCopies = new WeakMap<Request | Response, Request>()

client.use({
  onRequest({ request }) {
    // A customer's page may be in a frame that has no storage, and is of one project anyway.
    const id = /\/(staff\/v1\/(?!audit)|management\/v1\/|portal\/v1\/)/.test(request.url) ? '' : chosenProject()
    if (id && !request.headers.has('X-Scrip-Project')) request.headers.set('X-Scrip-Project', id)
    if (request.method !== 'GET') cachedCopies.set(request, request.clone())
    return request
  },
  onResponse({ request, response }) {
    const copy = cachedCopies.get(request)
    if (copy && response.status === 403) cachedCopies.set(response, copy)
  },
})

export const api = client

/** What the server refused. The status 0 is a server that was not reached, and -1 an answer that is not its own. */
export class RequestError extends Error {
  constructor(readonly answer: ApiError | undefined, readonly status: number, readonly request?: Request) {
    super(answer?.details || answer?.message || '')
  }
}

/** Somebody else has changed it since the copy was read from which a change was made. */
export const isVersionConflict = (e: unknown) => e instanceof RequestError && e.answer?.key === 'outdated_copy' && Boolean(e.answer.details?.startsWith('updated_at '))

/** There is one with this code or name already. */
export const isDuplicate = (e: unknown) => e instanceof RequestError && e.answer?.key === 'duplicate_found'

type Result<T> = { data?: T; error?: unknown; response: Response }

/** The data of an answer, or an error that a page can show. */
export async function unwrap<T>(request: Promise<Result<T>>): Promise<T> {
  let answer: Result<T>
  try {
    answer = await request
  } catch (e) {
    throw new RequestError(undefined, e instanceof SyntaxError ? -1 : 0)
  }
  if (!answer.response.ok) throw new RequestError(answer.error as ApiError | undefined, answer.response.status, cachedCopies.get(answer.response))
  return answer.data as T
}

/** A question without what was left open: the server would look for an empty text. */
export const omitEmpty = <Query extends object>(query: Query): Query => Object.fromEntries(Object.entries(query).filter(([, value]) => value !== '')) as Query

/** For the catch of a question about something that may not be there. */
export function ignoreNotFound(e: unknown) {
  if (!(e instanceof RequestError && e.status === 404)) throw e
  return undefined
}
