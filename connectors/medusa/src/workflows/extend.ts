// Medusa loads this folder at its start, when the modules are there.

import '@medusajs/medusa/core-flows'
import { container } from '@medusajs/framework'
import { ContainerRegistrationKeys } from '@medusajs/framework/utils'
import { cartCodes } from '../lib/cart-codes'
import { checkout } from '../lib/checkout'
import { drafts } from '../lib/drafts'
import { orderEdits } from '../lib/order-edit'
import { switchOff } from '../lib/plugin'
import { extend } from '../lib/steps'

const { version } = require('@medusajs/medusa/package.json') as { version: string }
const unfit = extend(version, [...cartCodes, ...checkout, ...orderEdits, ...drafts])
if (unfit) {
  switchOff(unfit)
  container.resolve(ContainerRegistrationKeys.LOGGER).error(`The Scrip plugin is disabled. ${unfit}`)
}
