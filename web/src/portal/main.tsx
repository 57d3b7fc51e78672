import '../mobile/mobile.css'
import './portal.css'
import { createRoot } from 'react-dom/client'
import { hasToken, inFrame } from './session'
import { Portal } from './portal'
import { I18nProvider } from './text'

const host = document.getElementById('root')
if (!host) throw new Error('the page has no place')
createRoot(host).render(<I18nProvider><Portal /></I18nProvider>)

// A link that differs only in its fragment does not reload the page, but may be for another customer.
addEventListener('hashchange', () => hasToken() && location.reload())

// Enables offline use, except in a frame, which needs the shop's page anyway.
if (!inFrame && 'serviceWorker' in navigator) {
  addEventListener('load', () => {
    void (async () => {
      await navigator.serviceWorker.register('./portal-worker.js')
      const { active } = await navigator.serviceWorker.ready
      const files = performance.getEntriesByType('resource').map((r) => r.name)
      active?.postMessage(files.filter((name) => /\/(assets\/[^/]+|icon\.svg|my\.webmanifest)$/.test(name)))
    })().catch(() => undefined) // the page also works without a cache
  })
}
