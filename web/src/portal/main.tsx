import '../hand/hand.css'
import './portal.css'
import { createRoot } from 'react-dom/client'
import { hasToken, inFrame } from './session'
import { Portal } from './portal'
import { I18nProvider } from './text'

const host = document.getElementById('root')
if (!host) throw new Error('the page has no place')
createRoot(host).render(<I18nProvider><Portal /></I18nProvider>)

// A browser loads nothing for a link that differs only behind the #. It may be somebody else's.
addEventListener('hashchange', () => hasToken() && location.reload())

// The page opens without network once it was open. In a frame of the shop it needs the shop anyway.
if (!inFrame && 'serviceWorker' in navigator) {
  addEventListener('load', () => {
    void (async () => {
      await navigator.serviceWorker.register('./portal-worker.js')
      const { active } = await navigator.serviceWorker.ready
      const files = performance.getEntriesByType('resource').map((r) => r.name)
      active?.postMessage(files.filter((name) => /\/(assets\/[^/]+|icon\.svg|my\.webmanifest)$/.test(name)))
    })().catch(() => undefined) // a browser that keeps nothing shows the page all the same
  })
}
