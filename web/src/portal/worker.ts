// Caches the app shell for offline use. API responses are never cached here; the page stores its own data.
type LifecycleEvent = Event & { waitUntil: (done: Promise<unknown>) => void }
type RequestEvent = LifecycleEvent & { request: Request; respondWith: (answer: Promise<Response>) => void }
type PageMessage = LifecycleEvent & { data: string[] }
type Scope = {
  registration: { scope: string }
  skipWaiting: () => Promise<void>
  clients: { claim: () => Promise<void> }
  addEventListener: ((on: 'install' | 'activate', f: (e: LifecycleEvent) => void) => void) & ((on: 'fetch', f: (e: RequestEvent) => void) => void) & ((on: 'message', f: (e: PageMessage) => void) => void)
}

const worker = self as unknown as Scope
const page = worker.registration.scope
const cacheName = 'scrip-my'

worker.addEventListener('install', (e) => e.waitUntil(worker.skipWaiting()))
worker.addEventListener('activate', (e) => e.waitUntil(worker.clients.claim()))

/** The page posts its file list. Files from older builds are evicted. */
worker.addEventListener('message', (e) => e.waitUntil(cacheFiles(e.data)))

async function cacheFiles(files: string[]) {
  const store = await caches.open(cacheName)
  const wanted = [page, ...files]
  for (const file of wanted) {
    if (file === page || !(await store.match(file))) await store.add(new Request(file, { credentials: 'omit' }))
  }
  for (const old of await store.keys()) if (!wanted.includes(old.url)) await store.delete(old)
}

worker.addEventListener('fetch', (e) => {
  const { request } = e
  if (request.method !== 'GET' || !request.url.startsWith(page)) return
  if (request.mode === 'navigate') e.respondWith(fetch(request).catch(cachedPage))
  else e.respondWith(caches.match(request).then((known) => known ?? fetch(request)))
})

/** The cached page must also resolve its assets from a code's URL, one level deeper. */
async function cachedPage() {
  const known = await caches.match(page)
  return known ? new Response((await known.text()).replace(/<base href="[^"]*"/, () => `<base href="${page}"`), known) : Response.error()
}
