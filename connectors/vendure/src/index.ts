export { ScripPlugin } from './plugin'
export { giftCardHandler } from './gift-card.handler'
export { manageScrip } from './api'
export type { ScripPluginOptions } from './options'
