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

/** The server's base URL: the console's parent path, behind any proxy prefix. */
export const root = new URL('..', document.baseURI).href

// The header prevents CSRF, because other origins cannot set it.
const client = createClient<paths>({ baseUrl: root.replace(/\/$/, ''), headers: { 'X-Scrip-Console': '1' } })

const site = new URL(document.baseURI).pathname
const remembered = 'scrip.project'

// The project is part of the URL, so links work for every user.
let project = /^p\/([^/]+)/.exec(location.pathname.slice(site.length))?.[1] ?? ''

/** The current project's ID, or '' for the first project. */
export const chosenProject = () => project

/** Where the pages of the project lie. */
export const projectPath = () => `${site}${project && `p/${project}/`}`

/** Switches project with a full page load, which discards the previous project's data. */
export function chooseProject(id: string) {
  if (id) localStorage.setItem(remembered, id)
  else localStorage.removeItem(remembered)
  location.assign(`${site}${id && `p/${id}/`}`)
}

/** Redirects the console's root URL to the last selected project, and reports whether it did. */
export function toLastProject(): boolean {
  const last = location.pathname === site && localStorage.getItem(remembered)
  if (last) location.replace(`${site}p/${encodeURIComponent(last)}/`)
  return Boolean(last)
}

/** Sets the project for apps that do not have it in their URL. */
export function setRequestProject(id: string) {
  project = id
}

// Request clones, for resending a change that turns out to require approval.
const cachedCopies = new WeakMap<Request | Response, Request>()

client.use({
  onRequest({ request }) {
    // The portal belongs to one project, and may run in a frame without storage.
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

/** A failed request. Status 0 means unreachable, and -1 a response that did not come from Scrip. */
export class RequestError extends Error {
  constructor(readonly answer: ApiError | undefined, readonly status: number, readonly request?: Request) {
    super(answer?.details || answer?.message || '')
  }
}

/** Reports whether the resource changed after it was read. */
export const isVersionConflict = (e: unknown) => e instanceof RequestError && e.answer?.key === 'outdated_copy' && Boolean(e.answer.details?.startsWith('updated_at '))

export const isDuplicate = (e: unknown) => e instanceof RequestError && e.answer?.key === 'duplicate_found'

type Result<T> = { data?: T; error?: unknown; response: Response }

/** Returns a response's data, or throws a RequestError. */
export async function unwrap<T>(request: Promise<Result<T>>): Promise<T> {
  let response: Result<T>
  try {
    response = await request
  } catch (e) {
    throw new RequestError(undefined, e instanceof SyntaxError ? -1 : 0)
  }
  if (!response.response.ok) throw new RequestError(response.error as ApiError | undefined, response.response.status, cachedCopies.get(response.response))
  return response.data as T
}

/** Drops empty parameters, which the server would match literally. */
export const omitEmpty = <Query extends object>(query: Query): Query => Object.fromEntries(Object.entries(query).filter(([, value]) => value !== '')) as Query

export function ignoreNotFound(e: unknown) {
  if (!(e instanceof RequestError && e.status === 404)) throw e
  return undefined
}
