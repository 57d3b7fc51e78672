import '../mobile/mobile.css'
import './till.css'
import { createRoot } from 'react-dom/client'
import { Till } from './till'
import { I18nProvider } from './text'

const host = document.getElementById('root')
if (!host) throw new Error('the page has no place for the till')
createRoot(host).render(<I18nProvider><Till /></I18nProvider>)
